/** Splits many keys into requests of the batch route, and retries the keys that fail transiently. */
import { isUtf8 } from 'node:buffer';
import { BATCH_KEYS_MAX, VALUE_BYTES_MAX } from '../../p2p/bounds.ts';
import type { BatchDelete, BatchPut, BatchResult } from '../contract/index.ts';
import { groupBy } from '../shared/group-by.ts';
import { JOINED_CALLS_MAX } from '../shared/joined-calls.ts';
import type { Write } from './calls.ts';
import { JSON_HEADERS, type Operation, type Request } from './connection.ts';
import {
  errorFromResponse,
  isRingleafErrorWithCode,
  isMemberFault,
  isTransient,
  isUnstored,
  keyFailure,
} from './error-kinds.ts';
import { RingleafError } from './error.ts';
import { Failover } from './failover.ts';
import { gapError } from './gaps.ts';
import { isFresh, sloppyOfRead, type Keys } from './keys.ts';
import type { Owner, Route } from './owners.ts';
import type { ReadOptions, WriteOptions, Written } from './types.ts';

const LISTS = ['puts', 'deletes', 'gets'] as const;
/** The route takes 16 MiB. The rest is for the names of the lists. */
const BODY_BYTES_MAX = 16 * 1024 * 1024 - 64;

export interface Item {
  readonly list: (typeof LISTS)[number];
  readonly key: string;
  readonly write?: Write;
  /** The fields of the latest answer, or its error. */
  answer?: object | RingleafError;
}

type WriteItem = Item & { readonly write: Write };

interface Encoded {
  readonly item: Item;
  readonly json: string;
}

interface Sending<T> {
  readonly keys: Keys<T>;
  readonly options: ReadOptions & WriteOptions;
  readonly operation: Operation;
}

/** Gives each item an answer. Once a request has used up its retries, later items get its error without being sent. */
export async function sendAll<T>(
  keys: Keys<T>,
  items: readonly Item[],
  options: ReadOptions & WriteOptions,
  operation: Operation,
): Promise<void> {
  let outage: Item['answer'];
  const sendSingle = async (item: WriteItem) =>
    (item.answer = outage ?? (await keys.write(item.write, options, operation).catch(keyFailure)));
  const sendSingly = async (writes: readonly WriteItem[], atOnce: number): Promise<void> => {
    for (let start = 0; start < writes.length; start += atOnce) {
      const answers = await Promise.all(writes.slice(start, start + atOnce).map(sendSingle));
      operation.signal.throwIfAborted();
      if (answers.every(isTransient)) [outage] = answers;
    }
  };
  await sendSingly(items.filter(isSmallOverwrite), JOINED_CALLS_MAX);
  // An overwrite can fail in its read, which the other writes do not need.
  outage = undefined;
  for (const chunk of chunksOf(items.filter((item) => item.answer === undefined && !isFile(item)))) {
    if (outage === undefined) {
      const errors = await sendByOwner({ keys, options, operation }, chunk);
      if (errors.every(isTransient)) [outage] = errors;
    } else for (const { item } of chunk) item.answer = outage;
  }
  await sendSingly(items.filter(isFile), 1);
}

/** An overwrite reads its context, which the batch route cannot do. */
function isSmallOverwrite(item: Item): item is WriteItem {
  return item.write?.overwrites === true && !isFile(item);
}

/** A file may exceed the size of a batch, so it gets a request of its own. */
function isFile(item: Item): item is WriteItem {
  return (item.write?.value?.length ?? 0) > VALUE_BYTES_MAX;
}

function* chunksOf(items: readonly Item[]): Generator<readonly Encoded[]> {
  let chunk: Encoded[] = [];
  let bytes = 0;
  for (const item of items) {
    const json = JSON.stringify(item.write === undefined ? item.key : fieldsOf(item.write));
    const size = Buffer.byteLength(json) + 1;
    if (chunk.length === BATCH_KEYS_MAX || (chunk.length > 0 && bytes + size > BODY_BYTES_MAX)) {
      yield chunk;
      chunk = [];
      bytes = 0;
    }
    chunk.push({ item, json });
    bytes += size;
  }
  if (chunk.length > 0) yield chunk;
}

function fieldsOf({ value, contentType, context, ...rest }: Write): BatchPut | BatchDelete {
  const fields = { ...rest, ...(context !== '' && { context }) };
  if (value === undefined) return fields;
  const encoding = isUtf8(value) ? 'utf8' : 'base64';
  return { ...fields, value: value.toString(encoding), encoding, contentType };
}

/** Splits a chunk, which has only writes or only gets. @returns the result of `sendChunk` for each part. */
async function sendByOwner<T>(sending: Sending<T>, chunk: readonly Encoded[]): Promise<(RingleafError | undefined)[]> {
  const { keys, options } = sending;
  const { bucket, owners, reads } = keys;
  // A key may occur twice, and must then stay in one request.
  const hasConditions = chunk.some(({ item: { write } }) => write?.ifMatch !== undefined || write?.ifAbsent === true);
  const parts = groupBy(chunk, ({ item: { key, write } }) => {
    if (write === undefined) return reads.findOwner(bucket, key, { r: options.r });
    return hasConditions ? undefined : owners.findForWrite(bucket, key, options);
  });
  const sent = [...parts].map(async ([owner, part]) => {
    if (part[0]?.item.write === undefined) return [await sendChunk(sending, part, undefined, owner)];
    if (owner === undefined) return [await sendChunk(sending, part, new Failover(keys.connection))];
    return writeAtOwner(sending, part, owner);
  });
  return (await Promise.all(sent)).flat();
}

/** Makes one attempt at the owner, and sends the keys that fail there to the member in use. */
async function writeAtOwner<T>(
  sending: Sending<T>,
  part: readonly Encoded[],
  owner: Owner,
): Promise<(RingleafError | undefined)[]> {
  const { connection, owners } = sending.keys;
  const request = requestOf(sending, part);
  const send = (route: Route) => route.connection.json<BatchResult>(request, sending.operation.signal);
  recordAnswers(sending, part, await owners.send(owner, 'batch-write', send).catch(keyFailure));
  const failed = part.filter(({ item }) => item.answer instanceof RingleafError);
  if (failed.length > 0) owners.avoid(owner);
  const retries = [...groupBy(failed, ({ item }) => isUnstored(item.answer)).values()].map((retried) => {
    const failover = new Failover(connection);
    failover.failedAtOwner(retried[0]?.item.answer);
    return sendChunk(sending, retried, failover);
  });
  return [...(await Promise.all(retries)), ...(failed.length < part.length ? [undefined] : [])];
}

function requestOf<T>({ keys, options }: Sending<T>, chunk: readonly Encoded[], failover?: Failover): Request {
  const { w, r, base, sloppy, timeoutMs, fallback } = options;
  const lists = LISTS.map(
    (list) =>
      `"${list}":[${inList(chunk, list)
        .map(({ json }) => json)
        .join()}]`,
  );
  const forList = chunk[0]?.item.write
    ? { sloppy, failover: failover?.since }
    : { base, sloppy: sloppyOfRead(options) };
  return {
    method: 'POST',
    path: ['buckets', keys.bucket, 'batch'],
    query: { w, r, ...forList, timeoutMs, fallback },
    headers: JSON_HEADERS,
    body: `{${lists.join()}}`,
  };
}

function inList(chunk: readonly Encoded[], list: Item['list']): readonly Encoded[] {
  return chunk.filter(({ item }) => item.list === list);
}

function recordAnswers<T>(
  { keys, options, operation }: Sending<T>,
  chunk: readonly Encoded[],
  answers: BatchResult | RingleafError,
): void {
  operation.signal.throwIfAborted();
  for (const list of LISTS)
    for (const [index, { item }] of inList(chunk, list).entries()) {
      if (answers instanceof RingleafError) {
        item.answer = answers;
        continue;
      }
      const { key: _, status = 500, ...fields } = answers[list][index] ?? {};
      item.answer = answerOf(item, status, fields, options);
      if (item.write) keys.reads.recordWrite(keys.bucket, item.key, options, fields as Partial<Written>);
    }
}

/**
 * Gives each item an answer. Returns an error if the last request failed as a whole, or if every key still fails.
 * @param failover Given for writes.
 * @param owner Gets the first attempt of reads.
 */
async function sendChunk<T>(
  sending: Sending<T>,
  chunk: readonly Encoded[],
  failover: Failover | undefined,
  owner?: Owner,
): Promise<RingleafError | undefined> {
  const { keys, options, operation } = sending;
  const { connection, owners, reads, bucket } = keys;
  const { signal } = operation;
  const failed = <E>(error: E) => failover?.failed(error) ?? error;
  const backoff = operation.backoff();
  let first = owner;
  for (let pending = chunk; ;) {
    const send = (route: Pick<Route, 'connection'>) =>
      route.connection.json<BatchResult>(requestOf(sending, pending, failover), signal).catch((error: unknown) => {
        throw failed(error);
      });
    const read = { bucket, keys: pending.map(({ item }) => item.key), options: { r: options.r }, signal, send };
    const attempt = () => {
      const tried = first;
      first = undefined;
      if (failover) return owners.timed('batch-write', send({ connection }));
      return reads.run({ ...read, accepts: hasFreshGets }, tried);
    };
    const { switches } = connection;
    const answers = await backoff.retry(attempt).catch(keyFailure);
    recordAnswers(sending, pending, answers);
    if (answers instanceof RingleafError) return answers;
    // The refused keys share one check of the member.
    await Promise.all(
      pending.map(async ({ item }) => {
        const { answer } = item;
        if (answer instanceof RingleafError)
          item.answer = failed(isMemberFault(answer) ? await connection.reconsider(answer, switches, signal) : answer);
      }),
    );
    const asked = pending.length;
    pending = pending.filter(({ item }) => isTransient(item.answer) || isCutOff(item));
    if (pending.length === 0) return undefined;
    const continues = pending.length < asked && pending.some(({ item }) => isCutOff(item));
    if (continues || (await backoff.pause(0))) continue;
    const last = pending[0]?.item.answer;
    return pending.length === chunk.length && last instanceof RingleafError ? last : undefined;
  }
}

function answerOf({ list }: Item, status: number, fields: object, options: ReadOptions & WriteOptions): object {
  const gap = list === 'gets' && (status < 400 || status === 404) ? gapError(fields, options) : undefined;
  return gap ?? (status < 400 ? fields : errorFromResponse(status, fields));
}

/** 413 marks a get that is cut off, and is asked for again. */
function hasFreshGets({ gets }: BatchResult): boolean {
  return gets.every((get) => (get.status < 400 || get.status === 404 || get.status === 413) && isFresh(get));
}

/** The member refuses the remaining gets once its answer is full. */
function isCutOff({ list, answer }: Item): boolean {
  return list === 'gets' && isRingleafErrorWithCode(answer, 'VALUE_TOO_LARGE');
}
