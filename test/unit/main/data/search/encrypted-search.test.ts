/** The encrypted index in its real thread. */
import assert from 'node:assert/strict';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { systemClock } from '../../../../../main/base/runtime/clock.ts';
import { DataFiles } from '../../../../../main/base/runtime/data-files.ts';
import { Scope } from '../../../../../main/base/runtime/scope.ts';
import { openSearch, type Search } from '../../../../../main/data/search/search.ts';
import { DEFAULT_SETTINGS } from '../../../../../p2p/index.ts';
import { DataKey, DATA_KEY_SECRET_BYTES } from '../../../../../storage/cipher/data-key.ts';
import { openStore } from '../../../../../storage/index.ts';
import { until } from '../../../../cluster/harness/member-harness.ts';
import { commitText } from './stored-texts.ts';

const PARTITIONS = 8;
const QUERY = { q: 'quetzalcoatl', limit: 9, from: 0 };

test('an encrypted index that is damaged while open is rebuilt, and no complete answer lacks a hit', async (t) => {
  const dataDir = await mkdtemp(join(tmpdir(), 'ringleaf-search-'));
  const store = await openStore({ dir: join(dataDir, 'store') });
  t.after(async () => {
    await store.close();
    await rm(dataDir, { recursive: true, force: true });
  });
  const files = new DataFiles(dataDir, await DataKey.from(new Uint8Array(DATA_KEY_SECRET_BYTES)));
  const withSearch = async (work: (search: Search) => Promise<void>): Promise<void> => {
    const scope = new Scope({ files, clock: systemClock, emit: () => undefined, log: () => undefined });
    const engine = { bucketSettings: () => DEFAULT_SETTINGS, onNotice: () => () => undefined };
    const search = openSearch(scope, { dataDir, store, team: 'team', partitions: PARTITIONS, engine });
    await work(search).finally(() => scope.stop());
  };
  const assertFound = (search: Search): Promise<void> =>
    until('the index is complete', async () => {
      const { complete, hits } = await search.find(QUERY);
      if (complete) assert.equal(hits.length, 1);
      return complete;
    });
  await commitText(store, { bucket: 'notes', key: 'a', text: QUERY.q, partitions: PARTITIONS });
  await withSearch(assertFound);
  const file = join(dataDir, 'search', 'team.sqlite');
  const stored = await readFile(file);
  assert.ok(!stored.includes(QUERY.q));

  await withSearch(async (search) => {
    await until('the index is open', () => search.linkIndex().catchUp(0));
    await writeFile(file, stored.fill(0), { flag: 'r+' });
    await assert.rejects(search.find(QUERY), /will be rebuilt/);
    await until('the index is rebuilt', () => search.linkIndex().catchUp(0));
    await assertFound(search);
  });
});
