// @tier full: starts many processes, waits for real timeouts or searches many inputs
/** Random work on a mirrored folder and in its team, with crashes and separations. `MIRROR_SEEDS=A-B` sets the seeds. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ApiError } from '../../main/contract/api-error.ts';
import { isCopyName } from '../../main/exchange/mirror/names.ts';
import { ASIDE_MS } from '../../main/exchange/mirror/sync.ts';
import { covering, isLive } from '../../main/base/formats/versions.ts';
import { moveKey } from '../../main/data/moves/moving/move-key.ts';
import { BUCKET, FOLDER, textOf } from '../sim/moves/team.ts';
import { SeededRandom } from '../sim/world/random.ts';
import { lockOf, type Inode } from '../unit/main/exchange/mirror/memory-disk.ts';
import { Crash, Mirrored } from '../unit/main/exchange/mirror/mirrored.ts';

const [FIRST = 1, LAST = FIRST] = (process.env['MIRROR_SEEDS'] ?? '1-25').split('-').map(Number);
/** Each of these seeds once found a bug. */
const REGRESSIONS = [87, 109, 276];
const PATHS = ['a.md', 'b.md', 'B.md', 'd/c.md', 'd/e.md'];
/** The operations around which a crash or a save is most dangerous. */
const CRITICAL = new Set(['rename', 'place', 'commit', 'write', 'after write', 'syncFolder', 'move', 'after move']);
const QUIET_MS = ASIDE_MS + 5_000;

/** Each save adds a paragraph that no other save has. */
class Users {
  readonly saved = new Set<string>();
  /** The paragraphs that a user had in front of them when they deleted a file or a key. */
  readonly deleted = new Set<string>();
  readonly #mirrored: Mirrored;
  readonly #random: SeededRandom;
  readonly #paths: readonly string[];
  #count = 0;
  #open: Inode | undefined;
  /** The text that a program has in memory, by the path that it has locked. */
  readonly #documents = new Map<string, string>();
  /** The texts before the mirror last moved a file aside. An editor that saves in that gap still has its text. */
  beforeGap: Readonly<Record<string, string>> = {};

  constructor(mirrored: Mirrored, random: SeededRandom) {
    [this.#mirrored, this.#random] = [mirrored, random];
    this.#paths = mirrored.disk.ignoresCase ? [...PATHS, 'D/c.md'] : PATHS;
  }

  /** @param aim A path that the mirror is working on. */
  onDisk(aim = ''): void {
    const { disk } = this.#mirrored;
    const random = this.#random;
    const { texts } = disk;
    const path = disk.spelled(
      this.#paths.includes(aim) || aim in texts ? aim : random.pick([...Object.keys(texts), ...this.#paths]),
    );
    const text = texts[path];
    const loaded = text ?? (path === aim ? this.beforeGap[path] : undefined);
    const action = random.pick(['write', 'write', 'replace', 'replace', 'open', 'delete', 'rename']);
    const wanted = random.pick(this.#paths);
    const isRespelled = disk.spelled(wanted) === path && !path.includes('/');
    const free = isRespelled ? wanted : disk.spelled(wanted);
    if (this.#isLocked(path) || (action === 'rename' && this.#isLocked(free))) return;
    if (action === 'write') disk.write(path, this.#edited(loaded, this.saved));
    else if (action === 'replace') disk.replace(path, this.#edited(loaded, this.saved));
    else if (action === 'open') this.#open = disk.nodes.get(path);
    else if (text !== undefined && action === 'rename' && !(free in texts)) disk.rename(path, free);
    else if (text !== undefined && action === 'delete') {
      for (const line of linesOf(text)) this.deleted.add(line);
      disk.remove(path);
    }
  }

  /** Renames or deletes a folder in which no program has a file open. */
  onFolder(): void {
    const { disk } = this.#mirrored;
    const [from, to] = this.#random.chance(0.7) ? [disk.spelled('d'), 'f'] : ['f', disk.spelled('d')];
    if (!disk.nodes.has(from) || [...this.#documents.keys()].some((path) => path.includes('/'))) return;
    if (!disk.nodes.has(to)) return disk.rename(from, to);
    for (const [path, text] of Object.entries(disk.texts))
      if (path.startsWith(`${from}/`)) for (const line of linesOf(text)) this.deleted.add(line);
    disk.remove(from);
  }

  /** Writes to the file that was opened earlier, wherever the mirror has put it since. */
  toOpenFile(): void {
    const { disk } = this.#mirrored;
    const inode = this.#open;
    this.#open = undefined;
    if (inode && [...disk.nodes].some(([path, other]) => other === inode && !this.#isLocked(path)))
      disk.writeTo(inode, this.#edited(inode.bytes.toString(), this.saved));
  }

  /** One step of a program that loads and locks a file, saves what it has loaded plus a change, and closes or crashes. */
  inProgram(aim = ''): void {
    const { disk } = this.#mirrored;
    const random = this.#random;
    const { texts } = disk;
    const open = [...this.#documents.keys()];
    const path = aim in texts ? aim : random.pick([...this.#paths, ...Object.keys(texts), ...open, ...open]);
    const loaded = this.#documents.get(path);
    if (loaded === undefined) {
      if (texts[path] === undefined || this.#isLocked(path)) return;
      this.#documents.set(path, texts[path]);
      return disk.replace(disk.spelled(lockOf(path)), 'Ada');
    }
    const action = random.pick(['write', 'write', 'replace', 'replace', 'close', 'close', 'crash'] as const);
    if (action === 'close') disk.remove(disk.spelled(lockOf(path)));
    if (action === 'close' || action === 'crash') return void this.#documents.delete(path);
    const text = this.#edited(loaded, this.saved);
    this.#documents.set(path, text);
    disk[action](disk.spelled(path), text);
  }

  /** Ends all programs. Their lock files stay. */
  async reboot(): Promise<void> {
    this.#documents.clear();
    this.#mirrored.disk.reboot();
    await this.#mirrored.restart();
  }

  async inTeam(): Promise<void> {
    const { ben } = this.#mirrored;
    const random = this.#random;
    const name = { bucket: BUCKET, key: random.pick(this.#paths) };
    const action = random.pick(['edit', 'edit', 'edit', 'resolve', 'delete', 'move']);
    if (action === 'move') {
      const key = random.pick(this.#paths.filter((other) => other !== name.key));
      return moveKey(ben, name, { bucket: BUCKET, key });
    }
    const { siblings } = await ben.read(name);
    const live = siblings.filter(isLive);
    const seen = action === 'edit' && live.length > 0 ? [random.pick(live)] : siblings;
    const lines = [...new Set(seen.filter(isLive).flatMap((one) => linesOf(textOf(one))))];
    const written = new Set<string>();
    if (action === 'delete') for (const line of lines) this.deleted.add(line);
    const value = action === 'delete' ? undefined : Buffer.from(this.#edited(lines.join('\n\n'), written));
    await ben.write({ ...name, value, contentType: value ? 'text/markdown' : '', past: covering(seen) });
    for (const line of written) this.saved.add(line);
  }

  /** The programs of one computer respect each other's locks. */
  #isLocked(path: string): boolean {
    return [...this.#documents.keys()].some((other) => other.toLowerCase() === path.toLowerCase());
  }

  #edited(text: string | undefined, saved: Set<string>): string {
    const line = `p${(this.#count += 1)}`;
    const lines = linesOf(text ?? '');
    saved.add(line);
    return `${lines.toSpliced(this.#random.pick([0, lines.length]), 0, line).join('\n\n')}\n`;
  }
}

function linesOf(text: string): readonly string[] {
  return text.split('\n').filter((line) => line !== '');
}

/** @param isAwkward The disk ignores case, refuses renames for a while and changes file ids. */
async function runSeed(seed: number, isAwkward: boolean, hasPrograms: boolean): Promise<void> {
  const random = new SeededRandom(seed, 'mirror');
  const mirrored = await Mirrored.start({ settings: { ...FOLDER, merging: seed % 4 === 0 ? 'people' : 'auto' } });
  const { team, disk } = mirrored;
  disk.ignoresCase = isAwkward;
  disk.changesIds = isAwkward && seed % 2 === 1;
  const hasFolders = seed % 5 === 0;
  if (hasFolders) mirrored.removedByBen.add('d/');
  let lockedUntilMs = 0;
  const users = new Users(mirrored, random);
  const one = (outOf: number): boolean => random.chance(1 / outOf);
  const answer = async (): Promise<void> => {
    if (mirrored.report.question !== undefined)
      await mirrored.answer(random.pick(['delete', 'restore'] as const)).catch(() => undefined);
  };
  mirrored.step = (operation, path) => {
    const odds = CRITICAL.has(operation) ? 14 : 250;
    if (one(odds)) users.onDisk(path);
    if (hasPrograms && one(odds)) users.inProgram(path);
    if (operation !== 'remove' && one(odds)) users.toOpenFile();
    users.beforeGap = operation === 'rename' ? disk.texts : {};
    if (one(2 * odds)) throw new Crash();
    if (['fill', 'commit', 'place'].includes(operation) && one(40))
      throw Object.assign(new Error('no space'), { code: 'ENOSPC' });
    if (!isAwkward || !['rename', 'place', 'remove'].includes(operation)) return;
    if (one(12)) lockedUntilMs = team.sim.queue.nowMs + random.pick([150, 5_000]);
    if (team.sim.queue.nowMs >= lockedUntilMs) return;
    users.beforeGap = {};
    throw Object.assign(new Error('locked'), { code: 'EBUSY' });
  };
  let heal: (() => void) | undefined;
  for (let left = 30; left > 0; left -= 1) {
    if (one(2)) users.onDisk();
    if (hasFolders && one(4)) users.onFolder();
    if (hasPrograms) users.inProgram();
    if (one(2)) await team.finish(users.inTeam()).catch((error: unknown) => assert.ok(error instanceof ApiError));
    if (isAwkward && one(10)) disk.remount();
    if (one(8)) heal = heal === undefined ? team.sim.network.block([['ada', 'ben']]) : void heal();
    await mirrored.run(random.pick([1, 500, 1_500, 3_000]));
    await answer();
    if (hasPrograms && one(8)) await mirrored.release().catch(() => undefined);
    if (hasPrograms && one(30)) await users.reboot();
  }
  heal?.();
  if (hasPrograms) await users.reboot();
  mirrored.step = () => undefined;
  for (let round = 0, writes = -1; writes !== mirrored.writes || team.sim.queue.nowMs - team.lastWriteMs < QUIET_MS;) {
    assert.ok((round += 1) < 12, 'the mirror must converge');
    await answer();
    ({ writes } = mirrored);
    await mirrored.run(QUIET_MS);
    if (mirrored.report.question !== undefined) writes = -1;
  }

  const keys = await mirrored.keys();
  const { texts } = disk;
  const state = JSON.stringify({ keys, texts, report: mirrored.report });
  const inTeam = Object.values(keys).flatMap((versions) => [...new Set(versions)].filter((text) => text !== '-'));
  // A conflict copy that a user saves after the conflict has ended stays on the disk, and is reported.
  const strays = (mirrored.report.problems ?? []).map(({ name }) => name);
  assert.ok(strays.every(isCopyName), state);
  const present = new Set([...inTeam, ...strays.map((path) => texts[path] ?? '')].flatMap(linesOf));
  for (const line of users.saved) assert.ok(present.has(line) || users.deleted.has(line), `${line} is lost: ${state}`);
  const onDisk = Object.entries(texts).flatMap(([path, text]) => (strays.includes(path) ? [] : text));
  assert.deepEqual(onDisk.sort(), inTeam.sort(), state);
  assert.ok(!Object.keys(keys).some(isCopyName), state);
  assert.deepEqual(
    [...disk.nodes.keys()].filter((path) => /^\.ringleaf-mirror\/marker\/(?:new|old)-/.test(path)),
    [],
  );
}

async function runSeeds(isAwkward: boolean, hasPrograms: boolean): Promise<void> {
  for (const seed of [...Array.from({ length: LAST - FIRST + 1 }, (_, index) => FIRST + index), ...REGRESSIONS])
    await runSeed(seed, isAwkward, hasPrograms).catch((error: unknown) => {
      throw new Error(`seed ${seed}`, { cause: error });
    });
}

for (const isAwkward of [false, true]) {
  test(`on ${isAwkward ? 'an awkward' : 'a plain'} disk, seeds ${FIRST} to ${LAST} lose no saved content, and come to rest with both sides equal`, async () => {
    await runSeeds(isAwkward, false);
  });

  test(`on ${isAwkward ? 'an awkward' : 'a plain'} disk, a save of an open file stays current unless its reader replaces it`, async () => {
    await runSeeds(isAwkward, true);
  });
}
