// @tier ci
/** Queries over HTTP, in the client and on the command line, and their agreement with the window and with exports. */
import '../../unit/renderer/svelte-modules.ts';
import assert from 'node:assert/strict';
import { Readable } from 'node:stream';
import { after, before, test } from 'node:test';
import { connect } from '../../../main/client/index.ts';
import type { Api, QueryPage, SavedView, ViewFilter } from '../../../main/contract/index.ts';
import { nameResolver } from '../../../main/shared/people/names.ts';
import { providePeople } from '../../../renderer/client/people.ts';
import { TIMEOUT } from '../../patience.ts';
import { SeededRandom } from '../../sim/world/random.ts';
import { execCommand } from '../harness/commands.ts';
import { startLocalMember } from '../harness/local-members.ts';
import { LAUNCHER, removeDir, soon, temporaryDir, type ServingMember } from '../harness/member-harness.ts';
import { openSocketApi } from '../harness/socket-api.ts';
import { connectAssistant } from './assistant.ts';

const { RecordTable } = await import('../../../renderer/workspace/table/record-table.svelte.ts');
const { TableViews } = await import('../../../renderer/workspace/table/views/table-views.svelte.ts');
const { UndoStack } = await import('../../../renderer/context/undo/undo-stack.svelte.ts');

const random = new SeededRandom(Number(process.env['TEST_SEED'] ?? 1), 'queries');
const ROWS = 140;
const VIEWS = 30;
const COLUMNS = [
  { field: 'title', label: 'Title', kind: 'text', role: 'title' },
  { field: 'stock', label: 'Stock', kind: 'number' },
  { field: 'min', label: 'Minimum, at least', kind: 'number' },
  { field: 'price', label: 'Price', kind: 'money', currency: 'EUR' },
  { field: 'due', label: 'Due', kind: 'date' },
  { field: 'done', label: 'Done', kind: 'boolean' },
  { field: 'state', label: 'State', kind: 'choice', choices: ['Open', 'Busy'] },
  { field: 'who', label: 'Who', kind: 'person' },
  { field: 'from', label: 'From', kind: 'link', folder: 'Suppliers' },
  { field: 'worth', label: 'Worth', kind: 'formula', formula: 'stock * price' },
  { field: 'share', label: 'Share', kind: 'formula', formula: 'min / stock' },
  { field: 'days', label: 'Days', kind: 'formula', formula: '[from].[days]' },
  { field: 'gone', label: 'Gone', kind: 'text', deleted: true },
] as const;
const FILTERS: readonly ViewFilter[] = [
  { field: 'stock', kind: 'numbers', from: 2, to: null },
  { field: 'worth', kind: 'numbers', from: null, to: 40 },
  { field: 'days', kind: 'numbers', from: 2, to: 9 },
  { field: 'cost', kind: 'numbers', from: 5, to: 2_000 },
  { field: 'due', kind: 'days', from: '2026-03-01', to: '' },
  { field: 'done', kind: 'values', values: ['false'] },
  { field: 'state', kind: 'values', values: ['Open', ''] },
  { field: 'who', kind: 'values', values: ['@me', 'Ben'] },
  { field: 'from', kind: 'values', values: ['Zeta', 'Ölwerk'] },
  { field: 'mixed', kind: 'values', values: ['7', 'x', ''] },
];
const SEARCHES = ['bolt', 'ol', 'zeta', 'ada', '€', 'wahser', 'nothing like it'];
const SORTED = ['', 'mixed', 'cost', 'absent', ...COLUMNS.map(({ field }) => field)];

let dir: string;
let member: ServingMember;
let api: Api;
let closeSocket: () => void;
let views: readonly SavedView[];

const query = (params: Record<string, string>) =>
  member.ask('GET', `/v1/buckets/Stock/records?${new URLSearchParams(params).toString()}`);
const csvKeys = (csv: string): readonly string[] =>
  csv
    .split('\r\n')
    .slice(1, -1)
    .map((line) => line.split(',')[0] ?? '');
const run = (...args: string[]) => execCommand(member.dataDir, args);

function put(bucket: string, records: readonly (readonly [string, object])[]) {
  const puts = records.map(([key, values]) => ({
    key,
    value: JSON.stringify(values),
    contentType: 'application/json',
  }));
  return api.batch({ bucket, puts });
}

function randomRecord(links: readonly unknown[]): object {
  const values = {
    title: random.pick(['Bolt 2', 'Bolt 10', 'bolt 2', 'Washer', 'Öl', 'Zinc', '']),
    stock: random.pick([0, 1, 2, 3, 10, 'many']),
    min: random.between(0, 4),
    price: random.pick([0.5, 12, 1_999.99]),
    due: random.pick(['2026-01-31', '2026-03-01', '2026-03-01T08:30', '2027-12-24', 'soon']),
    done: random.chance(0.5),
    state: random.pick(['Open', 'Busy', 'New', 'other']),
    who: random.pick(['Ada', 'ada l', 'Ben', 'Cy']),
    from: random.pick(links),
    cost: random.pick(['9,50 €', '1.516,17 €', '2,00 €']),
    mixed: random.pick([7, 'x', true, null, '2026-05-05', [1], { a: 1 }]),
    gone: 'x',
  };
  return Object.fromEntries(Object.entries(values).filter(() => random.chance(0.9)));
}

function randomView(at: number): SavedView {
  return {
    id: `v${at}`,
    name: `View ${at}`,
    layout: 'table',
    ...(at % 2 === 0 && { rowOrder: 'manual' }),
    filters: FILTERS.filter(() => random.chance(0.15)),
    ...(random.chance(0.4) && { search: random.pick(SEARCHES) }),
    ...(random.chance(0.8) && { sort: { field: random.pick(SORTED), descending: random.chance(0.5) } }),
    ...(random.chance(0.3) && { groupBy: random.pick(['state', 'who', 'from', 'stock']) }),
  };
}

before(async () => {
  dir = await temporaryDir();
  member = await startLocalMember(dir, 'queries', [
    '--create-team',
    'Queries',
    '--partitions',
    '16',
    '--person',
    'Ada',
  ]);
  ({ api, close: closeSocket } = await openSocketApi(member));
  const { people, me } = await api.mergePeople({ from: 'Ada L', to: 'Ada' });
  providePeople({ resolve: nameResolver(people), me });
  await api.setColumns({ bucket: 'Suppliers', columns: [{ field: 'n', label: 'N', kind: 'text', role: 'title' }] });
  await put(
    'Suppliers',
    Object.entries({ a: { n: 'Zeta', days: 3 }, Ölwerk: { days: 9 }, z: { n: 'Alpha', days: 1 } }),
  );
  const { ids } = await api.recordIds({ bucket: 'Suppliers', keys: ['a', 'Ölwerk', 'z'] });
  await api.setColumns({ bucket: 'Stock', columns: COLUMNS });
  await put(
    'Stock',
    Array.from({ length: ROWS }, (_, at) => [`Part ${at}`, randomRecord([...ids, 'no link'])]),
  );
  await api.appendRows({ bucket: 'Stock', keys: ['Part 7', 'Part 3', 'Part 5'] });
  await api.put({ bucket: 'Stock', key: 'Note', value: 'bolt', encoding: 'utf8', contentType: 'text/markdown' });
  const renamed = await member.ask('POST', '/v1/buckets/Stock/choice-renames', {
    body: JSON.stringify({ field: 'state', renames: [{ from: 'Open', to: 'New' }] }),
  });
  assert.equal(renamed.status, 200, renamed.text);
  views = Array.from({ length: VIEWS }, (_, at) => randomView(at));
  const narrow = { id: 'narrow', name: 'Narrow', layout: 'table', fields: ['price', 'stock', 'cost'] } as const;
  await api.setViews({ bucket: 'Stock', views: [...views, narrow] });
}, TIMEOUT);

after(async () => {
  providePeople({ resolve: (name) => name, me: null });
  closeSocket();
  await member.kill();
  await removeDir(dir);
});

test('random views have the same rows in the window, over HTTP and in an export', TIMEOUT, async (t) => {
  const ignore = () => () => undefined;
  const table = new RecordTable({ client: api, clock: { nowMs: 0 }, onEvent: ignore, onReconnect: ignore }, 'Stock');
  t.after(() => table.close());
  const opened = new TableViews(
    table,
    { settings: {}, saveOpenView: ignore, saveSortOrder: ignore },
    ignore,
    new UndoStack(ignore),
  );
  await soon(async () => assert.deepEqual([table.loading, table.rows.length], [false, ROWS]));
  await table.links.settled(() => table.rows.map((row) => table.allColumns.map(({ textOf }) => textOf(row))));
  const sizes = new Set<number>();
  for (const view of views) {
    opened.show(view.id);
    const shown = table.shown.map(({ key }) => key);
    const queried: string[] = [];
    for (let after: string | undefined = ''; after !== undefined && queried.length <= ROWS;) {
      const page = (await query({ view: view.name, limit: '60', after })).json() as QueryPage;
      queried.push(...page.records.map(({ key }) => key));
      after = page.next;
    }
    assert.deepEqual(queried, shown, JSON.stringify(view));
    const exported = await member.ask('GET', `/v1/buckets/Stock/export?view=${view.id}`);
    assert.deepEqual(csvKeys(exported.text), shown, JSON.stringify(view));
    sizes.add(shown.length);
  }
  assert.ok(sizes.size > 5, 'the views select different rows');
});

test('an export has the columns of its view, and only a spreadsheet takes a view', TIMEOUT, async () => {
  const { stdout } = await run('export', 'Stock', '--format', 'csv', '--view', 'narrow');
  assert.equal(stdout.split('\r\n')[0], '\uFEFFkey,Title,Price,Stock,cost');
  await assert.rejects(run('export', 'Stock', '--view', 'narrow'), /--view requires --format csv or xlsx/);
  for (const [search, message] of [
    ['format=zip&view=narrow', /only for csv and xlsx/],
    ['format=xlsx&view=Typo', /“Typo”/],
  ] as const) {
    const answer = await member.ask('GET', `/v1/buckets/Stock/export?${search}`);
    assert.equal(answer.status, 400);
    assert.match(answer.text, message);
  }
});

test('HTTP, the client and the command line agree', TIMEOUT, async (t) => {
  const where = '[Stock] < [Minimum, at least]';
  const page = (
    await query({ where, sort: '-[Minimum, at least], key', fields: 'stock', limit: '5' })
  ).json() as QueryPage;
  assert.equal(page.records.length, 5);
  const client = await connect({ url: member.url, token: member.token });
  t.after(() => client.close());
  const asked = { where, sort: ['-Minimum, at least', 'key'], fields: ['Stock'], limit: 5 };
  // Some rows have text for a number, so the formula drops them.
  await assert.rejects(client.bucket('Stock').query(asked).next(), { code: 'PARTIAL_RESULT' });
  const accepted = client.bucket('Stock').query({ ...asked, allowPartial: true });
  assert.deepEqual(await Readable.from(accepted).toArray(), page.records);
  const [bare] = await Readable.from(client.bucket('Stock').query({ fields: [], limit: 1 })).toArray();
  assert.deepEqual(bare?.values, {});
  const unsorted = await Readable.from(client.bucket('Stock').query({ sort: [], limit: 2 })).toArray();
  assert.deepEqual(unsorted, (await query({ limit: '2' })).json().records);
  const { stdout, stderr } = await run(
    'query',
    'Stock',
    '--where',
    where,
    '--sort',
    '-min',
    '--fields',
    'Stock',
    '--limit',
    '5',
    '--reachable',
  );
  const lines = stdout.split('\n').map((line) => line.split(/ {2,}/));
  assert.deepEqual(lines.slice(0, 6), [
    ['key', 'stock'],
    ...page.records.map(({ key, values }) => [key, JSON.stringify(values['stock']) ?? '-']),
  ]);
  assert.equal(lines.length, 7);
  assert.match(stderr, /more: --after=\S+/);
  await assert.rejects(Readable.from(client.bucket('Stock').query({ where: 'Typo' })).toArray(), {
    code: 'BAD_REQUEST',
  });
});

test('HTTP, the client, the command line and MCP report a doubtful filter', TIMEOUT, async (t) => {
  const [where, meant] = ['Done = "yes"', /Suggested formula: Done = TRUE/];
  assert.match((await query({ where })).text, meant);
  assert.match((await run('query', 'Stock', '--where', where)).stderr, meant);
  await assert.rejects(run('query', 'Stock', '--where', 'Done == “yes”'), { code: 1, stderr: meant });

  const client = await connect({ url: member.url, token: member.token });
  t.after(() => client.close());
  const { mock } = t.mock.method(process, 'emitWarning', () => undefined);
  await Readable.from(client.bucket('Stock').query({ where })).toArray();
  assert.match(mock.calls.map((call) => String(call.arguments[0])).join(), meant);

  const options = ['--bucket', 'Stock', '--data-dir', member.dataDir];
  const assistant = await connectAssistant([process.execPath, LAUNCHER, 'mcp', ...options]);
  t.after(() => assistant.client.close());
  assert.match((await assistant.attempt('query', { bucket: 'Stock', where })).text, meant);
});

test('an option that refuses a unit names the number to write', TIMEOUT, async () => {
  for (const [line, stderr] of [
    ['expiry Stock --after-s 30d', /For 30 days, write --after-s 2592000\n/],
    ['expiry Stock --after-s 1month', /Give the seconds without a unit\n/],
    ['invite --expires-in-s=1.5h', /write --expires-in-s 5400\n/],
    ['get Stock a --timeout-ms 5s', /write --timeout-ms 5000\n/],
    ['due --days 2w', /write --days 14\n/],
    ['local --bytes-max 2GB', /write --bytes-max 2000000000\n/],
  ] as const)
    await assert.rejects(run(...line.split(' ')), { code: 1, stderr }, line);
});
