/**
 * Reads a data folder or an archived store as a backup, without a running member. An unencrypted store needs no key,
 * and an encrypted store needs only its data key.
 *
 * The backup has what an export would have, plus the hints for offline members and the kept changes. Importing it
 * merges by causal context, so old values never undo newer ones.
 *
 * From a store that predates collected tombstones, only selected writes are read, with the parts of the files they
 * refer to.
 */
import { existsSync, readdirSync } from 'node:fs';
import { access, constants, mkdir, mkdtemp, readdir, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import {
  contextOfToken,
  decodeBucketRecord,
  decodeRecord,
  difference,
  type Dot,
  type ExportOutcome,
  KEPT_SETTINGS_ROW,
  keyRef,
  type KeyRef,
  MEMBER_ROW,
  MOVES_BUCKET,
  OWN_WRITES_ROW,
  PARTS_BUCKET,
  type Store,
  storedBackups,
  type Team,
  TEAM_NONCE_BYTES,
  unsyncedWrites,
  type WritesOfActor,
} from '../../../p2p/index.ts';
import { PARTITIONS_MAX } from '../../../p2p/bounds.ts';
import { codeOf } from '../../base/disk/local-file.ts';
import { manifestsIn } from '../../base/formats/manifest.ts';
import { internalBucket } from '../../base/formats/internal-buckets.ts';
import {
  keyCheckOf,
  openStore,
  PARTS_DIR,
  readIntoBuffer,
  readTableFile,
  type ReadAt,
} from '../../../storage/index.ts';
import type { DataKey } from '../../../storage/cipher/data-key.ts';
import { DataFiles } from '../../base/runtime/data-files.ts';
import { type DerivedFrom, traceDerived } from '../../data/moves/index.ts';
import { isBackedUp, keyLine, settingsLine } from './backup-line.ts';
import { LineAuthors } from './line-authors.ts';
import { decodeCredentials } from '../../base/device/team-credentials.ts';
import { STORE_DIR } from '../../base/device/data-dir.ts';
import { CREDENTIALS_FILE, CREDENTIALS_ROW, formerTeam } from '../../base/device/new-identity.ts';

/** Objects per page. The number is small because each may be a file part. */
const PAGE = 8;
/** Index rows per page. */
const LISTED = 1_000;
const PAGE_BYTES = 8 * 1024 * 1024;

export interface StoredRecords {
  /** The backup's lines, each with its line feed. Can be iterated once. */
  readonly lines: AsyncIterable<string>;
  /** The store's warnings, for the user. */
  readonly warnings: readonly string[];
  /** Whether damaged records were skipped. Valid after `lines` has been read. */
  readonly lacksSome: () => boolean;
  readonly close: () => Promise<void>;
}

/**
 * A store's *unsynced* writes are its own since its last contact with a peer. The team may have received and deleted
 * any of its other, *older* writes. A *derived* write, such as a link rewrite or a move with a folder, is new but
 * contains only older edits. It counts as unsynced if `isInTeam` accepts its record, and as older otherwise.
 */
export interface DividedRecords extends StoredRecords {
  /** `undefined` if the store has no credentials. */
  readonly teamId: Team['id'] | undefined;
  readonly divide: (isWanted?: (ref: KeyRef) => boolean, isInTeam?: RecordTest) => DividedLines;
}

interface DividedLines {
  /** The lines of the unsynced writes, and of all writes to the keys that `isWanted` selects. */
  readonly unsynced: AsyncIterable<string>;
  /** If the backup is limited to given writes, those count as the unsynced ones, and only derived writes are older. */
  readonly older: AsyncIterable<string>;
}

type RecordTest = (record: DerivedFrom) => Promise<boolean>;
type BackupOf = ReturnType<typeof storedBackups>;

/**
 * @param folder A data folder, or a store inside one.
 * @param writes Limits the backup to these writes.
 * @returns `undefined` if the folder has no store.
 * @throws like `openStore` if a member is using the store.
 */
export async function openStoredRecords(
  folder: string,
  writes?: readonly WritesOfActor[],
  sources: Partial<Disk> & { readonly keyOf?: KeyOf } = {},
): Promise<DividedRecords | undefined> {
  const dir = [join(folder, STORE_DIR), folder].find(isStore);
  if (dir === undefined) return undefined;
  const disk = { isReadOnly, readAt: readIntoBuffer, ...sources };
  const check = keyCheckOf(dir);
  const key = check === undefined ? undefined : await sources.keyOf?.(check, dirname(resolve(dir)));
  const { store, hasGaps, close } = (await disk.isReadOnly(dir))
    ? await openCopy(dir, key, disk)
    : await openInPlace(dir, key);
  let isWhole = !hasGaps;
  const team = await readStoreTeam(store, dirname(resolve(dir)), key);
  const linesOf = (selected: BackupOf | undefined) =>
    streamStoreLines(store, { ...team, selected, onMissing: () => (isWhole = false) });
  const [row] = await store.meta(OWN_WRITES_ROW);
  const unsynced = writes ?? (row === undefined ? [] : unsyncedWrites(row.bytes));
  const unsyncedOf = storedBackups(team, unsynced);
  const offeredOf = storedBackups(team, writes);
  const olderOf: BackupOf = writes === undefined ? storedBackups(team, unsynced, true) : () => undefined;
  async function* linesWhere(accepts: (ref: KeyRef, backup: ExportOutcome) => boolean): AsyncGenerator<string> {
    for await (const { ref, object } of objects(store, team.partitions)) {
      const backup = unsyncedOf(ref, object);
      if (backup && accepts(ref, backup)) yield keyLine(ref.bucket, ref.key, backup);
    }
  }
  return {
    lines: linesOf(writes && unsyncedOf),
    teamId: team.id,
    divide(isWanted = () => false, isInTeam) {
      let found: ReturnType<typeof findDerived> | undefined;
      const findOnce = () => (found ??= findDerived(store, team, unsynced, isInTeam));
      async function* unsyncedLines(): AsyncGenerator<string> {
        const derived = await findOnce();
        yield* linesOf((ref, bytes) => {
          if (isWanted(ref)) return offeredOf(ref, bytes);
          const backup = unsyncedOf(ref, bytes);
          return backup && derived.has(writesId(ref, backup)) ? undefined : backup;
        });
        // Derived writes come last: their selection can change, and an interrupted restore skips lines by their number.
        yield* linesWhere((ref, backup) => !isWanted(ref) && derived.get(writesId(ref, backup)) === true);
      }
      async function* olderLines(): AsyncGenerator<string> {
        const derived = await findOnce();
        yield* linesOf(olderOf);
        yield* linesWhere((ref, backup) => derived.get(writesId(ref, backup)) === false);
      }
      return { unsynced: unsyncedLines(), older: olderLines() };
    },
    warnings: store.identity.warnings,
    lacksSome: () => !isWhole || store.counts().corrupt > 0,
    close,
  };
}

/**
 * Maps each object with only derived writes, by `writesId`, to whether the team has one of its records. This precedes
 * the import, because the team cannot locate a record between the two lines of its move.
 */
async function findDerived(
  store: Store,
  team: Pick<Team, 'nonce' | 'partitions'>,
  unsynced: readonly WritesOfActor[],
  isInTeam: RecordTest | undefined,
): Promise<ReadonlyMap<string, boolean>> {
  const [anyOf, unsyncedOf] = [storedBackups(team), storedBackups(team, unsynced)];
  const archive = {
    isNew: (dot: Dot) => unsynced.some(({ actor, after }) => dot.actor === actor && dot.counter > after),
    async readLog(key: string) {
      const ref = keyRef(MOVES_BUCKET, key, team.partitions);
      const bytes = await store.read(ref).catch(() => undefined);
      return (bytes && anyOf(ref, bytes)) ?? { siblings: [] };
    },
  };
  const derived = new Map<string, boolean>();
  for await (const { ref, object } of objects(store, team.partitions)) {
    const { bucket, key } = ref;
    const backup = internalBucket(bucket) === undefined && isBackedUp(bucket) ? unsyncedOf(ref, object) : undefined;
    if (backup === undefined || backup.siblings.length === 0) continue;
    const versions = backup.siblings.map((one) => ({ ...one, past: contextOfToken(bucket, key, one.seen) }));
    const records = await Promise.all(versions.map((one) => traceDerived(archive, { bucket, key }, one)));
    if (!records.every((one) => one !== undefined)) continue;
    derived.set(
      writesId(ref, backup),
      isInTeam !== undefined && (await Promise.all(records.map(isInTeam))).includes(true),
    );
  }
  return derived;
}

/** Distinguishes a key's own copy from a hint with other writes. */
function writesId({ bucket, key }: KeyRef, { siblings }: ExportOutcome): string {
  return JSON.stringify([bucket, key, ...siblings.map(({ dot }) => dot)]);
}

export async function* inBytes(lines: AsyncIterable<string>): AsyncGenerator<Buffer> {
  for await (const line of lines) yield Buffer.from(line);
}

/** Without this check, LevelDB would create an empty database in any folder. */
function isStore(dir: string): boolean {
  return existsSync(dir) && readdirSync(dir).some((name) => /^\d+\.(ldb|log)$/.test(name));
}

/** Finds the key of an encrypted store in this data folder. */
type KeyOf = (check: string, dataDir: string) => DataKey | undefined | Promise<DataKey>;

interface Disk {
  readonly isReadOnly: (dir: string) => Promise<boolean>;
  readonly readAt: ReadAt;
}

interface Opened {
  readonly store: Store;
  /** True if parts of the store's files were unreadable. */
  readonly hasGaps: boolean;
  readonly close: () => Promise<void>;
}

async function openInPlace(dir: string, key: DataKey | undefined, partsIn = dir): Promise<Opened> {
  const store = await openStore({ dir, archive: { partsIn }, ...(key && { key }) });
  return { store, hasGaps: store.identity.hasGaps === true, close: () => store.close() };
}

/**
 * Opens a temporary copy of the database. Opening a store writes to it, and a failing disk may be read-only but mostly
 * readable. Part files are read in place. The copy of an encrypted store is encrypted too.
 */
async function openCopy(dir: string, key: DataKey | undefined, disk: Disk): Promise<Opened> {
  const folder = await mkdtemp(join(tmpdir(), 'ringleaf-'));
  const remove = (): Promise<void> => rm(folder, { recursive: true, force: true });
  try {
    const copy = join(folder, STORE_DIR);
    await mkdir(copy);
    let lacksLog = false;
    for (const name of await readdir(dir)) {
      if (name === PARTS_DIR) continue;
      const file = await readTableFile(join(dir, name), disk.readAt);
      if (file === undefined) throw new Error(`${name} cannot be read`);
      // Checksums reveal gaps in tables, but zeros in a log look like unwritten space.
      lacksLog ||= file.hasGaps && name.endsWith('.log');
      await writeFile(join(copy, name), file.bytes, { mode: 0o600 });
    }
    const { store, hasGaps, close } = await openInPlace(copy, key, dir);
    return { store, hasGaps: hasGaps || lacksLog, close: () => close().finally(remove) };
  } catch (error) {
    await remove();
    throw error;
  }
}

function isReadOnly(dir: string): Promise<boolean> {
  return access(dir, constants.W_OK).then(
    () => false,
    (error: unknown) => codeOf(error) === 'EROFS',
  );
}

/**
 * Reads the store's team, which is needed to seal context tokens. Without credentials, the store is treated as another
 * team's.
 */
async function readStoreTeam(
  store: Store,
  dataDir: string,
  key: DataKey | undefined,
): Promise<Pick<Team, 'nonce' | 'partitions'> & { readonly id?: Team['id'] }> {
  const row = (await store.meta(CREDENTIALS_ROW)).find(({ name }) => name === CREDENTIALS_ROW);
  // An archived store may have another key than the file.
  const readFile = () => new DataFiles(dataDir, key).read(join(dataDir, CREDENTIALS_FILE)).catch(() => undefined);
  const charter = row?.bytes ?? (await formerTeam(store)) ?? (await readFile());
  return charter === undefined
    ? { nonce: new Uint8Array(TEAM_NONCE_BYTES), partitions: PARTITIONS_MAX }
    : decodeCredentials(charter).team;
}

interface Wanted extends Pick<Team, 'nonce' | 'partitions'> {
  /** Converts only the selected writes. `undefined` selects all. */
  readonly selected: BackupOf | undefined;
  /** Called if the index lists records that are missing. */
  readonly onMissing: () => void;
}

/** Settings precede the keys whose placement they determine, parts their files, and records their comments. */
async function* streamStoreLines(store: Store, { selected, onMissing, ...team }: Wanted): AsyncGenerator<string> {
  for (const { bytes } of [...(await store.meta('bucket/')), ...(await store.meta(KEPT_SETTINGS_ROW))]) {
    const { bucket, settings } = decodeBucketRecord(bytes);
    if (isBackedUp(bucket)) yield settingsLine(bucket, settings);
  }
  const anyOf = storedBackups(team);
  const backupOf = selected ?? anyOf;
  const files = selected === undefined ? new Set<string>() : await collectFileIds(store, team.partitions, backupOf);
  const authors = await readStoredAuthors(store);
  let missing = await countListed(store);
  const last = (await store.buckets()).filter((bucket) => internalBucket(bucket)?.teamBackup === 'last');
  const passes = [PARTS_BUCKET, undefined, ...last];
  for (const pass of passes) {
    const areParts = pass === PARTS_BUCKET;
    for await (const { ref, object, target } of objects(store, team.partitions)) {
      if (areParts && target === undefined) missing -= 1;
      if (passes.find((bucket) => bucket === ref.bucket) !== pass || !isBackedUp(ref.bucket)) continue;
      const backup = areParts && files.has(ref.key.split('/')[1] ?? '') ? anyOf(ref, object) : backupOf(ref, object);
      if (backup === undefined || !isWorthALine(backup, areParts)) continue;
      const line = keyLine(ref.bucket, ref.key, backup);
      yield areParts ? line : authors.addTo(line, [backup]);
    }
  }
  if (missing > 0) onMissing();
}

/** A damaged record costs only its member's name. */
async function readStoredAuthors(store: Store): Promise<LineAuthors> {
  const records = new Map<string, ReturnType<typeof decodeRecord>>();
  for (const { bytes } of await store.meta(MEMBER_ROW)) {
    try {
      const record = decodeRecord(bytes);
      records.set(record.member, record);
    } catch {
      continue;
    }
  }
  const names = {
    nameOf: (id: string) => records.get(id)?.name ?? '',
    personOf: (id: string) => records.get(id)?.person,
  };
  return new LineAuthors(names, [...records.keys()]);
}

/** Counts the keys in the index, including deleted keys and file parts. */
async function countListed(store: Store): Promise<number> {
  let count = 0;
  for (const bucket of await store.buckets()) {
    let page: Awaited<ReturnType<Store['list']>> = [];
    do {
      page = await store.list({ bucket, prefix: '', after: page.at(-1)?.key, limit: LISTED, conflictsOnly: false });
      count += page.length;
    } while (page.length > 0);
  }
  return count;
}

/** Collects the ids of the files among the selected records. */
async function collectFileIds(store: Store, partitions: number, backupOf: BackupOf): Promise<ReadonlySet<string>> {
  const ids = new Set<string>();
  for await (const { ref, object } of objects(store, partitions)) {
    if (ref.bucket === PARTS_BUCKET) continue;
    for (const { id } of manifestsIn(backupOf(ref, object)?.siblings ?? [])) ids.add(id);
  }
  return ids;
}

/** Deleted file parts are omitted. */
function isWorthALine({ siblings }: ExportOutcome, isPart: boolean): boolean {
  return siblings.length > 0 && (!isPart || siblings.some(({ value }) => value !== undefined));
}

interface Found {
  readonly ref: KeyRef;
  readonly object: Uint8Array;
  /** The hint's target; `undefined` for this device's own copy. */
  readonly target?: string;
}

async function* objects(store: Store, partitions: number): AsyncGenerator<Found> {
  for (let partition = 0; partition < partitions; partition += 1) {
    let page: readonly Found[] = [];
    do {
      page = await store.scanPartition(partition, page.at(-1)?.ref, PAGE);
      yield* page;
    } while (page.length > 0);
  }
  for (const target of await store.hintTargets()) {
    let hints: readonly Found[] = [];
    do {
      hints = await store.hints({ target, afterId: hints.at(-1)?.ref.id, limit: PAGE, bytesMax: PAGE_BYTES });
      for (const hint of hints) if (!(await isCovered(store, hint))) yield hint;
    } while (hints.length > 0);
  }
}

/** Whether an intact local copy includes everything in the hint. A reader's copy lacks its kept changes. */
async function isCovered(store: Store, { ref, object }: Found): Promise<boolean> {
  const own = await store.read(ref).catch(() => undefined);
  if (own === undefined) return false;
  const backupOf = storedBackups({ nonce: new Uint8Array(TEAM_NONCE_BYTES) });
  const contextOf = (bytes: Uint8Array) => contextOfToken(ref.bucket, ref.key, backupOf(ref, bytes)?.context ?? '');
  return difference(contextOf(object), contextOf(own)).upper.size === 0;
}
