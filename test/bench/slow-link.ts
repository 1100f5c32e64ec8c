/**
 * `npm run bench -- slow-link`: measures two wired members and a laptop on a slow link, while a file goes to the laptop
 * and while one comes from it. The benchmark makes its own network namespaces. test/bench/README.md has the method.
 *
 *     --only file              only the large file; `copies`: only two photos, and a download among five members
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
import { build } from '../../main/scripts/build.ts';
import type { SeatedMember } from '../cluster/harness/member-harness.ts';
import type { LinkShape } from '../cluster/harness/shaped-wire.ts';
import { type Office, openOffice, upload, watchTransfer, writeNote } from '../cluster/harness/slow-office.ts';
import { checkNamespaces, namespacePrefix } from '../provide/namespaces.ts';
import { median, quantile } from './ratios.ts';
import { type Cells, figure, printTable } from './results.ts';

const DIRECTIONS = ['to', 'from'] as const;
const QUIET_NOTES = 60;
const NOTE_PAUSE_MS = 250;
const FAST_UPLOADS = 3;
const PHOTO_BYTES = 900_000;
const DOWNLOAD_BYTES = 4_000_000;
/** Traffic is counted this long after a transfer, which covers hinted handoff and a round of anti-entropy. */
const AFTERMATH_MS = 16_000;
/** The payload of a full TCP packet, over its Ethernet frame. */
const PAYLOAD_SHARE = 1_448 / 1_514;

const { values: options } = parseArgs({
  options: {
    only: { type: 'string' },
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
if (![undefined, 'file', 'copies'].includes(options.only)) throw new Error('--only takes file or copies');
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

type Column = readonly Row[];

if (options.inside) await report();
else await restartInside();

async function restartInside(): Promise<void> {
  checkNamespaces();
  if (options.launcher === undefined) await build({ only: ['main'] });
  const [command = '', ...args] = [...namespacePrefix(), ...process.argv, '--inside'];
  process.exitCode = spawnSync(command, args, { stdio: 'inherit' }).status ?? 1;
}

async function report(): Promise<void> {
  if (options.only !== 'copies') await reportFile();
  if (options.only === 'file') return;
  console.error('Measuring photos and a download…');
  const rows = [...(await inOffice([], measurePhotos)), await inOffice(['third', 'fourth'], measureDownload)];
  printTable('slow-link-copies', [
    ['the laptop', 'notes', 'refused', 'p95 (ms)', 'sent (MB)', 'received (MB)', 'received ÷ size'],
    ...rows,
  ]);
}

async function reportFile(): Promise<void> {
  const columns: Column[] = [];
  for (const direction of directions) {
    console.error(`Measuring a file ${direction} the laptop…`);
    columns.push(await inOffice([], (office) => measureFile(office, direction)));
  }
  const head = [`a file of ${options.mb} MB`, ...directions.map((direction) => `${direction} the laptop`), 'target'];
  const rows = (columns[0] ?? []).map(([label, , target], index) => [
    label,
    ...columns.map((column) => column[index]?.[1] ?? ''),
    target,
  ]);
  printTable('slow-link', [head, ...rows]);
  console.log('For a file on loopback, run: npm run bench -- files --alone --phases new');
}

async function inOffice<T>(moreDesks: readonly string[], measure: (office: Office) => Promise<T>): Promise<T> {
  const office = await openOffice({ isRelayed: options.relay, moreDesks, deskLauncher, laptopLauncher });
  const interrupted = (): void => void office.close().finally(() => process.exit(1));
  process.once('SIGINT', interrupted).once('SIGTERM', interrupted);
  try {
    return await measure(office);
  } finally {
    process.off('SIGINT', interrupted).off('SIGTERM', interrupted);
    await office.close();
  }
}

async function measureFile(office: Office, direction: (typeof DIRECTIONS)[number]): Promise<Column> {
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
  const deskP95Ms = p95(transfer.deskNotesMs);
  const fastUploadMs = median(fastUploadsMs);
  const uploadCell = (value: number, decimals = 0): string => (direction === 'to' ? figure(value, decimals) : '');
  return [
    ['new note at a desk, p95 (ms)', figure(deskP95Ms), ''],
    ['the same without the file', figure(deskQuietMs), ''],
    ['their ratio', figure(deskP95Ms / deskQuietMs, 1), '1.5'],
    ["a desk's upload (ms)", uploadCell(transfer.uploadMs), ''],
    ['the same without the slow link', uploadCell(fastUploadMs), ''],
    ['their ratio', uploadCell(transfer.uploadMs / fastUploadMs, 1), '2'],
    ['new note on the laptop, p95 (ms)', figure(laptopP95Ms), '600'],
    ['the same without the file', figure(laptopQuietMs), ''],
    ['samples with a suspected member', figure(transfer.suspected), '0'],
    ['all samples', figure(transfer.samples), ''],
    ["resets of the laptop's connections", figure(transfer.resets), '0'],
    ["the file's share of the link's rate (%)", figure(100 * share), '80'],
    ['until every member has the file (s)', figure(transfer.everywhereMs / 1_000), ''],
    ['the laptop received (MB)', figure(received / 1e6, 1), ''],
    ['the laptop sent (MB)', figure(sent / 1e6, 1), ''],
  ];
}

async function measurePhotos(office: Office): Promise<readonly Cells[]> {
  const { lab, laptop } = office;
  await office.slowDown(shape);
  const send = async (...sizes: number[]): Promise<Cells> => {
    const before = lab.traffic('laptop').sent;
    const { laptopNotesMs } = await watchTransfer(office, laptop, ...sizes);
    await delay(AFTERMATH_MS);
    const refused = laptopNotesMs.filter((ms) => ms === Infinity).length;
    const sent = figure((lab.traffic('laptop').sent - before) / 1e6, 1);
    return [figure(laptopNotesMs.length), figure(refused), figure(p95(laptopNotesMs)), sent, '', ''];
  };
  return [
    [`uploads two photos of ${PHOTO_BYTES / 1e6} MB`, ...(await send(PHOTO_BYTES, PHOTO_BYTES))],
    [`uploads one file of ${(2 * PHOTO_BYTES) / 1e6} MB`, ...(await send(2 * PHOTO_BYTES))],
  ];
}

/** The download starts while the parts that the laptop owns are still in transit. */
async function measureDownload(office: Office): Promise<Cells> {
  const { lab, desk, laptop } = office;
  await office.slowDown(shape);
  const before = lab.traffic('laptop').received;
  const { path } = await upload(desk, DOWNLOAD_BYTES);
  const { status } = await laptop.ask('GET', path);
  if (status !== 200) throw new Error(`The download failed with status ${status}.`);
  await delay(AFTERMATH_MS);
  const received = lab.traffic('laptop').received - before;
  const label = `opens a new file of ${DOWNLOAD_BYTES / 1e6} MB, among five members`;
  return [label, '', '', '', '', figure(received / 1e6, 1), figure(received / DOWNLOAD_BYTES, 1)];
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
