// @tier full: a long simulation
/**
 * Twelve devices work for a quarter with the default settings. At most six are on, and none at night or on weekends.
 * Every morning and evening, each status is compared with what really happened. `TEST_SEED` draws another rota.
 */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { test } from 'node:test';
import type { Status } from '../../main/contract/index.ts';
import { PARTS_BUCKET } from '../../p2p/index.ts';
import { keyRef } from '../../p2p/ring/position.ts';
import type { KeyRef } from '../../p2p/types.ts';
import { TIMEOUT } from '../patience.ts';
import { SeededRandom } from '../sim/world/random.ts';
import { readLargeFile, storeLargeFile } from './large-files.ts';
import { type Device, formTeam, type VirtualTeam } from './virtual-team.ts';

const FOUNDERS = ['ada', 'ben', 'cleo', 'dan', 'eve', 'fay', 'gus', 'hal', 'ida', 'jo', 'kim'] as const;
const JOIN = { name: 'lea', date: 8 };
const LEAVE = { name: 'kim', date: 28 };
const DEATH = { name: 'jo', date: 44 };
const HOLIDAY = { names: ['ben', 'cleo', 'dan'], from: 56, to: 70 };
/** From this date on, people only open what they have saved. */
const AUDIT_DATE = 77;
const DAYS = 91;
const ON_MAX = 6;
const PARTITIONS = 16;
const FILES_MAX = 100;
const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
const bucket = 'shared';

test('a part-time office loses nothing in a quarter, and shows no false warning', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, FOUNDERS, { partitions: PARTITIONS });
  for (const device of team.devices) await device.call('limitLocalCopies', { bytesMax: 0 });
  await ada.call('beginBucket', { bucket });
  await team.pass(5_000);
  const office = new Office(team);
  await office.close();
  for (let date = 1; date < DAYS; date += 1) if (date % 7 < 5) await office.work(date);

  t.diagnostic([...office.firstSeen].map(([what, date]) => `day ${date}: ${what}`).join(', '));
  assert.deepEqual(office.falseWarnings, []);
  assert.deepEqual([...office.unopened.keys()], [], 'every note and file must open');
  const absences = [DEATH.name, ...HOLIDAY.names].map((name) => `${name} absent`);
  for (const what of [`${JOIN.name} up`, 'leave waits', `${LEAVE.name} left`, 'urgent', ...absences])
    assert.ok(office.firstSeen.has(what), `no status showed: ${what}`);
  for (const { errors } of team.devices) assert.deepEqual(errors, []);
});

class Office {
  /** The first date on which a status showed each event. */
  readonly firstSeen = new Map<string, number>();
  readonly falseWarnings: string[] = [];
  /** For each note and file, a check that a device opens its content. */
  readonly unopened = new Map<string, (device: Device) => Promise<boolean>>();
  readonly #team: VirtualTeam;
  readonly #random = new SeededRandom(Number(process.env['TEST_SEED'] ?? 1), 'rota');
  readonly #startMs: number;
  readonly #lastOn = new Map<string, number>();
  readonly #parts: KeyRef[] = [];
  /** The parts in each store, when its device was last on. */
  readonly #held = new Map<string, readonly KeyRef[]>();
  /** The fewest copies at the last comparison. */
  #fewest = Infinity;
  #date = 0;

  constructor(team: VirtualTeam) {
    this.#team = team;
    this.#startMs = team.clock.nowMs();
  }

  async work(date: number): Promise<void> {
    const team = this.#team;
    this.#date = date;
    team.clock.jump(this.#startMs + date * DAY_MS - team.clock.nowMs());
    for (const device of this.#rota().slice(0, ON_MAX - Number(date === JOIN.date))) await device.start();
    await team.pass(6_000);
    await this.#judge(false);
    if (date < AUDIT_DATE) await this.#save();
    else await this.#open();
    await this.#changeTeam();
    await team.pass(3_000);
    await team.skip(4 * HOUR_MS);
    await team.pass(3_000);
    await this.#judge(true);
    await this.close();
  }

  async close(): Promise<void> {
    for (const device of this.#team.devices) if (device.isRunning) await device.stop();
  }

  /** The available devices, in a random order that favours those that have been off longest. */
  #rota(): readonly Device[] {
    const date = this.#date;
    const isAway = (name: string): boolean =>
      this.firstSeen.has(`${name} left`) ||
      (name === DEATH.name && date >= DEATH.date) ||
      (HOLIDAY.names.includes(name) && date >= HOLIDAY.from && date < HOLIDAY.to);
    return this.#team.devices
      .filter(({ name }) => !isAway(name))
      .map((device) => ({ device, rank: this.#daysOff(device.name) + 5 * this.#random.unit() }))
      .sort((a, b) => b.rank - a.rank)
      .map(({ device }) => device);
  }

  get #on(): readonly Device[] {
    return this.#team.devices.filter(({ isRunning }) => isRunning);
  }

  #anyone(): Device {
    return this.#random.pick(this.#on.filter(({ name }) => name !== LEAVE.name || this.#date < LEAVE.date));
  }

  #daysOff(name: string): number {
    return this.#date - (this.#lastOn.get(name) ?? 0);
  }

  async #changeTeam(): Promise<void> {
    if (this.#date === JOIN.date) {
      const { invite } = await this.#anyone().call('invite', {});
      const joiner = await this.#team.add(JOIN.name);
      await joiner.call('join', { invite });
      await joiner.call('limitLocalCopies', { bytesMax: 0 });
    }
    if (this.#date >= LEAVE.date && !this.firstSeen.has(`${LEAVE.name} leaving`))
      await this.#on.find(({ name }) => name === LEAVE.name)?.call('leave', { timeoutMs: 1_000 });
  }

  /** Saves a note every day, and a large file every week. Before the first absence, files reach every partition. */
  async #save(): Promise<void> {
    const note = { bucket, key: `Day ${this.#date}.md` };
    const value = `Minutes of day ${this.#date}`;
    await this.#anyone().call('put', { ...note, value, encoding: 'utf8', contentType: 'text/markdown' });
    this.unopened.set(
      note.key,
      async (device) => (await device.call('get', { ...note, r: 'one' })).siblings[0]?.value === value,
    );
    if (this.#date % 7 !== 1) return;
    const writer = this.#anyone();
    // A status counts the copies of every partition, and only its parts show who really has one.
    for (let count = 1; count <= FILES_MAX; count += 1) {
      await this.#saveFile(writer, `Scans ${this.#date}-${count}.zip`);
      const reached = new Set(this.#parts.map(({ partition }) => partition));
      if (this.#date < DEATH.date - 7 || reached.size === PARTITIONS) return;
    }
    assert.fail('a partition has no parts');
  }

  async #saveFile(writer: Device, name: string): Promise<void> {
    const [file, bytes] = [{ bucket, key: name }, randomBytes(2_000_000)];
    const manifest = await storeLargeFile(this.#team, writer, file, bytes);
    this.#parts.push(...manifest.parts.map(({ key }) => keyRef(PARTS_BUCKET, key, PARTITIONS)));
    this.unopened.set(file.key, async (device) => {
      // On some days, all devices that have one of its parts are off.
      const online = new Set(this.#on.flatMap(({ name }) => this.#held.get(name) ?? []).map(({ key }) => key));
      if (!manifest.parts.every(({ key }) => online.has(key))) return false;
      const { siblings } = await device.call('get', { ...file, r: 'one' });
      return siblings.length === 1 && bytes.equals(await readLargeFile(this.#team, device, manifest));
    });
  }

  async #open(): Promise<void> {
    for (const [key, opens] of this.unopened) if (await opens(this.#anyone())) this.unopened.delete(key);
  }

  /** @param isSettled The devices have been on for hours. */
  async #judge(isSettled: boolean): Promise<void> {
    const statuses: Status[] = [];
    const before = this.#fewest;
    for (const device of this.#on) {
      const status = await device.call('status', {});
      const standing = status.membership?.status ?? 'left';
      if ([JOIN.name, LEAVE.name].includes(device.name)) this.#see(`${device.name} ${standing}`);
      this.#lastOn.set(device.name, this.#date);
      this.#held.delete(device.name);
      if (standing === 'left') continue;
      const rows = await Promise.all(this.#parts.map((ref) => device.store.read(ref)));
      this.#held.set(
        device.name,
        this.#parts.filter((_, index) => rows[index] !== undefined),
      );
      statuses.push(status);
    }
    this.#fewest = this.#fewestCopies();
    // Teammates learn of this morning's pulls in their next round.
    const fewest = isSettled ? this.#fewest : Math.min(before, this.#fewest);
    for (const status of statuses)
      for (const claim of [...this.#falseCopies(status, fewest), ...this.#falseWaits(status, isSettled)])
        this.falseWarnings.push(`day ${this.#date} ${isSettled ? 'evening' : 'morning'}, ${status.name}: ${claim}`);
    for (const { name, quarantine, disk } of statuses)
      assert.deepEqual([quarantine, disk.readOnly, disk.corruptRecords], [null, null, 0], name);
  }

  /** The fewest complete copies of any partition, on the devices that were on within a week. */
  #fewestCopies(): number {
    const present = [...this.#held].filter(([name]) => this.#daysOff(name) < 7);
    const counts = this.#parts.map(({ partition }) => {
      const parts = this.#parts.filter((ref) => ref.partition === partition);
      return present.filter(([, held]) => parts.every((ref) => held.includes(ref))).length;
    });
    return Math.min(...counts);
  }

  *#falseCopies({ copies }: Status, fewest: number): Generator<string> {
    if (copies === undefined) return;
    for (const { name, days } of copies.absent) {
      this.#see(`${name} absent`);
      if (this.#daysOff(name) < Math.max(7, days))
        yield `${name} absent for ${days} days, really ${this.#daysOff(name)}`;
    }
    if (!copies.isUrgent) return;
    this.#see('urgent');
    const isOverdue = [...this.#held.keys()].some((name) => this.#daysOff(name) >= 30);
    if (copies.fewest === 0 ? fewest > 0 : fewest > 1 && !isOverdue)
      yield `urgent with ${copies.fewest} copies, really ${fewest}`;
  }

  *#falseWaits({ warnings, membership, transfers }: Status, isSettled: boolean): Generator<string> {
    const isLeaving = membership?.status === 'leaving';
    const awaited: string[] = [];
    for (const warning of warnings) {
      const names = /will leave the team .* Waiting for: (.*?)\./.exec(warning)?.[1];
      if (names === undefined || !isLeaving) yield warning;
      else awaited.push(...names.split(', '));
    }
    if (!isSettled) return;
    if (awaited.length > 0) this.#see('leave waits');
    else if (isLeaving) yield 'the leave names nobody';
    for (const { name, member } of this.#on)
      if (awaited.includes(name) || transfers.waitingFor?.includes(member.backend.memberId) === true)
        yield `waits for ${name}, which is on`;
  }

  #see(what: string): void {
    if (!this.firstSeen.has(what)) this.firstSeen.set(what, this.#date);
  }
}
