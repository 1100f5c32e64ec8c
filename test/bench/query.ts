/**
 * `npm run bench -- query [ROWS…] [--members COUNT] [--n COPIES] [--beside DIR]`: the processor time of all members for
 * serving a whole table to a window, and for queries that scan it. SQLite runs the filter in alternating turns.
 * `--beside` also serves the table from the built checkout in DIR. With `BENCH_PROFILE_DIR`, each member saves a CPU
 * profile there.
 */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { join, resolve } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { parseArgs } from 'node:util';
import { WebSocket } from 'ws';
import type { QueryPage, RecordPage } from '../../main/contract/index.ts';
import { build, PROJECT_ROOT } from '../../main/scripts/build.ts';
import { removeDir, type RunningMember, startMember, temporaryDir } from '../cluster/harness/member-harness.ts';
import { allSeeAll } from '../cluster/harness/team-steps.ts';
import { cpuMicros, untilQuiet } from './processes.ts';
import { median } from './ratios.ts';
import { type Cells, figure, printTable } from './results.ts';

const { values: options, positionals } = parseArgs({
  options: { members: { type: 'string', default: '1' }, n: { type: 'string' }, beside: { type: 'string' } },
  allowPositionals: true,
});
const TURNS = 5;
/** Processor time is counted in ticks of 10 ms, so a turn repeats its work until it has read this many rows. */
const TURN_ROWS = 60_000;
const INDEX_WAITS_MAX = 200;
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
for (const rows of positionals.length > 0 ? positionals.map(Number) : [20_000, 200_000]) {
  console.log(`${rows} rows, ${options.members} member(s), n: ${options.n ?? 'all'}; ms of CPU`);
  const other = options.beside === undefined ? undefined : await withTeam(options.beside, rows, serveTable);
  await withTeam(PROJECT_ROOT, rows, async (team) => {
    const own = await serveTable(team);
    const served = (['first', 'again'] as const).flatMap((name) =>
      rowsOf(`serving the table, ${name}`, own[name], other && [options.beside ?? '', other[name]]),
    );
    const queried = await runQueries(team);
    printTable('query', [[`${figure(rows)} rows`, 'CPU time (ms)', 'ratio'], ...served, ...queried]);
  });
}

interface Team {
  readonly rows: number;
  readonly member: RunningMember;
  /** The processor time of all members so far. */
  readonly cpuMs: () => number;
}

async function withTeam<T>(checkout: string, rows: number, measure: (team: Team) => Promise<T>): Promise<T> {
  const dir = await temporaryDir();
  const members: RunningMember[] = [];
  const pids = (): number[] => members.map(({ child }) => child.pid ?? 0);
  const start = async (...args: string[]): Promise<RunningMember> => {
    const name = `m${members.length}`;
    const member = await startMember(join(dir, name), name, args, resolve(checkout, 'dist/main/cli.js'), node);
    members.push(member);
    return member;
  };
  const toggleProfile = (): void => {
    if (isProfiled) for (const { child } of members) child.kill('SIGUSR2');
  };
  try {
    const member = await start('--create-team', 'Bench');
    while (members.length < Number(options.members))
      await start('--join', (await member.ask('POST', '/v1/invites')).json().invite);
    await allSeeAll(members);
    // By default, the settings of a folder that the window makes.
    await ask(member, 'PUT', '', { n: Number(options.n) || 'all', merging: 'auto' });
    await ask(member, 'PUT', '/columns', { columns: COLUMNS });
    await ask(member, 'PUT', '/views', { views: VIEWS });
    for (let from = 0; from < rows; from += BATCH_ROWS) {
      const puts = Array.from({ length: Math.min(BATCH_ROWS, rows - from) }, (_, at) => putOf(from + at, rows));
      await ask(member, 'POST', '/batch', { puts });
    }
    for (const one of members)
      for (let waits = 0; !(await one.ask('GET', '/v1/search?q=bolt')).json().complete; waits += 1) {
        assert.ok(waits < INDEX_WAITS_MAX, 'The search index is not complete.');
        await untilQuiet(pids);
      }
    await untilQuiet(pids);
    toggleProfile();
    const result = await measure({ rows, member, cpuMs: () => cpuMicros(pids()) / 1_000 });
    toggleProfile();
    await untilQuiet(pids);
    return result;
  } finally {
    for (const member of members) await member.kill();
    await removeDir(dir);
  }
}

async function ask(member: RunningMember, method: string, path: string, body?: object): Promise<unknown> {
  const answer = await member.ask(method, BUCKET + path, body && { body: JSON.stringify(body) });
  assert.equal(answer.status, 200, answer.text);
  return answer.json();
}

/** Requests the pages that the window requests. */
async function serveTable(team: Team): Promise<Record<'first' | 'again', number>> {
  const socket = new WebSocket(`ws://127.0.0.1:${team.member.port}/v1/socket?token=${team.member.token}`);
  socket.on('message', (data: Buffer) => {
    const frame = JSON.parse(data.toString()) as { readonly result?: RecordPage; readonly error?: object };
    if (frame.result ?? frame.error) socket.emit(frame.result ? 'page' : 'error', frame.result ?? frame.error);
  });
  await once(socket, 'open');
  const readAll = async (): Promise<void> => {
    let count = 0;
    let after: string | undefined;
    do {
      const params = { bucket: 'stock', after, limit: after === undefined ? 100 : 1_000 };
      socket.send(JSON.stringify({ id: count, call: 'rows', params }));
      const [page] = (await once(socket, 'page')) as [RecordPage];
      count += page.rows.length;
      after = page.next;
    } while (after !== undefined);
    assert.equal(count, team.rows);
  };
  const first = await timed(team, readAll, 1);
  const again: number[] = [];
  while (again.length < TURNS) again.push(await timed(team, readAll, 1));
  socket.close();
  return { first, again: median(again) };
}

async function runQueries(team: Team): Promise<readonly Cells[]> {
  const { rows, member } = team;
  const sqlite = new DatabaseSync(':memory:');
  sqlite.exec('CREATE TABLE stock (key TEXT PRIMARY KEY, value TEXT) WITHOUT ROWID');
  const insert = sqlite.prepare('INSERT INTO stock VALUES (?, ?)');
  for (let at = 0; at < rows; at += 1) {
    const { key, value } = putOf(at, rows);
    insert.run(key, value);
  }
  const scan = sqlite.prepare(
    "SELECT * FROM stock WHERE json_extract(value, '$.stock') < json_extract(value, '$.minimum') ORDER BY key LIMIT 100",
  );
  const self = { rows, cpuMs: () => (process.threadCpuUsage().user + process.threadCpuUsage().system) / 1_000 };
  const query = async (params: Record<string, string>): Promise<readonly string[]> => {
    const page = (await ask(member, 'GET', `/records?${new URLSearchParams(params).toString()}`)) as QueryPage;
    assert.deepEqual([page.records.length > 0, page.warnings], [true, []]);
    return page.records.map(({ key }) => key);
  };
  assert.deepEqual(
    await query(QUERIES.filter),
    scan.all().map(({ key }) => key),
  );
  const lines: Cells[] = [];
  for (const [name, params] of Object.entries(QUERIES)) {
    const [own, other]: [number[], number[]] = [[], []];
    while (own.length < TURNS) {
      own.push(await timed(team, () => query(params)));
      if (name === 'filter') other.push(await timed(self, () => scan.all()));
    }
    lines.push(...rowsOf(`a ${name}`, median(own), other.length > 0 ? ['SQLite', median(other)] : undefined));
  }
  sqlite.close();
  let added = rows;
  const writeAndFilter = async (): Promise<void> => {
    await ask(member, 'POST', '/batch', { puts: [putOf((added += 1), rows)] });
    await query(QUERIES.filter);
  };
  lines.push(...rowsOf('a write, then the filter', await timed(team, writeAndFilter, TURNS)));
  return lines;
}

/** Returns the mean processor time of `work`, in ms. */
async function timed(
  { rows, cpuMs }: Omit<Team, 'member'>,
  work: () => unknown,
  times = Math.ceil(TURN_ROWS / rows),
): Promise<number> {
  const before = cpuMs();
  for (let done = 0; done < times; done += 1) await work();
  return (cpuMs() - before) / times;
}

function rowsOf(what: string, ms: number, other?: readonly [name: string, ms: number]): readonly Cells[] {
  if (other === undefined) return [[what, figure(ms), '']];
  const [name, otherMs] = other;
  return [
    [what, figure(ms), figure(ms / otherMs, 2)],
    [`the same in ${name}`, figure(otherMs), ''],
  ];
}

/** Fifty rows are below their minimum. They do not fill a page, so the filter reads every row. */
function putOf(at: number, rows: number): Record<'key' | 'value' | 'contentType', string> {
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
