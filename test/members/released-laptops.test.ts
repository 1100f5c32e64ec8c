// @tier ci
/**
 * A laptop has worked offline on release 0.3 or 0.6, while its team changed the same records. The team is updated first
 * and works on. Then the laptop is updated and returns. Never regenerate the fixtures.
 */
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { decodeManifest, type Manifest } from '../../main/base/formats/manifest.ts';
import { listNotes } from '../../main/data/files/chunked/notes.ts';
import { hashOfName } from '../../main/data/files/parts.ts';
import { HOUR_MS } from '../../main/shared/time-of-day.ts';
import { TIMEOUT } from '../patience.ts';
import { readLargeFile } from './large-files.ts';
import { unpackTeam } from './released-devices.ts';
import type { Device, VirtualTeam } from './virtual-team.ts';

const bucket = 'shop';
const SETTLE_MS = 40_000;
/** Long enough for the sweeps that note a file's parts, see every device and delete the parts. */
const SWEEPS_MS = 6 * HOUR_MS;

const bytesOf = (key: string): Buffer =>
  Buffer.from(Array.from({ length: 1_200 }, (_, index) => `${key} ${index}`.padEnd(1_000)).join(''));

async function manifestAt(device: Device, key: string): Promise<Manifest> {
  const { value, encoding, contentType } = (await device.call('get', { bucket, key })).siblings[0]!;
  return decodeManifest(Buffer.from(value!, encoding), contentType)!;
}

/**
 * In each fixture, the laptop has copied `Site.zip` and `Survey.zip`, and deleted the second copy. The team has deleted
 * `Site.zip`. Here it deletes the other originals too, and empties the Trash.
 */
async function updateTeam(t: TestContext, fixture: string, names: readonly string[]) {
  const team = await unpackTeam(t, fixture, [...names, 'laptop']);
  for (const name of names) await team.open(name);
  await team.pass(SETTLE_MS);
  const ada = team.devices[0]!;
  const [survey, unused] = [await manifestAt(ada, 'Survey.zip'), await manifestAt(ada, 'Unused.zip')];
  for (const key of ['Survey.zip', 'Unused.zip']) await ada.call('deleteRecord', { bucket, key });
  for (const key of ['Site.zip', 'Survey.zip', 'Unused.zip']) await ada.call('emptyTrash', { bucket, key });
  return { team, ada, survey, unused };
}

async function assertOnlyUnusedFreed(team: VirtualTeam, ada: Device, unused: Manifest): Promise<void> {
  const { parts } = await team.run(ada.member.backend.activeSession.files.parts.known(unused.id, 2));
  assert.deepEqual(parts, []);
  await ada.call('undelete', { bucket, key: 'Survey copy.zip' });
  for (const device of team.devices)
    for (const name of ['Site', 'Survey']) {
      const bytes = await readLargeFile(team, device, await manifestAt(device, `${name} copy.zip`));
      assert.ok(bytes.equals(bytesOf(`${name}.zip`)), `${name} copy.zip at ${device.name}`);
    }
  assert.deepEqual(
    team.devices.flatMap(({ errors }) => errors),
    [],
  );
}

/** The words of each sibling, by key. */
async function recordsAt(device: Device): Promise<Record<string, string[]>> {
  const records: Record<string, string[]> = {};
  for (const { key } of (await device.call('keys', { bucket })).keys) {
    const { siblings } = await device.call('get', { bucket, key, r: 'one' });
    const words = siblings.map(({ value, file }) =>
      file ? 'file' : (value?.match(/[\w/]+/g)?.join(' ') ?? 'deleted'),
    );
    // The folder of a key that was created during its folder's move depends on the release.
    records[key.replace('Tools/Saw', 'Shed/Saw')] = words.toSorted();
  }
  return records;
}

for (const [release, commit] of [
  ['0.3', 'b48c349a'],
  ['0.6', 'fcc70895'],
])
  test(`the unsynced work of a laptop of ${release} reaches the updated team`, TIMEOUT, async (t) => {
    // Each note began as its title, "oak", "red" and "Monday". The laptop wrote "ash", and the team "blue" or "elm".
    const { team, ada, unused } = await updateTeam(t, `laptop-${commit}`, ['ada', 'ben', 'cleo']);
    for (const key of ['Plan.md', 'Draft.md', 'Notice.md']) {
      const { context, siblings } = await ada.call('get', { bucket, key });
      const value = siblings[0]!.value!.replace('Monday', 'Friday');
      await ada.call('put', { bucket, key, context, value, encoding: 'utf8', contentType: 'text/markdown' });
    }
    await ada.call('move', { from: { bucket, key: 'Tools/' }, to: { bucket, key: 'Shed/' }, folder: true });
    await team.skip(SWEEPS_MS);

    await team.open('laptop');
    const assertMerged = async (): Promise<void> => {
      for (const device of team.devices)
        assert.deepEqual(await recordsAt(device), {
          'Plan.md': ['Plan ash blue Friday'],
          'Clash.md': ['Clash ash red Monday', 'Clash elm red Monday'],
          // The laptop moved Draft.md, and the team Memo.md.
          'Final.md': ['Draft oak blue Friday'],
          'Notice.md': ['Memo ash red Friday'],
          // The laptop deleted Needed.md and Old.md, and the team Dropped.md.
          'Needed.md': ['Needed oak blue Monday', 'deleted'],
          'Dropped.md': ['Dropped ash red Monday', 'deleted'],
          'Shed/Drill.md': ['Tools/Drill ash red Monday'],
          'Shed/Saw.md': ['Saw'],
          // Of 100, the laptop took 15 and the team 5.
          Screws: ['stock 80'],
          'Site copy.zip': ['file'],
        });
    };
    await team.until(assertMerged, 120_000);
    await team.skip(SWEEPS_MS);
    await assertMerged();
    await assertOnlyUnusedFreed(team, ada, unused);
  });

test('copies that 0.3 made of files with notes at home outlast sweeps with devices off', TIMEOUT, async (t) => {
  // A newer Ada has uploaded the files. The laptop's notes about its copies are outside the files' homes.
  const { team, ada, survey, unused } = await updateTeam(t, 'home-notes-b48c349a', [
    'ada',
    'ben',
    'cleo',
    'dan',
    'eve',
  ]);
  const [, ben, cleo, dan, eve] = team.devices as [Device, Device, Device, Device, Device];
  await team.skip(SWEEPS_MS);
  for (const device of [ada, ben]) await device.stop();
  const laptop = await team.open('laptop');
  for (const off of [[ada, ben], [laptop, cleo], [dan, eve], [laptop, ada], []]) {
    for (const device of off) if (device.isRunning) await device.stop();
    for (const device of team.devices) if (!device.isRunning && !off.includes(device)) await device.start();
    await team.pass(SETTLE_MS);
    await team.skip(SWEEPS_MS);
  }
  // A sweep that reaches only the file's home must find the copy too.
  const { notes } = await team.run(listNotes(ada.member.backend.activeSession.files.parts, `${survey.id}/key/`));
  const ofCopy = notes.filter(({ name }) => name === hashOfName({ bucket, key: 'Survey copy.zip' }));
  assert.deepEqual(new Set(ofCopy.map(({ isAtHome }) => isAtHome)), new Set([false, true]));
  await assertOnlyUnusedFreed(team, ada, unused);
});
