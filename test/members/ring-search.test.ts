// @tier ci
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Params, SearchPage, TitlePage } from '../../main/contract/index.ts';
import { type Device, formTeam } from './virtual-team.ts';

const NAMES = ['ada', 'ben', 'cy', 'dee'] as const;
const PAGES_MAX = 20;
const bucket = 'shed';
/** In the order of a loose search for "maple". */
const NOTES = {
  maple: 'maple',
  'a/maple': 'x',
  maples: 'maple',
  'a/1': 'maple #Oak',
  'a/2': 'maple #oak',
  'a/3': 'maple #oak',
  'a/4': 'maple #oak',
  'a/0': 'maple #oak and #ash',
  b: 'maplewood',
  redmaple: 'x',
  c: 'sugarmaple',
  d: 'mapel',
};
const KEYS = Object.keys(NOTES);

function write(device: Device, key: string, value: string, more: Partial<Params<'put'>> = {}) {
  return device.call('put', { bucket, key, value, encoding: 'utf8', contentType: 'text/markdown', ...more });
}

function keysOf(rows: readonly { readonly key: string }[]): readonly string[] {
  return rows.map(({ key }) => key);
}

test('search, tags and titles cover the ring', async (t) => {
  const { team, ada, ben, dee } = await formTeam(t, NAMES, { partitions: 8 });
  const search = (params: Partial<Params<'search'>> = {}, device = ada) =>
    device.call('search', { q: 'maple', loose: true, ...params });
  /** Asks another member for each page. */
  async function walk(
    ask: (device: Device, page: { limit: number; after?: string }) => Promise<SearchPage | TitlePage>,
  ) {
    const keys: string[] = [];
    for (let at = 0, cursor = {}; at < PAGES_MAX; at += 1) {
      const page = await ask(team.devices[at % NAMES.length]!, { limit: 1, ...cursor });
      assert.equal(page.partial, undefined);
      keys.push(...keysOf('hits' in page ? page.hits : page.keys));
      if (page.next === undefined) break;
      cursor = { after: page.next };
    }
    return keys;
  }

  await t.test('a team with only folders waits for no peer', async () => {
    const folder = { bucket: 'folder' };
    await ada.call('setBucket', { ...folder, n: 'all' });
    for (const key of ['x', 'y', 'z']) await write(ada, key, key === 'z' ? '' : '#birch', folder);
    const { record } = await ada.call('addComment', { ...folder, key: 'z', text: 'birch' });
    await team.until(async () => assert.equal((await search({ q: 'birch' }, ben)).hits.length, 3));
    await team.until(async () => assert.ok(ben.member.backend.activeSession.engine.holdsAll(folder.bucket)));
    team.network.shape('ben', { bytesPerSecond: 1e9, delayMs: 20, queueMs: 1_000 });
    const beganMs = team.clock.nowMs();
    const { hits, ...marks } = await search({ q: 'birch' }, ben);
    assert.deepEqual([hits.length, marks], [3, { complete: true }]);
    assert.equal((await search({ q: 'birch', limit: 1 }, ben)).next, '1');
    assert.deepEqual(keysOf((await search({ q: record }, ben)).hits), ['z']);
    assert.deepEqual(await ben.call('tags', {}), { tags: [{ tag: 'birch', count: 2 }], complete: true });
    assert.match((await ben.call('titles', { limit: 1 })).next ?? '', /^\d+\.\d+$/);
    assert.equal(team.clock.nowMs(), beganMs);
  });

  await ada.call('setBucket', { bucket, n: 2 });
  await team.pass(3_000);
  await Promise.all(Object.entries({ ...NOTES, e: 'x', f: 'x' }).map(([key, text]) => write(ada, key, text)));
  for (const key of ['f', 'a/1', 'e']) {
    await ada.call('addComment', { bucket, key, text: 'maple' });
    await team.pass(100);
  }
  const all = [...KEYS, 'e', 'f'];
  for (const device of team.devices)
    await team.until(async () => {
      const { hits, ...marks } = await search({}, device);
      assert.deepEqual([keysOf(hits), marks], [all, { complete: true }]);
    });

  await t.test('every member continues the pages of another', async () => {
    assert.deepEqual(await walk((device, page) => search(page, device)), all);
    const titles = (await ada.call('titles', {})).keys;
    assert.equal(titles.length, all.length + 3);
    assert.ok(titles.every(({ writtenAt }, at) => writtenAt >= (titles[at + 1]?.writtenAt ?? '')));
    assert.deepEqual(await walk((device, page) => device.call('titles', page)), keysOf(titles));
    const tagged = await walk((device, page) => device.call('tagged', { tag: 'oak', ...page }));
    assert.deepEqual(tagged.toSorted(), ['a/0', 'a/1', 'a/2', 'a/3', 'a/4']);
  });

  await t.test('the cursors of local answers are accepted, and invented ones refused', async () => {
    for (const from of [2, 11, 13, 99])
      assert.deepEqual(keysOf((await search({ after: String(from), limit: 2 })).hits), all.slice(from, from + 2));
    const { keys } = await ada.call('titles', { bucket });
    const after = `${Date.parse(keys[0]!.writtenAt)}.1`;
    assert.deepEqual((await ada.call('titles', { bucket, after })).keys, keys);
    for (const invented of ['', 'x', 'W10', '1234567'])
      await assert.rejects(search({ after: invented }), { code: 'BAD_REQUEST' });
  });

  await t.test('a folder and a scope restrict the peers too', async () => {
    const inFolder = KEYS.filter((key) => key.startsWith('a/'));
    assert.deepEqual(keysOf((await search({ bucket, folder: 'a/' })).hits), inFolder);
    const words = Array.from({ length: 300 }, (_, at) => `p${at}maple`).join(' ');
    await write(ada, 'hidden', words, { bucket: 'folder', w: 'all' });
    assert.equal((await search()).cut, true);
    assert.equal((await search({ limit: 8 })).cut, undefined);
    const { ringSearch } = ada.member.backend.activeSession;
    const { hits, ...marks } = await team.run(ringSearch.find({ q: 'maple', loose: true, limit: 20 }, [bucket]));
    assert.deepEqual([keysOf(hits), marks], [KEYS, { complete: true }]);
  });

  await t.test('an edit does not shift the next page', async () => {
    const { next = '' } = await search({ limit: 4 });
    await write(ada, 'g', 'maple', { w: 'all' });
    const { context } = await ada.call('get', { bucket, key: 'a/3' });
    await write(ada, 'a/3', '#oak maple', { context, w: 'all' });
    assert.deepEqual(keysOf((await search({ limit: 4, after: next })).hits), KEYS.slice(4, 8));
  });

  await t.test('tags count each note once, and answers are partial only without an owner', async () => {
    await dee.stop();
    const tags = Object.entries({ ash: 1, birch: 2, Oak: 5 }).map(([tag, count]) => ({ tag, count }));
    assert.deepEqual(await ada.call('tags', {}), { tags, complete: true });
    assert.equal((await search()).partial, undefined);
    await team.separate([ada]);
    for (const answer of [await search(), await ada.call('tags', {}), await ada.call('titles', {})])
      assert.equal(answer.partial, true);
    assert.equal((await search({ bucket: 'folder' })).partial, undefined);
  });
});
