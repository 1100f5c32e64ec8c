// @tier full: twelve whole members
/** Mirrors and deleted folders in a team of twelve, of which eight are off. */
import assert from 'node:assert/strict';
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam } from './virtual-team.ts';

const bucket = 'Plans';
const LAYOUT = 'Annual report 2026 final.indd';
const LOCK = '~annual report 2026~0kjyv(.idlk';

test(
  'with 8 of 12 devices off, locks hold, and a deletion pauses mirrors and keeps a used image',
  TIMEOUT,
  async (t) => {
    const others = [...'efghijkl'];
    const { team, ada, ben, cy, di } = await formTeam(t, ['ada', 'ben', 'cy', 'di', ...(others as [])], {
      partitions: 8,
    });
    const absent = team.devices.slice(4);
    const at = ({ name }: Device, path = ''): string => join(team.dir, `${name}-disk`, path);
    const sync = (device: Device) => device.call('startMirror', { bucket, dir: at(device) });
    const mirrorOf = async (device: Device) => (await device.call('mirrors', {})).mirrors[0]!;
    const keysIn = async (name: string) => (await ada.call('keys', { bucket: name })).keys.map(({ key }) => key);
    const finish = ({ id }: { readonly id: string }) => ada.call('awaitJob', { id });
    const expect = (device: Device, state: string, files: readonly string[]) =>
      team.until(async () => {
        const now = await mirrorOf(device);
        const found = readdirSync(at(device)).filter((name) => !name.startsWith('.'));
        assert.deepEqual([`${now.state} ${now.question?.reason ?? ''}`.trim(), found.sort()], [state, files]);
      }, 120_000);
    async function write(name: string, key: string, value: string, contentType: string): Promise<void> {
      const { context } = await ada.call('get', { bucket: name, key });
      await ada.call('put', { bucket: name, key, value, encoding: 'utf8', contentType, ...(context && { context }) });
    }

    for (const name of [bucket, 'Desk']) await ada.call('beginBucket', { bucket: name });
    await write(bucket, LAYOUT, 'first', 'application/octet-stream');
    for (const key of ['other.png', 'roof.png']) await write(bucket, key, key, 'image/png');
    await write('Desk', 'Offer.md', '![](/Plans/roof.png)', 'text/markdown');
    await write('ring', 'Note.md', 'Only three devices have this note.', 'text/markdown');
    const all = [LAYOUT, 'other.png', 'roof.png'];
    const late = absent[0]!;
    for (const device of [ben, late]) {
      mkdirSync(at(device));
      await sync(device);
      await expect(device, 'synced', all);
    }
    for (const [index, device] of absent.entries()) await (index % 2 === 0 ? device.stop() : device.crash());
    await team.pass(30_000);

    writeFileSync(at(ben, LOCK), '');
    await write(bucket, LAYOUT, 'second', 'application/octet-stream');
    await team.until(async () => assert.equal((await mirrorOf(ben)).problems[0]?.releasable, true), 60_000);
    assert.equal(readFileSync(at(ben, LAYOUT), 'utf8'), 'first');
    rmSync(at(ben, LOCK));
    await team.until(() => assert.equal(readFileSync(at(ben, LAYOUT), 'utf8'), 'second'), 60_000);

    const items = [{ bucket, key: '', folder: true }];
    assert.deepEqual(await ada.call('previewDeletion', { items }), {
      kept: [{ bucket, key: 'roof.png' }],
      linksIncomplete: true,
    });
    const deletion = await finish(await ada.call('startDeletion', { items }));
    assert.deepEqual([deletion.done, deletion.kept, deletion.failures], [2, 1, []]);
    assert.deepEqual(await keysIn('Desk'), ['Offer.md', 'roof.png']);
    assert.equal((await cy.call('get', { bucket: 'Desk', key: 'Offer.md' })).siblings[0]?.value, '![](/Desk/roof.png)');
    await expect(ben, 'paused folder-deleted', []);
    await late.start();
    await expect(late, 'paused folder-deleted', []);
    await late.stop();
    for (const device of [ben, late]) writeFileSync(at(device, 'private.md'), 'private');
    await sync(ben);
    assert.deepEqual(await keysIn(bucket), []);

    assert.deepEqual((await finish(await ada.call('undoJob', { id: deletion.id }))).failures, []);
    await late.start();
    for (const device of [ben, late])
      await expect(device, 'synced new-files', [LAYOUT, 'other.png', 'private.md', 'roof.png']);
    assert.deepEqual([await keysIn(bucket), await keysIn('Desk')], [all, ['Offer.md']]);
    assert.deepEqual(
      [ada, ben, cy, di, late].flatMap(({ errors }) => errors),
      [],
    );
  },
);
