/**
 * `npm run bench:search [KEYS…]`: measures the search index over that many 1 KiB records. Query time is the CPU time of
 * all threads in the best of several rounds, which approximates latency on an idle machine.
 *
 * Targets: p99 of 50 ms, at most 100 MB of memory, changes searchable within a second, and an index smaller than the
 * data.
 */
import { mkdtemp, readdir, rm, stat } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import type { Engine } from '../../main/engine/engine.ts';
import { openSearch, type Search } from '../../main/search/search.ts';
import { EMPTY_CONTEXT } from '../../p2p/causality/causal-context.ts';
import { EMPTY_OBJECT, write } from '../../p2p/causality/key-object.ts';
import { clockHash, encodeObject } from '../../p2p/causality/object-codec.ts';
import { DEFAULT_SETTINGS, keyRef, type Mutation, type Notice } from '../../p2p/index.ts';
import { summarize } from '../../p2p/replica/object-summary.ts';
import { openStore } from '../../storage/index.ts';
import { median, quantile } from './ratios.ts';

setFlagsFromString('--expose-gc');
const collect = runInNewContext('gc') as () => void;

const PARTITIONS = 1_024;
const KEYS_A_BATCH = 1_000;
const WORDS_A_RECORD = 91;
const VOCABULARY = 30_000;
const QUESTIONS = 200;
const ROUNDS = 3;
const CHANGES = 5;
const POLL_MS = 20;
const BUCKET = 'inventory';

/** Query generators by kind. Words are queried as frequently as they occur in the texts. */
const QUESTION = {
  'one word': (at: number) => wordAt(at * 7_919),
  'one letter': (at: number) => wordAt(at * 7_919).slice(0, 1),
  'two letters': (at: number) => wordAt(at * 7_919).slice(0, 2),
  'three letters': (at: number) => wordAt(at * 7_919).slice(0, 3),
  'five letters': (at: number) => wordAt(at * 7_919).slice(0, 5),
  'two words': (at: number) => `${wordAt(at * 7_919)} ${wordAt(at * 104_729)}`,
  'a word and two letters': (at: number) => `${wordAt(at * 7_919)} ${wordAt(at * 104_729).slice(0, 2)}`,
} as const;

const sizes = process.argv.slice(2).map(Number);
for (const keys of sizes.length > 0 ? sizes : [1_000, 10_000, 100_000]) await measure(keys);

async function measure(keys: number): Promise<void> {
  const dir = await mkdtemp(join(tmpdir(), 'ringleaf-search-bench-'));
  const store = await openStore({ dir: join(dir, 'store') });
  const handlers = new Set<(notice: Notice) => void>();
  const engine: Pick<Engine, 'onNotice' | 'bucketSettings'> = {
    bucketSettings: () => DEFAULT_SETTINGS,
    onNotice: (handler) => (handlers.add(handler), () => handlers.delete(handler)),
  };
  const open = (): Search =>
    openSearch({
      dataDir: dir,
      store,
      team: 'team',
      partitions: PARTITIONS,
      engine,
      log: (_, text, fields) => console.error(text, fields),
    });
  let dataBytes = 0;
  for (let from = 0; from < keys; from += KEYS_A_BATCH) {
    const texts = Array.from({ length: Math.min(KEYS_A_BATCH, keys - from) }, (_, at) => recordText(from + at));
    dataBytes += texts.reduce((sum, text) => sum + text.length, 0);
    await store.commit(texts.map((text, at) => mutation(from + at, text)));
  }
  const beforeBytes = residentBytes();
  const beganMs = performance.now();
  let search = open();
  await untilWhole(search);
  const builtMs = performance.now() - beganMs;

  const times: { readonly name: string; readonly rounds: (readonly number[])[] }[] = Object.keys(QUESTION).map(
    (name) => ({ name, rounds: [] }),
  );
  for (let round = 0; round < ROUNDS; round += 1) {
    for (const { name, rounds } of times) rounds.push(await ask(search, QUESTION[name as keyof typeof QUESTION]));
  }
  const memoryBytes = residentBytes() - beforeBytes;
  const foundMs: number[] = [];
  for (let change = 0; change < CHANGES; change += 1) {
    const [at, word] = [keys + change, `changed${change}`];
    await store.commit([mutation(at, JSON.stringify({ note: word }))]);
    const committedMs = performance.now();
    for (const handler of handlers)
      handler({ kind: 'put', bucket: BUCKET, key: nameOf(at), context: () => '', by: 'ada', writtenAt: 0 });
    while ((await search.find({ q: word, limit: 1, from: 0 })).hits.length === 0) await sleep(POLL_MS);
    foundMs.push(performance.now() - committedMs);
  }
  await search.stop();
  const indexBytes = await sizeOf(join(dir, 'search'));
  const againMs = performance.now();
  search = open();
  await search.find({ q: 'a', limit: 1, from: 0 });
  const openedMs = performance.now() - againMs;
  await untilWhole(search);
  const comparedMs = performance.now() - againMs;
  await search.stop();
  await store.close();
  await rm(dir, { recursive: true, force: true });

  const mb = (bytes: number): string => `${(bytes / 1e6).toFixed(1)} MB`;
  console.log(`${keys.toLocaleString('en')} records, ${mb(dataBytes)}`);
  console.log(
    `  built in ${(builtMs / 1e3).toFixed(1)} s beside other work; on disk ${mb(indexBytes)}, ${((100 * indexBytes) / dataBytes).toFixed(0)} % of the data; memory ${mb(memoryBytes)}`,
  );
  console.log(
    `  a change is found after ${median(foundMs).toFixed(0)} ms; opened again in ${openedMs.toFixed(0)} ms, compared in ${(comparedMs / 1e3).toFixed(1)} s`,
  );
  for (const { name, rounds } of times) {
    const best = (of: number): string => Math.min(...rounds.map((round) => quantile(round, of))).toFixed(1);
    console.log(`  ${name.padEnd(30)} p50 ${best(0.5)}, p99 ${best(0.99)} ms`);
  }
}

async function ask(search: Search, question: (at: number) => string): Promise<readonly number[]> {
  const times: number[] = [];
  for (let at = 1; at <= QUESTIONS; at += 1) {
    const began = process.cpuUsage();
    await search.find({ q: question(at), limit: 12, from: 0 });
    const { user, system } = process.cpuUsage(began);
    times.push((user + system) / 1_000);
  }
  return times;
}

async function untilWhole(search: Search): Promise<void> {
  while (!(await search.find({ q: 'nothing', limit: 1, from: 0 })).complete) await sleep(POLL_MS);
}

/** The n-th word of the corpus. As in natural language, a few words are very common. */
function wordAt(n: number): string {
  const share = ((Math.imul(n + 1, 2_654_435_761) >>> 0) + 1) / 2 ** 32;
  return spelt(Math.floor(VOCABULARY ** share) - 1);
}

/** Builds a word from syllables, so that many words share a prefix. */
function spelt(rank: number): string {
  const syllables = [
    'ka',
    'lo',
    'mi',
    'tre',
    'sun',
    'ber',
    'ti',
    'no',
    'ra',
    'vel',
    'do',
    'pas',
    'gi',
    'hum',
    'es',
    'fro',
  ];
  let word = '';
  for (
    let rest = Math.imul(rank + 1, 40_503) >>> 0;
    rest > 0 && word.length < 9;
    rest = Math.floor(rest / syllables.length)
  )
    word += syllables[rest % syllables.length] ?? '';
  return word;
}

function recordText(record: number): string {
  const words = Array.from({ length: WORDS_A_RECORD }, (_, at) => wordAt(record * WORDS_A_RECORD + at));
  return JSON.stringify({
    name: words.slice(0, 3).join(' '),
    room: `B${record % 90}`,
    number: record,
    description: words.slice(3).join(' '),
  });
}

function nameOf(record: number): string {
  return `INV-${String(record).padStart(6, '0')}`;
}

function mutation(record: number, text: string): Mutation {
  const ref = keyRef(BUCKET, nameOf(record), PARTITIONS);
  const sibling = {
    dot: { actor: 'AAAAAAAAAAA', counter: record + 1 },
    value: Buffer.from(text),
    contentType: 'application/json',
    writtenBy: 'ada',
    writtenAt: record,
    writeId: `w${record}`,
  };
  const { object } = write(EMPTY_OBJECT, EMPTY_CONTEXT, sibling);
  const hash = clockHash(ref, object);
  return {
    kind: 'object',
    ref,
    object: encodeObject(object),
    summary: summarize(object, hash),
    leafDelta: hash,
    keysDelta: 1,
  };
}

/** Collects garbage first, since the store and the queries also produce some. */
function residentBytes(): number {
  collect();
  return process.memoryUsage().rss;
}

async function sizeOf(dir: string): Promise<number> {
  const sizes = await Promise.all((await readdir(dir)).map(async (name) => (await stat(join(dir, name))).size));
  return sizes.reduce((sum, size) => sum + size, 0);
}
