/**
 * Bucket settings, replicated to all members. The highest (version, writer, settings) wins, regardless of arrival
 * order. They are gossiped with the member records, because placement depends on both.
 *
 * The first release did not know the `merging` field and dropped it when writing. If a version directly follows one with
 * `merging: auto`, changes something else and lacks the field, the field is therefore restored. To avoid that, setting
 * `merging` to `people` skips more versions than peers could have created meanwhile.
 */
import { BUCKET_BYTES_MAX, COPIES_MAX, MEMBER_BYTES_MAX, SETTINGS_VERSION_MAX } from '../bounds.ts';
import { ByteReader, MalformedError } from '../bytes/byte-reader.ts';
import { ByteWriter } from '../bytes/byte-writer.ts';
import { utf8Encode } from '../bytes/utf8.ts';
import type { BucketName, BucketSettings, MemberId } from '../types.ts';
import { DEFAULT_SETTINGS, INTERNAL_SETTINGS, isInternalBucket, LEGACY_MAJORITY_BUCKETS } from '../buckets.ts';

/** Limits of the history settings. The version limit also bounds the storage per key. */
export const HISTORY_VERSIONS_MAX = 100;
export const HISTORY_DAYS_MAX = 3_650;

export interface BucketRecord {
  readonly bucket: BucketName;
  readonly version: number;
  readonly by: MemberId;
  readonly settings: BucketSettings;
  /** The settings that a later release has appended, as the text of JSON members: `"a":1,"b":2`. Never empty. */
  readonly unknownFields?: string;
}

/** Versions skipped when `merging` is set to `people`. Far more than the concurrent changes to expect. */
const PEOPLE_MERGE_STEP = 100;
/** Most buckets with their own settings, as a defence against hostile peers. */
const BUCKETS_MAX = 10_000;
const SETTINGS_BYTES_MAX = 1024;
/** Leaves room for any change of the known settings. */
const UNKNOWN_BYTES_MAX = 768;
const KNOWN_FIELDS: ReadonlySet<string> = new Set(Object.keys(fieldsOf({ ...DEFAULT_SETTINGS, merging: 'auto' })));

export class BucketRegistry {
  /** Incremented on every change, for invalidating derived data. */
  revision = 0;
  readonly #records = new Map<BucketName, BucketRecord>();

  get size(): number {
    return this.#records.size;
  }

  /** Returns the object `DEFAULT_SETTINGS` or `INTERNAL_SETTINGS` itself if, and only if, the bucket has no settings. */
  settings(bucket: BucketName): BucketSettings {
    const record = this.#records.get(bucket);
    if (record === undefined) return isInternalBucket(bucket) ? INTERNAL_SETTINGS : DEFAULT_SETTINGS;
    return hasMajorityByDefault(record) ? { ...record.settings, w: 2 } : record.settings;
  }

  all(): readonly BucketRecord[] {
    return [...this.#records.values()];
  }

  get(bucket: BucketName): BucketRecord | undefined {
    return this.#records.get(bucket);
  }

  /** The smallest `n` in use. With that many members offline, some keys may be unavailable. */
  narrowestN(): number {
    let narrowest = 3;
    for (const { settings } of this.#records.values())
      if (settings.n !== 'all') narrowest = Math.min(narrowest, settings.n);
    return narrowest;
  }

  /** Returns true if the registry changed; `get` then returns the record to persist. */
  merge(record: BucketRecord): boolean {
    const known = this.#records.get(record.bucket);
    const merged =
      known === undefined
        ? record
        : isNewer(record, known)
          ? withMergingOf(known, record)
          : withMergingOf(record, known);
    if (merged === known || (known === undefined && this.#records.size >= BUCKETS_MAX)) return false;
    this.#records.set(record.bucket, merged);
    this.revision += 1;
    return true;
  }

  /** Drops a record that only this device has, after it has become a reader. */
  forget(bucket: BucketName): void {
    if (this.#records.delete(bucket)) this.revision += 1;
  }

  /**
   * A record for settings restored from a backup. It has version 0, so any user's settings override it. `undefined` if
   * the bucket has settings or the registry is full.
   */
  adoption(bucket: BucketName, settings: BucketSettings, by: MemberId): BucketRecord | undefined {
    return this.#records.has(bucket) || this.#records.size >= BUCKETS_MAX
      ? undefined
      : { bucket, version: 0, by, settings: { ...settings } };
  }

  /** The next record for a change. `undefined` if the registry is full or the bucket's versions are exhausted. */
  next(bucket: BucketName, change: Partial<BucketSettings>, by: MemberId): BucketRecord | undefined {
    const known = this.#records.get(bucket);
    const version = (known?.version ?? 0) + (change.merging === 'people' ? PEOPLE_MERGE_STEP : 1);
    if (version > SETTINGS_VERSION_MAX || (known === undefined && this.#records.size >= BUCKETS_MAX)) return undefined;
    return { ...known, bucket, version, by, settings: fieldsOf({ ...this.settings(bucket), ...change }) };
  }
}

/** @throws RangeError if a field exceeds its limit. */
export function encodeBucketRecord(record: BucketRecord): Uint8Array {
  if (!isSettings(record.settings)) throw new RangeError(`invalid bucket settings: ${settingsText(record.settings)}`);
  const known = settingsText(record.settings);
  return new ByteWriter()
    .text(record.bucket, BUCKET_BYTES_MAX)
    .varint(record.version, SETTINGS_VERSION_MAX)
    .text(record.by, MEMBER_BYTES_MAX)
    .text(record.unknownFields === undefined ? known : `${known.slice(0, -1)},${record.unknownFields}}`)
    .finish();
}

/** @throws MalformedError */
export function decodeBucketRecord(bytes: Uint8Array): BucketRecord {
  const reader = new ByteReader(bytes);
  const bucket = reader.text(BUCKET_BYTES_MAX);
  const version = reader.varint(SETTINGS_VERSION_MAX);
  const by = reader.text(MEMBER_BYTES_MAX);
  const parsed = parseSettings(reader.text(SETTINGS_BYTES_MAX));
  reader.end();
  return { bucket, version, by, ...parsed };
}

/**
 * A majority of all devices is seldom online. The record is reinterpreted instead of replaced, because only an admin
 * may change settings, and backups bring the record back.
 */
function hasMajorityByDefault({ bucket, version, settings }: BucketRecord): boolean {
  return version === 0 && settings.w === 'quorum' && LEGACY_MAJORITY_BUCKETS.has(bucket);
}

function isNewer(a: BucketRecord, b: BucketRecord): boolean {
  if (a.version !== b.version) return a.version > b.version;
  if (a.by !== b.by) return a.by > b.by;
  // Prefer the record with `merging: auto`, because the first release stored the same record without that field.
  if (a.settings.merging !== b.settings.merging) return a.settings.merging === 'auto';
  const [first, second] = [settingsText(a.settings), settingsText(b.settings)];
  // A record that has passed through 0.10 lacks its unknown fields.
  return first === second ? (a.unknownFields ?? '') > (b.unknownFields ?? '') : first > second;
}

/** Restores `merging` in `later` if its writer dropped the field. */
function withMergingOf(earlier: BucketRecord, later: BucketRecord): BucketRecord {
  const isLost =
    later.version === earlier.version + 1 && earlier.settings.merging === 'auto' && later.settings.merging !== 'auto';
  if (!isLost) return later;
  const settings: BucketSettings = { ...later.settings, merging: 'auto' };
  return settingsText(settings) === settingsText(earlier.settings) ? later : { ...later, settings };
}

/** A canonical encoding: known fields only, in a fixed order. */
function settingsText(settings: BucketSettings): string {
  return JSON.stringify(fieldsOf(settings));
}

function fieldsOf({
  n,
  r,
  w,
  sloppy,
  resolution,
  historyVersions,
  historyDays,
  merging,
}: BucketSettings): BucketSettings {
  return { n, r, w, sloppy, resolution, historyVersions, historyDays, ...(merging === 'auto' && { merging }) };
}

function parseSettings(text: string): Pick<BucketRecord, 'settings' | 'unknownFields'> {
  let parsed: unknown;
  try {
    parsed = JSON.parse(text);
  } catch {
    throw new MalformedError('bucket settings are not JSON');
  }
  if (!isSettings(parsed)) throw new MalformedError('bucket settings are incomplete');
  const unknownFields = Object.entries(parsed)
    .filter(([name]) => !KNOWN_FIELDS.has(name))
    .map(([name, value]) => `${JSON.stringify(name)}:${JSON.stringify(value)}`)
    .join();
  if (utf8Encode(unknownFields).length > UNKNOWN_BYTES_MAX) throw new MalformedError('bucket settings are too long');
  return { settings: fieldsOf(parsed), ...(unknownFields !== '' && { unknownFields }) };
}

export function isSettings(value: unknown): value is BucketSettings {
  if (typeof value !== 'object' || value === null) return false;
  const { n, r, w, sloppy, resolution, historyVersions, historyDays } = value as Partial<
    Record<keyof BucketSettings, unknown>
  >;
  return (
    (n === 'all' || isCount(n)) &&
    isQuorum(r) &&
    (w === 'any' || isQuorum(w)) &&
    typeof sloppy === 'boolean' &&
    (resolution === 'siblings' || resolution === 'lww') &&
    isWithin(historyVersions, 0, HISTORY_VERSIONS_MAX) &&
    isWithin(historyDays, 1, HISTORY_DAYS_MAX)
  );
}

function isQuorum(value: unknown): boolean {
  return value === 'one' || value === 'quorum' || value === 'all' || isCount(value);
}

function isCount(value: unknown): boolean {
  return isWithin(value, 1, COPIES_MAX);
}

function isWithin(value: unknown, min: number, max: number): boolean {
  return Number.isInteger(value) && Number(value) >= min && Number(value) <= max;
}
