/** Which devices count as copies of the open version while a teammate is offline. */
import '../../../svelte-modules.ts';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setImmediate as turn } from 'node:timers/promises';
import type { Placement } from '../../../../../../main/contract/index.ts';
import type { EntryContext } from '../../../../../../renderer/workspace/editor/entry/entry-context.ts';
import { reading, sibling } from '../../conflicts/support.ts';

const { EntryCopies } = await import('../../../../../../renderer/workspace/editor/entry/entry-copies.svelte.ts');

async function holdersOf(
  writtenBy: string,
  silent: readonly string[],
  known: Pick<Placement, 'hereOnly'> = {},
): Promise<readonly string[] | undefined> {
  const current = { ...sibling('d1', 'Milk'), dot: 'd1', writtenBy };
  const holders = [{ member: 'self', dots: ['d1'], durable: true }];
  const placement: Placement = {
    partition: 0,
    position: '',
    primaries: ['self', 'ben'],
    fallbacks: [],
    holders,
    dots: ['d1'],
    silent,
    ...known,
  };
  const copies = new EntryCopies({
    app: { client: { placement: () => Promise.resolve(placement) }, status: { memberId: 'self' } },
    name: () => ({ bucket: 'notes', key: 'List.md' }),
    text: { read: reading([current]), current },
    refresh: () => Promise.resolve(),
  } as unknown as EntryContext);
  copies.refreshNow();
  await turn();
  copies.close();
  return copies.all?.map(({ member }) => member);
}

test('an offline writer counts as a copy', async () => {
  assert.deepEqual(await holdersOf('ben', ['ben']), ['self', 'ben']);
});

test('a version that no other device has keeps its warning', async () => {
  assert.deepEqual(
    await holdersOf('self', ['ben'], { hereOnly: true }),
    ['self'],
    'a local-only write must have one holder',
  );
  assert.deepEqual(await holdersOf('ben', []), ['self'], 'an author that lacks the version must not count as a holder');
});

test('copies are unknown while a possible holder is offline', async () => {
  assert.equal(await holdersOf('self', ['ben']), undefined, 'the holders of an older local note must be unknown');
  assert.equal(await holdersOf('cleo', ['ben', 'cleo']), undefined, 'the writer is not a primary');
});
