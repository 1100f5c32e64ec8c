/** The requests of the comparisons in `turns.ts`. A turn is generated once, and every client replays it. */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { SeededRandom } from '../sim/world/random.ts';
import type { PeerClient, Updates } from './peer-system.ts';
import { figure } from './results.ts';

/** @param prefix Separates the keys of clients that share a system. */
export type Request = (client: PeerClient, member: number, prefix: string) => Promise<void>;

type UpdateStyle = 'readFirst' | 'blind';

export interface Traffic {
  readonly inFlight: number;
  /** Each member has `inFlight` requests of its own. Otherwise the team shares them, in rotation. */
  readonly isPerMember?: boolean;
  readonly keysPerRequest: number;
  readonly writes: boolean;
}

export interface Line extends Traffic {
  /** The name in `--lines`. */
  readonly name: string;
  readonly title: string;
  /** Clients without this part skip the line. */
  readonly needs?: 'batches' | UpdateStyle;
  /** Writes the keys that only this line uses. */
  readonly preload?: readonly Line[];
  /** The least number of requests for each member in every warm-up of a system that optimizes its code. */
  readonly warmUpRequests?: number;
  readonly nextTurn: () => readonly Request[];
  /** Replaces `nextTurn` in measured turns, and its length is a multiple of the number of members. */
  readonly nextTurnAmong?: (members: number) => readonly Request[];
}

export interface Workloads {
  /** One turn of each writes and reads the keys that `lines` expect to exist. */
  readonly preload: readonly Line[];
  /** The mixes come last, because they leave siblings and earlier versions. */
  readonly lines: readonly Line[];
}

export interface LargeWorkload {
  /** `gets` expects the keys with the indexes below this number to exist. */
  readonly keys: number;
  readonly puts: Traffic;
  readonly putAt: (index: number) => Request;
  readonly gets: Line;
}

export const VALUE_BYTES = 1024;
const EXISTING_KEYS = 6_000;
/** 195 MiB of values. A member has two caches of 32 MiB, and at most two write buffers of 56 MiB. */
const UNCACHED_KEYS = 200_000;
const GETS_PER_TURN = 2_000;
const CONCURRENT = { inFlight: 64, keysPerRequest: 1 };
/** A line with its own keys repeats this many draws, so that only the drawn keys need to exist. */
const ALIKE_DRAWS = 3_000;
export const BATCH_KEYS = 64;
/** The keys of two clients fit into a member's cache. */
const RING_KEYS = 3_000;
/** Single requests for each member. A turn has many times those in flight, so that its start and end weigh little. */
const RING_REQUESTS = { put: { warmUp: 3_000, turn: 1_280 }, get: { warmUp: 15_000, turn: 3_840 } };
/** The keys in a batch, and the least numbers of batches in a turn. */
const RING_BATCHES = [
  { keys: 250, puts: 6, gets: 24 },
  { keys: 1_000, puts: 3, gets: 6 },
];
const VOCABULARY_WORDS = 10_000;
/** YCSB's default. */
const ZIPF_EXPONENT = 0.99;

/**
 * @param scale Multiplies the numbers of existing keys and of requests in a turn.
 * @param isText Values are random words, which the search index reads, instead of random bytes.
 */
export function workloads(scale: number, isText = false): Workloads {
  const random = new SeededRandom(1, 'workloads');
  const nextValue = isText ? randomTexts(random) : () => randomBytes(VALUE_BYTES);
  const existing = Math.ceil(EXISTING_KEYS * scale);
  const nextRank = zipf(existing, random);
  let [written, read] = [0, 0];
  const newKey = (): string => keyAt(written++);
  const existingKey = (): string => keyAt(read++ % existing);

  const write = (verb: 'put' | 'update', key: string): Request => writeOf(verb, key, nextValue());
  const put = (): Request => write('put', newKey());
  const get = (key = existingKey()): Request => getOf(key);
  const mix =
    (updateShare: number, draw = nextRank) =>
    (): Request => {
      const key = keyAt(draw());
      return random.chance(updateShare) ? write('update', key) : get(key);
    };
  const putBatch = (): Request => putBatchOf(Array.from({ length: BATCH_KEYS }, newKey), nextValue);
  const getBatch = (): Request => getBatchOf(Array.from({ length: BATCH_KEYS }, existingKey));

  const turns = (requests: number, next: () => Request) => () =>
    Array.from({ length: Math.ceil(requests * scale) }, () => next());
  const lone = { inFlight: 1, keysPerRequest: 1 };
  const batched = { inFlight: 6, keysPerRequest: BATCH_KEYS, needs: 'batches' } as const;
  /** YCSB A on keys of its own, so that it meets no siblings or versions of another line. */
  const alike = (name: string, title: string, needs: UpdateStyle): Line => {
    const through =
      (request: Request): Request =>
      (client, member, prefix) => {
        const updates: Updates = client[needs] ?? assert.fail();
        // A new key has no context to read.
        const put = needs === 'blind' ? updates.update : client.put;
        return request({ ...updates, put }, member, `${prefix}${name}-`);
      };
    const line = { name, title, needs, ...CONCURRENT, writes: true };
    const ranks = Array.from({ length: Math.ceil(ALIKE_DRAWS * scale) }, nextRank);
    let drawn = 0;
    const next = mix(0.5, () => ranks[drawn++ % ranks.length] ?? 0);
    const load = () => [...new Set(ranks)].map((rank) => through(write('put', keyAt(rank))));
    return { ...line, preload: [{ ...line, nextTurn: load }], nextTurn: turns(500, () => through(next())) };
  };
  return {
    preload: [
      { name: 'load', title: 'load', ...CONCURRENT, writes: true, nextTurn: turns(EXISTING_KEYS, put) },
      { name: 'verify', title: 'verify', ...CONCURRENT, writes: false, nextTurn: turns(EXISTING_KEYS, get) },
    ],
    lines: [
      { name: 'put64', title: 'put, 64 in flight', ...CONCURRENT, writes: true, nextTurn: turns(1_000, put) },
      { name: 'get64', title: 'get, 64 in flight', ...CONCURRENT, writes: false, nextTurn: turns(GETS_PER_TURN, get) },
      { name: 'put1', title: 'put, 1 in flight', ...lone, writes: true, nextTurn: turns(60, put) },
      { name: 'get1', title: 'get, 1 in flight', ...lone, writes: false, nextTurn: turns(150, get) },
      { name: 'putbatch', title: 'put, batches of 64', ...batched, writes: true, nextTurn: turns(30, putBatch) },
      { name: 'getbatch', title: 'get, batches of 64', ...batched, writes: false, nextTurn: turns(60, getBatch) },
      { name: 'a', title: 'YCSB A', ...CONCURRENT, writes: true, nextTurn: turns(500, mix(0.5)) },
      { name: 'b', title: 'YCSB B', ...CONCURRENT, writes: true, nextTurn: turns(1_000, mix(0.05)) },
      alike('aread', 'YCSB A, both read first', 'readFirst'),
      alike('ablind', 'YCSB A, both blind', 'blind'),
    ],
  };
}

/** The shared keys come last, so that they are as recent whichever lines are selected. */
export function preloadOf(shared: readonly Line[], lines: readonly Line[]): readonly Line[] {
  return [...lines.flatMap(({ preload = [] }) => preload), ...shared];
}

/** Puts of any number of new keys, and uniformly random gets of more keys than a member's caches hold. */
export function largeWorkload(scale: number): LargeWorkload {
  const random = new SeededRandom(1, 'uncached');
  const keys = Math.ceil(UNCACHED_KEYS * scale);
  const nextTurn = (): Request[] =>
    Array.from({ length: Math.ceil(GETS_PER_TURN * scale) }, () => getOf(keyAt(random.between(0, keys - 1))));
  return {
    keys,
    puts: { ...CONCURRENT, writes: true },
    putAt: (index) => writeOf('put', keyAt(index), randomBytes(VALUE_BYTES)),
    gets: { name: 'uncached', title: `get among ${figure(keys)} keys`, ...CONCURRENT, writes: false, nextTurn },
  };
}

/** Single requests and large batches, for teams of any size. */
export function ringWorkload(scale: number): Workloads {
  // The keys of a batch must be distinct.
  const existing = Math.max(Math.ceil(RING_KEYS * scale), ...RING_BATCHES.map(({ keys }) => keys));
  let [written, read] = [existing, 0];
  const newKey = (): string => keyAt(written++);
  const existingKey = (): string => keyAt(read++ % existing);
  const nextValue = (): Buffer => randomBytes(VALUE_BYTES);
  const put = (): Request => writeOf('put', newKey(), nextValue());
  const get = (): Request => getOf(existingKey());
  const turns = (
    requests: (members: number) => number,
    next: () => Request,
  ): Pick<Line, 'nextTurn' | 'nextTurnAmong'> => ({
    nextTurn: () => [next()],
    nextTurnAmong: (members) =>
      Array.from({ length: Math.ceil((requests(members) * scale) / members) * members }, next),
  });
  const singleLine = (verb: 'put' | 'get', next: () => Request): Line => ({
    name: `${verb}64`,
    title: `${verb}, 64 in flight`,
    ...CONCURRENT,
    writes: verb === 'put',
    warmUpRequests: Math.ceil(RING_REQUESTS[verb].warmUp * scale),
    ...turns((members) => RING_REQUESTS[verb].turn * members, next),
  });
  const batchLines = RING_BATCHES.flatMap(({ keys, puts, gets }): Line[] => {
    const lineOf = (verb: 'put' | 'get', batches: number, next: () => Request): Line => ({
      name: `${verb}batch${keys}`,
      title: `${verb}, batches of ${figure(keys)}`,
      inFlight: 2,
      keysPerRequest: keys,
      needs: 'batches',
      writes: verb === 'put',
      ...turns(() => batches, next),
    });
    return [
      lineOf('put', puts, () => putBatchOf(Array.from({ length: keys }, newKey), nextValue)),
      lineOf('get', gets, () => getBatchOf(Array.from({ length: keys }, existingKey))),
    ];
  });
  const forEachKey = (requestOf: (key: string) => Request) => () =>
    Array.from({ length: existing }, (_, index) => requestOf(keyAt(index)));
  const load = forEachKey((key) => writeOf('put', key, nextValue()));
  return {
    preload: [
      { name: 'load', title: 'load', ...CONCURRENT, writes: true, nextTurn: load },
      { name: 'verify', title: 'verify', ...CONCURRENT, writes: false, nextTurn: forEachKey(getOf) },
    ],
    lines: [singleLine('put', put), singleLine('get', get), ...batchLines],
  };
}

function putBatchOf(keys: readonly string[], nextValue: () => Buffer): Request {
  const entries = keys.map((key) => ({ key, value: nextValue() }));
  return ({ batches }, member, prefix) => {
    assert.ok(batches);
    return batches.put(
      member,
      entries.map(({ key, value }) => ({ key: prefix + key, value })),
    );
  };
}

function getBatchOf(keys: readonly string[]): Request {
  return async ({ batches }, member, prefix) => {
    assert.ok(batches);
    const prefixed = keys.map((key) => prefix + key);
    checkSize(await batches.get(member, prefixed), keys.length);
  };
}

function writeOf(verb: 'put' | 'update', key: string, value: Buffer): Request {
  return (client, member, prefix) => client[verb](member, prefix + key, value);
}

function getOf(key: string): Request {
  return async (client, member, prefix) => checkSize(await client.get(member, prefix + key), 1);
}

/** An odd multiplier permutes the 32-bit integers, so keys are distinct and not written in their sort order. */
export function keyAt(index: number): string {
  return (Math.imul(index, 0x9e3779b1) >>> 0).toString(16).padStart(8, '0');
}

export function checkSize(bytes: number, keys: number): void {
  if (bytes < keys * VALUE_BYTES) throw new Error('a value is missing');
}

/** Returns a generator of ranks below `count`. Rank `r` has the weight `1 / (r + 1) ** ZIPF_EXPONENT`. */
function zipf(count: number, random: SeededRandom): () => number {
  let total = 0;
  const cumulative = Array.from({ length: count }, (_, rank) => (total += (rank + 1) ** -ZIPF_EXPONENT));
  return () => {
    const drawn = random.unit() * total;
    return cumulative.findIndex((sum) => sum >= drawn);
  };
}

export function randomTexts(random: SeededRandom): () => Buffer {
  const letter = (): string => random.between(10, 35).toString(36);
  const word = (): string => Array.from({ length: random.between(3, 10) }, letter).join('');
  const vocabulary = Array.from({ length: VOCABULARY_WORDS }, word);
  return () => {
    let text = '';
    while (text.length < VALUE_BYTES) text += `${random.pick(vocabulary)} `;
    return Buffer.from(text.slice(0, VALUE_BYTES));
  };
}
