import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { combineRuns } from '../../bench/repeats.ts';
import { drawChart } from '../../bench/report/chart.ts';
import { CHART_FILE, mergeResult, PAGES, readResults, withResults } from '../../bench/report/pages.ts';
import { RUNS, tablesOf } from '../../bench/report/runs.ts';
import { TABLES_FILE } from '../../bench/results.ts';
import { pageAt, pages, ROOT } from './documents.ts';

const RUNNER = join(ROOT, 'test/bench/run.ts');
const bench = (...args: readonly string[]) => spawnSync(process.execPath, [RUNNER, ...args], { encoding: 'utf8' });
const captures = (text: string, pattern: RegExp): string[] => [...text.matchAll(pattern)].map(([, one = '']) => one);

test('the list has every benchmark that a page names', () => {
  const listed = captures(bench('--list').stdout, /^ {2}([\w-]+) /gm);
  const named = pages.flatMap(({ text }) => captures(text, /npm run bench -- ([a-z][a-z-]*)/g));
  assert.ok(named.length > 20);
  assert.deepEqual(
    named.filter((name) => !listed.includes(name)),
    [],
  );
  const scripts = captures(readFileSync(RUNNER, 'utf8'), /'([\w-]+\.ts)'/g);
  assert.equal(scripts.filter((script) => existsSync(join(ROOT, 'test/bench', script))).length, listed.length);
});

test('an unknown benchmark is an error that lists the names', () => {
  const { status, stderr } = bench('speed');
  assert.equal(status, 1);
  assert.match(stderr, /no benchmark "speed"[^]*\n {2}requests /);
});

test('the page has a block for each table of the report, and names the command of each long run', () => {
  const { text } = pageAt('docs/benchmarks.md');
  const tables = RUNS.flatMap(tablesOf).toSorted();
  assert.deepEqual(captures(text, /<!-- generated: (.*) -->/g).toSorted(), [...tables, 'machine'].toSorted());
  assert.deepEqual([...readResults().keys()].toSorted(), tables);
  assert.deepEqual(
    captures(text, /npm run bench -- report ([a-z-]+)/g).toSorted(),
    RUNS.flatMap(({ name, kind }) => (kind === 'short' ? [] : name)).toSorted(),
  );
});

test('the pages show the saved results', () => {
  for (const { text } of PAGES.map(pageAt)) assert.equal(withResults(text, readResults()), text);
  assert.equal(readFileSync(CHART_FILE, 'utf8'), drawChart(readResults().get('faults')!.chart!));
});

test('a cell holds at most one number and its range, without its unit', () => {
  const cells = [...readResults().values()].flatMap(({ rows: [head = [], ...body] }) =>
    body.flatMap((row) => row.filter((_, at) => at > 0 && head[at] !== 'through')),
  );
  assert.deepEqual(
    cells.filter((cell) => !/^(?:-?[\d,]+(?:\.\d+)?(?: \([\d,.]+–[\d,.]+\))?|\D*)$/.test(cell)),
    [],
  );
});

test('the pages label a result from another machine, but no counts', () => {
  const measuredOn = (machineOf: (name: string) => string): readonly string[] => {
    const results = new Map(readResults());
    for (const [name, result] of results)
      if (result.machine !== undefined) results.set(name, { ...result, machine: machineOf(name) });
    const lines = PAGES.flatMap((page) => withResults(pageAt(page).text, results).split('\n'));
    return lines.filter((line) => /Measured on|\| (?:desk|laptop) \||bare WebSocket relay/.test(line));
  };
  assert.match(measuredOn(() => 'desk').join('\n'), /^\| 1 \| desk \|\n\| through a bare .*$/);
  const labelled = measuredOn((name) => (name === 'typing' ? 'laptop' : 'desk'));
  assert.match(
    labelled.join('\n'),
    /^\| 1 \| desk \|\n\| 2 \| laptop \|\n\| through a bare .*\n\| \*\*Measured on machine 2\*\* .*$/,
  );
});

test('a repeated workload replaces its own rows', () => {
  const head = ['requests', 'through', 'ratio to etcd'];
  const rowsOf = (line: string, ratio: string) => [
    [line, 'HTTP', ratio],
    [line, 'etcd', ''],
  ];
  const rows = [head, ...rowsOf('puts', '0.27'), ...rowsOf('gets', '0.10'), ...rowsOf('batches', '2.00')];
  const saved = { name: 'peers', machine: 'desk', rows };
  const added = { ...saved, rows: [head, ...rowsOf('gets', '10.00')], isPartial: true } as const;
  assert.deepEqual(mergeResult(saved, added), { ...saved, rows: rows.with(3, ['gets', 'HTTP', '10.00']) });
  assert.deepEqual(mergeResult({ ...saved, machine: 'laptop' }, added).rows, added.rows);
  assert.deepEqual(mergeResult({ ...saved, rows: rows.with(0, ['other columns']) }, added).rows, added.rows);
});

test('runs combine to their median and range', () => {
  const runs = [
    ['put', '900', '1.01', '0', ''],
    ['put', '12,000', '0.62', '0', ''],
    ['put', '1,000', '0.70', '0', ''],
  ];
  assert.deepEqual(combineRuns(runs.map((row) => [row])), [['put', '1,000 (900–12,000)', '0.70 (0.62–1.01)', '0', '']]);
});

// @tier ci, portable
test('a missing peer is named with its installation, and the report refuses to run without it', () => {
  const env = { ...process.env, PATH: '', [TABLES_FILE]: 'unused' };
  const { status, stderr } = spawnSync(process.execPath, [RUNNER, 'faults'], { encoding: 'utf8', env });
  assert.equal(status, 1);
  assert.match(stderr, /couchdb is not installed. To install it: micromamba/);
});
