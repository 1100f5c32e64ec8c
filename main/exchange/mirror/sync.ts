/**
 * One folder and one bucket, and the pass that brings them into step. It has no timers, and reaches the disk and the team
 * only through ports. main/exchange/mirror/README.md explains the design.
 *
 *     marker ─► recover ─► scan ─► renames ─► deletions ─► store saves ─► move keys ─► fetch changes
 */
import { VALUE_BYTES_MAX } from '../../../p2p/bounds.ts';
import { ApiError } from '../../contract/api-error.ts';
import type { Mirror, MirrorAnswer, MirrorProblem, MirrorQuestion } from '../../contract/index.ts';
import { observe, SAVE_GAP_MS, SETTLE_MS, checkSaveSettled } from '../../base/disk/saves.ts';
import { exactStat } from '../../base/disk/spelling.ts';
import { groupsOf, UNSIZED_BYTES } from '../../base/engine/groups.ts';
import { Semaphore } from '../../data/files/semaphore.ts';
import { hashOfChunks } from '../../base/formats/content-hash.ts';
import { splitExtension } from '../../base/formats/name-type.ts';
import { t } from '../../shared/messages/mirror.ts';
import { cleanUpUnlocked, releaseDatabases } from './databases/cleanup.ts';
import { withdrawSideFiles } from './databases/delivery.ts';
import { databasesOf, noteCheckpoints, renewPairs } from './databases/local-changes.ts';
import { DeletedFolder } from './deleted-folder.ts';
import { areTooMany, deleteMissing, keysGone, undeleteRecent, unlinkAliases } from './deletions.ts';
import { linkIfEqual } from './equal-files.ts';
import { Arrivals } from './git-ignore/arrivals.ts';
import { KeptOut } from './git-ignore/kept-out.ts';
import { admitTeamFiles, listGitIgnoreProblems, saveKeptOut } from './git-ignore/steps.ts';
import { MirrorLedger, type Change, type Entry } from './ledger.ts';
import { compareListing, type Listing } from './listing.ts';
import { lockedKeys, releaseLocks, retryClosed } from './locks.ts';
import { isCopyName, baseNameOf, Names, parentPathOf } from './names.ts';
import { NewFiles } from './new-files.ts';
import { removeNumbers } from './numbered.ts';
import { OpenFilesCache } from './open-files/cache.ts';
import type { Stat, SyncPorts } from './ports.ts';
import { departedError, toMirrorError, Failures, PROBLEMS_MAX } from './problems.ts';
import { pull, pullRounds } from './pull.ts';
import { entryOfReleasedPath, newEntry, push, recoverWrites, type Save } from './push.ts';
import { forgetOldPaths, unlinked } from './records.ts';
import { findRenames, moveKeys, renamed } from './renames.ts';
import { findDisplaced } from './reused-paths.ts';
import type { MirrorSettings } from './settings.ts';
import { recoverSwaps, removeStaged, removeUnlessLocked } from './swaps.ts';
import { MirrorTree, type Found } from './tree.ts';
import { UnstoredSurvey, type UnstoredFiles } from './unstored.ts';
import { VacatedFolders } from './vacated-folders.ts';
import { evictedFiles, findHidden, ignoredEntries, possibleData, trackPlaceholders, unlink } from './withheld.ts';
import {
  advanceMarker,
  type LedgerMigration,
  summarizeMirrorFailures,
  hasMarker,
  isStored,
  makeMarker,
  removeMarker,
  type Workspace,
} from './workspace.ts';

/** Deletions wait until no further file has gone for this long. */
const DELETION_SETTLE_MS = 2_000;
/** A replaced file is kept until it has not changed for this long, for programs that still have it open. */
export const ASIDE_MS = 30_000;
/** The marker is looked for this often while it is missing. */
const MARKER_POLL_MS = 3_000;
/** A folder without its marker has no watchers, and is searched for saves this often. */
const UNMARKED_SCAN_MS = 30_000;
/** No event reports that a window has removed an empty folder, or has undone that. */
const EMPTY_POLL_MS = 30_000;
const EXAMPLES_MAX = 5;

interface Question {
  readonly reason: MirrorQuestion['reason'];
  readonly paths: readonly string[];
}

interface Storing {
  /** The keys that new and renamed files have taken. */
  readonly keys: Set<string>;
  /** The files that may be data despite their temporary names. */
  readonly data: ReadonlySet<string>;
  readonly reserved: ReadonlySet<string>;
  readonly unanswered: string[];
}

export class Sync {
  readonly #space: Workspace;
  readonly #survey: UnstoredSurvey;
  readonly #deletedFolder: DeletedFolder;
  readonly #newFiles: NewFiles;
  readonly #arrivals: Arrivals;
  #unmarkedScanMs = 0;
  #isHalted = false;
  /** Monotonic time at which each missing file was first missed. */
  #missedMs = new Map<string, number>();
  /** The missing files that the last pass has found elsewhere on the disk. They cause no further scans. */
  #undeleted = new Set<Entry>();
  #asides = new Map<string, Found>();
  #listing: Listing | undefined;
  #needsListing = true;
  #isLoaded = false;
  #mayHaveStaged = true;
  /** The question of a pause. */
  #question: Question | undefined;
  /** The new files that wait for an answer, while the others sync. */
  #unanswered: readonly string[] = [];
  /** The root's stamp when the files of a folder without its marker were last examined. */
  #rootStamp: string | undefined;
  #approved = new Set<string>();
  /** Files that stay out of the team as long as they have their name. */
  #skipped = new Map<string, ApiError>();
  /** Keys with a change on disk that is not stored yet. */
  #busy = new Set<string>();
  #names: Names | undefined;
  #dueMs = Infinity;
  #isSettling = false;

  constructor(
    ports: SyncPorts & LedgerMigration,
    settings: MirrorSettings,
    onFolder: (path: string, id: string) => void,
  ) {
    const ledger = new MirrorLedger(ports.store, settings);
    const withheld = new Map<string, string>();
    const keptOut = new KeptOut(ports.store, settings.dir);
    const tree = new MirrorTree(ports.disk, ports.clock, onFolder, { ledger, keptOut, withheld });
    this.#space = {
      ...ports,
      bucket: settings.bucket,
      ledger,
      tree,
      openFiles: new OpenFilesCache(ports.disk, tree),
      folders: new VacatedFolders(ports, ledger, tree),
      unstored: new Failures(ports.clock),
      unfetched: new Failures(ports.clock),
      downloads: new Semaphore(1),
      changed: new Set(),
      withheld,
      sideKeys: new Map(),
      staged: new Map(),
    };
    this.#deletedFolder = new DeletedFolder(this.#space);
    this.#newFiles = new NewFiles(this.#space);
    this.#arrivals = new Arrivals(this.#space);
    this.#survey = new UnstoredSurvey(this.#space, this.#newFiles);
  }

  get settings(): MirrorSettings {
    return this.#space.ledger.settings;
  }

  /** Whether the last pass left a change on disk that had not settled. */
  get isSettling(): boolean {
    return this.#isSettling;
  }

  get isPaused(): boolean {
    return this.#question !== undefined;
  }

  get unstored(): UnstoredFiles {
    return this.#survey.files;
  }

  /** The keys whose files a program on this computer has open. */
  get openKeys(): readonly string[] {
    return this.#question?.reason === 'folder-missing' ? [] : lockedKeys(this.#space);
  }

  get report(): Pick<Mirror, 'files' | 'conflicts' | 'problems' | 'problemCount' | 'question' | 'error'> {
    const { ledger, tree, unstored, unfetched, sideKeys } = this.#space;
    const problems: MirrorProblem[] = [];
    for (const [name, { error, use }] of [...unstored.all, ...unfetched.all])
      problems.push({ name: use?.path ?? name, ...error, ...(use?.isReleasable && { releasable: true }) });
    for (const [name, { isMissed }] of sideKeys)
      if (isMissed) problems.push({ name, ...toMirrorError(new ApiError('CHANGED_MEANWHILE', t.phrase('unpaired'))) });
    for (const [name, error] of [...tree.unreadable, ...this.#skipped])
      problems.push({ name, ...toMirrorError(error) });
    if (this.#listing?.isWhole === false)
      problems.push({ name: '', ...toMirrorError(new ApiError('QUORUM_UNREACHABLE', t.phrase('listIncomplete'))) });
    for (const problem of listGitIgnoreProblems(this.#space)) problems.push(problem);
    const files = ledger.entries.filter(({ role }) => role !== 'aside');
    const { reason: cause, paths = [] } = this.#openQuestion() ?? {};
    const reason = cause && (ledger.settings.isReset === 'paused' ? 'reset' : cause);
    const error = this.isPaused ? undefined : summarizeMirrorFailures(this.#space);
    return {
      files: files.length,
      conflicts: files.filter(({ role }) => role === 'copy').length,
      problems: problems.slice(0, PROBLEMS_MAX),
      problemCount: problems.length,
      ...(reason && { question: { reason, files: paths.length, examples: paths.slice(0, EXAMPLES_MAX) } }),
      ...(error && { error }),
    };
  }

  hasFolder(path: string): boolean {
    return (
      this.#question?.reason !== 'folder-missing' &&
      (path === '' || this.#space.tree.found.get(path)?.kind === 'folder')
    );
  }

  /** Includes that folder itself, whose changes are as frequent as those in it. */
  isInIgnoredFolder(path: string): boolean {
    for (let at = path; at !== ''; at = parentPathOf(at))
      if (this.#space.tree.ignored.get(at)?.kind === 'folder') return true;
    return false;
  }

  /** Without a path, the next pass scans everything. */
  diskChanged(path?: string): void {
    this.#space.tree.touch(path);
  }

  /** Without a key, the next pass lists the bucket. */
  teamChanged(key?: string): void {
    this.#deletedFolder.teamChanged();
    if (key === undefined) this.#needsListing = true;
    else {
      this.#space.changed.add(key);
      this.#space.unfetched.retryNow(key);
    }
  }

  /** Takes the files that are on the disk now as complete. Call this between passes. */
  endCopy(): void {
    this.diskChanged();
    this.#arrivals.restart();
  }

  /** Lets the next pass repeat everything that has failed. */
  retryNow(): void {
    this.#space.unstored.retryNow();
    this.#space.unfetched.retryNow();
    this.#needsListing ||= this.#listing?.isWhole === false;
  }

  /** Releases one waiting file, or all. Returns false if none can be released. The next pass updates them. */
  async release(path?: string): Promise<boolean> {
    const space = this.#space;
    space.openFiles.clear();
    const hasDatabases = await releaseDatabases(space, path);
    return (await releaseLocks(space, path)) || hasDatabases;
  }

  async setKeepDates(keepDates: boolean): Promise<void> {
    await this.#space.ledger.commit({ settings: { ...this.settings, keepDates } });
  }

  /** Returns the monotonic time at which the next pass is due if nothing changes. Passes must not overlap. */
  async pass(): Promise<number> {
    await this.#load();
    try {
      const dueMs = await this.#runPass();
      this.#isHalted = this.#question !== undefined;
      if (this.#question?.reason === 'folder-missing') return dueMs;
      return Math.min(dueMs, await this.#survey.update(this.#isHalted));
    } catch (error) {
      if (!this.#space.signal.aborted) await this.surveyHalted();
      throw error;
    }
  }

  /** Updates `unstored` without a pass. Returns the monotonic time at which another save will have settled. */
  async surveyHalted(): Promise<number> {
    this.#isHalted = true;
    await this.#load();
    try {
      await this.#space.tree.scan({ isSharing: false });
    } catch {
      this.#survey.clear();
      return Infinity;
    }
    return this.#survey.update(true);
  }

  async #runPass(): Promise<number> {
    const space = this.#space;
    const { bucket, ledger, tree, unstored, unfetched, clock } = space;
    const beganMs = clock.nowMs();
    this.#dueMs = Infinity;
    this.#isSettling = false;
    this.#names = undefined;
    space.openFiles.clear();
    if (space.team.moves.bucketSettings(bucket).resolution === 'lww')
      throw new ApiError('BAD_REQUEST', t.phrase('lastWriterWins', { bucket }));
    if (!(await this.#isOwnFolder())) return this.#pauseWithoutMarker();
    await recoverSwaps(space);
    await this.#removeStaged();
    await recoverWrites(space);
    await space.migrateLedger(space);
    // A file that seems to be missing may be in a folder whose event has yet to arrive.
    if (!(await tree.scan()) && this.#missing().some((entry) => !this.#undeleted.has(entry))) {
      tree.touch();
      await tree.scan();
    }
    if (!(await hasMarker(space))) return this.#pauseWithoutMarker();
    this.#arrivals.update(beganMs);
    await this.#handleWithheld();
    if (this.#question === undefined) await cleanUpUnlocked(space);
    await withdrawSideFiles(space);
    if (this.#needsListing) await this.#list();
    this.#busy = new Set();
    this.#skipped = new Map();
    if (ledger.settings.isReset !== undefined) await this.#rejoin();
    await this.#newFiles.update();
    if (await this.#pauseIfDeleted()) await this.#fetchChanges(false);
    else {
      const reserved = await this.#handleMissing();
      if (this.#question !== undefined) return this.#dueMs;
      await this.#survey.update(this.#isHalted);
      await this.#storeSaves(reserved);
      if (await renewPairs(space)) this.#dueMs = 0;
      await this.#fetchChanges(reserved.size > 0 && this.#isSettling);
      if (await admitTeamFiles(space)) this.#waitUntil(0);
    }
    this.#dueMs = Math.min(this.#dueMs, await space.folders.reconcile());
    const { isSettling } = this;
    await this.#watchAsides();
    this.#isSettling = isSettling;
    if (ledger.entries.length === 0) this.#dueMs = Math.min(this.#dueMs, clock.nowMs() + EMPTY_POLL_MS);
    // Saves are also stored from a full or read-only disk. The next pass tries again.
    await advanceMarker(space).catch(() => undefined);
    for (const path of unstored.all.keys()) {
      const entry = ledger.at(path);
      if (entry === undefined ? !tree.found.has(path) : this.#isInStep(entry)) unstored.delete(path);
    }
    return Math.min(this.#dueMs, unstored.nextRetryMs(beganMs), unfetched.nextRetryMs(beganMs));
  }

  /** Applies an answer to the files that the question named. The next pass does the rest. */
  async answer(answer: MirrorAnswer): Promise<void> {
    const question = this.#openQuestion();
    if (question?.reason === 'folder-deleted') throw new ApiError('CHANGED_MEANWHILE', t.phrase('folderDeleted'));
    const isForNewFiles = answer === 'share' || answer === 'keep';
    if (question === undefined || isForNewFiles !== (question.reason === 'new-files'))
      throw new ApiError('CHANGED_MEANWHILE', t.phrase('noQuestion'));
    await (isForNewFiles ? this.#newFiles.answer(answer) : this.#answerMissing(question, answer));
    this.#unanswered = [];
    this.diskChanged();
    this.teamChanged();
  }

  async #answerMissing({ reason, paths }: Question, answer: 'restore' | 'delete'): Promise<void> {
    const space = this.#space;
    const { disk, ledger } = space;
    const named = new Set(paths);
    const dropped: Change[] = [];
    let { marker, generation } = ledger.settings;
    const isOtherFolder = !(await this.#isOwnFolder());
    const isBlindDeletion = answer === 'delete' && ledger.settings.isReset === 'paused';
    if (isBlindDeletion || isOtherFolder !== (reason === 'folder-missing'))
      throw new ApiError('CHANGED_MEANWHILE', t.phrase('noQuestion'));
    if (answer === 'restore') await undeleteRecent(space);
    // With the old marker, the old disk could return and pass its outdated files off as saves.
    if (isOtherFolder) {
      marker = space.newId();
      generation = undefined;
      await makeMarker(disk, marker);
    }
    const statOf = exactStat(disk);
    for (const entry of ledger.entries) {
      const { path, stamp, role } = entry;
      if (!isOtherFolder && !named.has(path)) continue;
      const stat = await statOf(path);
      const isGone = stat?.kind !== 'file';
      if (isGone ? answer === 'restore' || !named.has(path) : isOtherFolder && stat.stamp !== stamp)
        dropped.push(isGone && role === 'main' ? unlinked(space, entry) : { drop: [path] });
    }
    const ended = isOtherFolder ? ledger.swaps : [];
    const isReset = ledger.settings.isReset && 'answered';
    await ledger.commit(...dropped, {
      ended,
      settings: { ...ledger.settings, marker, generation, isReset, deleted: [] },
    });
    this.#question = undefined;
    this.#approved = answer === 'delete' ? named : new Set();
  }

  /** Forgets the mirror and removes its marker. A replaced file that has an unstored save stays in the marker folder. */
  async erase(): Promise<void> {
    const space = this.#space;
    const { disk, ledger } = space;
    await this.#load();
    const isHere = await hasMarker(space).catch(() => false);
    if (isHere) await recoverSwaps(space).catch(() => undefined);
    await space.folders.erase();
    await this.#newFiles.erase();
    await ledger.erase();
    if (!isHere) return;
    try {
      await removeStaged(space);
      for (const { path, role, hash } of ledger.entries)
        if (role === 'aside' && (await hashOfChunks(disk.read(path))) === hash) await disk.remove(path);
      await removeMarker(space);
    } catch {
      // The mirror has ended even if its folder is read-only.
    }
  }

  async #load(): Promise<void> {
    const { ledger, folders, tree } = this.#space;
    if (!this.#isLoaded) await Promise.all([ledger.load(), folders.load(), tree.keptOut.load(), this.#newFiles.load()]);
    this.#isLoaded = true;
  }

  async #handleWithheld(): Promise<void> {
    const space = this.#space;
    const { tree, withheld } = space;
    await saveKeptOut(space);
    await unlink(space, ignoredEntries(space));
    await trackPlaceholders(space);
    for (const [key, path] of withheld) {
      if (tree.isWithheld(path)) continue;
      withheld.delete(key);
      // The listing joins the key to a file that is already there.
      this.#needsListing = true;
    }
  }

  async #removeStaged(): Promise<void> {
    this.#mayHaveStaged &&= !(await removeStaged(this.#space));
    if (this.#mayHaveStaged) this.#dueMs = Math.min(this.#dueMs, this.#space.clock.nowMs() + ASIDE_MS);
  }

  async #list(): Promise<void> {
    this.#needsListing = false;
    try {
      this.#listing = await compareListing(this.#space);
      await forgetOldPaths(this.#space);
    } catch (error) {
      this.#needsListing = true;
      throw error;
    }
  }

  #openQuestion(): Question | undefined {
    const paths = this.#unanswered;
    return this.#question ?? (paths.length > 0 ? { reason: 'new-files', paths } : undefined);
  }

  /** Returns true while the folder is deleted. The mirror then stores nothing, and only removes unchanged files. */
  async #pauseIfDeleted(): Promise<boolean> {
    const space = this.#space;
    const { ledger } = space;
    const wasDeleted = ledger.settings.isFolderDeleted === true;
    await this.#deletedFolder.update(async (state) => {
      // The pause ends last, so that a crash neither shares a new file nor deletes the key of a missing one.
      if (wasDeleted && state.isFolderDeleted === undefined) {
        space.tree.touch();
        await space.tree.scan();
        await this.#handleWithheld();
        await unlink(space, this.#missing());
        await this.#newFiles.addUnlinked();
        await this.#list();
      }
      await ledger.commit({ settings: { ...ledger.settings, ...state } });
    });
    if (ledger.settings.isFolderDeleted === undefined) return false;
    this.#question = { reason: 'folder-deleted', paths: [] };
    this.#unanswered = [];
    await unlink(space, this.#missing());
    await this.#deletedFolder.confirmUnchanged();
    return true;
  }

  /** Without its settings, a mirror cannot tell its folder from an older copy. */
  async #isOwnFolder(): Promise<boolean> {
    return this.settings.isReset !== 'paused' && hasMarker(this.#space);
  }

  /** After a reset, a file that the team lacks may be private, or deleted in the team. It waits for an answer. */
  async #rejoin(): Promise<void> {
    const space = this.#space;
    const { ledger, tree, signal } = space;
    const { joins, rows } = this.#listing ?? {};
    const names = this.#currentNames();
    for (const [path, stat] of tree.found) {
      signal.throwIfAborted();
      const key = joins?.get(path) ?? names.keyOf(path);
      if (ledger.at(path) === undefined && rows?.has(key) === true) await linkIfEqual(space, key, path, stat);
    }
    this.#names = undefined;
    await this.#newFiles.addUnlinked();
    await ledger.commit({ settings: { ...ledger.settings, isReset: undefined } });
  }

  async #pauseWithoutMarker(): Promise<number> {
    const { disk, ledger, tree, clock } = this.#space;
    const root = await disk.stat('');
    if (this.#question?.reason !== 'folder-missing' || root?.stamp !== this.#rootStamp) {
      const paths: string[] = [];
      const statOf = exactStat(disk);
      for (const { path, role } of ledger.entries)
        if (role !== 'aside' && (root === undefined || (await statOf(path))?.kind !== 'file')) paths.push(path);
      this.#question = { reason: 'folder-missing', paths };
      this.#rootStamp = root?.stamp;
      this.#unmarkedScanMs = 0;
    }
    if (clock.nowMs() >= this.#unmarkedScanMs) {
      tree.touch();
      this.#unmarkedScanMs = Math.min(await this.surveyHalted(), clock.nowMs() + UNMARKED_SCAN_MS);
    }
    this.#missedMs.clear();
    tree.touch();
    return clock.nowMs() + MARKER_POLL_MS;
  }

  /** Handles renames and deletions. Returns the new files that are about to be recognized as renamed. */
  async #handleMissing(): Promise<ReadonlySet<string>> {
    const space = this.#space;
    const { ledger, clock } = space;
    await unlinkAliases(space, this.#missing());
    await noteCheckpoints(space, this.#missing());
    let missing = this.#missing();
    await space.folders.noteMissing(missing);
    this.#missedMs = new Map(missing.map(({ path }) => [path, this.#missedMs.get(path) ?? clock.nowMs()]));
    this.#approved = this.#approved.intersection(this.#missedMs);
    const missedMs = ({ path }: Entry): number => this.#missedMs.get(path) ?? clock.nowMs();
    const reserved = new Set<string>();
    const waiting = new Set<Entry>();
    const changes: Change[] = [];
    for (const [entry, path] of await findRenames(space, missing, this.#added(missing))) {
      const change = entry.pending === undefined ? renamed(space, this.#currentNames(), entry, path) : {};
      if (change === undefined) continue;
      if (entry.pending === undefined && this.#hasLasted(missedMs(entry), SETTLE_MS)) changes.push(change);
      else {
        reserved.add(path);
        waiting.add(entry);
      }
    }
    await ledger.commit(...changes);
    if (changes.length > 0) this.#names = undefined;
    const unpaired = missing.filter((entry) => ledger.at(entry.path) === entry && !waiting.has(entry));
    await unlink(space, await findDisplaced(space, unpaired));
    const undeleted = new Set(await this.#stillOnDisk(unpaired, missedMs));
    // A file that is no longer found there waits for the next pass, which scans everything.
    const lost = unpaired.filter((entry) => this.#undeleted.has(entry) && !undeleted.has(entry));
    if (lost.length > 0) this.#dueMs = 0;
    for (const entry of [...undeleted, ...lost]) waiting.add(entry);
    this.#undeleted = undeleted;
    missing = missing.filter((entry) => ledger.at(entry.path) === entry);
    for (const { key } of missing) this.#busy.add(key);
    // SQLite deletes side files as a matter of course. The team keeps a log until it has the log's rows.
    for (const [side, database] of await databasesOf(space, missing))
      if (this.#hasLasted(missedMs(side), DELETION_SETTLE_MS) && isStored(space, database))
        this.#approved.add(side.path);
      else waiting.add(side);
    // The files of a conflict are handled together, because each may be the one that resolves it.
    const held = new Set([...waiting, ...ledger.entries.filter(({ pending }) => pending)].map(({ key }) => key));
    const gone = missing.filter(({ key }) => !held.has(key));
    const unapproved = gone.filter(({ path }) => !this.#approved.has(path));
    const lasting = unapproved.filter((entry) => this.#hasLasted(missedMs(entry), DELETION_SETTLE_MS));
    const isMany = areTooMany(space, keysGone(space, lasting));
    this.#question = isMany ? { reason: 'many-deleted', paths: unapproved.map(({ path }) => path) } : undefined;
    const isQuiet = !isMany && lasting.length === unapproved.length;
    const due = isQuiet ? gone : gone.filter(({ path }) => this.#approved.has(path));
    if (due.length > 0) await deleteMissing(space, due, this.#approved);
    for (const { key } of due)
      if (ledger.of(key).every(({ path }) => !this.#missedMs.has(path))) this.#busy.delete(key);
    return reserved;
  }

  /** The missing files that were not deleted. A hidden one is unlinked, and so written again, if no save follows. */
  async #stillOnDisk(missing: readonly Entry[], missedMs: (entry: Entry) => number): Promise<readonly Entry[]> {
    if (missing.length === 0) return [];
    const space = this.#space;
    const hidden = await findHidden(space, missing);
    await unlink(
      space,
      hidden.filter((entry) => this.#hasLasted(missedMs(entry), SAVE_GAP_MS)),
    );
    // A file that was both moved and evicted between two scans is recognized by its content once it is back.
    const evicted = [...evictedFiles(space.tree).keys()].filter((path) => space.ledger.at(path) === undefined);
    const names = new Set(evicted.map(baseNameOf));
    const moved = missing.filter(({ path }) => path.split('/').some((name) => names.has(name)));
    for (const { path } of moved) this.#skip(path, 'maybeEvicted');
    return [...hidden, ...moved];
  }

  async #storeSaves(reserved: ReadonlySet<string>): Promise<void> {
    const space = this.#space;
    const { ledger, tree, unstored, signal } = space;
    const saves: Save[] = [];
    const keys = new Set(ledger.entries.flatMap(({ movesTo }) => movesTo ?? []));
    const data = possibleData(space);
    const unanswered: string[] = [];
    for (const path of evictedFiles(tree).keys()) this.#skip(path, 'evicted');
    for (const [path, stat] of tree.found) {
      let entry = ledger.at(path);
      if (stat.kind === 'other') this.#skip(path, 'notAFile');
      if (stat.kind !== 'file' || entry?.stamp === stat.stamp) continue;
      if (!reserved.has(path)) entry ??= entryOfReleasedPath(space, path);
      entry ??= await this.#entryOfNewFile(path, stat, { keys, data, reserved, unanswered });
      if (entry !== undefined && (await this.#isReady(entry, stat))) saves.push({ entry, stat });
    }
    this.#unanswered = unanswered;
    for (const group of groupsOf(saves, ({ stat }) => Math.min(stat?.size ?? 0, 8 * VALUE_BYTES_MAX))) {
      signal.throwIfAborted();
      await push(space, group);
    }
    const hasLeftKey = ({ entry: { path, key } }: Save): boolean =>
      ledger.goneFrom(path)?.hasDeparted ?? (ledger.at(path)?.key ?? key) !== key;
    if (saves.some(hasLeftKey)) this.#dueMs = 0;
    const renames = ledger.entries.filter((entry) => entry.movesTo !== undefined && !unstored.isWaiting(entry.path));
    await moveKeys(
      space,
      renames.filter((entry) => isStored(space, entry) || (entry.pending === undefined && tree.isEvicted(entry.path))),
      this.#isSettling,
    );
    if (renames.some(({ path, key }) => ledger.at(path)?.key !== key)) this.#dueMs = 0;
    for (const key of keys) if (ledger.of(key).length === 0) this.#busy.add(key);
  }

  /** `undefined` if the file is not stored in this pass. */
  async #entryOfNewFile(path: string, found: Found, storing: Storing): Promise<Entry | undefined> {
    const { keys, data, reserved, unanswered } = storing;
    const space = this.#space;
    const state = this.#newFiles.stateOf(path);
    if (state === 'kept') return space.tree.rules.isTemporary(path) ? undefined : this.#skip(path, 'kept');
    // An unanswered file takes its key, so that the team's file of that name waits for the answer too.
    const key = this.#newKeyOf(path, keys, data);
    if (key !== undefined && state === 'unanswered') unanswered.push(path);
    if (key === undefined || state === 'unanswered' || reserved.has(path)) return undefined;
    const dueMs = await this.#arrivals.holdsUntil(path, key, found);
    if (dueMs === undefined) return newEntry(path, key);
    this.#waitUntil(dueMs);
    return undefined;
  }

  /** The key of a file without an entry, which is added to `taken`. `undefined` if the file stays out of the team. */
  #newKeyOf(path: string, taken: Set<string>, data: ReadonlySet<string>): string | undefined {
    const { ledger, tree, unstored } = this.#space;
    const gone = ledger.goneFrom(path);
    if (gone?.hasDeparted) return unstored.all.has(path) ? undefined : void unstored.add(path, departedError());
    const joined = this.#listing?.joins.get(path) ?? (isCopyName(path) ? undefined : gone?.key);
    const key = joined !== undefined && ledger.of(joined).length === 0 ? joined : this.#currentNames().keyOf(path);
    const isListed = this.#listing?.rows.has(key) === true;
    // A key with a temporary name still has a file, which a program may delete before it writes the next version.
    if (tree.rules.isTemporary(path) && !isListed) {
      if (!data.has(path)) return undefined;
      if (gone === undefined) return this.#skipTemporary(path);
    }
    if (isCopyName(path) && !isListed) return this.#skip(path, 'strayCopy');
    // The key is about to become free.
    if (ledger.of(key).some((entry) => entry.movesTo !== undefined || this.#missedMs.has(entry.path))) return undefined;
    const [stem, extension] = splitExtension(key);
    let free = key;
    for (let number = 2; taken.has(free) || ledger.of(free).some(({ role }) => role === 'main'); number += 1)
      free = `${stem} (${number})${extension}`;
    taken.add(free);
    return free;
  }

  async #isReady(entry: Entry, { sinceMs, size }: Found): Promise<boolean> {
    const { disk, unstored, clock } = this.#space;
    const failure = unstored.all.get(entry.path);
    const isNewSave = failure !== undefined && sinceMs > failure.retryMs - failure.waitMs;
    if (isNewSave) unstored.retryNow(entry.path);
    if (entry.pending !== undefined) {
      if (isNewSave) this.#dueMs = 0;
      return false;
    }
    if (unstored.isWaiting(entry.path)) return false;
    const isEmptied = size === 0 && entry.size > 0;
    const isTruncated = (): Promise<boolean> => disk.isTruncated(entry.path, size).catch(() => false);
    const settling = await checkSaveSettled({ sinceMs, isEmptied, isTruncated }, clock.nowMs(), 'mirror');
    return settling.isSettled || this.#waitUntil(settling.dueMs);
  }

  async #fetchChanges(isRenaming: boolean): Promise<void> {
    const space = this.#space;
    const { ledger, changed, unfetched, signal } = space;
    const rows = this.#listing?.rows ?? new Map<string, never>();
    const isDue = (key: string): boolean =>
      !this.#busy.has(key) && !unfetched.isWaiting(key) && ledger.of(key).every((entry) => this.#isInStep(entry));
    this.#names = undefined;
    const pulling = { rows, busy: this.#busy, names: () => this.#currentNames() };
    await retryClosed(space);
    const keys = [...changed];
    // A key without a file may be the record of a file whose rename is about to be recognized.
    const mayAddFiles = !isRenaming || !keys.some((key) => this.#busy.has(key));
    for (const round of pullRounds(space, mayAddFiles)) {
      for (const group of groupsOf(round.filter(isDue), () => UNSIZED_BYTES)) {
        signal.throwIfAborted();
        this.#mayHaveStaged = true;
        await pull(space, group, pulling);
        for (const key of group) if (!changed.has(key)) rows.delete(key);
      }
      this.#names = undefined;
    }
    if (await removeNumbers(space, isDue)) this.#dueMs = 0;
    await this.#removeStaged();
    // A swap that met a save, and a rename, leave their keys for the next pass.
    const isBusy = (key: string): boolean =>
      this.#busy.has(key) && ledger.of(key).some((entry) => !this.#undeleted.has(entry));
    if (keys.length > 0 && [...changed].some((key) => isDue(key) || isBusy(key)))
      this.#dueMs = Math.min(this.#dueMs, space.clock.nowMs() + SETTLE_MS);
  }

  /** Stores the saves that reached a file after it was replaced, and deletes the files that stayed unchanged. */
  async #watchAsides(): Promise<void> {
    const space = this.#space;
    const { disk, ledger, clock } = space;
    const saves: Save[] = [];
    const drop: string[] = [];
    const asides = new Map<string, Found>();
    for (const entry of ledger.entries.filter(({ role }) => role === 'aside')) {
      const { path } = entry;
      const stat = await disk.stat(path);
      if (stat?.kind !== 'file') {
        drop.push(path);
        continue;
      }
      const found = observe(this.#asides.get(path), stat, clock.nowMs());
      asides.set(path, found);
      if (stat.stamp !== entry.stamp || entry.pending !== undefined) {
        if (await this.#isReady(entry, found)) saves.push({ entry, stat });
      } else if (clock.nowMs() >= found.sinceMs + ASIDE_MS) {
        if (await removeUnlessLocked(space, path)) drop.push(path);
        else this.#dueMs = Math.min(this.#dueMs, clock.nowMs() + ASIDE_MS);
        continue;
      }
      if (clock.nowMs() < found.sinceMs + ASIDE_MS) this.#dueMs = Math.min(this.#dueMs, found.sinceMs + ASIDE_MS);
    }
    this.#asides = asides;
    await ledger.commit({ drop });
    for (const group of groupsOf(saves, () => UNSIZED_BYTES)) await push(space, group);
    if (saves.length > 0) this.#dueMs = 0;
  }

  #missing(): readonly Entry[] {
    const { ledger, tree } = this.#space;
    return ledger.entries.filter(({ path, role }) => role !== 'aside' && tree.isGone(path));
  }

  /** A temporary name counts only if a missing file has it too, as when the folder of such a key is renamed. */
  #added(missing: readonly Entry[]): ReadonlyMap<string, Stat> {
    const { ledger, tree } = this.#space;
    const names = new Set(missing.map(({ path }) => baseNameOf(path)));
    const added = new Map([...evictedFiles(tree)].filter(([path]) => ledger.at(path) === undefined));
    for (const [path, stat] of tree.found)
      if (
        stat.kind === 'file' &&
        ledger.at(path) === undefined &&
        (!tree.rules.isTemporary(path) || names.has(baseNameOf(path)))
      )
        added.set(path, stat);
    return added;
  }

  #isInStep(entry: Entry): boolean {
    return isStored(this.#space, entry) && entry.movesTo === undefined;
  }

  /** If the time has not passed yet, a pass becomes due when it has. */
  #hasLasted(sinceMs: number, ms: number): boolean {
    return this.#space.clock.nowMs() >= sinceMs + ms || this.#waitUntil(sinceMs + ms);
  }

  #waitUntil(dueMs: number): false {
    this.#dueMs = Math.min(this.#dueMs, dueMs);
    this.#isSettling = true;
    return false;
  }

  #currentNames(): Names {
    const { ledger, tree } = this.#space;
    return (this.#names ??= new Names(ledger.entries, new Map([...tree.found, ...tree.ignored])));
  }

  /** Reports a file once it has outlasted any save. The mirror counts as settled meanwhile. */
  #skipTemporary(path: string): undefined {
    const { tree, clock } = this.#space;
    const dueMs = (tree.found.get(path)?.sinceMs ?? 0) + SAVE_GAP_MS;
    if (clock.nowMs() >= dueMs) return this.#skip(path, 'temporary');
    this.#dueMs = Math.min(this.#dueMs, dueMs);
    return undefined;
  }

  #skip(path: string, reason: 'notAFile' | 'strayCopy' | 'evicted' | 'maybeEvicted' | 'temporary' | 'kept'): undefined {
    this.#skipped.set(path, new ApiError('BAD_REQUEST', t.phrase(reason)));
    return undefined;
  }
}
