// @tier ci
/** Buckets whose search is turned off. */
import assert from 'node:assert/strict';
import { Readable } from 'node:stream';
import { test } from 'node:test';
import type { ExportLine } from '../../main/exchange/backup/backup-line.ts';
import { exportLines } from '../../main/exchange/backup/transfer-export.ts';
import type { Command } from '../../p2p/index.ts';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam, type VirtualTeam } from './virtual-team.ts';

const TYPES: Record<string, string> = { md: 'text/markdown', png: 'image/png' };
const CHANGES = [
  { column: 'day', set: { kind: 'date', reminder: { daysBefore: 1 } } },
  { column: 'room', set: { kind: 'choice', choices: ['Hall'] } },
  { view: 'week', set: { name: 'Week', layout: 'calendar', by: 'day', resource: 'room' } },
] as const;
const OMITTED = { complete: true, unindexed: ['kv'] };

const nameOf = (place: string) => ({ bucket: place.split('/')[0]!, key: place.replace(/^.*?\//, '') });
const sessionOf = (device: Device) => device.member.backend.activeSession;
const move = (device: Device, from: string, to: string) => device.call('move', { from: nameOf(from), to: nameOf(to) });
const isOn = async (device: Device, bucket = 'kv') => (await device.call('getBucket', { bucket })).search;
const keysIn = async (device: Device, bucket: string) =>
  (await device.call('keys', { bucket })).keys.map(({ key }) => key);

async function write(device: Device, place: string, value = 'content'): Promise<void> {
  const contentType = TYPES[place.split('.').at(-1)!] ?? 'application/json';
  await device.call('put', { ...nameOf(place), value, encoding: 'utf8', contentType });
}

function untilFound(team: VirtualTeam, device: Device, keys: readonly string[], marks: object): Promise<void> {
  return team.until(async () => {
    const { hits, ...rest } = await device.call('search', { q: 'walnut' });
    assert.deepEqual([hits.map(({ key }) => key).sort(), rest], [keys, marks]);
  });
}

test('a bucket without search, with more members than copies', TIMEOUT, async (t) => {
  const { team, ada, ben, cy } = await formTeam(t, ['ada', 'ben', 'cy', 'di'], { partitions: 8 });
  for (const bucket of ['Desk', 'Scans']) await ada.call('beginBucket', { bucket });
  await write(ada, 'Desk/Hub.md', 'walnut');
  await write(ada, 'kv/early.md', 'walnut #wood [[/Desk/Hub]] [[Plan]]');
  await untilFound(team, ada, ['Hub.md', 'early.md'], { complete: true });

  await t.test('each member drops it from its index', async () => {
    assert.equal(await isOn(ada), true);
    assert.equal((await ada.call('setBucket', { bucket: 'kv', search: false })).search, false);
    assert.equal(await isOn(ada), false);
    await write(ada, 'kv/deep/Plan.md', 'walnut ![](/Desk/a/shared.png) ![](/Scans/used.png) ![](used.png)');
    for (const device of team.devices) await untilFound(team, device, ['Hub.md'], OMITTED);
    await assert.rejects(ada.call('setBucket', { bucket: '.ringleaf-comments', search: false }), /reserved/);
  });

  await t.test('the answers that need its index name it', async () => {
    assert.deepEqual(await ada.call('tags', {}), { tags: [], ...OMITTED });
    assert.deepEqual(await ada.call('titles', { bucket: 'kv' }), { keys: [], ...OMITTED });
    assert.deepEqual(await ada.call('links', nameOf('Desk/Hub.md')), {
      links: [],
      backlinks: [],
      tags: [],
      ...OMITTED,
    });
    const targets = ['deep/Plan', 'Other'].map((target) => ({ kind: 'name', target }) as const);
    assert.deepEqual(await ada.call('resolveLinks', { note: nameOf('kv/early.md'), targets }), {
      resolved: [{ ...nameOf('kv/deep/Plan.md'), fragment: '' }, null],
      ...OMITTED,
    });
    assert.equal((await ada.call('due', {})).unindexed, undefined);
    await ada.call('changeSchema', { bucket: 'kv', changes: CHANGES });
    assert.partialDeepStrictEqual(await ada.call('due', {}), OMITTED);
    assert.partialDeepStrictEqual(await ada.call('inbox', { clashes: true }), OMITTED);
  });

  await t.test('other answers and scoped tokens do not', async () => {
    assert.equal((await ada.call('search', { q: 'walnut', bucket: 'Desk' })).unindexed, undefined);
    const page = await team.run(sessionOf(ada).ringSearch.find({ q: 'walnut', limit: 5 }, ['Desk']));
    assert.equal(page.unindexed, undefined);
  });

  await t.test('a member that has not heard of the switch gets no empty answer from its peers', async (sub) => {
    sub.mock.getter(sessionOf(ben).switches, 'off', () => new Set());
    assert.equal((await ben.call('tags', {})).partial, true);
  });

  await t.test('a move scans it for links', async () => {
    for (const file of ['own', 'shared']) await write(ada, `Desk/a/${file}.png`);
    await write(ada, 'Desk/a/Note.md', '![](own.png) ![](shared.png)');
    assert.equal((await move(ada, 'Desk/a/Note.md', 'Desk/b/Note.md')).linksIncomplete, undefined);
    await move(ada, 'Desk/Hub.md', 'Desk/Home.md');
    await move(ada, 'kv/deep/Plan.md', 'kv/deep/Draft.md');
    assert.deepEqual(await keysIn(ada, 'Desk'), ['Home.md', 'a/shared.png', 'b/Note.md', 'b/own.png']);
    const { siblings } = await ada.call('get', nameOf('kv/early.md'));
    assert.equal(siblings[0]?.value, 'walnut #wood [[/Desk/Home]] [[Draft]]');
  });

  await t.test('expiry scans it, and keeps the files while too few owners answer', async () => {
    for (const file of ['Scans/used', 'Scans/loose', 'kv/deep/used', 'kv/loose']) await write(ada, `${file}.png`);
    const linkedIn = (bucket: string, files: string[]) => team.run(sessionOf(ada).links.linkedFiles(bucket, files, []));
    assert.deepEqual(await linkedIn('kv', ['deep/used.png', 'loose.png']), { linked: new Set(['deep/used.png']) });
    await team.separate([ada, ben]);
    assert.deepEqual(await linkedIn('Scans', ['loose.png']), {});
    await team.separate();
    await ada.call('setExpiry', { bucket: 'Scans', afterS: 1 });
    await team.until(async () => {
      await ada.call('runExpiry', { bucket: 'Scans', trustWriteTimes: true });
      assert.deepEqual(await keysIn(ada, 'Scans'), ['used.png']);
    });
  });

  await t.test('if it is too large to scan, files stay, and the result names it', async (sub) => {
    const { engine } = sessionOf(ada).expiry;
    const execute = engine.execute.bind(engine);
    const page = await team.run(execute({ kind: 'list', bucket: 'kv', prefix: 'early', limit: 1 }));
    assert.ok(page.kind === 'listed');
    const endless = { ...page, entries: Array.from({ length: 1_000 }, () => page.entries[0]!), next: 'early.md' };
    sub.mock.method(engine, 'execute', async (command: Command) =>
      command.kind === 'list' && command.bucket === 'kv' ? endless : execute(command),
    );
    const left = { moved: 1, attachmentsLeft: true, linksIncomplete: true, unindexed: ['kv'] };
    assert.partialDeepStrictEqual(await move(ada, 'Desk/b/Note.md', 'Desk/c/Note.md'), left);
    const run = await ada.call('runExpiry', { bucket: 'Scans', trustWriteTimes: true });
    assert.partialDeepStrictEqual(run, { deleted: 0, filesKept: true, unindexed: ['kv'] });
  });

  await t.test('its writes are announced, logged and merged', async () => {
    const name = nameOf('rows/saw.json');
    await ada.call('setBucket', { bucket: 'rows', n: 'all', merging: 'auto', search: false });
    const { cursor: since } = await team.until(async () => {
      assert.equal(await isOn(ben, 'rows'), false);
      return ben.call('changes', { bucket: 'rows' });
    });
    const put = { ...name, encoding: 'utf8', contentType: 'application/json', w: 'all' } as const;
    const { context } = await ada.call('put', { ...put, value: '{"a":1,"b":1}' });
    assert.ok(ben.events.some((event) => event.type === 'put' && event.key === name.key));
    const { changes } = await ben.call('changes', { bucket: 'rows', since });
    assert.partialDeepStrictEqual(changes, [{ type: 'put', key: name.key }]);
    for (const value of ['{"a":2,"b":1}', '{"a":1,"b":2}']) await ada.call('put', { ...put, value, context });
    await team.until(async () => {
      const { siblings } = await ben.call('get', name);
      assert.deepEqual(
        siblings.map(({ value }) => value),
        ['{"a":2,"b":2}'],
      );
    });
  });

  await t.test('an editor decides only for a new bucket, and a rename or a duplicate keeps the setting', async () => {
    await ada.call('enableAccess', { enabled: true });
    await team.until(() => assert.equal(sessionOf(cy).engine.standing().access, 'editor'));
    await assert.rejects(cy.call('setBucket', { bucket: 'kv', search: true }), { code: 'FORBIDDEN' });
    await cy.call('setBucket', { bucket: 'new', search: false });
    await write(cy, 'new/a.md');
    await cy.call('move', { from: nameOf('new/'), to: nameOf('renamed/'), folder: true });
    const { id } = await cy.call('duplicateFolder', { bucket: 'renamed', title: 'copy' });
    await cy.call('awaitJob', { id });
    assert.deepEqual([await isOn(cy, 'renamed'), await isOn(cy, 'copy')], [false, false]);
  });

  await t.test('its backup restores the setting in another team', async () => {
    const lines = Readable.from(exportLines(sessionOf(ada).engine, 'kv'));
    const other = await team.add('other');
    await other.call('createTeam', { name: 'other', partitions: 8 });
    const bytes = lines.map(({ text }: ExportLine) => Buffer.from(text));
    await team.run(
      sessionOf(other).backupRestores.restore({ name: 'a', bringBack: false, fallback: true }, false, bytes),
    );
    await untilFound(team, other, [], OMITTED);
  });

  await t.test('turning search on indexes the keys that were written meanwhile', async () => {
    for (const bucket of ['kv', 'rows', 'new', 'renamed', 'copy'])
      await ada.call('setBucket', { bucket, search: true });
    for (const device of [ada, ben, cy])
      await untilFound(team, device, ['Home.md', 'deep/Draft.md', 'early.md'], { complete: true });
  });
});
