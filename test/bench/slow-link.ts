/**
 * `npm run bench -- slow-link`: measures two wired members and a laptop on a slow link, while a file goes to the laptop
 * and while one comes from it. The benchmark makes its own network namespaces. test/bench/README.md has the method.
 *
 *     --mb 20                  the file's size, in millions of bytes
 *     --directions to,from     one of them, or both
 *     --kbit 2000              the link's rate
 *     --delay 50               its delay in ms, each way
 *     --jitter 0               the largest random addition to the delay, in ms
 *     --loss 0                 the percentage of lost packets
 *     --queue 100              the link's queue, in ms
 *     --relay                  one desk reaches the laptop only through the other
 *     --launcher FILE          the `dist/main/cli.js` of another build
 *     --laptop-launcher FILE   likewise, for the laptop alone
 */
import { spawnSync } from 'node:child_process';
import { join, resolve } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import type { SeatedMember } from '../cluster/harness/member-harness.ts';
import type { LinkShape } from '../cluster/harness/shaped-wire.ts';
import { openOffice, watchTransfer, writeNote } from '../cluster/harness/slow-office.ts';
import { checkNamespaces, namespacePrefix } from '../provide/namespaces.ts';
import { median, quantile } from './ratios.ts';
import { figure, printTable } from './results.ts';

const DIRECTIONS = ['to', 'from'] as const;
const QUIET_NOTES = 60;
const NOTE_PAUSE_MS = 250;
const FAST_UPLOADS = 3;
/** The payload of a full TCP packet, over its Ethernet frame. */
const PAYLOAD_SHARE = 1_448 / 1_514;

const { values: options } = parseArgs({
  options: {
    mb: { type: 'string', default: '20' },
    directions: { type: 'string', default: DIRECTIONS.join(',') },
    kbit: { type: 'string', default: '2000' },
    delay: { type: 'string', default: '50' },
    jitter: { type: 'string', default: '0' },
    loss: { type: 'string', default: '0' },
    queue: { type: 'string', default: '100' },
    relay: { type: 'boolean', default: false },
    launcher: { type: 'string' },
    'laptop-launcher': { type: 'string' },
    // Set by the benchmark, when it restarts itself with the right to make namespaces.
    inside: { type: 'boolean', default: false },
  },
});
const directions = DIRECTIONS.filter((direction) => options.directions.split(',').includes(direction));
if (directions.length !== options.directions.split(',').length) throw new Error('--directions takes to, from or both');
const fileBytes = Math.round(Number(options.mb) * 1e6);
const shape: LinkShape = {
  kbitPerSecond: Number(options.kbit),
  delayMs: Number(options.delay),
  jitterMs: Number(options.jitter),
  loss: Number(options.loss) / 100,
  queueMs: Number(options.queue),
};
if (![fileBytes, ...Object.values(shape)].every((figure) => figure >= 0)) throw new Error('A figure is not a number.');
const deskLauncher = resolve(options.launcher ?? join(import.meta.dirname, '../../dist/main/cli.js'));
const laptopLauncher = resolve(options['laptop-launcher'] ?? deskLauncher);

type Row = readonly [label: string, figure: string, target: string];

interface Column {
  readonly rows: readonly Row[];
  readonly laptopP95Ms: number;
  readonly share: number;
}

if (options.inside) await report();
else await restartInside();

async function restartInside(): Promise<void> {
  checkNamespaces();
  if (options.launcher === undefined) await (await import('../../main/scripts/build.ts')).build({ only: ['main'] });
  const [command = '', ...args] = [...namespacePrefix(), ...process.argv, '--inside'];
  process.exitCode = spawnSync(command, args, { stdio: 'inherit' }).status ?? 1;
}

async function report(): Promise<void> {
  const columns: Column[] = [];
  for (const direction of directions) {
    console.error(`Measuring a file ${direction} the laptop…`);
    columns.push(await measure(direction));
  }
  const head = [`a file of ${options.mb} MB`, ...directions.map((direction) => `${direction} the laptop`), 'target'];
  const rows = (columns[0]?.rows ?? []).map(([label, , target], index) => [
    label,
    ...columns.map((column) => column.rows[index]?.[1] ?? ''),
    target,
  ]);
  // The README has the worse of the two directions.
  const p95Ms = Math.max(...columns.map(({ laptopP95Ms }) => laptopP95Ms));
  const share = Math.min(...columns.map((column) => column.share));
  printTable(
    'slow-link',
    [head, ...rows],
    [
      [
        `saving a note while a file crosses a link of ${shape.kbitPerSecond / 1_000} Mbit/s`,
        `p95 ${figure(p95Ms)} ms; the file gets ${figure(100 * share)} % of the link`,
      ],
    ],
  );
  console.log('For a file on loopback, run: npm run bench -- files --alone --phases new');
}

async function measure(direction: (typeof DIRECTIONS)[number]): Promise<Column> {
  const office = await openOffice({ isRelayed: options.relay, deskLauncher, laptopLauncher });
  const interrupted = (): void => void office.close().finally(() => process.exit(1));
  process.once('SIGINT', interrupted).once('SIGTERM', interrupted);
  try {
    const { desk, laptop, lab } = office;
    const fastUploadsMs: number[] = [];
    for (let run = 0; run < FAST_UPLOADS; run += 1)
      fastUploadsMs.push((await watchTransfer(office, desk, fileBytes)).uploadMs);
    await office.slowDown(shape);
    const [deskQuietMs, laptopQuietMs] = await Promise.all([quietP95(desk), quietP95(laptop)]);
    const before = lab.traffic('laptop');
    const transfer = await watchTransfer(office, direction === 'to' ? desk : laptop, fileBytes);
    const after = lab.traffic('laptop');
    const [received, sent] = [after.received - before.received, after.sent - before.sent];
    // The laptop sends one copy to each desk, except for the parts that the desks give each other.
    const usefulBytes = direction === 'to' ? fileBytes : Math.min(2 * fileBytes, sent * PAYLOAD_SHARE);
    const share = (usefulBytes * 8) / shape.kbitPerSecond / transfer.everywhereMs;
    const laptopP95Ms = p95(transfer.laptopNotesMs);
    const rows: Row[] = [
      ['new note at a desk, p95: with and without the file', ratio(p95(transfer.deskNotesMs), deskQuietMs), '1.5 ×'],
      [
        "a desk's upload: with and without the slow link",
        direction === 'to' ? ratio(transfer.uploadMs, median(fastUploadsMs)) : '–',
        '2 ×',
      ],
      ['new note on the laptop, p95: with and without the file', pair(laptopP95Ms, laptopQuietMs), '600 ms'],
      ['samples with a suspected member', `${transfer.suspected} of ${transfer.samples}`, '0'],
      ["resets of the laptop's connections", String(transfer.resets), '0'],
      ["the file's share of the link's rate", `${(100 * share).toFixed(0)} %`, '80 %'],
      ['until every member has the file', `${(transfer.everywhereMs / 1_000).toFixed(0)} s`, ''],
      ['the laptop received and sent', `${(received / 1e6).toFixed(1)}, ${(sent / 1e6).toFixed(1)} MB`, ''],
    ];
    return { rows, laptopP95Ms, share };
  } finally {
    process.off('SIGINT', interrupted).off('SIGTERM', interrupted);
    await office.close();
  }
}

async function quietP95(member: SeatedMember): Promise<number> {
  const tookMs: number[] = [];
  for (let note = 0; note < QUIET_NOTES; note += 1) {
    tookMs.push((await writeNote(member)) ?? Infinity);
    await delay(NOTE_PAUSE_MS);
  }
  return p95(tookMs);
}

function p95(values: readonly number[]): number {
  return quantile(values, 0.95);
}

function pair(ms: number, baselineMs: number): string {
  return `${ms.toFixed(0)}, ${baselineMs.toFixed(0)} ms`;
}

function ratio(ms: number, baselineMs: number): string {
  return `${pair(ms, baselineMs)}: ${(ms / baselineMs).toFixed(1)} ×`;
}
