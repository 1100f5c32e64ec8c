/**
 * `npm run bench:query [ROWS…]`: the processor time of one built member for queries that scan a whole bucket. Each
 * figure is the median of several rounds. With `BENCH_PROFILE_DIR`, the member saves a CPU profile of the queries there.
 *
 * Targets: at most one second for 20,000 rows, and at most ten times as much for 200,000.
 */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import type { QueryPage } from '../../main/contract/index.ts';
import { build, PROJECT_ROOT } from '../../main/scripts/build.ts';
import { removeDir, startMember, temporaryDir, until } from '../cluster/harness/member-harness.ts';
import { cpuMicros, untilQuiet } from './processes.ts';

const ROUNDS = 5;
const BATCH_ROWS = 1_000;
const BUCKET = '/v1/buckets/stock';
const COLUMNS = [
  { field: 'item', label: 'Item', kind: 'text' },
  { field: 'stock', label: 'Stock', kind: 'number' },
  { field: 'minimum', label: 'Minimum', kind: 'number' },
  { field: 'price', label: 'Price', kind: 'money', currency: 'EUR' },
  { field: 'checked', label: 'Checked', kind: 'date' },
  { field: 'place', label: 'Place', kind: 'text' },
  { field: 'worth', label: 'Worth', kind: 'formula', formula: '[Stock] * [Price]' },
];
const VIEWS = [
  {
    name: 'Bolts',
    search: 'bolt',
    filters: [{ field: 'stock', kind: 'numbers', from: 100, to: null }],
    sort: { field: 'item' },
  },
];
const QUERIES = {
  filter: { where: '[Stock] < [Minimum]' },
  'filter, sorted by a formula': { where: '[Stock] > [Minimum]', sort: '-Worth' },
  'view with search words': { view: 'Bolts' },
};

await build({ only: ['main'] });
const isProfiled = process.env['BENCH_PROFILE_DIR'] !== undefined;
const node = [process.execPath, ...(isProfiled ? ['--import', join(import.meta.dirname, 'profiled.ts')] : [])];
const sizes = process.argv.slice(2).map(Number);
for (const rows of sizes.length > 0 ? sizes : [20_000, 200_000]) {
  const dir = await temporaryDir();
  const member = await startMember(
    dir,
    'bench',
    ['--create-team', 'Bench'],
    join(PROJECT_ROOT, 'dist/main/cli.js'),
    node,
  );
  const pids = (): number[] => [member.child.pid ?? 0];
  const ask = async (method: string, path: string, body?: object): Promise<unknown> => {
    const answer = await member.ask(method, BUCKET + path, body && { body: JSON.stringify(body) });
    assert.equal(answer.status, 200, answer.text);
    return answer.json();
  };
  try {
    // The settings of a folder that the window makes.
    await ask('PUT', '', { n: 'all', merging: 'auto' });
    await ask('PUT', '/columns', { columns: COLUMNS });
    await ask('PUT', '/views', { views: VIEWS });
    for (let from = 0; from < rows; from += BATCH_ROWS) {
      const puts = Array.from({ length: Math.min(BATCH_ROWS, rows - from) }, (_, at) => putOf(from + at, rows));
      await ask('POST', '/batch', { puts });
    }
    await until(
      'the search index is complete',
      async () => (await member.ask('GET', '/v1/search?q=bolt')).json().complete,
    );
    await untilQuiet(pids);
    if (isProfiled) member.child.kill('SIGUSR2');
    for (const [name, query] of Object.entries(QUERIES)) {
      const seconds: number[] = [];
      for (let round = 0; round < ROUNDS; round += 1) {
        const before = cpuMicros(pids());
        const page = (await ask('GET', `/records?${new URLSearchParams(query).toString()}`)) as QueryPage;
        seconds.push((cpuMicros(pids()) - before) / 1e6);
        assert.deepEqual([page.records.length > 0, page.warnings], [true, []]);
      }
      const median = seconds.toSorted((a, b) => a - b)[ROUNDS >> 1] ?? 0;
      console.log(`${rows} rows, ${name}: ${median.toFixed(2)} s of CPU (first round ${seconds[0]?.toFixed(2)} s)`);
    }
    if (isProfiled) member.child.kill('SIGUSR2');
    await untilQuiet(pids);
  } finally {
    await member.kill();
    await removeDir(dir);
  }
}

/** Fifty rows are below their minimum. They do not fill a page, so the filter reads every row. */
function putOf(at: number, rows: number): object {
  const values = {
    item: `${['Hex bolt', 'Washer', 'Wing nut'][at % 3]} M${at % 24} × ${at % 97}`,
    stock: at % Math.ceil(rows / 50) === 0 ? 1 : 20 + ((at * 7_919) % 500),
    minimum: 10,
    price: ((at * 31) % 9_000) / 100,
    checked: new Date(Date.UTC(2026, 0, 1 + (at % 365))).toISOString().slice(0, 10),
    place: `Shelf ${at % 40}`,
  };
  return { key: `Part ${at}`, value: JSON.stringify(values), contentType: 'application/json' };
}
