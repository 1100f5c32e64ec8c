/** Splits many keys into requests of the batch route, and retries the keys that fail transiently. */
import { isUtf8 } from 'node:buffer';
import { BATCH_KEYS_MAX, VALUE_BYTES_MAX } from '../../p2p/bounds.ts';
import type { BatchDelete, BatchPut, BatchResult } from '../contract/index.ts';
import { JOINED_CALLS_MAX } from '../shared/joined-calls.ts';
import type { Write } from './calls.ts';
import { JSON_HEADERS, type Operation } from './connection.ts';
import { errorFromResponse, isRingleafErrorWithCode, isMemberFault, isTransient, keyFailure } from './error-kinds.ts';
import { RingleafError } from './error.ts';
import { Failover } from './failover.ts';
import { gapError } from './gaps.ts';
import type { Route } from './hedged-reads.ts';
import { isFresh, sloppyOfRead, type Keys } from './keys.ts';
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
      const error = await sendChunk(keys, chunk, options, operation);
      if (isTransient(error)) outage = error;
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

/** Gives each item an answer. Returns an error if the last request failed as a whole, or if every key still fails. */
async function sendChunk<T>(
  { connection, reads, bucket }: Keys<T>,
  chunk: readonly Encoded[],
  options: ReadOptions & WriteOptions,
  operation: Operation,
): Promise<RingleafError | undefined> {
  const { w, r, base, timeoutMs, fallback } = options;
  // A chunk has only writes or only gets.
  const failover = chunk[0]?.item.write && new Failover(connection);
  const sloppy = failover ? options.sloppy : sloppyOfRead(options);
  const failed = <E>(error: E) => failover?.failed(error) ?? error;
  const backoff = operation.backoff();
  for (let pending = chunk; ;) {
    const lists = LISTS.map((list) => ({ list, sent: pending.filter(({ item }) => item.list === list) }));
    const body = `{${lists.map(({ list, sent }) => `"${list}":[${sent.map(({ json }) => json).join()}]`).join()}}`;
    const request = { method: 'POST', path: ['buckets', bucket, 'batch'], headers: JSON_HEADERS, body } as const;
    const { signal } = operation;
    const send = (route: Pick<Route, 'connection'>) => {
      const query = { w, r, base: failover ? undefined : base, sloppy, timeoutMs, fallback, failover: failover?.since };
      return route.connection.json<BatchResult>({ ...request, query }, signal).catch((error: unknown) => {
        throw failed(error);
      });
    };
    const read = { bucket, keys: pending.map(({ item }) => item.key), options: { r }, signal, send };
    const attempt = () => (failover ? send({ connection }) : reads.run({ ...read, accepts: hasFreshGets }));
    const { switches } = connection;
    const answers = await backoff.retry(attempt).catch(keyFailure);
    operation.signal.throwIfAborted();
    if (answers instanceof RingleafError) {
      for (const { item } of pending) item.answer = answers;
      return answers;
    }
    for (const { list, sent } of lists)
      for (const [index, { item }] of sent.entries()) {
        const { key: _, status = 500, ...fields } = answers[list][index] ?? {};
        item.answer = answerOf(item, status, fields, options);
        if (failover) reads.recordWrite(bucket, item.key, { w }, fields as Partial<Written>);
      }
    // The refused keys share one check of the member.
    await Promise.all(
      pending.map(async ({ item }) => {
        const { answer } = item;
        if (answer instanceof RingleafError)
          item.answer = failed(
            isMemberFault(answer) ? await connection.reconsider(answer, switches, operation.signal) : answer,
          );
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
