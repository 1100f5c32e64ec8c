/**
 * `npm run bench -- sync`: total CPU time of all members. Each measurement lasts until all members are idle, so it
 * includes search indexing. Other load changes wall time, but hardly CPU time.
 *
 *     imports   20,000 rows into a new team of three, as a CSV table and as JSON Lines; medians of several rounds
 *     syncs     importing 100,000 records, catching up a device that missed 10,000 changes, filling a new device
 *
 *     npm run bench -- sync [imports|syncs] [--rows 20000] [--rounds 5] [--format csv|jsonl]
 *                        [--records 100000] [--changes 10000] [--launcher main/ringleaf.js of another checkout]
 */
import { readFileSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { LAUNCHER, type RunningMember, startMember, startTeam, until } from '../cluster/harness/member-harness.ts';
import { cpuMicros, untilQuiet } from './processes.ts';

const MEBIBYTE = 1024 * 1024;
const BUCKET = 'customers';
const WORDS =
  'order delivery north invoice harbour blue garden winter paper window tariff march copper bread signal river'.split(
    ' ',
  );
const LINES_AT_ONCE = 10_000;
const CHANGES_AT_ONCE = 16;

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    rows: { type: 'string', default: '20000' },
    rounds: { type: 'string', default: '5' },
    format: { type: 'string', multiple: true, default: ['csv', 'jsonl'] },
    records: { type: 'string', default: '100000' },
    changes: { type: 'string', default: '10000' },
    launcher: { type: 'string', default: LAUNCHER },
  },
});
const [records, changes] = [Number(options.records), Number(options.changes)];
const members: RunningMember[] = [];
if (!positionals.includes('syncs')) await imports(Number(options.rows), Number(options.rounds));
if (!positionals.includes('imports')) await inNewTeam(syncs);

/** The formats alternate, so that a change of the machine's load affects both. */
async function imports(rows: number, rounds: number): Promise<void> {
  const results = new Map(options.format.map((format): [string, Usage[]] => [format, []]));
  for (let round = 0; round < rounds; round += 1)
    for (const [format, usages] of results)
      await inNewTeam(async (here) => {
        usages.push(await usageOf(() => (format === 'csv' ? importTable : importLines)(here, rows)));
      });
  printHeading(`${rows} rows, median of ${rounds}`);
  for (const [format, usages] of results) {
    const sorted = usages.toSorted((a, b) => a.micros - b.micros);
    const median = sorted[Math.floor(rounds / 2)];
    if (median === undefined) continue;
    print(`import as ${format}`, rows, median);
    console.log(`  all rounds: ${sorted.map(({ micros }) => seconds(micros)).join(', ')}`);
  }
}

async function syncs(here: RunningMember, dir: string): Promise<void> {
  const laptop = members.at(-1) ?? here;
  printHeading(`${records} records, ${changes} changes`);
  await measure('import into a team of three', records, () => importLines(here, records));

  await laptop.stop();
  members.pop();
  await changeAll(here);
  await untilQuiet(pids);
  const back = await start(laptop.dataDir, 'm3', []);
  await measure('return to the changes', changes, () =>
    until('the laptop has all changes', async () => {
      const { hints } = (await here.ask('GET', '/v1/status')).json();
      return (hints[laptop.memberId] ?? 0) === 0 && (await valueAt(back, changes - 1)).includes('changed');
    }),
  );

  const { invite } = (await here.ask('POST', '/v1/invites')).json();
  const newcomer = await start(join(dir, 'm4'), 'm4', ['--join', invite]);
  await measure('first sync of a new device', records, () =>
    until('the new device has everything', async () => (await keysOf(newcomer)) === records),
  );
}

async function inNewTeam(work: (here: RunningMember, dir: string) => Promise<void>): Promise<void> {
  const dir = await mkdtemp(join(tmpdir(), 'ringleaf-bench-sync-'));
  try {
    members.push(...(await startTeam(dir, 3, 'Bench', () => [], options.launcher)));
    const [here] = members;
    if (here === undefined) throw new Error('three members are needed');
    await mustBe(200, here.ask('PUT', `/v1/buckets/${BUCKET}`, { body: JSON.stringify({ n: 'all' }) }));
    // The index otherwise opens ten seconds after the start, when a short import may be over.
    for (const member of members) await mustBe(200, member.ask('GET', '/v1/search?q=order'));
    await untilQuiet(pids);
    await work(here, dir);
  } finally {
    await Promise.all(members.splice(0).map((member) => member.stop()));
    await rm(dir, { recursive: true, force: true });
  }
}

async function importLines(member: RunningMember, count: number): Promise<void> {
  for (let from = 0; from < count; from += LINES_AT_ONCE) {
    const to = Math.min(count, from + LINES_AT_ONCE);
    const answer = await mustBe(200, member.ask('POST', '/v1/import', { body: linesFrom(from, to) }));
    if (answer.json().written !== to - from) throw new Error(answer.text.slice(0, 1_000));
  }
}

async function importTable(member: RunningMember, count: number): Promise<void> {
  const head = ['key', ...Object.keys(fieldsAt(0))];
  const rows = Array.from({ length: count }, (_, index) => [keyAt(index), ...Object.values(fieldsAt(index))]);
  const answer = await mustBe(
    200,
    member.ask('POST', `/v1/buckets/${BUCKET}/import?key=key`, {
      headers: { 'content-type': 'text/csv' },
      body: [head, ...rows].map((cells) => `${cells.join(',')}\n`).join(''),
    }),
  );
  if (answer.json().written !== count) throw new Error(answer.text.slice(0, 1_000));
}

async function start(dataDir: string, machine: string, args: readonly string[]): Promise<RunningMember> {
  const member = await startMember(dataDir, machine, args, options.launcher);
  members.push(member);
  return member;
}

interface Usage {
  readonly micros: number;
  /** Each member's own memory afterwards. */
  readonly mebibytes: readonly number[];
}

async function measure(what: string, count: number, work: () => Promise<void>): Promise<void> {
  print(what, count, await usageOf(work));
}

async function usageOf(work: () => Promise<void>): Promise<Usage> {
  const before = usedMicros();
  await work();
  await untilQuiet(pids);
  return { micros: usedMicros() - before, mebibytes: pids().map((pid) => Math.round(ownBytes(pid) / MEBIBYTE)) };
}

function printHeading(title: string): void {
  console.log(`${title.padEnd(36)}processor s     µs each   own memory, MiB`);
}

function print(what: string, count: number, { micros, mebibytes }: Usage): void {
  console.log(
    `${what.padEnd(32)}${seconds(micros).padStart(15)}${(micros / count).toFixed(0).padStart(12)}   ${mebibytes.join(', ')}`,
  );
}

function seconds(micros: number): string {
  return (micros / 1_000_000).toFixed(1);
}

function usedMicros(): number {
  return cpuMicros(pids());
}

function pids(): readonly number[] {
  return members.flatMap(({ child }) => child.pid ?? []);
}

/** Anonymous resident memory, which excludes LevelDB's memory-mapped tables. */
function ownBytes(pid: number): number {
  return Number(/^RssAnon:\s+(\d+)/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1] ?? 0) * 1_024;
}

async function mustBe(status: number, asked: ReturnType<RunningMember['ask']>): ReturnType<RunningMember['ask']> {
  const answer = await asked;
  if (answer.status !== status) throw new Error(`${answer.status}: ${answer.text.slice(0, 1_000)}`);
  return answer;
}

function keyAt(index: number): string {
  return `customer-${String(index).padStart(7, '0')}`;
}

function recordAt(index: number, note?: string): string {
  return JSON.stringify(fieldsAt(index, note));
}

function fieldsAt(index: number, note = 'as imported'): Readonly<Record<string, string>> {
  const word = (nth: number): string => WORDS[(index * 7 + nth * nth * 3) % WORDS.length] ?? '';
  const fields = Array.from({ length: 6 }, (_, nth) => [
    `field${nth}`,
    `${word(nth)} ${word(nth + 5)} ${index * (nth + 1)}`,
  ]);
  return { name: `${word(1)} ${word(2)} ${index}`, note, ...Object.fromEntries(fields) };
}

function linesFrom(from: number, to: number): string {
  return Array.from(
    { length: to - from },
    (_, at) =>
      `${JSON.stringify({ bucket: BUCKET, key: keyAt(from + at), value: recordAt(from + at), contentType: 'application/json' })}\n`,
  ).join('');
}

async function valueAt(member: RunningMember, index: number): Promise<string> {
  return (await member.ask('GET', `/v1/buckets/${BUCKET}/keys/${keyAt(index)}?r=1`)).text;
}

async function keysOf(member: RunningMember): Promise<number> {
  return (await member.ask('GET', '/v1/status')).json().counts.keys;
}

/** Changes records by read-modify-write, as a user would. */
async function changeAll(member: RunningMember): Promise<void> {
  let next = 0;
  const lane = async (): Promise<void> => {
    while (next < changes) {
      const index = next;
      next += 1;
      const path = `/v1/buckets/${BUCKET}/keys/${keyAt(index)}`;
      const { headers } = await mustBe(200, member.ask('GET', path));
      const context = headers['x-causal-context'];
      await mustBe(
        200,
        member.ask('PUT', path, {
          headers: { 'x-causal-context': String(context), 'content-type': 'application/json' },
          body: recordAt(index, 'changed since'),
        }),
      );
    }
  };
  await Promise.all(Array.from({ length: CHANGES_AT_ONCE }, lane));
}
