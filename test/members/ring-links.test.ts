// @tier ci
/** Links, and the actions that trust them, in a team with more members than copies. */
import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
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
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben', 'cy', 'di', 'ed'], { partitions: 8 });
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

  await write(ada, 'Desk/Hub.md');
  for (const n of EIGHT) {
    await write(ada, `Desk/a/${n}.png`);
    await write(ada, `Desk/a/${n}.md`, `![](${n}.png)`);
    await write(ada, `Scans/${n}.png`);
    await write(ada, `wiki/deep/T${n}.md`, `---\naliases: [Alias ${n}]\n---\n`);
    await write(ada, `wiki/${n}.md`, `[[/Desk/Hub]] ![](/Desk/a/${n}.png) ![](/Scans/${n}.png) [[T0]] [[T1]]`);
  }

  await t.test('a move leaves the images that notes on other members show', async () => {
    const items = EIGHT.map((n) => ({ from: nameOf(`Desk/a/${n}.md`), to: nameOf(`Desk/b/${n}.md`) }));
    const { id } = await ada.call('startMove', { items });
    assert.equal((await ada.call('awaitJob', { id })).done, 8);
    assert.equal((await keysIn(ada, 'Desk', 'a/')).length, 8);
  });

  await t.test('without enough owners, answers are partial and files stay', async () => {
    await write(ada, 'Scans/loose.png');
    const dir = join(team.dir, 'import');
    mkdirSync(dir);
    writeFileSync(join(dir, 'added.png'), 'image');
    ada.member.backend.activeSession.imports.create({ bucket: 'Desk', paths: [dir] }).run();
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
    await ada.call('setExpiry', { bucket: 'Scans', afterS: 5 });
    await team.pass(6_000);
    const run = await ada.call('runExpiry', { bucket: 'Scans', trustWriteTimes: true });
    assert.partialDeepStrictEqual(run, { deleted: 0, complete: false, filesKept: true });
    assert.equal((await keysIn(ada, 'Scans')).length, 9);
  });
});
