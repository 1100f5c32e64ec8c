/**
 * The requests of `npm run bench -- peers` and `npm run bench -- beside`. A turn is generated once, and every client
 * replays it.
 */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { SeededRandom } from '../sim/world/random.ts';
import type { PeerClient, Updates } from './peer-system.ts';

/** @param prefix Separates the keys of clients that share a system. */
export type Request = (client: PeerClient, member: number, prefix: string) => Promise<void>;

type UpdateStyle = 'readFirst' | 'blind';

export interface Line {
  /** The name in `--lines`. */
  readonly name: string;
  readonly title: string;
  readonly inFlight: number;
  readonly keysPerRequest: number;
  readonly writes: boolean;
  /** Clients without this part skip the line. */
  readonly needs?: 'batches' | UpdateStyle;
  /** Writes the keys that only this line uses. */
  readonly preload?: readonly Line[];
  readonly nextTurn: () => readonly Request[];
}

export interface Workloads {
  /** One turn of each writes and reads the keys that `lines` expect to exist. */
  readonly preload: readonly Line[];
  /** The mixes come last, because they leave siblings and earlier versions. */
  readonly lines: readonly Line[];
}

const VALUE_BYTES = 1024;
const EXISTING_KEYS = 6_000;
const BATCH_KEYS = 64;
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

  const write = (verb: 'put' | 'update', key: string): Request => {
    const value = nextValue();
    return (client, member, prefix) => client[verb](member, prefix + key, value);
  };
  const put = (): Request => write('put', newKey());
  const get =
    (key = existingKey()): Request =>
    async (client, member, prefix) =>
      checkSize(await client.get(member, prefix + key), 1);
  const mix = (updateShare: number) => (): Request => {
    const key = keyAt(nextRank());
    return random.chance(updateShare) ? write('update', key) : get(key);
  };
  const putBatch = (): Request => {
    const entries = Array.from({ length: BATCH_KEYS }, () => ({ key: newKey(), value: nextValue() }));
    return ({ batches }, member, prefix) => {
      assert.ok(batches);
      return batches.put(
        member,
        entries.map(({ key, value }) => ({ key: prefix + key, value })),
      );
    };
  };
  const getBatch = (): Request => {
    const keys = Array.from({ length: BATCH_KEYS }, existingKey);
    return async ({ batches }, member, prefix) => {
      assert.ok(batches);
      const prefixed = keys.map((key) => prefix + key);
      checkSize(await batches.get(member, prefixed), BATCH_KEYS);
    };
  };

  const turns = (requests: number, next: () => Request) => () =>
    Array.from({ length: Math.ceil(requests * scale) }, () => next());
  const lone = { inFlight: 1, keysPerRequest: 1 };
  const concurrent = { inFlight: 64, keysPerRequest: 1 };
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
    const line = { name, title, needs, ...concurrent, writes: true };
    const load = () => Array.from({ length: existing }, (_, index) => through(write('put', keyAt(index))));
    return { ...line, preload: [{ ...line, nextTurn: load }], nextTurn: turns(500, () => through(mix(0.5)())) };
  };
  return {
    preload: [
      { name: 'load', title: 'load', ...concurrent, writes: true, nextTurn: turns(EXISTING_KEYS, put) },
      { name: 'verify', title: 'verify', ...concurrent, writes: false, nextTurn: turns(EXISTING_KEYS, get) },
    ],
    lines: [
      { name: 'put64', title: 'put, 64 in flight', ...concurrent, writes: true, nextTurn: turns(1_000, put) },
      { name: 'get64', title: 'get, 64 in flight', ...concurrent, writes: false, nextTurn: turns(2_000, get) },
      { name: 'put1', title: 'put, 1 in flight', ...lone, writes: true, nextTurn: turns(60, put) },
      { name: 'get1', title: 'get, 1 in flight', ...lone, writes: false, nextTurn: turns(150, get) },
      { name: 'putbatch', title: 'put, batches of 64', ...batched, writes: true, nextTurn: turns(30, putBatch) },
      { name: 'getbatch', title: 'get, batches of 64', ...batched, writes: false, nextTurn: turns(60, getBatch) },
      { name: 'a', title: 'YCSB A', ...concurrent, writes: true, nextTurn: turns(500, mix(0.5)) },
      { name: 'b', title: 'YCSB B', ...concurrent, writes: true, nextTurn: turns(1_000, mix(0.05)) },
      alike('aread', 'YCSB A, both read first', 'readFirst'),
      alike('ablind', 'YCSB A, both blind', 'blind'),
    ],
  };
}

/** An odd multiplier permutes the 32-bit integers, so keys are distinct and not written in their sort order. */
function keyAt(index: number): string {
  return (Math.imul(index, 0x9e3779b1) >>> 0).toString(16).padStart(8, '0');
}

function checkSize(bytes: number, keys: number): void {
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

function randomTexts(random: SeededRandom): () => Buffer {
  const letter = (): string => random.between(10, 35).toString(36);
  const word = (): string => Array.from({ length: random.between(3, 10) }, letter).join('');
  const vocabulary = Array.from({ length: VOCABULARY_WORDS }, word);
  return () => {
    let text = '';
    while (text.length < VALUE_BYTES) text += `${random.pick(vocabulary)} `;
    return Buffer.from(text.slice(0, VALUE_BYTES));
  };
}
