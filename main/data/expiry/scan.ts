/**
 * Applies a rule to the listed keys of a bucket. A device keeps a note for each key, so that it reads only the keys
 * that have changed or are due. Under `afterS`, the note says when this device first saw the key's present version. The
 * age counts from then, because the writer's clock may have been wrong.
 */
import { isDeepStrictEqual } from 'node:util';
import * as v from 'valibot';
import { asLastChanged, EXPIRED_TYPE, type IndexEntry, type Store } from '../../../p2p/index.ts';
import type { ExpiryCounts, ExpiryPause } from '../../contract/index.ts';
import { inBatches } from '../../base/engine/batches.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { groupsOf } from '../../base/engine/groups.ts';
import { BulkAccess } from '../../base/engine/offline-fallback.ts';
import { unlessUnreachable } from '../../base/engine/outcomes.ts';
import { turnOf } from '../../base/engine/turns.ts';
import { isJsonType } from '../../base/formats/charset.ts';
import { type Read, savedRows, type SavedRows, valueOf } from '../../base/runtime/saved.ts';
import { hashOf } from '../moves/marks.ts';
import { isLive } from '../moves/writes.ts';
import { confirmedTime, type Interval } from './confirmed-time.ts';
import { expiredMark, expiryOf } from './field-time.ts';
import { readRule, type Rule } from './rules.ts';

export interface ExpiryPorts {
  readonly engine: Engine;
  readonly store: Pick<Store, 'meta' | 'commit' | 'list'>;
  readonly team: string;
  readonly self: string;
}

export interface ScanOptions {
  readonly dryRun?: boolean;
  readonly trustWriteTimes?: boolean;
  /** Makes this a background pass, which saves its notes. Each online owner waits this much longer than the one before. */
  readonly turnMs?: number;
}

/** `of` identifies the version and the rule's field. `ms` is the first sighting or the field's time, if there is one. */
const schema = v.object({ of: v.string(), ms: v.nullable(v.number()) });
type Note = v.InferOutput<typeof schema>;

/** A lost note only delays expiry. */
export function notesOf({ store }: ExpiryPorts, bucket: string): SavedRows<Note> {
  return savedRows(store, `expiry/1/${hashOf(bucket)}/`, { schema });
}

/** The present, or the reason why this device must not apply the rule. */
export function timeFor({ engine, team, self }: ExpiryPorts, bucket: string, rule: Rule): Interval | ExpiryPause {
  if (rule.team !== team) return 'imported';
  return engine.bucketSettings(bucket).resolution === 'lww' ? 'lww' : confirmedTime(engine, self);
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
  readonly #ports: ExpiryPorts;
  readonly #bucket: string;
  readonly #rule: Rule;
  readonly #options: ScanOptions;
  readonly #access: BulkAccess;

  static async open(ports: ExpiryPorts, bucket: string, rule: Rule, options: ScanOptions): Promise<Scan> {
    return new Scan(ports, { bucket, rule, notes: await notesOf(ports, bucket).all() }, options);
  }

  private constructor(
    ports: ExpiryPorts,
    { bucket, rule, notes }: { bucket: string; rule: Rule; notes: ReadonlyMap<string, Read<Note>> },
    options: ScanOptions,
  ) {
    this.#ports = ports;
    this.#bucket = bucket;
    this.#rule = rule;
    this.#options = options;
    this.#access = new BulkAccess(inBatches(ports.engine), true);
    this.unlisted = new Map(notes);
  }

  /** Returns false if the scan must end, because expiry is paused or the rule has changed. */
  async check(rows: readonly IndexEntry[]): Promise<boolean> {
    const { engine } = this.#ports;
    const { dryRun = false } = this.#options;
    for (const group of groupsOf(rows, ({ size }) => size)) {
      const confirmed = timeFor(this.#ports, this.#bucket, this.#rule);
      if (typeof confirmed === 'string' && !dryRun) return false;
      const wallMs = engine.clock.wallMs();
      const now = typeof confirmed === 'string' ? { earliestMs: wallMs, latestMs: wallMs } : confirmed;
      const plain = group.filter(({ siblings }) => siblings === 1);
      this.counts.conflicts += group.length - plain.length;
      const due = (await this.#note(plain, now)).filter(({ row, ms }) => this.#isDue(row, ms, now));
      if (dryRun) this.counts.deleted += due.length;
      if (dryRun || due.length === 0) continue;
      // A device that has just come online may not have received a change of the rule.
      if (!isDeepStrictEqual(await readRule(engine, this.#bucket, { withQuorum: true }), this.#rule)) return false;
      await Promise.all(due.map(({ row, ms }) => this.#delete(row, ms, now)));
    }
    return true;
  }

  /** Returns the rows that have a time, and saves the new notes. */
  async #note(rows: readonly IndexEntry[], now: Interval): Promise<{ row: IndexEntry; ms: number }[]> {
    const field = 'field' in this.#rule ? this.#rule.field : undefined;
    const noted = await Promise.all(
      rows.map(async (row) => {
        const [id, of] = [hashOf(row.key), hashOf(row.hash, field)];
        const saved = valueOf(this.unlisted.get(id) ?? { problem: 'missing' });
        this.unlisted.delete(id);
        if (saved?.of === of) return { row, id, of, ms: saved.ms, isNew: false };
        const ms = field === undefined ? now.latestMs : await this.#timeIn(row, field);
        return { row, id, of, ms: ms ?? null, isNew: ms !== undefined };
      }),
    );
    const notes = notesOf(this.#ports, this.#bucket);
    const added = noted.filter(({ isNew }) => isNew).map(({ id, of, ms }) => notes.mutation(id, { of, ms }));
    if (added.length > 0 && this.#options.turnMs !== undefined) await this.#ports.store.commit(added);
    return noted.flatMap(({ row, ms }) => (ms === null ? [] : [{ row, ms }]));
  }

  /** Returns `undefined` if the listed version cannot be read. */
  async #timeIn(row: IndexEntry, field: string): Promise<number | null | undefined> {
    if (!isJsonType(row.contentType)) return null;
    const found = await this.#reread(row, this.#options.turnMs !== undefined);
    return found && (expiryOf(found.version, field) ?? null);
  }

  #isDue(row: IndexEntry, ms: number, { earliestMs }: Interval): boolean {
    const { turnMs = 0, trustWriteTimes = false } = this.#options;
    const limitMs = earliestMs - this.#periodMs;
    if (ms <= limitMs)
      return turnMs === 0 || ms <= limitMs - turnMs * turnOf(this.#ports, { bucket: this.#bucket, key: row.key });
    const looksOld = 'afterS' in this.#rule && row.writtenAt <= limitMs;
    if (looksOld && !trustWriteTimes) this.counts.waiting += 1;
    return looksOld && trustWriteTimes;
  }

  get #periodMs(): number {
    return 'afterS' in this.#rule ? this.#rule.afterS * 1_000 : 0;
  }

  /** Replaces exactly the listed version. Members that do this simultaneously make one write. */
  async #delete(row: IndexEntry, ms: number, { earliestMs }: Interval): Promise<void> {
    const found = await this.#reread(row, false);
    if (found === undefined) return;
    const { version, context } = found;
    const rule = this.#rule;
    // The row of a moved key or of an imported file shows an earlier time than that of its write.
    const isDue =
      'field' in rule
        ? expiryOf(version, rule.field) === ms
        : Math.min(ms, version.writtenAt) <= earliestMs - this.#periodMs;
    if (!isDue) return;
    await this.#access.write({
      bucket: this.#bucket,
      key: row.key,
      value: undefined,
      contentType: EXPIRED_TYPE,
      context,
      writeId: `expired-${hashOf(version.dot)}`,
      ...('field' in rule && { past: expiredMark(ms) }),
    });
    this.counts.deleted += 1;
  }

  /** Returns `undefined` if the key has changed since it was listed, or its owners are offline. */
  async #reread({ key, writtenAt, writtenBy }: IndexEntry, isHere: boolean) {
    const name = { bucket: this.#bucket, key, ...(isHere && { isHere, r: 'one' }) };
    const read = await unlessUnreachable(this.#access.read(name));
    if (read === undefined) this.counts.complete = false;
    const [version, other] = read?.siblings ?? [];
    if (read === undefined || version === undefined || other !== undefined || !isLive(version)) return undefined;
    const change = asLastChanged(version);
    return change.writtenAt === writtenAt && change.writtenBy === writtenBy
      ? { version, context: read.context }
      : undefined;
  }
}
