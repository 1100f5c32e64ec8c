/** Valibot schemas that several features use for call parameters, and the function that applies a schema. */
import * as v from 'valibot';
import {
  ACTOR_BYTES_MAX,
  COPIES_MAX,
  MEMBER_BYTES_MAX,
  MEMBER_NAME_BYTES_MAX,
  TOKEN_CHARS_MAX,
} from '../../../p2p/bounds.ts';
import {
  DEFAULT_CONFIG,
  HISTORY_DAYS_MAX,
  HISTORY_VERSIONS_MAX,
  isInternalBucket,
  isPersonName,
} from '../../../p2p/index.ts';
import { ApiError } from '../../contract/api-error.ts';
import { isTitle, PERSON_ERROR, normalizeName, titleError, toBucket, toKey, toPrefix } from './names.ts';
import { describeIssue, describeUnknownField } from './validation-messages.ts';
import { decodeValue, toContentType } from './values.ts';
import { internalBucket } from './internal-buckets.ts';

export const KEYS_LIMIT_MAX = 1_000;
/** An actor, a colon and a counter. */
const DOT_CHARS_MAX = ACTOR_BYTES_MAX + 17;

/**
 * Validates and converts parameters.
 * @param name Names the input in the error if it is not an object.
 * @throws ApiError `BAD_REQUEST`, naming an unknown parameter, or else the first invalid one.
 */
export function checkParams<S extends v.GenericSchema>(
  schema: S,
  params: unknown,
  name = 'parameters',
): v.InferOutput<S> {
  const checked = v.safeParse(schema, params, { abortEarly: true });
  if (checked.success) return checked.output;
  const [issue] = checked.issues;
  const where = v.getDotPath(issue) ?? name;
  throw new ApiError(
    'BAD_REQUEST',
    describeUnknownField(schema, params) ??
      (issue.received === 'undefined' ? `${where} is missing` : `${where}: ${describeIssue(issue)}`),
  );
}

/** Validates a write id from a header or a query. @throws ApiError `BAD_REQUEST`. */
export function checkWriteId(text: string, name = 'Idempotency-Key'): string {
  return checkParams(writeId, text, name);
}

/** Validates a causal context from a header or a batch. @throws ApiError `BAD_REQUEST`. */
export function checkContext(text: string, name = 'X-Causal-Context'): string {
  return checkParams(context, text, name);
}

/** The field may be absent, but not `undefined`. */
export const optional = <S extends v.GenericSchema>(schema: S) => v.exactOptional(schema);
export const integer = (min: number, max = Infinity) =>
  v.pipe(v.number(), v.integer(), v.minValue(min), v.maxValue(max));
export const text = (charsMax: number) => v.pipe(v.string(), v.maxLength(charsMax));
export const list = <S extends v.GenericSchema>(item: S, lengthMax: number) =>
  v.pipe(v.array(item), v.maxLength(lengthMax));
export const hexId = (digits: number) =>
  v.pipe(v.string(), v.regex(new RegExp(`^[0-9a-f]{${digits}}$`), `${digits} hex digits`));
/** A string, converted by a function that throws an `ApiError` for invalid input. */
export const parsedString = <T>(parse: (text: string) => T) => v.pipe(v.string(), v.transform(parse));
/** The display name of a team, a device or a phone. */
export const displayNameSchema = (bytesMax = MEMBER_NAME_BYTES_MAX) =>
  v.pipe(
    parsedString(normalizeName),
    v.check((name) => isTitle(name, bytesMax), titleError(bytesMax)),
  );

/** The saved name of a device or a phone. It is not normalized again. */
export const storedNameSchema = v.pipe(
  v.string(),
  v.check((name) => isTitle(name, MEMBER_NAME_BYTES_MAX)),
);

export const noParams = v.strictObject({});
export const memberId = v.pipe(v.string(), v.minLength(1), v.maxLength(MEMBER_BYTES_MAX));
export const accessRoleSchema = v.picklist(['admin', 'editor', 'reader'], 'admin, editor or reader');
export const optionalFlag = optional(v.boolean());
export const bucket = parsedString(toBucket);
const bucketExcept = (isReserved: (name: string) => boolean) =>
  v.pipe(
    bucket,
    v.check((name) => !isReserved(name), 'this bucket is reserved for Ringleaf itself'),
  );
/** Refuses every name that is reserved for internal buckets. */
export const userBucket = bucketExcept(isInternalBucket);
/** Refuses only the internal buckets that exist, because earlier releases accepted the other reserved names. */
export const dataBucket = bucketExcept((name) => internalBucket(name) !== undefined);
export const key = parsedString(toKey);
export const keyName = { bucket, key };
export const prefix = parsedString(toPrefix);
export const pageLimit = integer(1, KEYS_LIMIT_MAX);
export const contentType = parsedString(toContentType);
export const base64Bytes = parsedString((encoded) => decodeValue(encoded, 'base64'));
export const dot = text(DOT_CHARS_MAX);
export const context = v.pipe(text(TOKEN_CHARS_MAX), v.regex(/^[A-Za-z0-9_-]+$/, 'not a context'));
export const writeId = v.pipe(v.string(), v.regex(/^[A-Za-z0-9_-]{1,64}$/, '1 to 64 letters, digits, - or _'));
export const timeoutMs = integer(1, DEFAULT_CONFIG.requestTimeoutMaxMs);
/** The device's user; `null` clears the name. */
export const person = v.nullable(v.pipe(parsedString(normalizeName), v.check(isPersonName, PERSON_ERROR)));

const copies = integer(1, COPIES_MAX);
export const quorum = v.union([copies, v.picklist(['one', 'quorum', 'all'])], 'a number, one, quorum or all');
const writeQuorum = v.union([copies, v.picklist(['one', 'quorum', 'all', 'any'])], 'a number, one, quorum, all or any');

export const writeOptions = {
  w: optional(writeQuorum),
  sloppy: optionalFlag,
  timeoutMs: optional(timeoutMs),
  writeId: optional(writeId),
  fallback: optionalFlag,
  failover: optional(integer(1, 2 ** 31)),
};

/** The parameters of `put` without the value, which HTTP passes as bytes. */
export const writeParams = v.strictObject({ ...keyName, ...writeOptions, contentType, context: optional(context) });

export const jobParams = v.strictObject({ id: hexId(16) });
export const transferParams = v.strictObject({ transferId: hexId(32) });

/** One schema for each bucket setting. */
export const SETTINGS = {
  n: v.union([copies, v.literal('all')], 'a number or all'),
  r: quorum,
  w: writeQuorum,
  sloppy: v.boolean(),
  resolution: v.picklist(['siblings', 'lww']),
  historyVersions: integer(0, HISTORY_VERSIONS_MAX),
  historyDays: integer(1, HISTORY_DAYS_MAX),
  merging: v.picklist(['auto', 'people']),
};
