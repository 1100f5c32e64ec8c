/** Checks the shape and size of a batch. The content of each item is checked later, so that it fails only its own key. */
import * as v from 'valibot';
import { BATCH_KEYS_MAX } from '../../../p2p/bounds.ts';
import { ApiError } from '../../contract/api-error.ts';
import { bucket, optionalFlag, optional, quorum, writeOptions } from '../../base/formats/schemas.ts';
import { tooLarge } from '../../base/formats/values.ts';
import { propertyOf } from '../../shared/objects.ts';

export const BATCH_BYTES_MAX = 16 * 1024 * 1024;
export const BATCH_LISTS = ['puts', 'deletes', 'gets'] as const;

const anyText = v.string();
const identified = {
  key: anyText,
  context: optional(anyText),
  writeId: optional(anyText),
  ifMatch: optional(anyText),
  ifNoneMatch: optional(anyText),
  ifAbsent: optionalFlag,
};
const put = v.strictObject(
  { ...identified, value: anyText, encoding: optional(v.picklist(['utf8', 'base64'])), contentType: optional(anyText) },
  'a put is an object with only key, value, encoding, contentType, context, writeId, ifMatch, ifNoneMatch and ifAbsent',
);
const deletion = v.strictObject(
  identified,
  'a delete is an object with only key, context, writeId, ifMatch, ifNoneMatch and ifAbsent',
);
const { writeId: _, ...options } = writeOptions;

export const batchParams = v.strictObject({
  bucket,
  ...options,
  r: optional(quorum),
  base: optionalFlag,
  puts: optional(v.array(put)),
  deletes: optional(v.array(deletion)),
  gets: optional(v.array(anyText)),
});

/** Runs before the schema, so that an oversized batch is not validated item by item. @throws ApiError `VALUE_TOO_LARGE`. */
export function checkBatchSize(params: unknown): void {
  const [puts = [], deletes = [], gets = []] = BATCH_LISTS.map((name): readonly unknown[] => {
    const list = propertyOf(params, name);
    return Array.isArray(list) ? list : [];
  });
  const keys = puts.length + deletes.length + gets.length;
  if (keys > BATCH_KEYS_MAX)
    throw new ApiError('VALUE_TOO_LARGE', `A batch has at most ${BATCH_KEYS_MAX} keys; this one has ${keys}.`);
  let bytes = 0;
  for (const item of puts) {
    const value = propertyOf(item, 'value');
    if (typeof value === 'string') bytes += Buffer.byteLength(value);
  }
  if (bytes > BATCH_BYTES_MAX) throw tooLarge('body', BATCH_BYTES_MAX);
}
