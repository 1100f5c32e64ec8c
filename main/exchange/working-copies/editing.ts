/**
 * Keeps this device's working copies, from opening a file until its copy is deleted.
 * main/exchange/working-copies/README.md explains the design.
 */
import { readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { ReadOutcome } from '../../../p2p/index.ts';
import { ApiError } from '../../contract/api-error.ts';
import type { Fetching, KeyName, Params, Result, WorkingCopy } from '../../contract/index.ts';
import { noTeam } from '../../base/engine/call.ts';
import { execute, unlessUnreachable } from '../../base/engine/outcomes.ts';
import { EDITING_DIR } from '../../shared/editing.ts';
import { t } from '../../shared/messages/editing.ts';
import { t as errors } from '../../shared/messages/errors.ts';
import { isSameKey } from '../../shared/same-key.ts';
import { type Cancel, within } from '../../base/runtime/clock.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import { checkOut, INCOMPLETE, type Checkout } from './checkout.ts';
import { WorkingCopyFolder } from './copy-folder.ts';
import type { Copy } from './copy.ts';
import { readJournal, type Journal } from './journal.ts';
import type { EditingPorts, EditingTeam } from './ports.ts';

/** The period of scans without an event. */
const TICK_MS = 10_000;
const JOURNAL = /^([\da-f]+)\.json$/;

export interface EditingInit extends Pick<EditingPorts, 'team'> {
  readonly dataDir: string;
  /** Returns the disk space available for files. */
  readonly roomBytes: () => Promise<number>;
}

/** A key, or one of its siblings. */
type Source = Omit<Params<'edit'>, 'waitMs'>;

interface Opening {
  readonly source: Source;
  readonly cancel: AbortController;
  readonly copy: Promise<Copy>;
  readonly progress: { bytes: number };
}

export class Editing {
  /** The folders whose journal is damaged or has a later format. They are left as they are. */
  readonly unreadable: string[] = [];
  readonly #root: string;
  readonly #roomBytes: EditingInit['roomBytes'];
  readonly #ports: EditingPorts;
  readonly #scope: Scope;
  readonly #folders = new Set<WorkingCopyFolder>();
  readonly #openings = new Set<Opening>();
  #reported: readonly WorkingCopy[] = [];
  #ticks: Cancel | undefined;
  #notices: { readonly engine: EditingTeam['engine']; readonly stop: () => void } | undefined;

  /** Emits `edits` when `list` changes, with the keys whose save has just failed. */
  constructor(scope: Scope, { dataDir, roomBytes, team }: EditingInit) {
    this.#scope = scope;
    this.#root = join(dataDir, EDITING_DIR);
    this.#roomBytes = roomBytes;
    this.#ports = { team, clock: scope.clock, files: scope.files, log: scope.log, signal: scope.signal };
    scope.onStop(async () => {
      this.#notices?.stop();
      await Promise.all([...this.#folders].map((folder) => folder.close()));
    });
  }

  /** Loads the journals. Saves made while the member was not running count as unstored once this resolves. */
  async resume(): Promise<void> {
    for (const name of await readdir(this.#root).catch(() => [])) {
      const [, id] = JOURNAL.exec(name) ?? [];
      try {
        if (name.endsWith(INCOMPLETE)) await rm(join(this.#root, name), { recursive: true, force: true });
        if (id === undefined) continue;
        const path = join(this.#root, id);
        const journal = await readJournal(this.#scope.files, path).catch((error: unknown) => {
          this.unreadable.push(path);
          throw error;
        });
        await this.#add(path, journal).refresh();
      } catch (error) {
        this.#ports.log('warn', 'A working copy was not resumed. Its folder stays as it is.', { name, err: error });
      }
    }
    void this.scan();
  }

  /** Most recently used first. */
  list(): readonly WorkingCopy[] {
    return this.#copiesIn([...this.#folders]).map(({ info }) => info);
  }

  /** @throws ApiError `NO_TEAM`, `NOT_FOUND`, `HAS_SIBLINGS`, `CHANGED_MEANWHILE`, `QUORUM_UNREACHABLE`, `VALUE_TOO_LARGE`. */
  async open(source: Source, waitMs?: number): Promise<WorkingCopy | Fetching> {
    const running = this.#openingsOf(source).find((opening) => opening.source.dot === source.dot);
    const { copy, progress } = running ?? this.#beginOpening(source);
    const ready = await (waitMs === undefined ? copy : within(this.#scope.clock, waitMs, copy));
    return ready?.info ?? { state: 'fetching', bytes: progress.bytes };
  }

  /** Stores the last save of the copy at `path`, and finds its sibling. */
  async flush(path: string): Promise<Result<'flushEdit'>> {
    const team = this.#ports.team();
    if (team === undefined) throw noTeam();
    for (const folder of this.#ownFolders()) {
      const copy = folder.copies.find((one) => one.path === path);
      if (copy === undefined) continue;
      await folder.flush([copy]);
      await folder.follow();
      const { siblings } = await readToOpen(team, copy.record.name);
      const own = siblings.find(({ value }) => value !== undefined && copy.continues(value));
      return { copy: copy.info, ...(own && { dot: own.dot }) };
    }
    return {};
  }

  /** Returns the key's copies that were not deleted. */
  async end(name: KeyName): Promise<readonly WorkingCopy[]> {
    for (const { cancel } of this.#openingsOf(name)) cancel.abort();
    for (const folder of this.#foldersOf(name)) {
      const copies = folder.copies.filter(({ record }) => isSameKey(record.name, name));
      await folder.flush(copies);
      for (const copy of copies) await copy.markDone();
      await folder.deleteIfDone();
    }
    return this.#copiesOf(name).map(({ info }) => info);
  }

  /** Scans every folder, and updates the announcements. */
  async scan(): Promise<void> {
    this.#publish();
    await Promise.all([...this.#folders].map((folder) => folder.scan()));
  }

  #openingsOf(name: KeyName): readonly Opening[] {
    return [...this.#openings].filter(({ source }) => isSameKey(source, name));
  }

  #beginOpening(source: Source): Opening {
    const cancel = new AbortController();
    const progress = { bytes: 0 };
    const signal = AbortSignal.any([cancel.signal, this.#scope.signal]);
    const copy = this.#copyToOpen(source, { signal, onBytes: (count) => (progress.bytes += count) }).finally(() => {
      this.#openings.delete(opening);
      this.#onChange();
      for (const folder of this.#foldersOf(source)) void folder.scan();
    });
    // A caller with `waitMs` may have stopped waiting.
    copy.catch(() => undefined);
    const opening: Opening = { source, cancel, copy, progress };
    this.#openings.add(opening);
    return opening;
  }

  /**
   * Prefers a copy with unstored changes, then one of the current version. Otherwise it fetches that version. With
   * `dot`, only the copies of that sibling count.
   */
  async #copyToOpen({ dot, ...name }: Source, fetching: Pick<Checkout, 'signal' | 'onBytes'>): Promise<Copy> {
    const team = this.#ports.team();
    if (team === undefined) throw noTeam();
    for (const folder of this.#foldersOf(name)) await folder.refresh();
    const departed = new Set<Copy>();
    for (const copy of this.#copiesOf(name))
      if (copy.record.hasDeparted === true && !(await copy.hasReturned())) departed.add(copy);
    const existing = (): readonly Copy[] => this.#copiesOf(name).filter((copy) => copy.exists && !departed.has(copy));
    const changed = existing().find(({ isStored }) => !isStored);
    if (dot === undefined && changed !== undefined) return reopened(changed);
    const whole = await readToOpen(team, name);
    if (whole.siblings.length === 0 && whole.away !== undefined) {
      const [last] = existing();
      if (dot === undefined && last !== undefined) return reopened(last);
      throw new ApiError('QUORUM_UNREACHABLE', errors.phrase('moveSourceOffline'));
    }
    const read = dot === undefined ? whole : narrowToSibling(whole, dot);
    const version = onlyVersionOf(read);
    const current = existing().find((copy) => copy.continues(version.value));
    if (current !== undefined) return reopened(current);
    const roomBytes = await this.#roomBytes();
    const wallMs = this.#scope.clock.wallMs();
    const { files } = this.#scope;
    const made = await checkOut({ files, root: this.#root, team, name, read, version, roomBytes, wallMs, ...fetching });
    for (const outdated of existing()) if (outdated.info.open === 'maybe') await outdated.markDone();
    const [copy] = this.#add(made.folder, made.journal).copies;
    if (copy === undefined) throw new Error('a checkout has no copy');
    return copy;
  }

  #add(path: string, journal: Journal): WorkingCopyFolder {
    const folder = new WorkingCopyFolder(this.#ports, path, journal, () => this.#onChange());
    this.#folders.add(folder);
    this.#ticks ??= this.#scope.every(TICK_MS, () => void this.scan());
    return folder;
  }

  #onChange(): void {
    for (const folder of this.#folders) if (folder.copies.length === 0) this.#folders.delete(folder);
    const before = this.#reported;
    const now = this.list();
    if (JSON.stringify(before) === JSON.stringify(now)) return;
    this.#reported = now;
    this.#publish();
    const hadFailed = new Set(before.filter(({ state }) => state === 'failed').map(({ path }) => path));
    const failed = now.filter(({ state, path }) => state === 'failed' && !hadFailed.has(path));
    this.#scope.emit({ type: 'edits', failed: failed.map(({ bucket, key }) => ({ bucket, key })) });
  }

  /** Announces the open copies, and subscribes to the deletions that moves leave. */
  #publish(): void {
    const team = this.#ports.team();
    if (team === undefined || this.#scope.signal.aborted) return;
    const copies = this.#copiesIn(this.#ownFolders()).map(({ info }) => info);
    team.presence.publish('copies', copies);
    if (this.#folders.size === 0 || this.#notices?.engine === team.engine) return;
    this.#notices?.stop();
    const stop = team.engine.onNotice((notice) => {
      if (notice.kind === 'delete') for (const folder of this.#foldersOf(notice)) void folder.follow();
    });
    this.#notices = { engine: team.engine, stop };
  }

  #ownFolders(): readonly WorkingCopyFolder[] {
    const id = this.#ports.team()?.id;
    return [...this.#folders].filter(({ team }) => team === id);
  }

  #foldersOf(name: KeyName): readonly WorkingCopyFolder[] {
    return this.#ownFolders().filter(({ copies }) => copies.some(({ record }) => isSameKey(record.name, name)));
  }

  #copiesOf(name: KeyName): readonly Copy[] {
    return this.#copiesIn(this.#ownFolders()).filter(({ record }) => isSameKey(record.name, name));
  }

  #copiesIn(folders: readonly WorkingCopyFolder[]): readonly Copy[] {
    // A deleted copy is still scanned while its folder has other files.
    const isShown = ({ exists, isStored, info }: Copy): boolean => exists || !isStored || info.open !== 'no';
    return folders.flatMap(({ copies }) => copies.filter(isShown)).sort((a, b) => b.record.usedAt - a.record.usedAt);
  }
}

async function reopened(copy: Copy): Promise<Copy> {
  copy.resetBackoff();
  await copy.reopen();
  return copy;
}

/** Drops the read's token, which covers every sibling. @throws ApiError `CHANGED_MEANWHILE` if `dot` is no sibling. */
function narrowToSibling({ siblings }: ReadOutcome, dot: string): Checkout['read'] {
  const sibling = siblings.find((one) => one.dot === dot);
  if (sibling === undefined) throw new ApiError('CHANGED_MEANWHILE', errors.phrase('changedMeanwhile'));
  return { context: '', siblings: [sibling] };
}

/** @throws ApiError unless all siblings have one value. */
function onlyVersionOf({ siblings }: Checkout['read']): Checkout['version'] {
  const { value, contentType = '' } = siblings.find((one) => one.value !== undefined) ?? {};
  if (value === undefined) throw new ApiError('NOT_FOUND', errors.phrase('noSuchRecord'));
  if (siblings.some((one) => one.value === undefined || Buffer.compare(one.value, value) !== 0))
    throw new ApiError('HAS_SIBLINGS', t.phrase('severalVersions'));
  return { value, contentType };
}

/** While the owners of a key are offline, this device's local copy of the key answers. */
async function readToOpen({ engine, moves }: EditingTeam, name: KeyName): Promise<ReadOutcome> {
  const read = await unlessUnreachable(moves.read(name));
  if (read !== undefined && (read.siblings.length > 0 || read.away === undefined)) return read;
  return execute(engine, { kind: 'get', ...name, r: 'one' }, 'read').catch((error: unknown) => {
    if (read === undefined) throw error;
    return read;
  });
}
