/** Choosing several entries of a list, and where they can be dropped. */
import '../../svelte-modules.ts';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { KeyRow } from '../../../../../main/contract/index.ts';
import { FirstPage } from '../../../../../renderer/client/first-page.ts';
import { isFolder } from '../../../../../renderer/client/key-tree.ts';
import { canMoveInto, nameIn } from '../../../../../renderer/context/movable.ts';

const { BucketBrowser } = await import('../../../../../renderer/workspace/folders/bucket-browser.svelte.ts');
const { ListSelection } = await import('../../../../../renderer/workspace/folders/list-selection.svelte.ts');

const rowOf = (key: string): KeyRow => ({
  key,
  siblings: 1,
  contentType: 'text/plain',
  size: 1,
  writtenBy: 'ada',
  writtenAt: '2026-11-20T14:02:00.000Z',
});

async function setUp(keys: readonly string[]) {
  const world = { keys, fails: false };
  const browser = new BucketBrowser(
    {
      client: {
        keys: async ({ after = '', limit = 100 }: { after?: string; limit?: number }) => {
          if (world.fails) throw new Error('nobody answers');
          const rest = world.keys.filter((key) => key > after);
          return { keys: rest.slice(0, limit).map(rowOf), ...(rest.length > limit && { next: rest[limit - 1] }) };
        },
      },
      firstPage: new FirstPage(),
      onEvent: () => () => undefined,
      onReconnect: () => () => undefined,
    } as unknown as ConstructorParameters<typeof BucketBrowser>[0],
    'b',
  );
  await browser.reload();
  const selection = new ListSelection(browser);
  const targets = (): string => selection.targets.map((entry) => (isFolder(entry) ? entry.path : entry.key)).join('');
  return { world, browser, selection, targets };
}

test('a range replaces the previous range and keeps the entries chosen before it', async () => {
  const { browser, selection, targets } = await setUp([...'abcdef']);
  browser.select(0);
  assert.deepEqual([targets(), selection.isActive], ['a', false]);
  selection.add(3);
  assert.equal(targets(), 'ad');
  selection.extendTo(99);
  assert.equal(targets(), 'adef');
  selection.extendTo(2);
  assert.equal(targets(), 'acd');
  selection.add(0);
  assert.equal(targets(), 'cd');
});

test('an entry that leaves the list is not acted on', async () => {
  const { world, browser, selection, targets } = await setUp([...'abc']);
  await selection.chooseAll();
  world.keys = [...'acd'];
  await browser.reload();
  assert.equal(targets(), 'ac');
});

test('choosing all loads the whole list, or chooses nothing', async () => {
  const { world, browser, selection } = await setUp(Array.from({ length: 2_500 }, (_, at) => String(10_000 + at)));
  world.fails = true;
  await selection.chooseAll();
  assert.equal(selection.entries.length, 0);
  world.fails = false;
  await browser.reload();
  await selection.chooseAll();
  assert.equal(selection.entries.length, 2_500);
});

test('a folder accepts only items that can move into it', () => {
  const folder = { bucket: 'b', key: 'f/g/', isFolder: true };
  const note = { bucket: 'b', key: 'f/n', isFolder: false };
  const accepts = (key: string, bucket = 'b'): boolean => canMoveInto([folder, note], { bucket, key });
  assert.deepEqual(
    [accepts('f/'), accepts('f/g/'), accepts('f/g/h/'), accepts('f/gg/'), accepts(''), accepts('f/g/', 'c')],
    [false, false, false, true, true, true],
  );
  assert.deepEqual(
    [folder, note].map((item) => nameIn({ bucket: 'c', key: 'x/' }, item).key),
    ['x/g/', 'x/n'],
  );
});
