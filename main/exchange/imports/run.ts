/**
 * Compares a plan with the team's data, and writes what differs. Each group of keys goes through
 *
 *     read ─► compare ─► store the parts of a large file ─► journal ─► write ─► save the bases
 *
 * A write carries the context of its read, so another member's edit is not overwritten: the key gets two versions.
 */
import * as v from 'valibot';
import { VALUE_BYTES_MAX } from '../../../p2p/bounds.ts';
import {
  asLastChanged,
  type CausalContext,
  type ReadOutcome,
  type ReadSibling,
  withLastChange,
} from '../../../p2p/index.ts';
import { createWriteId, isImportUndo, writeKind } from '../../../p2p/write-id.ts';
import { ApiError } from '../../contract/api-error.ts';
import type { ConflictChoice, KeyName } from '../../contract/index.ts';
import { fileDateOf } from '../../base/disk/dates.ts';
import { createYielder } from '../../base/engine/backoff.ts';
import { GROUP_BYTES, groupsOf, UNSIZED_BYTES } from '../../base/engine/groups.ts';
import { NewKeys } from '../../base/engine/new-keys.ts';
import { type Keys, openKeys } from '../../base/engine/keys.ts';
import { checkParams } from '../../base/formats/schemas.ts';
import { hasSameValue } from '../../base/formats/values.ts';
import type { Job } from '../../base/runtime/job.ts';
import * as valid from '../../data/columns/validation.ts';
import type { EncodedManifest } from '../../data/files/uploads.ts';
import { initializeTitle, readTitle } from '../../data/folders/titles.ts';
import { Ids } from '../../data/ids/ids.ts';
import { relink } from '../../data/links/relink.ts';
import { isLive } from '../../base/formats/versions.ts';
import { beginBucket } from '../../data/folders/everywhere.ts';
import type { Revival } from '../../data/moves/index.ts';
import { RowAppender } from '../../data/row-order/appender.ts';
import { dotsOf, entryOf, type JournalEntry, type UndoJournal, type WriteEntry } from '../../data/undo/journal.ts';
import { declareColumns } from '../../data/undo/journaling.ts';
import { refuseLater } from '../../data/undo/steps.ts';
import type { Move } from '../../shared/links/plan.ts';
import { t } from '../../shared/messages/imports.ts';
import { t as teams } from '../../shared/messages/teams.ts';
import { isSameKey, keyId, keyNameOf } from '../../shared/same-key.ts';
import { descendsFrom, historyAcrossMoves } from '../import-bases/ancestry.ts';
import type { Base } from '../import-bases/base-pages.ts';
import { ImportBases, type Sighting } from '../import-bases/bases.ts';
import { type PreparedWrite, withHeldTargets } from '../import-bases/held-targets.ts';
import { returningMarks } from '../import-bases/exported-records.ts';
import { ImportedFile } from './imported-file.ts';
import type { Plan, TableStep, ValueStep } from './plan.ts';
import type { ImportTeam } from './ports.ts';
import { NO_IMPORT_TALLY, SAVED_TALLY, tallied, type Result, type Tally } from './tally.ts';

interface RunOptions {
  readonly job: Pick<Job, 'id' | 'startedAt' | 'isResumed'>;
  readonly team: ImportTeam;
  readonly journal: UndoJournal;
  /** Uses the offline fallback. */
  readonly fallback: boolean;
  readonly signal: AbortSignal;
  readonly onTally: (tally: Tally) => void;
  readonly plan: Plan;
  /** The bucket that the user chose. */
  readonly bucket: string;
  readonly dryRun: boolean;
  /** A key with another value fails with `KEY_EXISTS`. */
  readonly keepsExisting?: boolean;
  /** The files are an export of Ringleaf. */
  readonly isExport?: boolean;
  /** Also writes the files that are older than an edit. */
  readonly bringBack?: boolean;
  /** Without it, a file that would replace somebody's work fails with `KEY_EXISTS`. */
  readonly onConflict?: ConflictChoice | undefined;
}

/** The key that a file is imported to. */
interface Target {
  readonly name: KeyName;
  readonly read: Pick<ReadOutcome, 'context' | 'siblings'>;
  readonly base?: Base;
  /** Makes the write continue the key's deleted record. */
  readonly marks?: CausalContext;
  readonly revival?: Revival;
}

interface Write {
  readonly file: ImportedFile;
  readonly entry: WriteEntry & { readonly at: number };
  readonly value: Buffer;
  readonly contentType: string;
  readonly context: string;
  readonly marks: Target['marks'];
  readonly revival: Target['revival'];
}

/** A write holds its value several times: as read from the plan, encoded, and in the store's batch. */
const COPIES = 4;
const NEVER_WRITTEN: Pick<ReadOutcome, 'context' | 'siblings'> = { context: '', siblings: [] };

/** Repeating a write whose answer was lost adds no version. */
function writeIdOf(importId: string, hash: string): string {
  return createWriteId('import', `${importId}-${hash.slice(0, 16)}`);
}

/** Whether an import or its undo wrote the version. */
export function isWrittenByImport(version: ReadSibling): boolean {
  return writeKind(version) === 'import';
}

/** The undo of an import restores the edit that the import had replaced. */
function isEdit(version: ReadSibling): boolean {
  return !isWrittenByImport(version) || isImportUndo(version);
}

/** Continues where the journal ends. @throws the signal's reason, or an ApiError that concerns all keys. */
export function runPlan(options: RunOptions): Promise<void> {
  return new Run(options).all();
}

class Run {
  readonly #options: RunOptions;
  readonly #keys: Keys;
  readonly #ports: Keys;
  /** A copy from another team has no bases. */
  readonly #bases: ImportBases | undefined;
  /** The columns of vacated buckets. They are declared only if a record is written there. */
  readonly #postponed = new Map<string, TableStep>();
  /** Steps whose record is no longer at their key. Another record there must not get their ids. */
  readonly #elsewhere = new WeakSet<ValueStep>();
  readonly #revived = new WeakSet<ValueStep>();
  /** By bucket. */
  readonly #appenders = new Map<string, RowAppender>();
  readonly #begunBuckets = new Set<string>();
  /** Journalled writes that an interrupted run may or may not have made, by position. */
  readonly #pending = new Map<number, WriteEntry>();
  #names: Promise<ReadonlySet<string>> | undefined;
  #tally: Tally = NO_IMPORT_TALLY;

  constructor(options: RunOptions) {
    this.#options = options;
    const { team, job, fallback, dryRun, keepsExisting, isExport } = options;
    const writer = dryRun ? undefined : { job: job.id };
    const source = isExport ? 'exported-files' : 'files';
    const names = () => options.plan.names();
    this.#bases = keepsExisting ? undefined : new ImportBases(team.engine, { source, fallback, names, writer });
    this.#keys = openKeys(team.engine, { batched: true, files: team.files, fallback });
    this.#ports = this.#keys;
  }

  async all(): Promise<void> {
    const { plan, team, journal, signal, dryRun } = this.#options;
    await this.#replayJournal();
    const newKeys = new NewKeys(team.engine, () => undefined);
    const giveWay = createYielder();
    try {
      for await (const page of plan.pages(this.#tally.done)) {
        signal.throwIfAborted();
        if ('kind' in page) {
          if (await this.#bases?.isVacated(page.bucket)) this.#postponed.set(page.bucket, page);
          this.#count([this.#postponed.has(page.bucket) ? 'declared' : await this.#declare(page)]);
          continue;
        }
        const added = await newKeys.among(page);
        const weightOf = (step: ValueStep): number =>
          isLarge(step) ? GROUP_BYTES + 1 : Math.max(COPIES * step.size, added.has(step) ? 0 : UNSIZED_BYTES);
        for (const group of groupsOf(page, weightOf)) {
          await giveWay();
          signal.throwIfAborted();
          this.#count(await this.#importGroup(group, added));
        }
      }
    } catch (error) {
      if (!dryRun) await journal.append([{ kind: 'progress', tally: this.#tally }]).catch(() => undefined);
      throw error;
    }
  }

  async #replayJournal(): Promise<void> {
    for await (const entry of this.#options.journal.entries())
      if (entry.kind === 'write' && entry.at !== undefined) this.#pending.set(entry.at, entry);
      else if (entry.kind === 'progress') {
        this.#tally = v.parse(SAVED_TALLY, entry.tally);
        for (const at of this.#pending.keys()) if (at < this.#tally.done) this.#pending.delete(at);
      }
    this.#options.onTally(this.#tally);
  }

  #count(results: readonly Result[]): void {
    this.#tally = tallied(this.#tally, results, this.#options.team.log);
    this.#options.onTally(this.#tally);
  }

  async #declare(step: TableStep): Promise<Result> {
    try {
      if (this.#options.dryRun) return 'declared';
      await this.#begin(step.bucket);
      await this.#giveTitle(step);
      const columns = checkParams(valid.columns, step.columns, 'columns');
      const views = checkParams(valid.views, step.views ?? [], 'views');
      await declareColumns(this.#options.team.engine, this.#options.journal, step.bucket, { columns, views });
      return 'declared';
    } catch (error) {
      return { key: step.bucket, error };
    }
  }

  /** A table whose bucket is named after the import's bucket gets its title from that folder's title. */
  async #giveTitle({ bucket, titles = [] }: TableStep): Promise<void> {
    const { team, bucket: chosen } = this.#options;
    const derived = bucket.startsWith(`${chosen} - `)
      ? (await readTitle(team.engine, chosen)).title + bucket.slice(chosen.length)
      : bucket;
    const [title = derived, ...formerTitles] = titles;
    if (title !== bucket || formerTitles.length > 0)
      await initializeTitle(team.engine, { bucket, title, formerTitles });
  }

  async #importGroup(steps: readonly ValueStep[], added: ReadonlySet<unknown>): Promise<readonly Result[]> {
    const { plan, team, signal, dryRun } = this.#options;
    const contents = await plan.readSmallSteps(steps.filter((step) => !isLarge(step)));
    const files = steps.map(
      (step) => new ImportedFile(step, contents.get(step), () => plan.streamLargeStep(step, signal)),
    );
    const read = async (): Promise<PreparedWrite<readonly Result[]>> => {
      const prepared = await Promise.all(
        files.map((file) =>
          this.#prepare(file, added.has(file.step)).catch((error: unknown) => ({ key: file.step.key, error })),
        ),
      );
      return { targets: prepared.filter(isWrite).map(({ entry }) => entry), write: () => this.#writeAll(prepared) };
    };
    // A large file has no fields, and storing its parts would hold the key for minutes.
    const results = await (dryRun || steps.some(isLarge)
      ? (await read()).write()
      : withHeldTargets(team.engine.keyOrder, steps, read));
    await this.#bases?.save();
    for (const appender of this.#appenders.values()) await appender.save();
    return dryRun ? results : this.#withIds(steps, results);
  }

  async #writeAll(prepared: readonly (Write | Result)[]): Promise<readonly Result[]> {
    const { journal, signal } = this.#options;
    signal.throwIfAborted();
    const entries = prepared.filter(isWrite).map(({ entry }) => entry);
    if (entries.length > 0) {
      const fresh: JournalEntry[] = entries.filter(({ at, hash }) => this.#pending.get(at)?.hash !== hash);
      await journal.append([{ kind: 'progress', tally: this.#tally }, ...fresh]);
      for (const { bucket } of entries) await this.#begin(bucket);
    }
    const results = await Promise.all(prepared.map(async (one) => (isWrite(one) ? this.#write(one) : one)));
    for (const [at, one] of prepared.entries())
      if (isWrite(one) && typeof results[at] === 'string') await one.revival?.finish();
    return results;
  }

  /** Registers the permanent ids of the keys that did not fail, so that link columns find them. */
  async #withIds(steps: readonly ValueStep[], results: readonly Result[]): Promise<readonly Result[]> {
    const registry = new Ids(this.#options.team.engine);
    const returns: (Move & { readonly id: string })[] = [];
    const all = await Promise.all(
      results.map(async (result, at): Promise<Result> => {
        const step = steps[at];
        if (step?.ids === undefined || typeof result === 'object' || this.#elsewhere.has(step)) return result;
        try {
          for (const id of step.ids) {
            const mayReturn = this.#options.keepsExisting || this.#revived.has(step);
            const from = mayReturn ? await registry.departedFrom(id) : undefined;
            if (from === undefined) await registry.adopt(id, keyNameOf(step), isWrittenByImport);
            else returns.push({ id, from, to: keyNameOf(step) });
          }
          return result;
        } catch (error) {
          return { key: step.key, error };
        }
      }),
    );
    // The ids come last, because a resumed job finds the former keys by them.
    await this.#relinkReturned(returns);
    for (const { id, to } of returns) await registry.assign(id, to);
    return all;
  }

  /** Rewrites the links to records that return from another team, unless their former keys have been reused. */
  async #relinkReturned(returns: readonly Move[]): Promise<void> {
    const moves = new Map<string, Move>();
    for (const { from, to } of returns)
      if (!(await this.#keys.read(from)).siblings.some(isLive)) moves.set(keyId(from), { from, to });
    if (moves.size === 0) return;
    const { sources, complete } = await this.#options.team.links.planRelink([...moves.values()], this.#options.signal);
    let isComplete = complete;
    for (const { rewrites, ...source } of sources)
      if (!moves.has(keyId(source)) && (await relink(this.#ports, source, rewrites)) === 'skipped') isComplete = false;
    if (!isComplete) this.#tally = { ...this.#tally, areLinksIncomplete: true };
  }

  async #prepare(file: ImportedFile, isNew: boolean): Promise<Write | Result> {
    const { step } = file;
    const resumed = await this.#resume(file);
    if (resumed !== undefined) return resumed;
    const isUnchanged = async (): Promise<boolean> => step.exported?.hash === (await file.hash());
    const earlier = await this.#bases?.find(step, file, step.exported && { ...step.exported, isUnchanged });
    if (earlier?.state === 'live' || earlier?.state === 'returning') {
      if (!isSameKey(earlier.name, step)) this.#elsewhere.add(step);
      if (earlier.state === 'live' || step.isSibling) return this.#compare(file, earlier);
      this.#revived.add(step);
      const marks = await returningMarks(this.#ports, earlier, this.#options.job.id);
      return this.#compare(file, { ...earlier, marks });
    }
    if (earlier?.state === 'gone') {
      this.#elsewhere.add(step);
      if (!this.#options.bringBack) return 'superseded';
    }
    const name = keyNameOf(step);
    const read = isNew ? NEVER_WRITTEN : await this.#keys.read(name);
    const former = read.siblings.some(isLive) ? undefined : await this.#formerTarget(step);
    return this.#compare(file, former ?? { name, read });
  }

  /** Returns a result if the interrupted run made this write, or somebody has edited the key since. Neither is replaced. */
  async #resume(file: ImportedFile): Promise<Result | undefined> {
    const { step } = file;
    const pending = step.isSibling ? undefined : this.#pending.get(step.at);
    if (pending === undefined) return undefined;
    const { siblings, context } = await this.#keys.read(keyNameOf(pending));
    if (pending.dots === dotsOf(siblings)) return undefined;
    this.#place(step, pending, context);
    await this.#bases?.setWritten(step, pending, (base) => file.hashesAfter(base));
    return resultOf(pending);
  }

  /** The key that release 0.3.0 imported the file to, if it has a value and belongs to no other file of the plan. */
  async #formerTarget({ bucket, formerKey }: ValueStep): Promise<Target | undefined> {
    if (formerKey === undefined) return undefined;
    const name = { bucket, key: formerKey };
    const read = await this.#keys.read(name);
    if (!read.siblings.some(isLive)) return undefined;
    return (await (this.#names ??= this.#options.plan.names())).has(keyId(name)) ? undefined : { name, read };
  }

  async #compare(file: ImportedFile, target: Target): Promise<Write | Result> {
    const { name, read, base, marks, revival } = target;
    const { at, contentType, isSibling = false } = file.step;
    const live = read.siblings.filter(isLive);
    const [stored] = live;
    const skipped = stored && (await this.#reasonToSkip(file, live, target));
    const isBroughtBack = skipped === 'superseded' && this.#options.bringBack;
    if (stored !== undefined && skipped !== undefined && !isBroughtBack) {
      await this.#setBase(file, { ...name, past: stored.past });
      return skipped;
    }
    if (!isSibling) {
      if (live.length > 1) throw new ApiError('HAS_SIBLINGS', t.phrase('inConflict', { key: name.key }));
      refuseLater(this.#options.job, read.siblings);
    }
    if (!isBroughtBack && this.#mustKeep(file, stored, base)) {
      if (this.#options.onConflict === 'keep') return 'superseded';
      throw new ApiError('KEY_EXISTS', t.phrase('differs'));
    }
    if (this.#options.dryRun) return live.length === 0 || isSibling ? 'added' : 'changed';
    const value = isBroughtBack ? file.bytes : file.appliedTo(live, base);
    const version = value === undefined ? await this.#storeParts({ ...file.step, ...name }) : { value, contentType };
    const entry = { ...entryOf(name, read.siblings, version), at, ...(isSibling && { isSibling }) };
    return {
      file,
      entry,
      ...version,
      context: isSibling ? '' : read.context,
      marks,
      revival: isSibling ? undefined : revival,
    };
  }

  /** Unless an option says otherwise, a file replaces only its exported version or this device's earlier import. */
  #mustKeep(file: ImportedFile, stored: ReadSibling | undefined, base: Base | undefined): boolean {
    if (file.step.isSibling || this.#options.onConflict === 'overwrite') return false;
    if (stored === undefined || file.wasExportedFrom(stored)) return false;
    if (isEdit(stored)) return base === undefined || file.clashesWith(stored, base);
    if (asLastChanged(stored).writtenBy !== this.#options.team.self) return true;
    // An earlier import may have kept a teammate's fields.
    return base?.fields !== undefined && file.clashesWith(stored, base);
  }

  async #reasonToSkip(
    file: ImportedFile,
    live: readonly ReadSibling[],
    { name, read, base }: Target,
  ): Promise<'unchanged' | 'superseded' | undefined> {
    if (await file.matchesValue(live)) return 'unchanged';
    if (this.#options.keepsExisting) throw new ApiError('KEY_EXISTS', teams.phrase('taken'));
    if (base !== undefined) {
      if (await file.matchesBase(base)) return 'superseded';
      if (!this.#options.isExport) return undefined;
    }
    const { exported } = file.step;
    const isUntouched = exported !== undefined && exported.hash === (await file.hash());
    if (
      isUntouched &&
      (await descendsFrom(this.#ports, name, read, exported)) &&
      (await this.#holdsEdit(name, live, exported.dot))
    )
      return 'superseded';
    // For other files, only the history shows that they are older than an edit.
    if (live.every(isWrittenByImport)) return undefined;
    const { versions } = await historyAcrossMoves(this.#ports, name);
    return (file.matchesFormer(versions) && !file.matchesFormer(live)) || (await file.matchesValue(versions))
      ? 'superseded'
      : undefined;
  }

  /** An edit after the exported version still counts if an import has brought it back. */
  async #holdsEdit(name: KeyName, live: readonly ReadSibling[], exportedDot: string): Promise<boolean> {
    if (live.some(isEdit)) return true;
    const { versions } = await historyAcrossMoves(this.#ports, name);
    const at = versions.findIndex(({ dot }) => dot === exportedDot);
    const later = at === -1 ? versions : versions.slice(0, at);
    return later.some((version) => isEdit(version) && live.some((one) => hasSameValue(one, version)));
  }

  /** The upload's id lets a later attempt use the parts that are stored already. */
  #storeParts(step: ValueStep): Promise<EncodedManifest> {
    const { job, plan, team, fallback, signal } = this.#options;
    const { at, bucket, key, size, contentType } = step;
    const file = { bucket, key, size, contentType, uploadId: `import-${job.id}-${at}` };
    return team.files.uploads.store({ ...file, ...(fallback && { w: 'any' }) }, plan.streamLargeStep(step, signal));
  }

  async #write({ file, entry, value, contentType, context, marks, revival }: Write): Promise<Result> {
    const { bucket, key } = entry;
    const writeId = this.#writeIdOf(file.step, entry);
    try {
      // A stop interrupts the hashing of a large file, which must not leave a write without its base.
      if (this.#bases?.areKeptIn(file.step.bucket) === true) await file.hash();
      await revival?.begin();
      const past = await this.#keys.write({
        bucket,
        key,
        value,
        contentType,
        writeId,
        ...(context !== '' && { context }),
        ...(marks && { past: marks }),
      });
      this.#place(file.step, entry, past);
      await this.#setBase(file, { bucket, key, past });
      return resultOf(entry);
    } catch (error) {
      return { key, error };
    }
  }

  /**
   * Only a new key shows the file's date: replacing a value is a change of today. A last-writer-wins bucket shows the
   * times that order its writes.
   */
  #writeIdOf({ modifiedMs }: ValueStep, { bucket, hash, before }: WriteEntry): string {
    const { job, team } = this.#options;
    const writeId = writeIdOf(job.id, hash);
    const writtenAt = before.length === 0 ? fileDateOf(modifiedMs, job.startedAt) : undefined;
    if (writtenAt === undefined || team.engine.bucketSettings(bucket).resolution === 'lww') return writeId;
    return withLastChange(writeId, { writeId, writtenBy: team.self, writtenAt });
  }

  #place({ rowIndex: index }: ValueStep, entry: WriteEntry, context: string): void {
    if (index === undefined || this.#options.dryRun || resultOf(entry) !== 'added') return;
    const { bucket, key } = entry;
    const appender = this.#appenders.getOrInsertComputed(bucket, () => new RowAppender(this.#options.team, bucket));
    appender.add({ key, context, index });
  }

  async #setBase(file: ImportedFile, record: Sighting): Promise<void> {
    await this.#bases?.set(file.step, record, (base) => file.hashesAfter(base));
  }

  async #begin(bucket: string): Promise<void> {
    const table = this.#postponed.get(bucket);
    this.#postponed.delete(bucket);
    if (table !== undefined) await this.#declare(table);
    if (this.#begunBuckets.has(bucket)) return;
    await beginBucket(this.#options.team.engine, bucket);
    this.#begunBuckets.add(bucket);
  }
}

function isLarge({ size }: ValueStep): boolean {
  return size > VALUE_BYTES_MAX;
}

function isWrite(prepared: Write | Result): prepared is Write {
  return typeof prepared === 'object' && 'entry' in prepared;
}

function resultOf({ before, isSibling }: WriteEntry): Result {
  return before.length === 0 || isSibling === true ? 'added' : 'changed';
}
