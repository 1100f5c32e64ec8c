/**
 * A *base* records which record an import made of a file or a row, and hashes of what it imported. The next import
 * writes only what differs from the base, at the record's present key. Files have bases only in buckets that merge
 * automatically. In other buckets, a row's base does not lead to a moved record.
 */
import { isDeepStrictEqual } from 'node:util';
import * as v from 'valibot';
import { type CausalContext, contextOfToken } from '../../../p2p/index.ts';
import type { ReadOutcome, ReadSibling } from '../../../p2p/index.ts';
import { isByUndo } from '../../../p2p/write-id.ts';
import type { KeyName } from '../../contract/index.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { type Keys, mergesAutomatically, openKeys } from '../../base/engine/keys.ts';
import { UNDO_MS } from '../../base/runtime/jobs.ts';
import { FOLDER_MOVES_BUCKET, IMPORTS_BUCKET } from '../../base/formats/internal-buckets.ts';
import { isKnownEmpty } from '../../data/columns/contents.ts';
import { FOLDER_MOVE_SCHEMA, type FolderMove } from '../../data/folder-moves/entries.ts';
import { folderContainsKey, moved } from '../../data/folder-moves/routes.ts';
import { Ids } from '../../data/ids/ids.ts';
import {
  locate,
  type Located,
  stillArriving,
  resolveRecordOrigin,
  planRevival,
  type Revival,
} from '../../data/moves/index.ts';
import { withCounts } from '../../data/reads/get.ts';
import { contextOf, hashOfParts, isLive } from '../../base/formats/versions.ts';
import { hashOfVersion, type WriteEntry } from '../../data/undo/journal.ts';
import { revertJournal, type UndoOptions, type UndoPorts } from '../../data/undo/revert.ts';
import { isSameKey, keyId } from '../../shared/same-key.ts';
import { type Base, BasePages, type Page, type PageSource, readAll, type Source } from './base-pages.ts';
import { type Edits, ExportEdits } from './export-edits.ts';
import { type ExportedRecord, knownMoves, locateByValue, locateExported } from './exported-records.ts';

export interface Hashes extends Pick<Base, 'files' | 'fields' | 'written'> {
  /** The cells that the import wrote, in the format of `fields`, if the row has the base of an export. */
  readonly edits?: { readonly exportId: string; readonly fields: string };
}

export interface BaseWriter {
  readonly job: string;
}

interface BasesOptions {
  readonly source: Source;
  /** The spreadsheet carries the bases of an export. */
  readonly isBased?: boolean;
  /** Uses the offline fallback. */
  readonly fallback: boolean;
  /** The `keyId` of every file or row. It is called only if a record has moved. */
  readonly names: () => Promise<ReadonlySet<string>>;
  /** Absent in a dry run. */
  readonly writer: BaseWriter | undefined;
}

/** A file or a row. */
interface Incoming {
  matchesBase(base: Base): boolean | Promise<boolean>;
  matchesValue(values: readonly ReadSibling[]): boolean | Promise<boolean>;
}

/** What the manifest of an export says about a file. */
type Exported = KeyName & {
  readonly dot: string;
  readonly record?: string;
  readonly team?: string;
  isUnchanged(): Promise<boolean>;
};

export type Earlier =
  | { readonly state: 'live'; readonly base?: Base; readonly name: KeyName; readonly read: ReadOutcome }
  /** The exported record is deleted, and a write at this free key revives it. `revival` moves it from another key. */
  | {
      readonly state: 'returning';
      readonly origin: string;
      readonly name: KeyName;
      readonly read: ReadOutcome;
      readonly revival?: Revival;
    }
  /** The source is unchanged. `gone`: the record has left the team, or was deleted and another has its key. */
  | { readonly state: 'deleted' | 'gone' };

/** A version of a record: its key, and its context or the token of its write. */
export type Sighting = KeyName & { readonly past: CausalContext | string };

/** The version that an import wrote to the record `origin`, and the version before it. */
interface Written {
  readonly origin: string;
  readonly version: ReadSibling;
  readonly previous: ReadSibling | undefined;
}

interface BucketBases {
  readonly pages: readonly Page[];
  readonly bases: Map<string, Base>;
  readonly undone: Map<string, Base>;
  readonly isComplete: boolean;
  readonly unsaved: Base[];
  rank: number;
}

/** A folder that was moved into itself gives a key endlessly many former names. */
const FORMER_NAMES_MAX = 64;

export class ImportBases {
  readonly #engine: Engine;
  readonly #options: BasesOptions;
  readonly #keys: Keys;
  readonly #ids: Ids;
  readonly #pages: BasePages;
  readonly #edits: ExportEdits;
  readonly #buckets = new Map<string, Promise<BucketBases>>();
  /** The `keyId` of the file that revives a record, by that of the record's key. */
  readonly #returning = new Map<string, string>();
  #names: Promise<ReadonlySet<string>> | undefined;
  #folderMoves: Promise<readonly FolderMove[]> | undefined;

  constructor(engine: Engine, options: BasesOptions) {
    this.#engine = engine;
    this.#options = options;
    this.#keys = openKeys(engine, { batched: true, fallback: options.fallback });
    this.#ids = new Ids(engine);
    this.#pages = new BasePages(engine);
    this.#edits = new ExportEdits(this.#pages);
  }

  /** An export names records by the keys that they had when it was made. */
  get #isExport(): boolean {
    return this.#options.source.startsWith('exported');
  }

  get #pageSource(): PageSource {
    const { source, isBased } = this.#options;
    return isBased === true ? `based-${source}` : source;
  }

  /** Whether this import stores bases. */
  areKeptIn(bucket: string): boolean {
    return this.#options.writer !== undefined && this.#existIn(bucket);
  }

  #existIn(bucket: string): boolean {
    return this.#options.source.endsWith('sheet') || mergesAutomatically(this.#keys, bucket);
  }

  /** The base of the row `name`, if that was imported as the record `origin`. */
  async baseOf({ bucket, key }: KeyName, origin: string | undefined): Promise<Base | undefined> {
    const base = (await this.#loadCachedBases(bucket)).bases.get(key);
    return base?.origin === origin ? base : undefined;
  }

  /** False if devices that are offline may have further bases. */
  async areCompleteIn(bucket: string): Promise<boolean> {
    return (await this.#loadCachedBases(bucket)).isComplete;
  }

  editsOf(exportId: string, origin: string): Promise<Edits> {
    return this.#edits.of(exportId, origin);
  }

  /** Whether a bucket was imported into, and all its records have moved away or were deleted since. */
  async isVacated(bucket: string): Promise<boolean> {
    return (await this.#loadCachedBases(bucket)).bases.size > 0 && isKnownEmpty(this.#engine, bucket);
  }

  /** The bucket to which the first of these imported records has moved, if its own is vacated. */
  async resolveHomeBucket(bucket: string, keys: readonly string[]): Promise<string> {
    for (const key of mergesAutomatically(this.#keys, bucket) && (await this.isVacated(bucket)) ? keys : []) {
      const found = (await this.#locate({ bucket, key }))?.found;
      if (found?.state === 'live') return found.name.bucket;
    }
    return bucket;
  }

  /**
   * Finds the record that a file or row was exported from or imported as. Returns `undefined` if its key alone decides.
   * @throws ApiError `QUORUM_UNREACHABLE`, also while a move of the record is arriving.
   */
  async find(name: KeyName, incoming: Incoming, exported?: Exported): Promise<Earlier | undefined> {
    if (!mergesAutomatically(this.#keys, name.bucket)) return undefined;
    // An import into another folder makes a copy. Any sheet may be an export, whose key column is optional.
    if (this.#options.source === 'files' || !isSameKey(exported ?? name, name)) return this.#imported(name, incoming);
    if (exported?.record === undefined) return (await this.#imported(name, incoming)) ?? this.#byValue(name, incoming);
    const earlier = await this.#byOrigin(name, incoming, { ...exported, record: exported.record });
    return earlier ?? this.#replaced(name, incoming, exported);
  }

  /** A collected deletion leaves no trace, so only the export's team shows that the record once had the key. */
  async #replaced(name: KeyName, incoming: Incoming, exported: Exported): Promise<Earlier | undefined> {
    if (exported.team !== hashOfParts(this.#engine.teamId) || !(await exported.isUnchanged())) return undefined;
    const values = await this.#valuesAt(name);
    return values.length === 0 || (await incoming.matchesValue(values)) ? undefined : { state: 'gone' };
  }

  async #byOrigin(
    name: KeyName,
    incoming: Incoming,
    exported: Exported & { readonly record: string },
  ): Promise<Earlier | undefined> {
    const named = await locateExported(this.#keys, exported);
    if (named?.found.state === 'unknown' && named.found.isArriving) throw stillArriving();
    const isInTeam = named?.found.state === 'live' || named?.found.state === 'deleted';
    const record = isInTeam ? named : ((await this.#findDeletedCopy(name, incoming)) ?? named);
    if (record === undefined) return this.#imported(name, incoming);
    const { origin, found } = record;
    if (found.state === 'unknown')
      return (await this.#imported(name, incoming)) ?? this.#collected(name, origin, exported);
    if (found.state === 'live') return this.#live(found, await this.baseOf(name, origin));
    return this.#deleted(name, incoming, exported, record);
  }

  /** Decides about a file whose record is deleted or has left the team. */
  async #deleted(
    name: KeyName,
    incoming: Incoming,
    exported: Exported,
    record: ExportedRecord,
  ): Promise<Earlier | undefined> {
    const { origin, found } = record;
    const isFree = found.state === 'deleted' && !found.read.siblings.some(isLive);
    if (isFree && (await this.#reserve(found.name, name, incoming)))
      return { state: 'returning', origin, name: found.name, read: found.read };
    const earlier = await this.#imported(name, incoming);
    if (earlier?.state === 'live') return earlier;
    if (isFree) return (await this.#movedBack(name, found.name, origin)) ?? earlier;
    if (!(await exported.isUnchanged())) return earlier;
    return (await incoming.matchesValue(await this.#valuesAt(name))) ? undefined : { state: 'gone' };
  }

  /** Lets a record return to its exported key if another file needs the key of its deletion. */
  async #movedBack({ bucket, key }: KeyName, from: KeyName, origin: string): Promise<Earlier | undefined> {
    const name = { bucket, key };
    const read = await this.#keys.read(name);
    if (read.siblings.some(isLive) || !mergesAutomatically(this.#keys, from.bucket)) return undefined;
    const revival = await planRevival(this.#keys, { from, to: name }, origin, contextOf(read));
    return revival && { state: 'returning', origin, name, read, revival };
  }

  /** Lets a record whose deletion has been collected return to its free key, if it was this team's or is referenced. */
  async #collected({ bucket, key }: KeyName, origin: string, { team }: Exported): Promise<Earlier | undefined> {
    const name = { bucket, key };
    const isKnown =
      team === hashOfParts(this.#engine.teamId) ||
      (await this.#ids.listedAt(name)).length > 0 ||
      (await knownMoves(this.#keys, name)).length > 0;
    if (!isKnown || !this.areKeptIn(bucket)) return undefined;
    const read = await this.#keys.read(name);
    return read.siblings.some(isLive) ? undefined : { state: 'returning', origin, name, read };
  }

  /** Finds the deleted record that an earlier import has made of the same file. */
  async #findDeletedCopy(name: KeyName, incoming: Incoming): Promise<ExportedRecord | undefined> {
    const copy = this.#pages.exist ? await this.#locate(name) : undefined;
    if (copy?.found.state !== 'deleted' || !(await incoming.matchesBase(copy.base))) return undefined;
    return { origin: copy.base.origin, found: copy.found };
  }

  /** Lets at most one file revive a record at `target`. A file that is stored under its own key revives none. */
  async #reserve(target: KeyName, file: KeyName, incoming: Incoming): Promise<boolean> {
    if (isSameKey(target, file)) return true;
    const id = keyId(target);
    if (!mergesAutomatically(this.#keys, target.bucket) || (await (this.#names ??= this.#options.names())).has(id))
      return false;
    if (await incoming.matchesValue(await this.#valuesAt(file))) return false;
    if (!this.#returning.has(id)) this.#returning.set(id, keyId(file));
    return this.#returning.get(id) === keyId(file);
  }

  async #byValue({ bucket, key }: KeyName, incoming: Incoming): Promise<Earlier | undefined> {
    const moved = await locateByValue(this.#keys, { bucket, key }, (versions) => incoming.matchesValue(versions));
    if (moved?.found.state !== 'live' || (await this.#isClaimed(moved.found.name, moved))) return undefined;
    return this.#live(moved.found, undefined);
  }

  async #live({ name, read }: { name: KeyName; read: ReadOutcome }, base: Base | undefined): Promise<Earlier> {
    return { state: 'live', name, read: await withCounts(this.#engine, name, read), ...(base && { base }) };
  }

  async #imported(name: KeyName, incoming: Incoming): Promise<Earlier | undefined> {
    if (!this.#pages.exist) return undefined;
    const earlier = (await this.#locate(name)) ?? (await this.#locateFormer(name));
    if (earlier === undefined) return undefined;
    const { base, found } = earlier;
    if (found.state === 'unknown') {
      if (found.isArriving) throw stillArriving();
      return undefined;
    }
    const isUnchanged = await incoming.matchesBase(base);
    if (found.state !== 'live') {
      if (!isUnchanged) return undefined;
      return { state: found.state === 'departed' || (await this.#valuesAt(name)).length > 0 ? 'gone' : 'deleted' };
    }
    if (!isSameKey(found.name, name)) {
      // Only its path relates such a file to the record, as with a scanner's next `scan.pdf` after the last was filed.
      if (!isUnchanged && base.fields === undefined) return undefined;
      if (await this.#isClaimed(found.name, base)) return undefined;
      const others = isUnchanged ? [] : await this.#valuesAt(name);
      if (others.length > 0 && (this.#isExport || (await incoming.matchesValue(others)))) return undefined;
    }
    return this.#live(found, base);
  }

  /** Sets the base of the file or row `name`. `hashesOf` gets the record's present base, if it has one. */
  async set(
    name: KeyName,
    record: Sighting,
    hashesOf: (base: Hashes, origin: string) => Hashes | Promise<Hashes>,
  ): Promise<void> {
    if (!this.areKeptIn(name.bucket)) return;
    const { bucket, key } = record;
    const past = typeof record.past === 'string' ? contextOfToken(bucket, key, record.past) : record.past;
    const origin = await resolveRecordOrigin(this.#keys, record, { past });
    if (origin === undefined) return;
    const { bases, unsaved } = await this.#loadCachedBases(name.bucket);
    const known = bases.get(name.key);
    const { edits, ...hashes } = await hashesOf(known?.origin === origin ? known : {}, origin);
    const row = { key: name.key, origin, ...(!isSameKey(name, record) && { movedTo: { bucket, key } }) };
    if (edits !== undefined) this.#edits.add(edits.exportId, name.bucket, { ...row, fields: edits.fields });
    if (isDeepStrictEqual(known, { ...known, origin, ...hashes }) && known?.written === hashes.written) return;
    const base = { ...row, ...hashes };
    bases.set(name.key, base);
    unsaved.push(base);
  }

  /** Like `set`, for a write that an interrupted run has journaled. */
  async setWritten(
    name: KeyName,
    { bucket, key, hash }: Pick<WriteEntry, 'bucket' | 'key' | 'hash'>,
    hashesOf: (base: Hashes, write: Written) => Hashes | Promise<Hashes>,
  ): Promise<void> {
    if (!this.areKeptIn(name.bucket)) return;
    const { siblings, versions } = await this.#keys.history({ bucket, key });
    const all = [...siblings, ...versions];
    const at = all.findIndex((version) => hashOfVersion(version) === hash);
    const [version, previous] = [all[at], all[at + 1]];
    if (version === undefined) return;
    await this.set(name, { bucket, key, past: version.past }, (base, origin) =>
      hashesOf(base, { origin, version, previous }),
    );
  }

  /** Call this after each group of keys, before the job counts them as done. */
  async save(): Promise<void> {
    const [source, { writer }] = [this.#pageSource, this.#options];
    if (writer === undefined) return;
    await this.#edits.save(writer.job);
    for (const [bucket, loading] of this.#buckets) {
      const known = await loading;
      if (known.unsaved.length === 0) continue;
      if (known.rank === known.pages.at(-1)?.value.rank) await this.#prune(known.pages);
      known.rank += 1;
      await this.#pages.add(
        { bucket, group: { bucket, source }, job: writer.job, rank: known.rank },
        known.unsaved.splice(0),
      );
    }
  }

  /** Drops the bases that no undo can bring back, from the pages where they are at least half. */
  async #prune(pages: readonly Page[]): Promise<void> {
    const replaced = new Set<string>();
    for (const page of pages.toReversed()) {
      const { bases, undone = [], at } = page.value;
      const needed = bases.filter(({ key }) => !replaced.has(key));
      const value = { ...page.value, undone: undone.filter(({ key }) => !replaced.has(key)) };
      if (2 * (needed.length + value.undone.length) <= bases.length + undone.length)
        await this.#pages.write({ ...page, value }, needed);
      if (at < this.#engine.earliestMs() - UNDO_MS) for (const { key } of needed) replaced.add(key);
    }
  }

  async #locate(name: KeyName): Promise<{ readonly base: Base; readonly found: Located } | undefined> {
    const { bases, undone } = await this.#loadCachedBases(name.bucket);
    const find = async (base?: Base) => base && { base, found: await locateBase(this.#keys, name.bucket, base) };
    const undeleted = await find(undone.get(name.key));
    return undeleted?.found.state === 'live' ? undeleted : find(bases.get(name.key));
  }

  /** Finds a record that was imported under a former name of its folder, and is still in that folder. */
  async #locateFormer(name: KeyName): Promise<{ readonly base: Base; readonly found: Located } | undefined> {
    const moves = await (this.#folderMoves ??= readFolderMoves(this.#engine));
    const names = new Map<string, KeyName & { readonly folder?: KeyName }>([[keyId(name), name]]);
    for (const later of names.values())
      for (const { from, to } of moves.filter((move) => folderContainsKey(move.to, later))) {
        const former = { ...moved(later, { from: to, to: from }), folder: later.folder ?? to };
        if (names.has(keyId(former)) || names.size === FORMER_NAMES_MAX) continue;
        names.set(keyId(former), former);
        const earlier = await this.#locate(former);
        if (earlier?.found.state === 'live' && folderContainsKey(former.folder, earlier.found.name)) return earlier;
      }
    return undefined;
  }

  /** Whether another file or row names a moved record by its present key, and stands for no other record. */
  async #isClaimed(name: KeyName, { origin }: Pick<Base, 'origin'>): Promise<boolean> {
    if (!(await (this.#names ??= this.#options.names())).has(keyId(name))) return false;
    const other = (await this.#locate(name)) ?? (await this.#locateFormer(name));
    return other === undefined || other.base.origin === origin;
  }

  async #valuesAt({ bucket, key }: KeyName): Promise<readonly ReadSibling[]> {
    return (await this.#keys.read({ bucket, key })).siblings.filter(isLive);
  }

  #loadCachedBases(bucket: string): Promise<BucketBases> {
    return this.#buckets.getOrInsertComputed(bucket, () => this.#load(bucket));
  }

  async #load(bucket: string): Promise<BucketBases> {
    const { source, isBased } = this.#options;
    const { pages, isComplete } = this.#existIn(bucket)
      ? await this.#pages.ofGroup({ bucket, source: this.#pageSource })
      : { pages: [], isComplete: true };
    // The imports of other spreadsheets still lead to records that have moved.
    const all = isBased === true ? [...(await this.#pages.ofGroup({ bucket, source })).pages, ...pages] : pages;
    const bases = new Map(all.flatMap(({ value }) => value.bases.map((base) => [base.key, base])));
    const undone = new Map<string, Base>();
    for (const { value } of all) {
      for (const { key } of value.bases) undone.delete(key);
      for (const base of value.undone ?? []) undone.set(base.key, base);
    }
    return { pages, bases, undone, isComplete, unsaved: [], rank: pages.at(-1)?.value.rank ?? 0 };
  }
}

/** Reverts an import, and drops its bases except for the records that keep its changes. Can be repeated. */
export async function undoImport(
  team: UndoPorts,
  job: Parameters<typeof revertJournal>[1],
  options: UndoOptions & { readonly writeId: string },
): Promise<void> {
  await revertJournal(team, job, options);
  const pages = new BasePages(team.engine);
  const ports = openKeys(team.engine, { batched: true });
  const isReverted = (found: Located): boolean =>
    found.state === 'deleted' ||
    (found.state === 'live' && found.siblings.some((one) => isByUndo(one, options.writeId)));
  for (const page of await pages.ofJob(job.id)) {
    job.signal.throwIfAborted();
    const { bucket, bases, undone = [] } = page.value;
    const found = await Promise.all(bases.map((base) => locateBase(ports, bucket, base)));
    const reverted = found.map(isReverted);
    const kept = bases.filter((_, at) => reverted[at] !== true);
    const value = { ...page.value, undone: [...undone, ...bases.filter((_, at) => found[at]?.state === 'deleted')] };
    if (kept.length < bases.length) await pages.write({ ...page, value }, kept);
  }
}

function locateBase(ports: Keys, bucket: string, { key, movedTo, origin }: Base): Promise<Located> {
  return locate(ports, { bucket, key, ...movedTo, origin });
}

/** Includes the moves in a team that was restored into this one. */
async function readFolderMoves(engine: Engine): Promise<readonly FolderMove[]> {
  const schema = v.object({ move: FOLDER_MOVE_SCHEMA });
  const own = await readAll(engine, FOLDER_MOVES_BUCKET, schema);
  const backedUp = await readAll(engine, IMPORTS_BUCKET, schema, { prefix: 'moves/' });
  return [...own, ...backedUp].map(({ value }) => value.move);
}
