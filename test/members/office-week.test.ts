// @tier full: a long simulation
/**
 * Twelve PCs work for a week with the default settings, and all are shut down each evening. One joins and one leaves,
 * beginning on Monday. The leaver works every second morning, and a third of her colleagues is off each day. Ada goes
 * home last, after the backup. `TEST_SEED` draws another rota.
 */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { IntactBoots } from '../../p2p/fencing/intact-boots.ts';
import { PARTS_BUCKET } from '../../p2p/index.ts';
import { keyRef } from '../../p2p/ring/position.ts';
import { TIMEOUT } from '../patience.ts';
import { SeededRandom } from '../sim/world/random.ts';
import { readLargeFile, storeLargeFile } from './large-files.ts';
import { type Device, formTeam } from './virtual-team.ts';

const NAMES = ['ada', 'ben', 'cleo', 'dan', 'eve', 'fay', 'gus', 'hal', 'ida', 'jo', 'kim', 'lea'] as const;
const WORKING_DAYS = 5;
const PARTITIONS = 32;
const FILES_MAX = 100;
const DAY_MS = 86_400_000;
/** Long enough for several rounds of anti-entropy and of the handoff. */
const SHIFT_MS = 20_000;
const bucket = 'shared';

async function playWeek(t: TestContext) {
  const { team, ada, lea } = await formTeam(t, NAMES, { partitions: PARTITIONS });
  const random = new SeededRandom(Number(process.env['TEST_SEED'] ?? 1), 'rota');
  const colleagues = team.devices
    .filter((device) => device !== ada && device !== lea)
    .map((device) => ({ device, rank: random.unit() }))
    .toSorted((a, b) => a.rank - b.rank)
    .map(({ device }) => device);
  await ada.call('beginBucket', { bucket });
  await ada.call('setBackups', { dir: join(team.dir, 'backups') });
  const files = [];
  for (const reached = new Set<number>(); reached.size < PARTITIONS && files.length < FILES_MAX;) {
    const bytes = randomBytes(3_000_000);
    const manifest = await storeLargeFile(team, ada, { bucket, key: `Scans ${files.length}.zip` }, bytes);
    for (const { key } of manifest.parts) reached.add(keyRef(PARTS_BUCKET, key, PARTITIONS).partition);
    files.push({ manifest, bytes });
  }
  await team.pass(SHIFT_MS);
  const running = (): readonly Device[] => team.devices.filter(({ isRunning }) => isRunning);
  const statusOf = async (device: Device) => (await device.call('status', {})).membership?.status ?? 'left';
  for (const device of running().toReversed()) await device.stop();

  const ended = new Map<string, number>();
  const nights: boolean[] = [];
  const notes: string[] = [];
  for (let day = 0; day < WORKING_DAYS; day += 1) {
    team.clock.jump(DAY_MS);
    const hasShift = day % 2 === 0 && !ended.has('leave');
    const present = colleagues.filter((_, index) => (index + day) % 3 !== 0);
    for (const device of [ada, ...present, ...(hasShift ? [lea] : [])]) await device.start();
    await team.pass(6_000);
    if (day === 0) {
      colleagues.push(await team.add('max'));
      await colleagues.at(-1)!.call('join', { invite: (await ada.call('invite', {})).invite });
      await lea.call('leave', { timeoutMs: 1_000 });
    }
    await team.pass(SHIFT_MS);
    if (hasShift && (await statusOf(lea)) === 'left') ended.set('leave', day);
    if (hasShift) await lea.stop();
    for (const device of running()) {
      notes.push(`${device.name} ${day}.md`);
      await device.call('put', {
        bucket,
        key: notes.at(-1)!,
        value: 'Minutes',
        encoding: 'utf8',
        contentType: 'text/markdown',
      });
      if (device.name === 'max' && !ended.has('join') && (await statusOf(device)) === 'up') ended.set('join', day);
    }
    await team.pass(3_000);
    for (const device of running()) if (device !== ada) await device.stop();
    const { last, error } = await ada.call('runBackup', {});
    assert.ok(last && !error, error?.message);
    const text = readFileSync(last.file, 'utf8');
    const missing = notes.filter((key) => !text.includes(JSON.stringify(key)));
    assert.deepEqual(missing, []);
    nights.push(last.complete);
    await ada.stop();
  }
  t.diagnostic(`${[...ended].map(([change, day]) => `the ${change} ended on day ${day + 1}`).join(', ')}`);
  return { team, colleagues, files, ended, nights };
}

test('TR-39 an office that shuts down each night ends a join and a leave in a week', TIMEOUT, async (t) => {
  const { team, colleagues, files, ended, nights } = await playWeek(t);
  assert.deepEqual([...ended.keys()].toSorted(), ['join', 'leave']);
  assert.deepEqual(nights, Array(WORKING_DAYS).fill(true));
  for (const device of colleagues) await device.start();
  await team.pass(6_000);
  for (const { manifest, bytes } of files)
    assert.ok(bytes.equals(await readLargeFile(team, colleagues.at(-1)!, manifest)));
  for (const { errors } of team.devices) assert.deepEqual(errors, []);
});

test('caught: a restart voids the confirmations of a leave', TIMEOUT, async (t) => {
  t.mock.method(IntactBoots.prototype, 'marks', () => []);
  assert.ok(!(await playWeek(t)).ended.has('leave'));
});
