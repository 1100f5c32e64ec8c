/**
 * `npm run bench -- screens [DIR] [--rows 200000] [--data-dir DIR]`: the first requests of every screen of the window,
 * on one built member with that many table rows, and with a tenth of them. `DIR` is another built checkout, which lists
 * the Trash of a copy of the same data. `--data-dir` keeps the filled folders, and reuses them later. Linux only.
 *
 * Targets for the Trash at 200,000 rows: 1.5 times its CPU time at 20,000, and 0.02 of that of release b5f3b76e.
 */
import assert from 'node:assert/strict';
import { on, once } from 'node:events';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { cp, readFile, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { WebSocket } from 'ws';
import type { TrashPage } from '../../main/contract/index.ts';
import { build } from '../../main/scripts/build.ts';
import { removeDir, startMember, temporaryDir, type RunningMember } from '../cluster/harness/member-harness.ts';
import { positive } from './peer-cli.ts';
import { untilQuiet } from './processes.ts';
import { median } from './ratios.ts';
import { type Cells, figure, printTable } from './results.ts';
import { fill, linkedIds, TRASH_ITEMS, untilIndexed } from './screens/fill.ts';
import { requestsOf, titleOf, TRASH, type Request } from './screens/requests.ts';

const REPEATS = 9;
/** A request is repeated at least once, and no more after it has taken this long in all. */
const REPEAT_MS_MAX = 2_000;
const TRASH_PAGES_MAX = 1_000;
const HERE = join(import.meta.dirname, '../..');

interface Cost {
  readonly cpuMs: number;
  readonly wallMs: number;
  readonly bytes: number;
}

interface Line extends Cost {
  readonly name: string;
  /** The title of the table's row that includes this request. */
  readonly title: string;
  /** The median CPU time of the repeats. */
  readonly againMs: number;
  readonly isTrash: boolean;
}

const { values: options, positionals } = parseArgs({
  options: { 'data-dir': { type: 'string' }, rows: { type: 'string', default: '200000' } },
  allowPositionals: true,
});
const [other] = positionals;
const manyRows = positive('rows', options.rows);
const SIZES = [Math.ceil(manyRows / 10), manyRows] as const;
const dir = options['data-dir'] ?? (await temporaryDir());
await build();
try {
  const [few, many] = [await measureHere(SIZES[0]), await measureHere(SIZES[1])];
  const before = other === undefined ? [] : [await measureOther(other, SIZES[0]), await measureOther(other, SIZES[1])];
  console.log(`Each group: at ${SIZES.map((rows) => figure(rows)).join(' rows, at ')} rows, ratio.`);
  const titles = ['first CPU ms', 'first wall ms', 'repeated CPU ms', 'answer bytes'];
  console.log(''.padEnd(48) + titles.map((title) => title.padStart(25)).join(''));
  for (const [at, line] of few.entries()) print(line, many[at]);
  print(before[0], before[1]);
  const [small, large] = [few, many].map((lines) => lines.find(({ isTrash }) => isTrash));
  compare('The Trash, beside the smaller table', large, small, 1.5);
  compare('The Trash, beside the other checkout', large, before[1], 0.02);
  printTable('screens', screenRows(few, many));
} finally {
  if (options['data-dir'] === undefined) await removeDir(dir);
}

async function withMember<T>(
  checkout: string,
  dataDir: string,
  use: (member: RunningMember) => Promise<T>,
): Promise<T> {
  const args = existsSync(dataDir) ? [] : ['--create-team', 'Bench', '--partitions', '64'];
  const member = await startMember(dataDir, 'bench', args, resolve(checkout, 'dist/main/cli.js'));
  try {
    return await use(member);
  } finally {
    await member.stop();
  }
}

async function measureHere(rows: number): Promise<readonly Line[]> {
  const dataDir = join(dir, String(rows));
  // This file is written last, so it also marks a filled folder.
  const idsFile = `${dataDir}.json`;
  if (!existsSync(idsFile)) {
    console.error(`Filling ${figure(rows)} rows…`);
    await removeDir(dataDir);
    const ids = await withMember(HERE, dataDir, (member) => fill(member, rows).then(() => linkedIds(member)));
    await writeFile(idsFile, JSON.stringify(ids));
  }
  const screens = requestsOf(JSON.parse(await readFile(idsFile, 'utf8')) as string[]);
  return withMember(HERE, dataDir, (member) => measure(member, screens));
}

/** Uses a copy, because a release that does not maintain the store's indexes invalidates them. */
async function measureOther(checkout: string, rows: number): Promise<Line | undefined> {
  const copy = join(dir, 'copy');
  try {
    await cp(join(dir, String(rows)), copy, { recursive: true });
    return (await withMember(checkout, copy, (member) => measure(member, { other: [TRASH] })))[0];
  } finally {
    await removeDir(copy);
  }
}

async function measure(member: RunningMember, screens: Record<string, readonly Request[]>): Promise<readonly Line[]> {
  const pid = member.child.pid ?? assert.fail('the member has no process');
  await untilIndexed(member);
  await untilQuiet(() => [pid]);
  const socket = new WebSocket(`ws://127.0.0.1:${member.port}/v1/socket?token=${member.token}`);
  await once(socket, 'open');
  const cost = async (request: Request): Promise<Cost> => {
    const [cpuBefore, began] = [threadTimes(pid), performance.now()];
    const bytes = request === TRASH ? await listTrash(socket) : (await call(socket, request[0], request[1])).bytes;
    const wallMs = performance.now() - began;
    const cpuMs = [...threadTimes(pid)].reduce((sum, [thread, ms]) => sum + ms - (cpuBefore.get(thread) ?? 0), 0);
    return { cpuMs, wallMs, bytes };
  };
  const lines: Line[] = [];
  for (const [screen, requests] of Object.entries(screens))
    for (const request of requests) {
      const first = await cost(request);
      const repeats: number[] = [];
      const endMs = performance.now() + REPEAT_MS_MAX - first.wallMs;
      do repeats.push((await cost(request)).cpuMs);
      while (repeats.length < REPEATS && performance.now() < endMs);
      const name = `${screen}: ${request[0]} ${Object.values(request[1]).filter(isShown).join(' ')}`;
      lines.push({
        ...first,
        name,
        title: titleOf(screen, request),
        againMs: median(repeats),
        isTrash: request === TRASH,
      });
    }
  socket.close();
  return lines;
}

function isShown(param: unknown): boolean {
  return typeof param === 'string' || typeof param === 'number';
}

/** The CPU time of each thread in ms. `/proc/<pid>/stat` counts only in steps of 10 ms. */
function threadTimes(pid: number): ReadonlyMap<string, number> {
  const times = new Map<string, number>();
  for (const thread of readdirSync(`/proc/${pid}/task`))
    try {
      times.set(thread, Number.parseInt(readFileSync(`/proc/${pid}/task/${thread}/schedstat`, 'utf8'), 10) / 1e6);
    } catch (error) {
      // The thread may have ended since it was listed.
      if (existsSync(`/proc/${pid}/task/${thread}`)) throw error;
    }
  return times;
}

/** Only one call is in flight, and events have no `id`. */
async function call(socket: WebSocket, name: string, params: object): Promise<{ result: unknown; bytes: number }> {
  const messages = on(socket, 'message', { close: ['close'] }) as AsyncIterable<[Buffer]>;
  socket.send(JSON.stringify({ id: 1, call: name, params }));
  for await (const [data] of messages) {
    const { id, result, error } = JSON.parse(String(data)) as { id?: number; result?: unknown; error?: unknown };
    assert.equal(error, undefined, `${name}: ${JSON.stringify(error)}`);
    if (id !== undefined) return { result, bytes: data.length };
  }
  throw new Error(`The member closed the connection during ${name}.`);
}

/** Follows all pages, as the window does. @returns The size of the answers. */
async function listTrash(socket: WebSocket): Promise<number> {
  const all = { items: 0, bytes: 0 };
  let after: string | undefined;
  for (let pages = 0; pages < TRASH_PAGES_MAX; pages += 1) {
    const { result, bytes } = await call(socket, TRASH[0], { ...TRASH[1], after });
    const page = result as TrashPage;
    all.items += page.items.length;
    all.bytes += bytes;
    after = page.next ?? undefined;
    if (after === undefined) break;
  }
  assert.equal(all.items, TRASH_ITEMS);
  return all.bytes;
}

function screenRows(few: readonly Line[], many: readonly Line[]): readonly Cells[] {
  const rows = [...new Set(few.map(({ title }) => title))].map((title) => {
    const sum = (lines: readonly Line[], field: keyof Cost): number =>
      lines.filter((line) => line.title === title).reduce((total, line) => total + line[field], 0);
    const [small, large] = [sum(few, 'cpuMs'), sum(many, 'cpuMs')];
    const cells = [small, large, large / small, sum(many, 'wallMs'), sum(many, 'bytes') / 1_000];
    return [title, ...cells.map((value) => figure(value, value < 10 ? 1 : 0))];
  });
  const [small, large] = SIZES.map((size) => figure(size));
  return [
    ['screen', `CPU ms at ${small} rows`, `at ${large}`, 'ratio', `elapsed ms at ${large}`, 'responses, kB'],
    ...rows,
  ];
}

function print(few: Line | undefined, many: Line | undefined): void {
  if (few === undefined || many === undefined) return;
  const groups = (['cpuMs', 'wallMs', 'againMs', 'bytes'] as const).map((field) => {
    const cells = [few, many].map((line) => line[field].toFixed(field === 'bytes' ? 0 : 1).padStart(9));
    return cells.join('') + `${(many[field] / few[field]).toFixed(1)}×`.padStart(7);
  });
  console.log(few.name.padEnd(48) + groups.join(''));
}

function compare(what: string, line: Line | undefined, base: Line | undefined, target: number): void {
  if (line === undefined || base === undefined) return;
  const [first, again] = [line.cpuMs / base.cpuMs, line.againMs / base.againMs].map((ratio) => ratio.toPrecision(2));
  console.log(`${what}: CPU time ${first} at first, ${again} repeated; target at most ${target}`);
}
