/** Tests the trash of a bucket: paging, live updates, undeleting and its failures. */
import '../../svelte-modules.ts';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ApiEvent, HistoryResult, KeyRow, Params, Sibling } from '../../../../../main/contract/index.ts';
import { formatConflictCount } from '../../../../../renderer/context/conflict-count.ts';
import { FakeApi } from '../conflicts/fake-api.ts';
import { sibling } from '../conflicts/support.ts';
import { withMemberCalls } from '../../member-calls.ts';

const { TeamTrash } = await import('../../../../../renderer/workspace/history/team-trash.svelte.ts');
const { Trash } = await import('../../../../../renderer/workspace/history/trash.svelte.ts');

const row = (key: string, deleted: boolean): KeyRow => ({
  key,
  siblings: 1,
  contentType: '',
  size: 0,
  writtenBy: 'ada',
  writtenAt: '2026-11-20T14:02:00.000Z',
  ...(deleted && { deleted: true as const }),
});
const settle = (): Promise<void> => new Promise((resolve) => setTimeout(resolve, 5));
const name = (at: number): string => `k${String(at).padStart(6, '0')}`;

async function setUp(
  rows: readonly KeyRow[],
  versions: readonly Sibling[] = [],
  historyVersions = 10,
  lacks: Partial<HistoryResult> = {},
) {
  const fake = new FakeApi([sibling('bo:1', null)]);
  const handlers = new Set<(event: ApiEvent) => void>();
  const said: { words: string; undo: (() => unknown) | undefined }[] = [];
  const world = { rows, asked: 0, error: null as Error | null };
  const trashItems = ({ key: named, after = '', limit = 1_000 }: Params<'trashItems'>) => {
    world.asked += 1;
    if (world.error !== null) return Promise.reject(world.error);
    const all = world.rows.filter(({ key }) => key === (named ?? key) && key > after);
    const page = all.slice(0, limit);
    return Promise.resolve({
      items: page.filter(({ deleted }) => deleted),
      scanned: page.length,
      ...(all.length > limit && { next: page.at(-1)?.key ?? '' }),
    });
  };
  const trash = new Trash(
    {
      api: withMemberCalls({
        get: fake.get,
        put: fake.put,
        delete: fake.delete,
        trashItems,
        getBucket: () =>
          Promise.resolve({
            bucket: 'b',
            n: 3,
            r: 'quorum',
            w: 'quorum',
            sloppy: true,
            resolution: 'siblings',
            historyVersions,
            historyDays: 30,
            search: true,
            merging: 'people',
          } as const),
        history: () => Promise.resolve({ context: 'c0', versions, replies: [], ...lacks }),
      }),

      onEvent: (handler) => (handlers.add(handler), () => handlers.delete(handler)),
      onReconnect: () => () => undefined,
      nameOf: (id) => id,
      announce: (_kind, words, undo) => said.push({ words, undo }),
    },
    'b',
  );
  await settle();
  const tell = async (key: string): Promise<void> => {
    for (const handler of handlers) handler({ type: 'put', bucket: 'b', key, context: 'x' });
    await settle();
  };
  return { trash, fake, world, said, tell };
}

const listed = (trash: { rows: readonly { key: string }[] }): string[] => trash.rows.map(({ key }) => key).sort();

test('only deleted keys are listed, page by page', async () => {
  const rows = Array.from({ length: 25_000 }, (_, at) => row(name(at), at % 10_000 === 5));
  const { trash, world } = await setUp(rows);
  assert.deepEqual([world.asked, trash.seen, listed(trash).length], [10, 10_000, 1]);
  assert.ok(trash.next !== undefined && !trash.loading);
  await trash.loadMore();
  await trash.loadMore();
  assert.deepEqual([trash.seen, listed(trash), trash.next], [25_000, [name(5), name(10_005), name(20_005)], undefined]);
  await trash.loadMore();
  assert.equal(world.asked, 25);
});

test('a long trash is loaded on demand', async () => {
  const { trash, world } = await setUp(Array.from({ length: 5_000 }, (_, at) => row(name(at), true)));
  assert.deepEqual([world.asked, listed(trash).length], [1, 1_000]);
});

test('the list follows what happens to keys', async () => {
  const { trash, world, tell } = await setUp([row('a', false), row('b', true)]);
  world.rows = [row('a', true), row('b', false)];
  await tell('a');
  assert.deepEqual(listed(trash), ['a', 'b']);
  await tell('b');
  assert.deepEqual(listed(trash), ['a']);
  world.rows = [];
  await tell('a');
  assert.deepEqual(listed(trash), ['a'], 'a failed lookup must not remove a row');
});

test('undelete restores the last value and can be undone', async () => {
  const { trash, fake, said } = await setUp([row('k', true)], [sibling('ada:2', null), sibling('ada:1', 'last')]);
  await trash.undelete('k');
  assert.deepEqual(fake.values(), ['last']);
  assert.equal(fake.writes[0]?.context, 'c0');
  assert.deepEqual([listed(trash), said[0]?.words], [[], 'Restored k']);
  said[0]?.undo?.();
  await settle();
  assert.deepEqual(fake.values(), [null]);
});

test('undelete names devices that may have a newer version', async () => {
  const partial = { silent: ['ben', 'cleo'], cut: false };
  const { trash, said } = await setUp([row('k', true)], [sibling('ada:1', 'old')], 10, { partial, gap: true });
  await trash.undelete('k');
  assert.equal(said[0]?.words, 'Restored k from this device’s latest copy. ben and cleo may have a newer version.');
  const last = await setUp([row('k', true)], [sibling('ada:1', 'last')], 10, { partial });
  await last.trash.undelete('k');
  assert.equal(last.said[0]?.words, 'Restored k');
});

test('undeleting a key without history explains why it fails', async () => {
  const { trash, fake } = await setUp([row('k', true)], [sibling('ada:2', null)]);
  await trash.undelete('k');
  assert.match(
    trash.refusal?.words ?? '',
    /^No earlier versions left\. .*no longer stored on any device.*previous 10 versions/,
  );
  assert.deepEqual(fake.writes, []);
  const off = await setUp([row('k', true)], [], 0);
  await off.trash.undelete('k');
  assert.match(off.trash.refusal?.words ?? '', /Version history is off/);
});

test('a key that somebody wrote again is left alone', async () => {
  const { trash, fake, said } = await setUp([row('k', true)], [sibling('ada:1', 'last')]);
  fake.read = { ...fake.read, siblings: [sibling('cy:1', 'new')] };
  await trash.undelete('k');
  assert.deepEqual([fake.writes, listed(trash)], [[], []]);
  assert.match(said[0]?.words ?? '', /already restored or recreated/);
});

test('a failed list says why and can be repeated', async () => {
  const { trash, world } = await setUp([row('k', true)]);
  world.error = new Error('The engine is not answering.');
  await trash.reload();
  assert.deepEqual([trash.error, trash.loading], ['The engine is not answering.', false]);
  world.error = null;
  await trash.reload();
  assert.deepEqual([trash.error, listed(trash)], [null, ['k']]);
});

test('an incomplete conflict count is shown with a plus sign', () => {
  const page = (count: number, rest = {}) => ({
    conflicts: Array.from({ length: count }, (_, at) => ({ bucket: 'b', ...row(`k${at}`, false) })),
    ...rest,
  });
  assert.equal(formatConflictCount(null), '');
  assert.equal(formatConflictCount(page(0)), '');
  assert.equal(formatConflictCount(page(3)), '3');
  assert.equal(formatConflictCount(page(200)), '200');
  assert.equal(formatConflictCount(page(200, { next: 'x' })), '200+');
  assert.equal(formatConflictCount(page(3, { partial: [4] })), '3+');
});

test('the trash of all folders is sorted by time', async () => {
  const deleted = (key: string, hour: number): KeyRow => ({
    ...row(key, true),
    writtenAt: `2026-11-20T${hour}:00:00.000Z`,
  });
  const folders: Readonly<Record<string, readonly KeyRow[]>> = {
    notes: [deleted('a', 10), deleted('b', 14)],
    stock: [deleted('lamp', 12)],
  };
  const fake = new FakeApi([sibling('bo:1', null)]);
  const trash = new TeamTrash(
    {
      api: withMemberCalls({
        get: fake.get,
        put: fake.put,
        delete: fake.delete,
        trashItems: ({ bucket }: Params<'trashItems'>) => Promise.resolve({ items: folders[bucket] ?? [], scanned: 2 }),
        getBucket: () => Promise.reject(new Error('not asked')),
        history: () => Promise.resolve({ context: 'c0', versions: [sibling('ada:1', 'last')], replies: [] }),
      }),

      onEvent: () => () => undefined,
      onReconnect: () => () => undefined,
      nameOf: (id) => id,
      announce: () => undefined,
    },
    ['notes', 'stock'],
  );
  await settle();
  assert.deepEqual(
    trash.rows.map(({ bucket, key }) => `${bucket}/${key}`),
    ['notes/b', 'stock/lamp', 'notes/a'],
  );
  trash.select(1);
  await trash.undelete(trash.rows[trash.selected] ?? assert.fail());
  assert.deepEqual([fake.writes.length, trash.rows.map(({ key }) => key)], [1, ['b', 'a']]);
});
