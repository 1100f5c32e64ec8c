/** `measure.js DIR KEYS DATA_BYTES` indexes and queries the store that `../search.ts` has filled. */
import { readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import type { Engine } from '../../../main/base/engine/engine.ts';
import { tuneHeap } from '../../../main/server/member/heap.ts';
import { openSearch, type Search } from '../../../main/data/search/search.ts';
import { DEFAULT_SETTINGS, keyRef, LEAVES_PER_PARTITION, type Notice } from '../../../p2p/index.ts';
import { openStore } from '../../../storage/index.ts';
import { median, quantile } from '../ratios.ts';
import { figure, printTable } from '../results.ts';
import { systemClock } from '../../../main/base/runtime/clock.ts';
import { DataFiles } from '../../../main/base/runtime/data-files.ts';
import { Scope } from '../../../main/base/runtime/scope.ts';
import { memoryOf } from '../files/usage.ts';
import { BUCKET, EXACT, LOOSE, mutation, nameOf, PARTITIONS } from './corpus.ts';

setFlagsFromString('--expose-gc');
/** This flavour also shrinks the heap, which reading the records has enlarged. */
const collect = runInNewContext("() => gc({ type: 'major', execution: 'sync', flavor: 'last-resort' })") as () => void;
// A member collects garbage under these settings.
tuneHeap();

const QUESTIONS = 100;
const ROUNDS = 2;
const CHANGES = 5;
const POLL_MS = 20;
const BUILD_POLL_MS = 250;
const P95_MS_MAX = 100;
const MEMORY_BYTES_MAX = 120e6;

const [dir = '', ...numbers] = process.argv.slice(2);
const [keys = 0, dataBytes = 0] = numbers.map(Number);
const store = await openStore({ dir: join(dir, 'store') });
const handlers = new Set<(notice: Notice) => void>();
const engine: Pick<Engine, 'onNotice' | 'bucketSettings'> = {
  bucketSettings: () => DEFAULT_SETTINGS,
  onNotice: (handler) => (handlers.add(handler), () => handlers.delete(handler)),
};

// Reading every record first puts the store's cache into the baseline.
for (let partition = 0; partition < PARTITIONS; partition += 1) {
  await store.leaves(partition);
  await store.leafEntries(partition, { first: 0, last: LEAVES_PER_PARTITION - 1 });
}
for (let record = 0; record < keys; record += 1) await store.read(keyRef(BUCKET, nameOf(record), PARTITIONS));
const beforeBytes = residentBytes();
const [beganMs, beganCpuMs] = [performance.now(), cpuMs()];
let scope!: Scope;
let search = open();
await untilWhole();
const [builtMs, builtCpuMs] = [performance.now() - beganMs, cpuMs() - beganCpuMs];
const builtBytes = residentBytes() - beforeBytes;

const queries = [['query', 'p50 (ms)', 'p95 (ms)', 'p99 (ms)', 'with a hit (%)', 'cut short (%)']];
let [slowestMs, queriedBytes] = [0, 0];
for (const loose of [false, true]) {
  for (const [name, question] of Object.entries(loose ? LOOSE : EXACT)) {
    const rounds: Round[] = [];
    for (let round = 0; round < ROUNDS; round += 1) rounds.push(await ask(question, loose));
    const best = (of: number): number => Math.min(...rounds.map(({ times }) => quantile(times, of)));
    slowestMs = Math.max(slowestMs, best(0.95));
    queriedBytes = Math.max(queriedBytes, residentBytes() - beforeBytes);
    const times = [0.5, 0.95, 0.99].map((of) => figure(best(of), 1));
    const shares = [rounds[0]?.found, rounds[0]?.cut].map((count = NaN) => figure((100 * count) / QUESTIONS));
    queries.push([`${loose ? 'loose: ' : ''}${name}`, ...times, ...shares]);
  }
}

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
await scope.stop();
const indexBytes = await sizeOf(join(dir, 'search'));
const againMs = performance.now();
search = open();
await search.find({ q: 'a', limit: 1, from: 0 });
const openedMs = performance.now() - againMs;
await untilWhole();
const comparedMs = performance.now() - againMs;
await scope.stop();
await store.close();

printTable('search', queries);
printTable('search-index', [
  [`${figure(keys)} records, ${mb(dataBytes)} MB`, 'figure'],
  ['index on disk (MB)', mb(indexBytes)],
  ['relative to the records (%)', figure((100 * indexBytes) / dataBytes)],
  ['building: elapsed (s)', seconds(builtMs)],
  ['building: CPU time (s)', seconds(builtCpuMs)],
  ['a change is found after (ms)', figure(median(foundMs))],
  ['restart: first answer (ms)', figure(openedMs)],
  ['restart: index checked (s)', seconds(comparedMs)],
  ['added memory after building, without mapped files (MB)', mb(builtBytes)],
  ['its peak between queries (MB)', mb(queriedBytes)],
]);
console.log(`  p95 within ${P95_MS_MAX} ms: ${slowestMs <= P95_MS_MAX ? 'met' : 'MISSED'}`);
console.log(
  `  memory within ${mb(MEMORY_BYTES_MAX)} MB: ${Math.max(builtBytes, queriedBytes) <= MEMORY_BYTES_MAX ? 'met' : 'MISSED'}`,
);

interface Round {
  readonly times: number[];
  /** The number of queries with a hit. */
  found: number;
  cut: number;
}

function open(): Search {
  scope = new Scope({
    files: new DataFiles(dir),
    clock: systemClock,
    emit: () => undefined,
    log: (_, text, fields) => console.error(text, fields),
  });
  return openSearch(scope, { dataDir: dir, store, team: 'team', partitions: PARTITIONS, engine });
}

async function ask(question: (record: number) => string, loose: boolean): Promise<Round> {
  const round: Round = { times: [], found: 0, cut: 0 };
  for (let at = 1; at <= QUESTIONS; at += 1) {
    const askedMs = cpuMs();
    const { hits, cut } = await search.find({ q: question((at * 7_919) % keys), loose, limit: 12, from: 0 });
    round.times.push(cpuMs() - askedMs);
    if (hits.length > 0) round.found += 1;
    if (cut === true) round.cut += 1;
  }
  return round;
}

async function untilWhole(): Promise<void> {
  while (!(await search.find({ q: 'nothing', limit: 1, from: 0 })).complete) await sleep(BUILD_POLL_MS);
}

function cpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1_000;
}

function mb(bytes: number): string {
  return figure(bytes / 1e6, 1);
}

function seconds(ms: number): string {
  return figure(ms / 1e3, 1);
}

/** Omits mapped files, which LevelDB unmaps as it compacts. Collects the garbage of the store and the queries first. */
function residentBytes(): number {
  collect();
  return memoryOf(process.pid).ownBytes;
}

async function sizeOf(dir: string): Promise<number> {
  const sizes = await Promise.all((await readdir(dir)).map(async (name) => (await stat(join(dir, name))).size));
  return sizes.reduce((sum, size) => sum + size, 0);
}
