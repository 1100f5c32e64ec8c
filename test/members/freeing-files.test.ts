// @tier full
/** The garbage collection of files in a team that never has a quorum in all partitions at once. */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { test, type TestContext } from 'node:test';
import { decodeManifest } from '../../main/base/formats/manifest.ts';
import { writeKey } from '../../main/data/files/calls.ts';
import { homePartitionOf } from '../../main/data/files/chunked/home.ts';
import { type Device, formTeam } from './virtual-team.ts';

const bucket = 'plans';
const HOUR_MS = 3_600_000;
const sessionOf = (device: Device) => device.member.backend.activeSession;

/** Stores a file among six devices. `home` are the owners of its notes. */
async function setUp(t: TestContext) {
  const { team, a } = await formTeam(t, ['a', 'b', 'c', 'd', 'e', 'f'], { partitions: 256 });
  for (const device of team.devices) await device.call('limitLocalCopies', { bytesMax: 0 });
  await a.call('setBucket', { bucket, n: 'all', w: 2 });
  await team.pass(10_000);
  const { files, engine } = sessionOf(a);
  const bytes = randomBytes(1_600_000);
  const name = { bucket, key: 'site.zip' };
  const stored = await team.run(
    files.uploads.store({ ...name, contentType: 'application/zip' }, Readable.from([bytes])),
  );
  const manifest = decodeManifest(stored.value, stored.contentType)!;
  const attach = (device: Device, key: string) => {
    const session = sessionOf(device);
    const write = { bucket, key, contentType: stored.contentType, w: 'any' } as const;
    return team.run(writeKey({ session, engine: () => session.engine }, write, stored.value));
  };
  await attach(a, name.key);
  await team.pass(40_000);
  const owners = engine
    .ring()
    .owners[homePartitionOf(manifest.id, engine.partitions)]!.map((member) => engine.nameOf(member));
  const home = team.devices.filter((device) => owners.includes(device.name)) as [Device, Device, Device];
  const others = team.devices.filter((device) => !home.includes(device)) as [Device, Device, Device];
  const storedAt = (device: Device) => team.run(sessionOf(device).files.parts.known(manifest.id, 2));

  /** Lets six hours pass with these devices off. Returns the number of parts that the others list then. */
  async function workWithout(...off: readonly Device[]): Promise<number> {
    const on = team.devices.filter((device) => !off.includes(device));
    for (const device of off) if (device.isRunning) await device.stop();
    for (const device of on) if (!device.isRunning) await device.start();
    await team.heal();
    await team.pass(40_000);
    await team.skip(6 * HOUR_MS);
    const { parts, isWhole } = await storedAt(on[0]!);
    assert.equal(isWhole, off.length === 0);
    return parts.length;
  }
  async function erase(device: Device): Promise<void> {
    await device.call('delete', { ...name, context: (await device.call('get', name)).context });
    await device.call('emptyTrash', {});
  }
  const isIntact = async () => bytes.equals(await team.run(buffer(sessionOf(a).files.read(manifest))));
  return { team, home, others, count: manifest.parts.length, attach, erase, storedAt, workWithout, isIntact };
}

// @tier ci
test('a deleted file is freed once every device has been seen, although two are always off', async (t) => {
  const { team, home, others, count, attach, erase, workWithout } = await setUp(t);
  await workWithout(home[0], others[0]);
  await erase(home[2]);
  assert.equal(await workWithout(home[0], others[0]), count);
  assert.equal(await workWithout(home[1], others[0]), count);
  assert.equal(await workWithout(home[0], others[1]), 0);
  // An open emptying is checked again when a device comes or goes.
  await others[2].stop();
  await others[2].start();
  await team.until(() => assert.equal(sessionOf(home[2]).emptyings.progress(), null), 60_000);
  await assert.rejects(attach(home[2], 'again.zip'), { code: 'NOT_FOUND' });
});

test('a copy that was made apart keeps the file, even if its device first returns while the home is off', async (t) => {
  const { team, home, others, attach, erase, workWithout, isIntact } = await setUp(t);
  const [laptop] = others;
  await team.separate([laptop]);
  await team.pass(40_000);
  await attach(laptop, 'copy.zip');
  // Only the note leads to a copy in the Trash.
  await laptop.call('deleteRecord', { bucket, key: 'copy.zip' });
  await erase(home[0]);
  await workWithout(laptop, others[1]);
  await workWithout(...home);
  await workWithout(laptop, others[2]);
  await workWithout();
  assert.ok(await isIntact());
});

test('if a device leaves unseen, a deleted file waits again for the devices that may have its writes', async (t) => {
  const { team, home, others, count, erase, storedAt, workWithout } = await setUp(t);
  const [laptop, successor, third] = others;
  for (const device of [laptop, third]) await device.stop();
  await erase(home[0]);
  await workWithout(laptop, third);
  assert.equal(await workWithout(laptop, successor), count);
  // Without a quorum, no sweep sees the laptop.
  await team.separate([laptop, third]);
  await laptop.start();
  await team.pass(10_000);
  await laptop.call('leave', { force: true });
  await team.heal();
  await team.pass(40_000);
  await team.skip(6 * HOUR_MS);
  assert.equal((await storedAt(third)).parts.length, count);
  await successor.start();
  await team.skip(6 * HOUR_MS);
  assert.deepEqual((await storedAt(successor)).parts, []);
});
