/** Reads what an export needs from the team, and notes which devices were offline. */
import { buffer } from 'node:stream/consumers';
import { asLastChanged, COLUMNS_BUCKET, IDS_BUCKET, isInternalBucket } from '../../../p2p/index.ts';
import { VALUE_BYTES_MAX } from '../../../p2p/bounds.ts';
import type { ReadOutcome } from '../../../p2p/index.ts';
import { writeKind } from '../../../p2p/write-id.ts';
import { expectWithRetry } from '../../base/engine/backoff.ts';
import { unlessUnreachable } from '../../base/engine/outcomes.ts';
import { listSchemas, readSchema } from '../../data/columns/schemas.ts';
import type { ExportReport, KeyName, TableSchema } from '../../contract/index.ts';
import { OfflineDeviceCollector } from '../../base/engine/away.ts';
import { doubtAboutBuckets } from '../../base/engine/unheard.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { listIndexPages, requireCompleteListing } from '../../base/engine/every-key.ts';
import { fetchMissed } from '../../base/engine/fetch-missed.ts';
import { ORDER_BUCKET, TITLES_BUCKET } from '../../base/formats/internal-buckets.ts';
import { groupsOf, UNSIZED_BYTES } from '../../base/engine/groups.ts';
import { type Keys, openKeys } from '../../base/engine/keys.ts';
import type { Files } from '../../data/files/files.ts';
import { decodeManifest, fileFactsOf, type Manifest } from '../../base/formats/manifest.ts';
import { everyId } from '../../data/ids/ids.ts';
import { NoteWalk, resolveRecordOrigin } from '../../data/moves/index.ts';
import { withCounts } from '../../data/reads/get.ts';
import { isLive } from '../../base/formats/versions.ts';
import { hasCode } from '../../shared/reads.ts';
import type { Clock } from '../../base/runtime/clock.ts';
import { listTitles } from '../../data/folders/titles.ts';
import type { FolderTitles } from '../../shared/folder-titles.ts';

export type Content = Uint8Array | AsyncIterable<Uint8Array>;

export interface ListedKey {
  readonly key: string;
  readonly contentType: string;
  /** An estimate of the memory that reading the key takes. */
  readonly weight: number;
  /** A row's text in the title column. */
  readonly title?: string | undefined;
  readonly hasBody?: boolean;
}

export interface Version {
  readonly dot?: string;
  /** The record's origin, if the bucket merges automatically. */
  readonly record?: string | undefined;
  /** The bucket merges automatically, and no import has a base for this version. */
  readonly needsManifest?: boolean;
  readonly contentType: string;
  readonly writtenAt: number;
  readonly size: number;
  /** A large file is a stream. Returns `undefined` if its parts are on offline devices. */
  open(): Promise<Content | undefined>;
}

/** A note that the listing has missed because it moved. */
export interface MovedNote {
  readonly name: KeyName;
  /** The listed key that the note has left. */
  readonly listedAs: KeyName | undefined;
  /** `undefined` if the note cannot be found. `name` is then the key that it has left. */
  readonly versions: readonly Version[] | undefined;
}

export interface ExportSource {
  readonly teamId?: string;
  readonly clock: Clock;
  readonly gaps: Pick<ExportReport, 'maybeStale' | 'away'>;
  /** See `ExportReport`. Counts the tables that were read so far. */
  readonly formulaRisks?: number;
  buckets(): Promise<readonly string[]>;
  titles(): Promise<FolderTitles>;
  list(bucket: string, prefix?: string): AsyncIterable<ListedKey>;
  /**
   * The live siblings, newest first. `undefined` if they are on offline devices. Empty if the note was already read
   * under another key.
   */
  versions(name: KeyName): Promise<readonly Version[] | undefined>;
  /** The newest value, if it can be read. Unlike `versions`, it does not count the key as exported. */
  peek(name: KeyName): Promise<Uint8Array | undefined>;
  /** Call this after reading the listed keys. */
  moved(): AsyncIterable<MovedNote>;
  schema(bucket: string): Promise<TableSchema>;
  /** The index of each row in the bucket's manual order, by key. Empty if the bucket has none. */
  rowIndexes?(bucket: string): Promise<ReadonlyMap<string, number>>;
  /** The permanent ids, which link columns and labels hold. */
  ids(): AsyncIterable<{ readonly id: string; readonly name: KeyName }>;
  /** These records as CSV, or the reason why there is none. */
  table(
    bucket: string,
    keys: readonly string[],
    titles: boolean,
  ): Promise<AsyncIterable<Uint8Array> | 'offline' | 'too-large'>;
}

export interface Team {
  readonly engine: Engine;
  readonly files: Pick<Files, 'read'>;
}

export function isOneOffline(engine: Engine): boolean {
  return engine
    .members()
    .some(({ record, liveness, access }) => record.status === 'up' && access !== 'reader' && liveness !== 'alive');
}

/** Unless `isReachable`, every method throws `QUORUM_UNREACHABLE` instead of returning less. */
export class TeamSource implements ExportSource {
  readonly teamId: string;
  readonly clock: Clock;
  formulaRisks = 0;
  readonly #team: Team;
  readonly #access: Keys;
  readonly #isReachable: boolean;
  readonly #signal: AbortSignal;
  readonly #away = new OfflineDeviceCollector();
  readonly #notes: NoteWalk<ReadOutcome>;
  /** The listed buckets and prefixes. */
  readonly #folders: KeyName[] = [];
  /** The listed keys without a value. A note may have left one of them while the listing ran. */
  readonly #deleted: KeyName[] = [];
  readonly #unfound: KeyName[] = [];
  #isTeam = false;

  constructor(team: Team, isReachable: boolean, signal: AbortSignal) {
    this.teamId = team.engine.teamId;
    this.clock = team.engine.clock;
    this.#team = team;
    this.#access = openKeys(team.engine, { batched: true });
    this.#isReachable = isReachable;
    this.#signal = signal;
    this.#notes = new NoteWalk(team.engine, {
      read: (name) => this.#read(name),
      includes: (name) => this.#isListed(name),
      acceptsStale: isReachable,
      ...(isReachable && { onMissing: (name: KeyName) => void this.#unfound.push(name) }),
    });
  }

  get gaps(): ExportSource['gaps'] {
    return this.#away.gaps;
  }

  async buckets(): Promise<readonly string[]> {
    const found = await expectWithRetry(this.#team.engine, { kind: 'buckets' }, 'buckets');
    if (!this.#isReachable) requireCompleteListing(found.partial, found.isMaybeStale);
    this.#away.note(found);
    this.#away.note(await doubtAboutBuckets(this.#team.engine));
    this.#isTeam = true;
    await this.#update(COLUMNS_BUCKET);
    // A table may have columns and no records yet.
    const declared = (await listSchemas(this.#team.engine)).map(({ bucket }) => bucket);
    return [...new Set([...found.buckets, ...declared])].filter((bucket) => !isInternalBucket(bucket)).sort();
  }

  async titles(): Promise<FolderTitles> {
    await this.#update(TITLES_BUCKET);
    return listTitles(this.#team.engine);
  }

  async *list(bucket: string, prefix = ''): AsyncGenerator<ListedKey, void> {
    this.#folders.push({ bucket, key: prefix });
    const walk = { bucket, prefix, withDeleted: true, acceptsStale: this.#isReachable, requiresAllOwners: false };
    for await (const entries of listIndexPages(this.#team.engine, { ...walk, onAway: (page) => this.#away.note(page) }))
      for (const { key, contentType, size, live } of entries) {
        const weight = live > 1 ? live * Math.max(size, UNSIZED_BYTES) : size;
        if (live === 0) this.#deleted.push({ bucket, key });
        else yield { key, contentType: fileFactsOf(contentType)?.contentType ?? contentType, weight };
      }
  }

  async versions(name: KeyName): Promise<readonly Version[] | undefined> {
    const found = await this.#orOffline(
      this.#notes.read(name, this.#isListed(name)).then((read) => read ?? ('repeated' as const)),
    );
    if (found === 'repeated') return [];
    // A deletion leaves a tombstone, so a listed key without siblings is on other devices.
    if (found === undefined || (found.siblings.length === 0 && this.#isReachable)) return undefined;
    return this.#prepareVersions(name, found);
  }

  async peek(name: KeyName): Promise<Uint8Array | undefined> {
    const { siblings = [] } = (await this.#orOffline(this.#read(name))) ?? {};
    const [newest] = siblings
      .filter(isLive)
      .map(asLastChanged)
      .toSorted((a, b) => b.writtenAt - a.writtenAt);
    return newest && fileFactsOf(newest.contentType) === undefined ? newest.value : undefined;
  }

  async *moved(): AsyncGenerator<MovedNote, void> {
    for (const group of groupsOf(this.#deleted.splice(0), () => UNSIZED_BYTES)) {
      this.#signal.throwIfAborted();
      const found = await Promise.all(group.map((name) => this.#orOffline(this.#notes.read(name, false))));
      for (const [at, name] of group.entries()) {
        const read = found[at];
        if (read?.siblings.some(isLive) === true)
          yield { name, listedAs: undefined, versions: await this.#prepareVersions(name, read) };
      }
    }
    for await (const { name, listedAs, found } of this.#notes.catchUp())
      if (found.siblings.some(isLive)) yield { name, listedAs, versions: await this.#prepareVersions(name, found) };
    for (const name of this.#unfound.splice(0)) yield { name, listedAs: name, versions: undefined };
  }

  #isListed({ bucket, key }: KeyName): boolean {
    return this.#isTeam || this.#folders.some((folder) => folder.bucket === bucket && key.startsWith(folder.key));
  }

  async #prepareVersions(name: KeyName, found: ReadOutcome): Promise<readonly Version[]> {
    this.#away.note(found);
    const { siblings } = await withCounts(this.#access.engine, name, found);
    const isMerged = this.#access.engine.bucketSettings(name.bucket).merging === 'auto';
    const needsManifest = isMerged && siblings.some((one) => writeKind(one) !== 'import');
    const origins = new Map<string, string | undefined>();
    for (const one of isMerged ? siblings : [])
      origins.set(one.dot, await unlessUnreachable(resolveRecordOrigin(openKeys(this.#access.engine), name, one)));
    return siblings
      .map(asLastChanged)
      .toSorted((a, b) => b.writtenAt - a.writtenAt)
      .flatMap(({ value, contentType, writtenAt, dot }): readonly Version[] => {
        if (value === undefined) return [];
        const facts = { dot, record: origins.get(dot), writtenAt, needsManifest };
        const file = decodeManifest(value, contentType);
        if (file === undefined)
          return [{ ...facts, contentType, size: value.length, open: () => Promise.resolve(value) }];
        const open = () => this.#orOffline(this.#open(file));
        return [{ ...facts, contentType: file.contentType, size: file.size, open }];
      });
  }

  schema(bucket: string): Promise<TableSchema> {
    return readSchema(this.#team.engine, bucket, { withQuorum: true });
  }

  async rowIndexes(bucket: string): Promise<ReadonlyMap<string, number>> {
    await this.#update(ORDER_BUCKET);
    const { readRowIndexes } = await import('../../data/row-order/ordered-rows.ts');
    return (await this.#orOffline(readRowIndexes(this.#team.engine, bucket, this.#signal))) ?? new Map();
  }

  async *ids(): ReturnType<ExportSource['ids']> {
    await this.#update(IDS_BUCKET);
    yield* everyId(this.#team.engine);
  }

  async table(bucket: string, only: readonly string[], titles: boolean): ReturnType<ExportSource['table']> {
    const { countFormulaRisks, exportTable, writeTable } = await import('../sheets/index.ts');
    const options = { only, titles, fallback: this.#isReachable, onRecord: () => !this.#signal.aborted };
    try {
      const table = await this.#orOffline(exportTable(this.#team.engine, bucket, options));
      if (table === undefined) return 'offline';
      const risks = await countFormulaRisks(table.rows);
      this.formulaRisks += risks;
      return writeTable(table.rows, 'csv');
    } catch (error) {
      if (hasCode(error, 'VALUE_TOO_LARGE')) return 'too-large';
      throw error;
    }
  }

  /** These buckets are listed from this device's copy, which may lack what the device has missed. */
  async #update(bucket: string): Promise<void> {
    const { engine } = this.#team;
    if (engine.bucketSettings(bucket).n === 'all') await fetchMissed(engine, bucket);
  }

  #read(name: KeyName): Promise<ReadOutcome> {
    if (this.#isReachable) return this.#access.read(name);
    return expectWithRetry(this.#access.engine, { kind: 'get', ...name, policy: 'strict' }, 'read');
  }

  /** A zip cannot take back a file that breaks off. While a device is offline, the file is therefore read twice. */
  async #open(file: Manifest): Promise<Content> {
    const { engine, files } = this.#team;
    if (file.size <= VALUE_BYTES_MAX) return buffer(files.read(file));
    if (this.#isReachable && isOneOffline(engine))
      for await (const _ of files.read(file)) this.#signal.throwIfAborted();
    return files.read(file);
  }

  #orOffline<T>(read: Promise<T>): Promise<T | undefined> {
    return this.#isReachable ? unlessUnreachable(read) : read;
  }
}
