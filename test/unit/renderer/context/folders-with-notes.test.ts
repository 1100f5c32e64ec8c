/** Empty folders are hidden from the sidebar. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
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
