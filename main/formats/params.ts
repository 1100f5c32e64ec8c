/** The shape of every call's parameters, checked at the border. Unknown fields are refused. */
import * as v from 'valibot';
import {
  ACTOR_BYTES_MAX,
  ADDRESS_BYTES_MAX,
  COPIES_MAX,
  DOOR_OPEN_MAX_MS,
  MEMBER_BYTES_MAX,
  MEMBER_NAME_BYTES_MAX,
  PARTITIONS_FOUNDED_MAX,
  PASSPHRASE_CHARS_MAX,
  PASSPHRASE_CHARS_MIN,
  TEAM_NAME_BYTES_MAX,
  TOKEN_CHARS_MAX,
} from '../../p2p/bounds.ts';
import { ALL_KEYS, DEFAULT_CONFIG, HISTORY_DAYS_MAX, HISTORY_VERSIONS_MAX, isPersonName } from '../../p2p/index.ts';
import { FILE_BYTES_MAX, PART_BYTES } from './manifest.ts';
import { ApiError } from '../contract/api-error.ts';
import type { CallName, KeyChoice } from '../contract/index.ts';
import { fromCursor } from './cursor.ts';
import { toDialAddress } from './dial-address.ts';
import { faultWords } from './validation-messages.ts';
import { toMoment } from './timestamp.ts';
import { isTitle, PERSON_ERROR, spelled, titleError, toBucket, toKey, toPrefix } from './names.ts';
import { unsaved, windowName } from './unsaved.ts';
import { decodeValue, toContentType } from './values.ts';

export const TIMEOUT_MS_MAX = DEFAULT_CONFIG.requestTimeoutMaxMs;
export const KEYS_LIMIT_MAX = 1_000;
export const KEYS_LIMIT_DEFAULT = 100;
const PARTS_MAX = FILE_BYTES_MAX / PART_BYTES;
/** An answer has at most as many MiB. */
const ROWS_ONLY_MAX = 64;
/** Keys that go back to a time in one call. */
const RESTORED_MAX = 200;
export const HITS_LIMIT_MAX = 100;
export const HITS_LIMIT_DEFAULT = 20;
/** Limits of a sheet of Excel, in a row and in a cell. */
const COLUMNS_CHOSEN_MAX = 16_384;
const COLUMN_CHARS_MAX = 32_767;
const QUESTION_CHARS_MAX = 256;
const FOLDER_CHARS_MAX = 256;
/** An actor, a colon and a counter. */
const DOT_CHARS_MAX = ACTOR_BYTES_MAX + 17;
const INVITE_CHARS_MAX = 4_096;
const EXPIRES_S_MAX = 30 * 24 * 3_600;

const bucket = v.pipe(v.string(), v.transform(toBucket));
const key = v.pipe(v.string(), v.transform(toKey));
const copies = v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(COPIES_MAX));
const quorum = v.union([copies, v.picklist(['one', 'quorum', 'all'])], 'a number, one, quorum or all');
const writeQuorum = v.union([copies, v.picklist(['one', 'quorum', 'all', 'any'])], 'a number, one, quorum, all or any');
const timeoutMs = v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(TIMEOUT_MS_MAX));
const context = v.pipe(v.string(), v.maxLength(TOKEN_CHARS_MAX), v.regex(/^[A-Za-z0-9_-]+$/, 'not a context'));
const writeId = v.pipe(v.string(), v.regex(/^[A-Za-z0-9_-]{1,64}$/, '1 to 64 letters, digits, - or _'));
const invite = v.pipe(v.string(), v.trim(), v.minLength(1), v.maxLength(INVITE_CHARS_MAX));
const spelling = v.pipe(v.string(), v.transform(spelled));
const title = (bytesMax: number) =>
  v.pipe(
    spelling,
    v.check((text) => isTitle(text, bytesMax), titleError(bytesMax)),
  );
/** `null`: nobody. */
const person = v.nullable(v.pipe(spelling, v.check(isPersonName, PERSON_ERROR)));
const memberId = v.pipe(v.string(), v.minLength(1), v.maxLength(MEMBER_BYTES_MAX));
const partitions = v.pipe(
  v.number(),
  v.check(
    (count) => count >= 1 && count <= PARTITIONS_FOUNDED_MAX && Number.isInteger(Math.log2(count)),
    `a power of two from 1 to ${PARTITIONS_FOUNDED_MAX}`,
  ),
);
const optional = <S extends v.GenericSchema>(schema: S): v.ExactOptionalSchema<S, undefined> => v.exactOptional(schema);

/** Settings of a bucket, each on its own. */
export const SETTINGS = {
  n: v.union([copies, v.literal('all')], 'a number or all'),
  r: quorum,
  w: writeQuorum,
  sloppy: v.boolean(),
  resolution: v.picklist(['siblings', 'lww']),
  historyVersions: v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(HISTORY_VERSIONS_MAX)),
  historyDays: v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(HISTORY_DAYS_MAX)),
  merging: v.picklist(['auto', 'people']),
};

/** No message of it may hold what was given. */
const passphrase = v.pipe(
  v.string('a text'),
  v.check(
    (text) => text.length >= PASSPHRASE_CHARS_MIN && text.length <= PASSPHRASE_CHARS_MAX,
    `${PASSPHRASE_CHARS_MIN} to ${PASSPHRASE_CHARS_MAX} characters`,
  ),
);

const keyChoice = v.pipe(
  v.strictObject({ passphrase: optional(v.nullable(passphrase)), keychain: optional(v.literal(true)) }),
  v.rawTransform(
    ({
      dataset: {
        value: { passphrase: given, keychain },
      },
      addIssue,
      NEVER,
    }): KeyChoice => {
      if (given === undefined && keychain === true) return { keychain };
      if (given !== undefined && keychain === undefined) return { passphrase: given };
      addIssue({ message: 'either passphrase or keychain' });
      return NEVER;
    },
  ),
);

const moment = v.pipe(
  v.string(),
  v.transform(toMoment),
  v.check((ms) => Number.isFinite(ms) && ms <= Date.now(), 'a time in the past, as 2026-03-02T16:40'),
);

const nothing = v.strictObject({});
const transfer = { transferId: v.pipe(v.string(), v.regex(/^[0-9a-f]{32}$/, '32 hex digits')) };
const feeding = {
  ...transfer,
  bytes: optional(
    v.pipe(
      v.string(),
      v.transform((text) => decodeValue(text, 'base64')),
    ),
  ),
  isLast: optional(v.boolean()),
};
const columnName = v.pipe(v.string(), v.maxLength(COLUMN_CHARS_MAX));
const dialAddress = v.pipe(v.string(), v.maxLength(ADDRESS_BYTES_MAX), v.transform(toDialAddress));
const keyName = { bucket, key };
const dot = v.pipe(v.string(), v.maxLength(DOT_CHARS_MAX));
const fileSize = v.pipe(v.number(), v.integer(), v.minValue(0));
/** 16 bytes in base64url: of the last character only two bits are used. */
const fileId = v.pipe(v.string(), v.regex(/^[\w-]{21}[AQgw]$/, 'not the id of a file'));
const partHash = v.pipe(v.string(), v.regex(/^[\w-]{43}$/, 'not a SHA-256'));
const writeOptions = {
  w: optional(writeQuorum),
  sloppy: optional(v.boolean()),
  timeoutMs: optional(timeoutMs),
  writeId: optional(writeId),
};

/** A write of bytes that are given beside it. */
const writing = {
  ...keyName,
  ...writeOptions,
  contentType: v.pipe(v.string(), v.transform(toContentType)),
  context: optional(context),
};
export const WRITE_BYTES = v.strictObject(writing);

export const PARAMS = {
  status: nothing,
  protectKey: keyChoice,
  rename: v.strictObject({ name: optional(title(MEMBER_NAME_BYTES_MAX)), person: optional(person) }),
  createTeam: v.strictObject({
    name: title(TEAM_NAME_BYTES_MAX),
    partitions: optional(partitions),
    person: optional(person),
  }),
  invite: v.strictObject({
    expiresInS: optional(v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(EXPIRES_S_MAX))),
    role: optional(v.picklist(['member'])),
  }),
  invites: nothing,
  withdrawInvite: v.strictObject({ inviteId: v.pipe(v.string(), v.regex(/^[0-9a-f]{16}$/, '16 hex digits')) }),
  phones: nothing,
  addPhone: v.strictObject({
    name: title(MEMBER_NAME_BYTES_MAX),
    host: optional(v.pipe(v.string(), v.ip('an IP address'))),
  }),
  removePhone: v.strictObject({ phoneId: v.pipe(v.string(), v.regex(/^[0-9a-f]{16}$/, '16 hex digits')) }),
  readInvite: v.strictObject({ invite }),
  join: v.strictObject({ invite, person: optional(person) }),
  neighbours: nothing,
  askNeighbour: v.strictObject({ id: memberId, person: optional(person), confirms: optional(v.boolean()) }),
  confirmWords: nothing,
  stopAsking: nothing,
  door: nothing,
  openDoor: v.strictObject({
    forS: optional(v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(DOOR_OPEN_MAX_MS / 1_000))),
  }),
  closeDoor: nothing,
  answerDoor: v.strictObject({ member: memberId, isWelcome: v.boolean() }),
  leave: v.strictObject({ force: optional(v.boolean()), timeoutMs: optional(timeoutMs) }),
  removeMember: v.strictObject({ member: memberId }),
  members: nothing,
  ring: nothing,
  buckets: nothing,
  getBucket: v.strictObject({ bucket }),
  setBucket: v.strictObject({
    bucket,
    n: optional(SETTINGS.n),
    r: optional(SETTINGS.r),
    w: optional(SETTINGS.w),
    sloppy: optional(SETTINGS.sloppy),
    resolution: optional(SETTINGS.resolution),
    historyVersions: optional(SETTINGS.historyVersions),
    historyDays: optional(SETTINGS.historyDays),
    merging: optional(SETTINGS.merging),
  }),
  keys: v.strictObject({
    bucket,
    prefix: optional(v.pipe(v.string(), v.transform(toPrefix))),
    after: optional(v.pipe(v.string(), v.transform(toKey))),
    limit: optional(v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(KEYS_LIMIT_MAX))),
    deleted: optional(v.boolean()),
    here: optional(v.boolean()),
  }),
  rows: v.strictObject({
    bucket,
    prefix: optional(v.pipe(v.string(), v.transform(toPrefix))),
    after: optional(v.pipe(v.string(), v.transform(toKey))),
    limit: optional(v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(KEYS_LIMIT_MAX))),
    only: optional(v.pipe(v.array(key), v.maxLength(ROWS_ONLY_MAX))),
  }),
  summaries: v.strictObject({ bucket, keys: v.pipe(v.array(key), v.maxLength(ROWS_ONLY_MAX)) }),
  conflicts: v.strictObject({
    bucket: optional(bucket),
    after: optional(v.pipe(v.string(), v.transform(fromCursor))),
    limit: optional(v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(KEYS_LIMIT_MAX))),
  }),
  restoreBucket: v.strictObject({
    bucket,
    at: moment,
    prefix: optional(v.pipe(v.string(), v.transform(toPrefix))),
    dryRun: optional(v.boolean()),
  }),
  restorePart: v.strictObject({
    bucket,
    at: moment,
    dryRun: v.boolean(),
    after: optional(v.pipe(v.string(), v.transform(toKey))),
    only: optional(v.pipe(v.array(key), v.maxLength(RESTORED_MAX))),
  }),
  undoRestore: v.strictObject({
    bucket,
    restored: v.pipe(
      v.array(
        v.strictObject({
          key,
          becomes: v.picklist(['earlier', 'back', 'deleted']),
          context,
          was: v.pipe(v.string(), v.maxLength(DOT_CHARS_MAX)),
          then: optional(v.pipe(v.string(), v.maxLength(DOT_CHARS_MAX))),
        }),
      ),
      v.maxLength(RESTORED_MAX),
    ),
  }),
  search: v.strictObject({
    q: v.pipe(v.string(), v.maxLength(QUESTION_CHARS_MAX, `at most ${QUESTION_CHARS_MAX} characters`)),
    bucket: optional(bucket),
    folder: optional(v.pipe(v.string(), v.transform(toPrefix), v.regex(/^$|\/$/, 'ends with a slash'))),
    limit: optional(v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(HITS_LIMIT_MAX))),
    after: optional(v.pipe(v.string(), v.regex(/^\d{1,6}$/, 'not of an answer'))),
  }),
  activity: v.strictObject({
    after: optional(v.pipe(v.number(), v.integer(), v.minValue(0))),
    limit: optional(v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(KEYS_LIMIT_MAX))),
  }),
  startExport: v.strictObject({
    bucket: optional(bucket),
    format: optional(v.picklist(['csv', 'xlsx'])),
    keys: optional(v.array(key)),
    reachable: optional(v.boolean()),
  }),
  nextExport: v.strictObject(transfer),
  stopExport: v.strictObject(transfer),
  startImport: v.strictObject({
    dryRun: v.boolean(),
    bringBack: optional(v.boolean()),
    from: optional(v.pipe(v.string(), v.maxLength(FOLDER_CHARS_MAX))),
  }),
  feedImport: v.strictObject(feeding),
  stopImport: v.strictObject(transfer),
  startSheet: v.strictObject({
    bucket,
    dryRun: v.boolean(),
    contentType: optional(v.pipe(v.string(), v.transform(toContentType))),
    key: optional(columnName),
    overwrites: optional(v.boolean()),
    respelled: optional(v.boolean()),
    headings: optional(v.boolean()),
    sheet: optional(columnName),
    headerRow: optional(v.pipe(v.number(), v.safeInteger(), v.minValue(0))),
    columns: optional(
      v.pipe(
        v.array(
          v.strictObject({
            name: columnName,
            kind: optional(v.picklist(['text', 'number', 'date', 'boolean'])),
            dayOrder: optional(v.picklist(['day-first', 'month-first'])),
          }),
        ),
        v.maxLength(COLUMNS_CHOSEN_MAX),
      ),
    ),
  }),
  feedSheet: v.strictObject(feeding),
  stopSheet: v.strictObject(transfer),
  folderFiles: v.strictObject({ bucket }),
  limitFiles: v.strictObject({
    bucket,
    bytesMax: v.nullable(v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(Number.MAX_SAFE_INTEGER))),
  }),
  beginFile: v.strictObject({ ...keyName, uploadId: writeId, size: fileSize }),
  putPart: v.strictObject({
    ...keyName,
    uploadId: writeId,
    fileId: optional(fileId),
    index: v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(PARTS_MAX - 1)),
    bytes: v.pipe(
      v.string(),
      v.transform((text) => decodeValue(text, 'base64')),
    ),
    w: optional(v.literal('any')),
  }),
  putFile: v.strictObject({
    ...keyName,
    ...writeOptions,
    uploadId: writeId,
    fileId: optional(fileId),
    size: fileSize,
    hashes: v.pipe(v.array(partHash), v.maxLength(PARTS_MAX)),
    contentType: v.pipe(v.string(), v.transform(toContentType)),
    context: optional(context),
  }),
  readFile: v.strictObject({
    ...keyName,
    dot,
    offset: fileSize,
    length: optional(fileSize),
    asText: optional(v.boolean()),
  }),
  linkFile: v.strictObject({ ...keyName, dot }),
  doctor: nothing,
  dial: v.strictObject({ address: dialAddress }),
  forgetAddress: v.strictObject({ address: dialAddress }),
  repair: v.strictObject({ bucket: optional(bucket) }),
  get: v.strictObject({
    ...keyName,
    r: optional(quorum),
    sloppy: optional(v.boolean()),
    timeoutMs: optional(timeoutMs),
    here: optional(v.boolean()),
  }),
  put: v.strictObject({ ...writing, value: v.string(), encoding: v.picklist(['utf8', 'base64']) }),
  delete: v.strictObject({ ...keyName, ...writeOptions, context }),
  mergeItself: v.strictObject(keyName),
  beginBucket: v.strictObject({ bucket }),
  madeFolders: nothing,
  keepFolder: v.strictObject({ bucket, isKept: v.boolean() }),
  everywhere: nothing,
  answerEverywhere: v.strictObject({ isWanted: v.boolean() }),
  history: v.strictObject({
    ...keyName,
    r: optional(quorum),
    timeoutMs: optional(timeoutMs),
    withOlder: optional(v.boolean()),
  }),
  placement: v.strictObject(keyName),
  copies: v.strictObject({ bucket, keys: v.pipe(v.array(key), v.maxLength(ROWS_ONLY_MAX)) }),
  sayMerging: v.strictObject({ ...keyName, isOn: v.boolean() }),
  merging: nothing,
  sayTyping: v.strictObject({
    bucket,
    key: v.union([v.literal(ALL_KEYS), key]),
    window: windowName,
    unsaved: v.nullable(unsaved),
  }),
} satisfies Record<CallName, v.GenericSchema>;

export type Checked<C extends CallName> = v.InferOutput<(typeof PARAMS)[C]>;

/** @param name Of what is no object. @throws ApiError `BAD_REQUEST`, naming the parameter; `CONTEXT_REQUIRED` for a blind delete. */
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
    issue.received === 'undefined' ? `${where} is missing` : `${where}: ${faultWords(issue, schema)}`,
  );
}

export function isCallName(name: unknown): name is CallName {
  return typeof name === 'string' && Object.hasOwn(PARAMS, name);
}

/** A write id as it stands in a header. @throws ApiError `BAD_REQUEST`. */
export function checkWriteId(text: string, name = 'Idempotency-Key'): string {
  return checkParams(writeId, text, name);
}

/** A context as it stands in a header. @throws ApiError `BAD_REQUEST`. */
export function checkContext(text: string): string {
  return checkParams(context, text, 'X-Causal-Context');
}
