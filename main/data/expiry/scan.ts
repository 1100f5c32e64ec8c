/**
 * Applies a rule to the listed keys of a bucket. A device keeps a note for each key, so that it reads only the keys
 * that have changed or are due. Under `afterS`, the note says when this device first saw the key's present version. The
 * age counts from then, because the writer's clock may have been wrong. A new sibling restarts the period.
 */
import { isDeepStrictEqual } from 'node:util';
import * as v from 'valibot';
import { asLastChanged, EXPIRED_TYPE, type IndexEntry, type Store } from '../../../p2p/index.ts';
import { createExpiryId, expiredMarks, hashOfDots } from '../../base/formats/expiries.ts';
import type { ExpiryCounts, ExpiryPause } from '../../contract/index.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { groupsOf } from '../../base/engine/groups.ts';
import { unlessUnreachable } from '../../base/engine/outcomes.ts';
import { workerRankOf } from '../../base/engine/turns.ts';
import { type Keys, openKeys } from '../../base/engine/keys.ts';
import { fileFactsOf } from '../../base/formats/manifest.ts';
import { hasFileExtension } from '../../base/formats/name-type.ts';
import { DEFAULT_CONTENT_TYPE } from '../../base/formats/values.ts';
import { type Read, savedRows, type SavedRows, savedValueOrUndefined } from '../../base/runtime/saved.ts';
import { isFile } from '../../shared/content-type.ts';
import { essenceOf, isJsonType } from '../../shared/type-essence.ts';
import { readSchema } from '../columns/schemas.ts';
import { unlessIndexing } from '../index-queries/still-indexing.ts';
import type { Links } from '../links/links.ts';
import { covering, hashOfParts, isDeparture, isLive } from '../../base/formats/versions.ts';
import { hasTrait } from '../../shared/fields/column-types.ts';
import { recoverChanges } from '../moves/index.ts';
import { confirmedTime, type Interval } from './confirmed-time.ts';
import { type Flaw, flawIn, FLAWS, latestExpiryMs } from './field-time.ts';
import { type FieldRule, readRule, type Rule } from './rules.ts';

export interface ExpiryPorts {
  readonly engine: Engine;
  readonly store: Pick<Store, 'meta' | 'commit' | 'list'>;
  readonly links: Pick<Links, 'linkedFiles'>;
  readonly team: string;
  readonly self: string;
}

export interface ScanOptions {
  readonly dryRun?: boolean;
  readonly trustWriteTimes?: boolean;
  /** Makes this a background pass, which saves its notes. Each online owner waits this much longer than the one before. */
  readonly turnMs?: number;
}

/** `of` identifies the version, and the rule's field and units. `ms` is the first sighting or the field's time, if there is one. */
const schema = v.object({
  of: v.string(),
  ms: v.nullable(v.number()),
  flaw: v.optional(v.picklist(FLAWS)),
  /** The hash of the siblings' dots, and their content types. An index row describes only the newest sibling. */
  siblings: v.optional(v.object({ dots: v.string(), types: v.array(v.string()) })),
});
type Note = v.InferOutput<typeof schema>;

/** The kinds of value that the checked keys have in the rule's field. */
export type Findings = ReadonlySet<Flaw | 'valid'>;

interface Timed {
  readonly row: IndexEntry;
  readonly ms: number;
  readonly siblings: Note['siblings'];
}

function fileTypesOf({ row, siblings }: Timed): readonly string[] {
  return (siblings?.types ?? [row.contentType]).filter(isFile);
}

/** Whether neither the type nor the key suggests a file, as with the bytes that a program stores. */
function isBinaryValue(file: Timed): boolean {
  const types = fileTypesOf(file).map((type) => fileFactsOf(type)?.contentType ?? type);
  return types.every((type) => essenceOf(type) === DEFAULT_CONTENT_TYPE) && !hasFileExtension(file.row.key);
}

function estimateBytes({ size, live }: IndexEntry): number {
  return size * live;
}

/** A lost note only delays expiry. */
export function notesOf({ store }: ExpiryPorts, bucket: string): SavedRows<Note> {
  return savedRows(store, `expiry/1/${hashOfParts(bucket)}/`, { schema });
}

/** The present, or the reason why this device must not apply the rule. */
export async function timeFor(
  { engine, team, self }: ExpiryPorts,
  bucket: string,
  rule: Rule,
  { withQuorum = false } = {},
): Promise<Interval | ExpiryPause> {
  if (rule.team !== team) return 'imported';
  if (engine.bucketSettings(bucket).resolution === 'lww') return 'lww';
  if ('field' in rule) {
    const column = (await readSchema(engine, bucket, { withQuorum })).columns.find(({ field }) => field === rule.field);
    const fits =
      rule.isDate === true ? column?.kind === 'date' : column === undefined || hasTrait(column.kind, 'timestamp');
    if (!fits || column?.deleted === true) return 'column';
  }
  return confirmedTime(engine, self);
}

export class Scan {
  readonly counts: { -readonly [Name in keyof ExpiryCounts]: ExpiryCounts[Name] } = {
    deleted: 0,
    waiting: 0,
    conflicts: 0,
    complete: true,
  };
  /** The saved notes whose keys have not been listed yet. */
  readonly unlisted: Map<string, Read<Note>>;
  readonly findings = new Set<Flaw | 'valid'>();
  /** The files that are due. They come last, because they stay as long as a key links to them. */
  readonly #files: Timed[] = [];
  /** The keys that this scan has deleted, or that a dry run would delete. */
  readonly #gone: string[] = [];
  readonly #ports: ExpiryPorts;
  readonly #bucket: string;
  readonly #rule: Rule;
  readonly #options: ScanOptions;
  readonly #access: Keys;

  static async open(ports: ExpiryPorts, bucket: string, rule: Rule, options: ScanOptions): Promise<Scan> {
    return new Scan(ports, { bucket, rule, notes: await notesOf(ports, bucket).all() }, options);
  }

  constructor(
    ports: ExpiryPorts,
    { bucket, rule, notes }: { bucket: string; rule: Rule; notes: ReadonlyMap<string, Read<Note>> },
    options: ScanOptions,
  ) {
    this.#ports = ports;
    this.#bucket = bucket;
    this.#rule = rule;
    this.#options = options;
    this.#access = openKeys(ports.engine, { batched: true });
    this.unlisted = new Map(notes);
  }

  /** Returns false if the scan must end, because expiry is paused or the rule has changed. */
  async check(rows: readonly IndexEntry[]): Promise<boolean> {
    for (const group of groupsOf(rows, estimateBytes)) {
      const now = await this.#now(false);
      if (now === undefined) return false;
      const eligible = group.filter(({ siblings }) => siblings === 1 || this.#rule.siblings === true);
      this.counts.conflicts += group.length - eligible.length;
      const due = (await this.#note(eligible, now)).filter(({ row, ms }) => this.#isDue(row, ms, now));
      this.#files.push(...due.filter((one) => fileTypesOf(one).length > 0));
      if (!(await this.#deleteAll(due.filter((one) => fileTypesOf(one).length === 0)))) return false;
    }
    return true;
  }

  /** Deletes the due files that nothing links to. Call this after the last `check`. Returns false if it ended early. */
  async finish(mustStop: () => boolean): Promise<boolean> {
    const isFolder = this.#ports.engine.bucketSettings(this.#bucket).merging === 'auto';
    const isValue = (file: Timed): boolean => !isFolder && isBinaryValue(file);
    const [values, attachments] = [this.#files.filter(isValue), this.#files.filter((file) => !isValue(file))];
    return (
      (await this.#deleteUnlinked(values, { reachableOnly: true }, mustStop)) &&
      this.#deleteUnlinked(attachments, { reachableOnly: false }, mustStop)
    );
  }

  async #deleteUnlinked(
    due: readonly Timed[],
    extent: { reachableOnly: boolean },
    mustStop: () => boolean,
  ): Promise<boolean> {
    if (due.length === 0) return true;
    const files = due.map(({ row }) => row.key);
    const proof = this.#ports.links.linkedFiles(this.#bucket, files, this.#gone, extent);
    const { linked, unindexed } = (await unlessIndexing(unlessUnreachable(proof))) ?? {};
    if (linked === undefined) {
      this.counts.filesKept = true;
      if (unindexed !== undefined) this.counts.unindexed = unindexed;
      return false;
    }
    const loose = due.filter(({ row }) => !linked.has(row.key));
    for (const group of groupsOf(loose, ({ row }) => estimateBytes(row)))
      if (!(await this.#deleteAll(group)) || mustStop()) return false;
    return true;
  }

  /** Returns `undefined` during a pause. A dry run then uses this device's clock. */
  async #now(withQuorum: boolean): Promise<Interval | undefined> {
    const confirmed = await timeFor(this.#ports, this.#bucket, this.#rule, { withQuorum });
    if (typeof confirmed !== 'string') return confirmed;
    const wallMs = this.#ports.engine.clock.wallMs();
    return this.#options.dryRun === true ? { earliestMs: wallMs, latestMs: wallMs } : undefined;
  }

  async #deleteAll(due: readonly Timed[]): Promise<boolean> {
    if (this.#options.dryRun === true || due.length === 0) {
      for (const { row } of due) this.#count(row);
      return true;
    }
    // A device that has just come online may not have received a change of the rule or of its column.
    const rule = await readRule(this.#ports.engine, this.#bucket, { withQuorum: true });
    const now = await this.#now(true);
    if (now === undefined || !isDeepStrictEqual(rule, this.#rule)) return false;
    await Promise.all(due.map((one) => this.#delete(one, now)));
    return true;
  }

  #count({ key }: IndexEntry): void {
    this.counts.deleted = this.#gone.push(key);
  }

  /** Returns the rows that have a time, and saves the new notes. */
  async #note(rows: readonly IndexEntry[], now: Interval): Promise<Timed[]> {
    const rule = 'field' in this.#rule ? this.#rule : undefined;
    // The separator outdates the notes of release 0.4, which lack `flaw`.
    const reading = rule && `${rule.field}\0${rule.secondsOnly === true ? '' : 'units'}`;
    const found = await Promise.all(
      rows.map(async (row) => {
        const [id, of] = [hashOfParts(row.key), hashOfParts(row.hash, reading)];
        const saved = savedValueOrUndefined(this.unlisted.get(id) ?? { problem: 'missing' });
        this.unlisted.delete(id);
        if (saved?.of === of) return [{ row, id, note: saved, isNew: false }];
        const read = await this.#inspect(row, rule, now);
        return read === undefined ? [] : [{ row, id, note: { of, ...read }, isNew: true }];
      }),
    );
    const noted = found.flat();
    for (const { note } of noted) this.findings.add(note.flaw ?? 'valid');
    const notes = notesOf(this.#ports, this.#bucket);
    const added = noted.filter(({ isNew }) => isNew).map(({ id, note }) => notes.mutation(id, note));
    if (added.length > 0 && this.#options.turnMs !== undefined) await this.#ports.store.commit(added);
    return noted.flatMap(({ row, note: { ms, siblings } }) => (ms === null ? [] : [{ row, ms, siblings }]));
  }

  /** Returns `undefined` if the listed versions cannot be read, or are in conflict with a move. */
  async #inspect(row: IndexEntry, rule: FieldRule | undefined, now: Interval): Promise<Omit<Note, 'of'> | undefined> {
    if (rule === undefined && row.siblings === 1) return { ms: now.latestMs };
    if (rule !== undefined && !isJsonType(row.contentType)) return { ms: null, flaw: 'missing' };
    const found = await this.#reread(row, this.#options.turnMs !== undefined);
    if (found === undefined) return undefined;
    const { versions, values } = found;
    // Such a value is an edit of a record that lives at another key.
    if (versions.some(isDeparture)) {
      this.counts.conflicts += 1;
      return undefined;
    }
    const types = [...new Set(values.map(({ contentType }) => contentType))];
    const several = versions.length > 1 && { siblings: { dots: hashOfDots(versions), types } };
    if (rule === undefined) return { ms: now.latestMs, ...several };
    const flaws = values.map((one) => flawIn(one, rule)).filter((one) => one !== 'missing');
    const flaw = flaws.length === 0 ? 'missing' : flaws.find((one) => one !== undefined);
    return { ms: latestExpiryMs(values, rule) ?? null, flaw, ...several };
  }

  #isDue(row: IndexEntry, ms: number, { earliestMs }: Interval): boolean {
    const { turnMs = 0, trustWriteTimes = false } = this.#options;
    const limitMs = earliestMs - this.#periodMs;
    if (ms <= limitMs)
      return turnMs === 0 || ms <= limitMs - turnMs * workerRankOf(this.#ports, { bucket: this.#bucket, key: row.key });
    const looksOld = 'afterS' in this.#rule && row.writtenAt <= limitMs;
    if (looksOld && !trustWriteTimes) this.counts.waiting += 1;
    return looksOld && trustWriteTimes;
  }

  get #periodMs(): number {
    return 'afterS' in this.#rule ? this.#rule.afterS * 1_000 : 0;
  }

  /** Replaces exactly the listed versions. Members that do this simultaneously make one write. */
  async #delete({ row, ms, siblings }: Timed, { earliestMs }: Interval): Promise<void> {
    const found = await this.#reread(row, false);
    if (found === undefined) return;
    const { versions, values, context } = found;
    if (versions.length > 1 && hashOfDots(versions) !== siblings?.dots) return;
    const rule = this.#rule;
    // The row of a moved key or of an imported file shows an earlier time than that of its write.
    const isDue =
      'field' in rule
        ? latestExpiryMs(values, rule) === ms
        : versions.every(({ writtenAt }) => Math.min(ms, writtenAt) <= earliestMs - this.#periodMs);
    if (!isDue) return;
    await this.#access.write({
      bucket: this.#bucket,
      key: row.key,
      value: undefined,
      contentType: EXPIRED_TYPE,
      context,
      writeId: createExpiryId(versions),
      ...('field' in rule && { past: expiredMarks(covering(versions), ms) }),
    });
    this.#count(row);
  }

  /** Returns `undefined` if the key has changed since it was listed, or its owners are offline. */
  async #reread({ key, siblings, writtenAt, writtenBy }: IndexEntry, isHere: boolean) {
    const name = { bucket: this.#bucket, key, ...(isHere && { policy: 'local' as const, r: 'one' }) };
    const read = await unlessUnreachable(this.#access.read(name));
    if (read === undefined) this.counts.complete = false;
    // A value that has overruled an expiry first gets the changes of the expired version.
    if (read?.expiries !== undefined && this.#options.dryRun !== true) {
      await recoverChanges(this.#ports.engine, { bucket: this.#bucket, key }, read);
      return undefined;
    }
    if (read?.siblings.length !== siblings) return undefined;
    const values = read.siblings.filter(isLive);
    const isListed = values
      .map(asLastChanged)
      .some((one) => one.writtenAt === writtenAt && one.writtenBy === writtenBy);
    return isListed ? { versions: read.siblings, values, context: read.context } : undefined;
  }
}
