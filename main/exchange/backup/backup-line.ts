/**
 * Encodes and decodes the lines of a backup. `record-line.ts` handles hand-written lines. A backup has one line for
 * each bucket with its own settings, and one for each key, including deleted keys:
 *
 *     {"bucket", "settings": {"n","r","w","sloppy","resolution","historyVersions","historyDays"}, "merging"?}
 *     {"bucket", "key", "context", "siblings": [{"value","encoding","contentType","deleted","dot",
 *      "writtenBy","writtenAt","writeId","seen","stamp"?,"record"?}], "related"?, "authors"?}
 *
 * `seen` is the writer's causal context, which later merges use to find their base. `writeId` identifies retries of one
 * write. `record` is the origin of the sibling's record. All three are optional on import. `authors` names the devices
 * that no earlier line has named.
 *
 * In the backup of one bucket, the first line of that bucket also has `"schema": {"settings", "merging", "context",
 * "siblings"}`, its key in the bucket of the columns. `related` has the lines of the folder's title and of people's
 * aliases, and of a key's move logs, permanent ids and comments. In every backup, it has a bucket's file quota.
 */
import * as v from 'valibot';
import { ACTOR_BYTES_MAX, MEMBER_BYTES_MAX, TOKEN_CHARS_MAX, WRITE_ID_BYTES_MAX } from '../../../p2p/bounds.ts';
import type { BucketSettings, Command, ExportOutcome } from '../../../p2p/index.ts';
import { COLUMNS_BUCKET, DEFAULT_SETTINGS, EXPIRED_TYPE, LEVEL_BUCKETS, STAMP_MAX } from '../../../p2p/index.ts';
import { valueBytesMaxIn } from '../../../p2p/index.ts';
import { toIso } from '../../base/engine/outcomes.ts';
import { ApiError } from '../../contract/api-error.ts';
import type { BackupAuthor, Encoding, KeyName } from '../../contract/index.ts';
import { isWellFormed, toKey, toStoredBucket } from '../../base/formats/names.ts';
import { checkParams, SETTINGS } from '../../base/formats/schemas.ts';
import type { FileLine } from '../../base/formats/json-lines.ts';
import { parseLine } from '../../base/formats/json-lines.ts';
import { ASKED_BUCKET } from '../../data/folders/everywhere.ts';
import type { KeyLine, LineSibling } from '../../data/moves/index.ts';
import { AUTHOR } from '../../data/people/authors.ts';
import { recordLine, type RecordLine } from './record-line.ts';
import { decodeValue, encodeValue, MOVED_TYPE, toContentType } from '../../base/formats/values.ts';
import { internalBucket } from '../../base/formats/internal-buckets.ts';

export interface ExportLine {
  /** Includes the line feed. */
  readonly text: string;
  /** Columns and views count as settings. */
  readonly kind: 'key' | 'settings' | 'part';
  /** Marks a file whose parts are not all reachable. */
  readonly isWithoutContents?: true;
}

export type { KeyLine };
export type ImportCommand = KeyLine | Extract<Command, { readonly kind: 'import-bucket' }> | RecordLine;
export type RelatedKey = KeyName & ExportOutcome;

export interface ExportedKey extends ExportOutcome {
  readonly siblings: readonly LineSibling[];
  readonly related?: readonly RelatedKey[];
}

/** Fits the largest object that members exchange (64 MiB) when expanded by `ESCAPED_MAX`. */
export const LINE_BYTES_MAX = 136 * 1024 * 1024;
/** The field of a line that names contents in the folder of a daily backup, instead of containing them. */
export const STORED_PART_FIELD = 'storedAs';
/** Text that JSON escaping expands by more than this factor is written as base64. */
const ESCAPED_MAX = 2;
/** Base64. Backups up to 0.10 name it for the manifest of a format 2 file. */
const CHUNKED_ENCODING = 'base64-needs-ringleaf-0.3';
const SIBLINGS_MAX = 10_000;
/** A sibling has 11 fields; the rest is room for future ones. The depth allows for nested hand-written records. */
export const LINE_STRUCTURE = { depthMax: 100, tokensMax: 16 * SIBLINGS_MAX };
/** An actor, a colon and a counter. */
const DOT_CHARS_MAX = ACTOR_BYTES_MAX + 17;

const token = v.pipe(v.string(), v.maxLength(TOKEN_CHARS_MAX), v.regex(/^[A-Za-z0-9_-]*$/, 'not a context'));
const sibling = v.pipe(
  v.object({
    value: v.nullable(v.string()),
    encoding: v.picklist(['utf8', 'base64', CHUNKED_ENCODING]),
    contentType: v.string(),
    deleted: v.boolean(),
    dot: v.pipe(v.string(), v.maxLength(DOT_CHARS_MAX)),
    writtenBy: v.pipe(v.string(), v.maxLength(MEMBER_BYTES_MAX), v.regex(/^[\w-]+$/, 'not a member')),
    writtenAt: v.pipe(
      v.string(),
      v.regex(/^[+-]?\d{4,6}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d{1,3})?Z$/, 'not a time'),
      v.transform((text) => Date.parse(text)),
      v.finite('not a time'),
    ),
    writeId: v.exactOptional(
      v.pipe(
        v.string(),
        v.check((text) => Buffer.byteLength(text) <= WRITE_ID_BYTES_MAX && isWellFormed(text), 'not a write id'),
      ),
    ),
    seen: v.exactOptional(token),
    record: v.exactOptional(v.pipe(v.string(), v.regex(/^[\w-]{14}$/, 'not an origin'))),
    stamp: v.exactOptional(v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(STAMP_MAX))),
  }),
  v.check(({ value, deleted }) => deleted === (value === null), 'a deletion has no value, anything else has one'),
);
const KEY_LINE = v.object({
  bucket: v.pipe(v.string(), v.transform(toStoredBucket)),
  key: v.pipe(v.string(), v.transform(toKey)),
  context: token,
  siblings: v.pipe(v.array(sibling), v.minLength(1), v.maxLength(SIBLINGS_MAX)),
});
const { merging, ...SETTINGS_OF_LINE } = SETTINGS;
const SETTINGS_LINE = v.object({
  bucket: v.pipe(v.string(), v.transform(toStoredBucket)),
  // Older backups have no history settings, so these get defaults.
  settings: v.strictObject({
    ...SETTINGS_OF_LINE,
    historyVersions: v.optional(SETTINGS.historyVersions, DEFAULT_SETTINGS.historyVersions),
    historyDays: v.optional(SETTINGS.historyDays, DEFAULT_SETTINGS.historyDays),
  }),
  // Outside `settings`, because earlier releases reject unknown settings but ignore unknown top-level fields.
  merging: v.exactOptional(merging),
});

const INNER_LINES = v.object({
  related: v.optional(v.array(KEY_LINE), []),
  authors: v.optional(v.array(AUTHOR), []),
  schema: v.exactOptional(
    v.object({ ...v.omit(SETTINGS_LINE, ['bucket']).entries, ...v.omit(KEY_LINE, ['bucket', 'key']).entries }),
  ),
});

/** Whether a bucket belongs in a backup. Markers that describe the team's devices do not. */
export function isBackedUp(bucket: string): boolean {
  return internalBucket(bucket)?.teamBackup !== 'never' && bucket !== ASKED_BUCKET && !bucket.startsWith(LEVEL_BUCKETS);
}

/** Includes the line feed. */
export function settingsLine(bucket: string, settings: BucketSettings): string {
  return `${JSON.stringify({ bucket, ...settingsJson(settings) })}\n`;
}

function settingsJson({
  n,
  r,
  w,
  sloppy,
  resolution,
  historyVersions,
  historyDays,
  ...others
}: BucketSettings): object {
  return { settings: { n, r, w, sloppy, resolution, historyVersions, historyDays }, ...others };
}

/** Includes the line feed. */
export function keyLine(bucket: string, key: string, { context, siblings }: ExportOutcome): string {
  return `${JSON.stringify({ bucket, key, context, siblings: siblings.map(siblingJson) })}\n`;
}

/** The `schema` field for a bucket's stored columns. `settings` are those of the bucket of the columns. */
export function schemaField(settings: BucketSettings, { context, siblings }: ExportOutcome): string {
  return `"schema":${JSON.stringify({ ...settingsJson(settings), context, siblings: siblings.map(siblingJson) })}`;
}

/** Adds related keys to a line that has none. */
export function withRelated(line: string, related: readonly RelatedKey[] = []): string {
  const lines = related.map((one) => keyLine(one.bucket, one.key, one).trimEnd());
  return lines.length === 0 ? line : appendLineField(line, `"related":[${lines.join()}]`);
}

/** Appends a field to a line. */
export function appendLineField(line: string, field: string): string {
  return `${line.slice(0, -'}\n'.length)},${field}}\n`;
}

/** `schema` has the commands that restore the bucket's columns and views, if the line carries them. */
export type LineCommand = ImportCommand & {
  readonly schema?: readonly ImportCommand[];
  readonly related?: readonly KeyLine[];
  readonly authors?: readonly BackupAuthor[];
};

/** Parses a line into an import command. @throws ApiError `BAD_REQUEST`, `VALUE_TOO_LARGE`. */
export function importCommand(line: FileLine, dryRun: boolean): LineCommand {
  const parsed = parseLine(line, LINE_STRUCTURE);
  if (typeof parsed !== 'object' || parsed === null || Array.isArray(parsed)) {
    throw new ApiError('BAD_REQUEST', 'The line must be a JSON object with a bucket, key and value.');
  }
  if (Object.hasOwn(parsed, STORED_PART_FIELD))
    throw new ApiError(
      'BAD_REQUEST',
      'This file’s contents are stored in the backup folder. Restore from that folder, for example with "ringleaf import FILE".',
    );
  if (Object.hasOwn(parsed, 'settings')) {
    const { bucket, settings, ...others } = checkParams(SETTINGS_LINE, parsed);
    return {
      kind: 'import-bucket',
      bucket,
      settings: { ...settings, ...others },
      dryRun,
      ...innerLines(parsed, bucket, dryRun),
    };
  }
  if (!Object.hasOwn(parsed, 'siblings') && !Object.hasOwn(parsed, 'context'))
    return recordLine(parsed, line.bytes ?? Buffer.alloc(0), dryRun);
  const { bucket, key, context, siblings } = checkParams(KEY_LINE, parsed);
  return {
    kind: 'import',
    bucket,
    key,
    context,
    siblings: siblings.map((json) => fromJson(json, bucket)),
    dryRun,
    ...innerLines(parsed, bucket, dryRun),
  };
}

function innerLines(parsed: object, key: string, dryRun: boolean): Pick<LineCommand, 'schema' | 'related' | 'authors'> {
  const { schema, related, authors } = checkParams(INNER_LINES, parsed);
  const lines = related.map((one): KeyLine => ({
    ...one,
    kind: 'import',
    siblings: one.siblings.map((json) => fromJson(json, one.bucket)),
    dryRun,
  }));
  const inner = { ...(lines.length > 0 && { related: lines }), ...(authors.length > 0 && { authors }) };
  if (schema === undefined) return inner;
  const { settings, context, siblings, ...others } = schema;
  return {
    ...inner,
    schema: [
      { kind: 'import-bucket', bucket: COLUMNS_BUCKET, settings: { ...settings, ...others }, dryRun },
      {
        kind: 'import',
        bucket: COLUMNS_BUCKET,
        key,
        context,
        siblings: siblings.map((json) => fromJson(json, COLUMNS_BUCKET)),
        dryRun,
      },
    ],
  };
}

export function siblingJson({
  value,
  contentType,
  dot,
  writtenBy,
  writtenAt,
  writeId,
  seen,
  stamp,
  record,
}: LineSibling): object {
  return {
    ...encoded(value),
    contentType,
    deleted: value === undefined,
    dot,
    writtenBy,
    writtenAt: toIso(writtenAt),
    writeId,
    seen,
    stamp,
    record,
  };
}

function encoded(value: Uint8Array | undefined): { readonly value: string | null; readonly encoding: Encoding } {
  if (value === undefined) return { value: null, encoding: 'utf8' };
  const text = encodeValue(value);
  const isLong = text.encoding === 'utf8' && JSON.stringify(text.value).length > ESCAPED_MAX * value.length + 2;
  return isLong ? { value: Buffer.from(value).toString('base64'), encoding: 'base64' } : text;
}

function fromJson(
  {
    value,
    encoding,
    contentType,
    dot,
    writtenBy,
    writtenAt,
    writeId = '',
    seen = '',
    stamp,
    record,
  }: v.InferOutput<typeof sibling>,
  bucket: string,
): LineSibling {
  const known = {
    dot,
    writtenBy,
    writtenAt,
    writeId,
    seen,
    ...(stamp !== undefined && { stamp }),
    ...(record !== undefined && { record }),
  };
  if (value === null)
    return {
      ...known,
      value: undefined,
      contentType: [MOVED_TYPE, EXPIRED_TYPE].includes(contentType) ? contentType : '',
    };
  const bytes = decodeValue(value, encoding === CHUNKED_ENCODING ? 'base64' : encoding, valueBytesMaxIn(bucket));
  return { ...known, value: bytes, contentType: toContentType(contentType) };
}
