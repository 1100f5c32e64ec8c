/** Counts the indexed documents and history reads that repeated saves of a note cause. */
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { Links } from '../../main/data/links/links.ts';
import { LinkTables } from '../../main/data/search/link-tables.ts';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam } from './virtual-team.ts';

const bucket = 'shop';
const SAVES = 12;
/** Members on virtual time count as busy, and so index after a minute. */
const REST_MS = 65_000;

async function save(device: Device, key: string, value: string): Promise<void> {
  const { context } = await device.call('get', { bucket, key });
  const contentType = key.endsWith('.md') ? 'text/markdown' : 'application/json';
  await device.call('put', { bucket, key, value, encoding: 'utf8', contentType, ...(context !== '' && { context }) });
}

async function withNotes(t: TestContext) {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben']);
  await ada.call('beginBucket', { bucket });
  await save(ada, 'Roof.md', '[[Plan]]');
  await save(ada, 'Plan.md', '[[Roof]]');
  await team.pass(REST_MS);
  const added = t.mock.method(LinkTables.prototype, 'add');
  return {
    team,
    ada,
    ben,
    /** How often both members together have indexed a key. */
    indexed: (key: string) => added.mock.calls.filter(({ arguments: [, name] }) => name.key === key).length,
    /** Saves once a second, and returns during the editing. */
    async edit(key: string, textAt: (at: number) => string, afterEach?: () => Promise<unknown>): Promise<void> {
      for (let at = 0; at < SAVES; at += 1) {
        await save(ada, key, textAt(at));
        await team.pass(1_000);
        await afterEach?.();
      }
    },
  };
}

const backlinksOf = async (device: Device, key: string) =>
  (await device.call('links', { bucket, key })).backlinks.map((one) => one.key);

test('a note is indexed at its first save and after its last, while windows ask for links', TIMEOUT, async (t) => {
  const { team, ada, ben, indexed, edit } = await withNotes(t);
  await ada.call('addComment', { bucket, key: 'Roof.md', text: 'Tiles?' });
  await edit(
    'Plan.md',
    (at) => `[[Roof]] [[Step ${at}]]`,
    async () => {
      assert.deepEqual(
        [await backlinksOf(ada, 'Plan.md'), await backlinksOf(ben, 'Roof.md')],
        [['Roof.md'], ['Plan.md']],
      );
      await ben.call('inbox', {});
    },
  );
  assert.equal(indexed('Plan.md'), 2);
  await team.pass(REST_MS);
  assert.equal(indexed('Plan.md'), 4);
});

// @tier ci, portable
test('every query sees the last save of a note that is being edited', TIMEOUT, async (t) => {
  const { team, ada, ben, edit } = await withNotes(t);
  const saved = (text: string) => save(ada, 'Plan.md', text).then(() => team.pass(1_000));
  await edit('Plan.md', (at) => `[[Roof]] ${at}`);
  assert.deepEqual(await backlinksOf(ben, 'Roof.md'), ['Plan.md']);
  await saved('---\naliases: [Scheme]\n---\nNo link');
  assert.deepEqual(await backlinksOf(ben, 'Roof.md'), []);
  const targets = [{ kind: 'name', target: 'Scheme' } as const];
  const { resolved } = await ben.call('resolveLinks', { note: { bucket, key: 'Roof.md' }, targets });
  assert.equal(resolved[0]?.key, 'Plan.md');
  await saved('#urgent');
  assert.deepEqual((await ben.call('tags', { bucket })).tags, [{ tag: 'urgent', count: 1 }]);
  await saved('[[Roof]] gutter');
  const { hits, complete } = await ben.call('search', { q: 'gutter' });
  assert.deepEqual([hits.map(({ key }) => key), complete], [['Plan.md'], true]);
  const { context } = await ada.call('get', { bucket, key: 'Plan.md' });
  await ada.call('delete', { bucket, key: 'Plan.md', context });
  assert.deepEqual(await backlinksOf(ada, 'Roof.md'), []);
});

// @tier ci, portable
test('the last save is found after a stop or a crash during the editing', TIMEOUT, async (t) => {
  const { team, ben, edit } = await withNotes(t);
  for (const end of ['stop', 'crash'] as const) {
    await edit('Plan.md', (at) => `${end}${at}`);
    await ben[end]();
    await ben.start();
    await team.until(async () => {
      const { hits, complete } = await ben.call('search', { q: `${end}${SAVES - 1}` });
      assert.deepEqual([hits.map(({ key }) => key), complete], [['Plan.md'], true]);
    });
  }
});

// @tier ci, portable
test('a row with a reminder is indexed while it is edited only if its date changes', TIMEOUT, async (t) => {
  const { team, ada, ben, indexed, edit } = await withNotes(t);
  const column = { field: 'service', label: 'Service', kind: 'date', reminder: { daysBefore: 1 } } as const;
  await ada.call('setColumns', { bucket, columns: [column] });
  await team.pass(REST_MS);
  const dueDays = async () => (await ben.call('due', { for: 'all' })).items.map(({ date }) => date);
  const row = (service: string, at: number) => JSON.stringify({ service, notes: `Step ${at}` });
  assert.deepEqual(await dueDays(), []);
  await edit('saw', (at) => row('2001-01-01', at));
  const before = indexed('saw');
  await edit('saw', (at) => row('2001-01-01', SAVES + at));
  assert.equal(indexed('saw'), before);
  for (const day of ['2002-02-02', '2001-01-01']) {
    ben.events.length = 0;
    await save(ada, 'saw', row(day, 0));
    await team.until(() => assert.ok(ben.events.some(({ type }) => type === 'due')), 2_000);
    assert.deepEqual(await dueDays(), [day]);
  }
});

// @tier ci, portable
test('a save reads no history, and the link that it adds still follows a move', TIMEOUT, async (t) => {
  const { team, ada, ben, edit } = await withNotes(t);
  await save(ada, 'Wall.md', 'Bricks');
  await team.pass(REST_MS);
  const reads = [ada, ben].map(({ store }) => t.mock.method(store, 'history'));
  const scans = t.mock.method(Links.prototype, 'scan');
  await edit('Plan.md', (at) => `[[Roof]]\n\nStep ${at}`);
  assert.equal(scans.mock.callCount(), 0);
  await edit('Plan.md', (at) => `[[Roof]] ${at}`);
  assert.deepEqual(
    reads.map(({ mock }) => mock.callCount()),
    [0, 0],
  );
  await team.separate([ada], [ben]);
  await ben.call('move', { from: { bucket, key: 'Wall.md' }, to: { bucket, key: 'Fence.md' } });
  const { context } = await ada.call('get', { bucket, key: 'Plan.md', r: 'one' });
  const note = { bucket, key: 'Plan.md', encoding: 'utf8', contentType: 'text/markdown', fallback: true } as const;
  await ada.call('put', { ...note, value: '[[Roof]] [[Wall]]', context });
  await team.pass(REST_MS);
  await team.heal();
  await team.until(async () =>
    assert.equal((await ada.call('get', { bucket, key: 'Plan.md' })).siblings[0]?.value, '[[Roof]] [[Fence]]'),
  );
});
