// @tier ci
/** Links, and the actions that trust them, in a team with more members than copies. */
import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { grantOf } from '../../main/base/engine/grant.ts';
import { isKnownEmpty } from '../../main/data/columns/contents.ts';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam } from './virtual-team.ts';

const EIGHT = [0, 1, 2, 3, 4, 5, 6, 7];
const TYPES: Record<string, string> = { md: 'text/markdown', png: 'image/png' };

const nameOf = (place: string) => ({ bucket: place.split('/')[0]!, key: place.replace(/^.*?\//, '') });
const move = (device: Device, from: string, to: string) => device.call('move', { from: nameOf(from), to: nameOf(to) });
const textOf = async (device: Device, place: string) =>
  (await device.call('get', { ...nameOf(place), r: 'one' })).siblings[0]?.value;
const keysIn = async (device: Device, bucket: string, prefix = '') =>
  (await device.call('keys', { bucket, prefix })).keys.map(({ key }) => key);

async function write(device: Device, place: string, value = 'content'): Promise<void> {
  const contentType = TYPES[place.split('.').at(-1)!] ?? 'application/json';
  await device.call('put', { ...nameOf(place), value, encoding: 'utf8', contentType });
}

test('links in a team with more members than copies', TIMEOUT, async (t) => {
  const { team, ada, ben, cy, di } = await formTeam(t, ['ada', 'ben', 'cy', 'di', 'ed'], { partitions: 8 });
  const separate = async (...groups: Device[][]): Promise<void> => {
    await team.separate(...groups);
    const online = (groups[0] ?? team.devices).length;
    await team.until(async () =>
      assert.equal((await ada.call('members', {})).filter(({ liveness }) => liveness === 'alive').length, online),
    );
  };
  for (const bucket of ['Desk', 'Scans']) await ada.call('beginBucket', { bucket });

  await t.test('a team with only folders moves attachments while all other devices are offline', async () => {
    await write(ada, 'Desk/office/own.png');
    await write(ada, 'Desk/office/Note.md', '![](own.png) [[/nowhere/Plan]]');
    await ada.call('setColumns', { bucket: 'Desk', columns: [{ field: 'n', label: 'N', kind: 'text' }] });
    await separate([ada]);
    assert.equal((await ada.call('links', nameOf('Desk/office/Note.md'))).partial, undefined);
    const { moved, linksIncomplete, attachmentsLeft } = await move(ada, 'Desk/office/Note.md', 'Desk/home/Note.md');
    assert.deepEqual([moved, linksIncomplete, attachmentsLeft], [2, undefined, undefined]);
    await separate();
  });

  await t.test('only a known offline bucket makes the Trash or a folder lookup partial', async () => {
    const { ownership } = ada.member.backend.activeSession.membership;
    const key = [...'abcdefghijklmnop'].find((one) => !ownership.owns('remote', one))!;
    // The buckets that the move has begun are still gaining copies.
    await team.until(async () => {
      for (const device of team.devices) assert.equal((await device.call('status', {})).transfers?.owed, 0);
    });
    await separate([ada, ben]);
    assert.equal((await ada.call('trashContents', {})).partial, undefined);
    assert.equal((await ada.call('findFolder', { title: 'remote' })).partial, undefined);
    await separate();

    await write(ben, `remote/${key}`, '{}');
    await separate([ada]);
    assert.ok(!(await ada.call('buckets', {})).buckets.includes('remote'));
    assert.ok((await ada.call('trashBuckets', {})).buckets.includes('remote'));
    assert.ok((await ada.call('trashContents', {})).partial);
    assert.ok((await ada.call('findFolder', { title: 'remote' })).partial);
    await separate();
  });

  await write(ada, 'Desk/Hub.md');
  for (const n of EIGHT) {
    await write(ada, `Desk/a/${n}.png`);
    await write(ada, `Desk/a/${n}.md`, `![](${n}.png)`);
    await write(ada, `Scans/${n}.png`);
    await write(ada, `wiki/deep/T${n}.md`, `---\naliases: [Alias ${n}]\n---\n`);
    await write(ada, `wiki/${n}.md`, `[[/Desk/Hub]] ![](/Desk/a/${n}.png) ![](/Scans/${n}.png) [[T0]] [[T1]]`);
  }

  await t.test('each member finds all backlinks, short names, aliases and linking rows', async () => {
    const columns = [{ field: 'hub', label: 'Hub', kind: 'link', folder: 'Desk' }] as const;
    const [hub] = (await ada.call('recordIds', { bucket: 'Desk', keys: ['Hub.md'] })).ids;
    for (const n of EIGHT) await write(ada, `rows/${n}`, JSON.stringify({ hub }));
    await ada.call('setColumns', { bucket: 'rows', columns });
    await write(ada, 'wiki/T1.md');
    const [rows, notes] = [EIGHT.map((n) => nameOf(`rows/${n}`)), EIGHT.map((n) => nameOf(`wiki/${n}.md`))];
    const targets = EIGHT.map((n) => ({ kind: 'name', target: `Alias ${n}` }) as const);
    for (const device of team.devices) {
      await team.until(async () => assert.equal((await device.call('resolveIds', { ids: [hub!] })).pending, undefined));
      const expected = { 'Desk/Hub.md': [...rows, ...notes], 'wiki/deep/T0.md': notes, 'wiki/deep/T1.md': [] };
      for (const [place, backlinks] of Object.entries(expected))
        assert.deepEqual(await device.call('links', nameOf(place)), { links: [], backlinks, tags: [], complete: true });
      assert.deepEqual(await device.call('resolveLinks', { note: nameOf('wiki/0.md'), targets }), {
        resolved: EIGHT.map((n) => ({ ...nameOf(`wiki/deep/T${n}.md`), fragment: '' })),
        complete: true,
      });
      const items = [{ bucket: 'Desk', key: '', folder: true }];
      assert.deepEqual(await device.call('linkingRows', { items }), { rows, complete: true });
    }
  });

  await t.test('a scoped token gets only the links within its buckets from other members', async () => {
    const { links } = ada.member.backend.activeSession;
    const linksOf = (place: string, ...buckets: string[]) =>
      team.run(links.links(nameOf(place), { grant: grantOf(buckets, false) }));
    assert.deepEqual((await linksOf('Desk/Hub.md', 'Desk')).backlinks, []);
    for (const bucket of ['wiki', 'rows']) {
      const { backlinks } = await linksOf('Desk/Hub.md', 'Desk', bucket);
      assert.deepEqual(
        backlinks.map((one) => one.bucket),
        EIGHT.map(() => bucket),
      );
    }
    await write(ada, 'Desk/Index.md', '[[/wiki/deep/T2]] [[/wiki/3]]');
    const targetsIn = async (...buckets: string[]) =>
      (await linksOf('Desk/Index.md', ...buckets)).links.map(({ to }) => to);
    assert.deepEqual(await targetsIn('Desk', 'rows'), [null, null]);
    assert.deepEqual(await targetsIn('Desk', 'wiki'), ['wiki/deep/T2.md', 'wiki/3.md'].map(nameOf));
  });

  await t.test('with one member offline, a move rewrites all links and takes its own images', async () => {
    await separate([ada, ben, cy, di]);
    await write(ada, 'wiki/old/files/own.png');
    await write(ada, 'wiki/old/Note.md', '![[own.png]]');
    const reports = [
      await move(ada, 'wiki/deep/T0.md', 'wiki/deep/U0.md'),
      await move(ada, 'wiki/old/Note.md', 'wiki/new/Note.md'),
    ];
    assert.deepEqual(
      reports.map(({ job: _, ...report }) => report),
      [
        { moved: 1, relinked: 8, failures: [] },
        { moved: 2, relinked: 0, failures: [] },
      ],
    );
    assert.match((await textOf(ada, 'wiki/7.md'))!, /\[\[U0\]\] \[\[T1\]\]$/);
  });

  await t.test('a move leaves the images that notes on other members show', async () => {
    const items = EIGHT.map((n) => ({ from: nameOf(`Desk/a/${n}.md`), to: nameOf(`Desk/b/${n}.md`) }));
    const { id } = await ada.call('startMove', { items });
    assert.equal((await ada.call('awaitJob', { id })).done, 8);
    assert.equal((await keysIn(ada, 'Desk', 'a/')).length, 8);
  });

  await t.test('a default bucket whose owners are offline is neither new nor empty', async () => {
    const { memberId, activeSession } = ada.member.backend;
    const bucket = 'remote';
    const keys: string[] = [];
    for (const key of EIGHT.map(String))
      if (!(await ada.call('placement', { bucket, key })).primaries.includes(memberId)) keys.push(key);
    assert.notEqual(keys.length, 0);
    await write(ben, `${bucket}/${keys[0]}`, '{}');
    await team.until(async () => assert.ok((await activeSession.indexQueries.notHeldWhole()).includes(bucket)));
    await separate([ada]);
    assert.equal(await team.run(isKnownEmpty(activeSession.engine, bucket)), false);
    assert.equal((await ada.call('beginBucket', { bucket })).n, 3);
    assert.equal((await ada.call('beginBucket', { bucket: 'Offline' })).n, 'all');
  });

  await t.test('an undo reports that it could not check the links of a moved row', async () => {
    await separate();
    await write(ada, 'Desk/Row', '{"n":"old"}');
    const records = [{ key: 'Row', fields: [{ field: 'n', to: '"new"' }] }];
    const { id } = await ada.call('startTableChange', { bucket: 'Desk', records });
    assert.equal((await ada.call('awaitJob', { id })).linksIncomplete, undefined);
    await move(ada, 'Desk/Row', 'Desk/Renamed');
    await separate([ada]);
    await ada.call('undoJob', { id });
    const undone = await ada.call('awaitJob', { id });
    await separate();
    assert.partialDeepStrictEqual(undone, { state: 'undone', failed: 0, linksIncomplete: true });
  });

  await t.test('without enough owners, answers are partial and files stay', async () => {
    await write(ada, 'Scans/loose.png');
    const dir = join(team.dir, 'import');
    mkdirSync(dir);
    writeFileSync(join(dir, 'added.png'), 'image');
    ada.member.backend.activeSession.imports.create({ bucket: 'Desk', paths: [dir], fallback: true }).run();
    const { id } = (await ada.call('jobs', { all: true })).jobs.find(({ kind }) => kind === 'import')!;
    await ada.call('awaitJob', { id });
    await separate([ada]);
    assert.partialDeepStrictEqual(await ada.call('links', nameOf('Desk/Hub.md')), { complete: true, partial: true });
    const targets = [{ kind: 'name', target: 'Unknown' }] as const;
    assert.equal((await ada.call('resolveLinks', { note: nameOf('wiki/0.md'), targets })).partial, true);
    assert.partialDeepStrictEqual(await move(ada, 'Desk/home/Note.md', 'Desk/away/Note.md'), {
      moved: 1,
      attachmentsLeft: true,
      linksIncomplete: true,
    });
    assert.match((await textOf(ada, 'Desk/away/Note.md'))!, /\(\.\.\/home\/own\.png\)/);
    await ada.call('undoJob', { id });
    assert.equal((await ada.call('awaitJob', { id })).kept, 1);

    await separate([ada, ben]);
    await ada.call('setExpiry', { bucket: 'Scans', afterS: 600 });
    await team.skip(610_000);
    const run = await ada.call('runExpiry', { bucket: 'Scans', trustWriteTimes: true });
    assert.partialDeepStrictEqual(run, { deleted: 0, complete: false, filesKept: true });
    assert.equal((await keysIn(ada, 'Scans')).length, 9);
  });

  await t.test('once the owners are back, only the file without a link expires', async () => {
    await team.heal();
    await team.until(async () =>
      assert.equal((await ada.call('runExpiry', { bucket: 'Scans', trustWriteTimes: true })).complete, true),
    );
    assert.deepEqual(
      await keysIn(ada, 'Scans'),
      EIGHT.map((n) => `${n}.png`),
    );
  });
});
