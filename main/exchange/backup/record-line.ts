/**
 * Imports a hand-written or generated line: `{"bucket", "key", "value", "contentType"?, "encoding"?}`. It has no causal
 * history, so it is a new write. The result depends on the key's current state:
 *
 *     missing or deleted                    → written
 *     the same value                        → present, so a file can be imported twice
 *     a value that replaced this one        → superseded
 *     any other value                       → written as a sibling, or over it in a last-write-wins bucket
 */
import { createHash } from 'node:crypto';
import * as v from 'valibot';
import type { ExportOutcome, ImportOutcome } from '../../../p2p/index.ts';
import { ApiError } from '../../contract/api-error.ts';
import { memberSource } from '../../base/formats/json-lines.ts';
import { typeOfName } from '../../base/formats/name-type.ts';
import { toBucket, toKey } from '../../base/formats/names.ts';
import { checkParams } from '../../base/formats/schemas.ts';
import { decodeValue, hasSameValue, toContentType } from '../../base/formats/values.ts';
import type { Keys } from '../../base/engine/keys.ts';

export interface RecordLine {
  readonly kind: 'record';
  readonly bucket: string;
  readonly key: string;
  readonly value: Uint8Array;
  readonly contentType: string;
  readonly dryRun: boolean;
}

const FIELDS = ['bucket', 'key', 'value', 'contentType', 'encoding'];
const RECORD = v.object({
  bucket: v.pipe(v.string(), v.transform(toBucket)),
  key: v.pipe(v.string(), v.transform(toKey)),
  value: v.unknown(),
  contentType: v.exactOptional(v.pipe(v.string(), v.transform(toContentType))),
  encoding: v.exactOptional(v.picklist(['utf8', 'base64'])),
});
const TEXT = 'text/plain; charset=utf-8';
const JSON_TYPE = 'application/json';

const NOTHING: ImportOutcome = { kind: 'imported', written: 0, present: 0, superseded: 0, changed: 0 };
/** The export result for a key that was never written. */
const UNKNOWN: ExportOutcome = { kind: 'exported', context: '', siblings: [] };
const WRITE_ID_CHARS = 32;

/**
 * A string `value` is the value itself. Any other JSON is stored exactly as spelled in the line.
 * @throws ApiError `BAD_REQUEST`, `VALUE_TOO_LARGE`.
 */
export function recordLine(parsed: object, source: Uint8Array, dryRun: boolean): RecordLine {
  const stranger = Object.keys(parsed).find((name) => !FIELDS.includes(name));
  if (stranger !== undefined)
    throw new ApiError(
      'BAD_REQUEST',
      `${JSON.stringify(stranger.slice(0, 40))} is not a valid field. Valid fields: ${FIELDS.join(', ')}.`,
    );
  const { bucket, key, value, contentType, encoding = 'utf8' } = checkParams(RECORD, parsed);
  if (value === null)
    throw new ApiError('BAD_REQUEST', 'value: must not be null. To delete a record, use "ringleaf del".');
  const bytes = decodeValue(
    typeof value === 'string' ? value : memberSource(source, 'value'),
    typeof value === 'string' ? encoding : 'utf8',
  );
  const usual = typeof value === 'string' ? (typeOfName(key, bytes) ?? TEXT) : JSON_TYPE;
  return { kind: 'record', bucket, key, value: bytes, contentType: contentType ?? usual, dryRun };
}

/** @param isNew True if the key is known not to exist. @throws ApiError if the key cannot be read or written now. */
export async function importRecord(
  reach: Keys,
  { bucket, key, value, contentType, dryRun }: RecordLine,
  isNew = false,
): Promise<ImportOutcome> {
  const name = { bucket, key };
  const { context, siblings, away } = isNew ? UNKNOWN : await reach.export(name);
  const nothing: ImportOutcome = { ...NOTHING, ...(away && { away }) };
  const isThis = (other: { readonly value: Uint8Array | undefined }): boolean => hasSameValue(other, { value });
  if (siblings.some(isThis)) return { ...nothing, present: 1 };
  const isGone = siblings.every((sibling) => sibling.value === undefined);
  if (!isGone) {
    const { versions } = await reach.history(name);
    if (versions.some(isThis)) return { ...nothing, superseded: 1 };
  }
  if (!dryRun) {
    const writeId = derivedWriteId(context, contentType, value);
    await reach.write({ ...name, value, contentType, writeId, ...(isGone && context !== '' && { context }) });
  }
  return { ...nothing, written: 1 };
}

/** A retry is the same write, but an import after a deletion has another context, and so is a new one. */
export function derivedWriteId(context: string, contentType: string, value: Uint8Array): string {
  const hash = createHash('sha256').update(`${context}\0${contentType}\0`).update(value);
  return hash.digest('hex').slice(0, WRITE_ID_CHARS);
}
