/** Empty folders are hidden from the sidebar. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import type { KeyPage, Params } from '../../../../main/contract/index.ts';
import { FoldersWithNotes } from '../../../../renderer/context/folders-with-notes.ts';

test('empty folders are left out, and rechecked only after changes', async () => {
  const asked: string[] = [];
  const pages: Record<string, object> = {
    full: { keys: [{}] },
    empty: { keys: [] },
    away: { keys: [], partial: [3] },
    stale: { keys: [], maybeStale: true },
  };
  const folders = new FoldersWithNotes(
    { keys: ({ bucket }: Params<'keys'>) => (asked.push(bucket), Promise.resolve(pages[bucket] as KeyPage)) },
    async () => false,
  );
  const all = ['full', 'empty', 'away', 'stale'];
  assert.deepEqual(
    [folders.of(all), await folders.check(all), folders.of(all)],
    [all, true, ['full', 'away', 'stale']],
  );
  assert.deepEqual(
    [await folders.check(all), asked.slice(4)],
    [false, ['away', 'stale']],
    'folders with inconclusive results must be rechecked',
  );
  folders.written('empty');
  assert.deepEqual(folders.of(all), all);
  folders.forget('full');
  pages['full'] = { keys: [] };
  assert.deepEqual([await folders.check(all), folders.of(all)], [true, ['empty', 'away', 'stale']]);
  pages['stale'] = { keys: [] };
  assert.deepEqual(
    [await folders.check(all), folders.of(all)],
    [true, ['empty', 'away']],
    'the folders must be updated once the peers return',
  );
});

test('a listing from before a change decides nothing', async () => {
  const pages = [{ keys: [{}] }, { keys: [] }] as unknown as KeyPage[];
  const folders = new FoldersWithNotes({ keys: async () => pages.shift() ?? assert.fail() }, async () => false);
  const outdated = folders.check(['shed']);
  await Promise.resolve();
  folders.forget('shed');
  await outdated;
  await folders.check(['shed']);
  assert.deepEqual(folders.of(['shed']), []);
});

test('a deleted folder is not listed although devices are offline', async () => {
  const folders = new FoldersWithNotes(
    { keys: async () => ({ keys: [], maybeStale: true }) },
    async (folder) => folder === 'deleted',
  );
  await folders.check(['deleted', 'other']);
  assert.deepEqual(folders.of(['deleted', 'other']), ['other']);
});

test('a burst of deletions causes one listing at its end, and listings do not overlap', async (t) => {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  const listings: PromiseWithResolvers<KeyPage>[] = [];
  const keys = (): Promise<KeyPage> => (listings[listings.length] = Promise.withResolvers<KeyPage>()).promise;
  const folders = new FoldersWithNotes({ keys }, async () => false);
  const emptied = Promise.withResolvers<void>();
  const deleteAndWait = async (ms: number): Promise<void> => {
    folders.recheck('shed', 800, emptied.resolve);
    t.mock.timers.tick(ms);
    await setImmediate();
  };
  for (const ms of [500, 500, 500]) await deleteAndWait(ms);
  assert.equal(listings.length, 0);
  for (const ms of [800, 800, 800]) await deleteAndWait(ms);
  assert.equal(listings.length, 1);
  for (const at of [0, 1]) {
    listings[at]?.resolve({ keys: [] });
    await setImmediate();
  }
  await emptied.promise;
  assert.deepEqual([listings.length, folders.of(['shed'])], [2, []]);
});
