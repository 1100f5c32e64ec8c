/**
 * `npm run bench -- office [--real 3,12,30] [--simulated 50] [--whole 12,50] [--boots 60000] [--idle-s 30]`: the traffic
 * of teams with aged data, by day and with two thirds of the devices off, and the cost of everyday acts among whole
 * members on virtual time. A size of 0 skips that part.
 */
import { parseArgs } from 'node:util';
import { printActs } from './office/acts-table.ts';
import { withRealOffice } from './office/real.ts';
import { simulatedOffice } from './office/simulated.ts';
import { type Office, type Traffic, workday } from './office/workday.ts';
import { figure, printTable } from './results.ts';

const { values } = parseArgs({
  options: {
    real: { type: 'string', default: '3,12,30' },
    simulated: { type: 'string', default: '50' },
    whole: { type: 'string', default: '12,50' },
    boots: { type: 'string', default: '60000' },
    'idle-s': { type: 'string', default: '30' },
  },
});
const workload = { boots: Number(values.boots), idleMs: 1_000 * Number(values['idle-s']) };
const sizesIn = (list: string): number[] =>
  list
    .split(',')
    .map(Number)
    .filter((size) => size > 0);

const aged = `edited in ${figure(workload.boots)} boots`;
const ROWS = [
  ['idle, per member and second', 'idle', 'messages'],
  ['the same, as packets', 'idle', 'packets'],
  ['history of a 50 kB note that the device has', 'history', 'messages'],
  ['saving a 2 kB note', 'save, new', 'messages'],
  [`the same, ${aged}`, 'save, aged', 'messages'],
  ['renaming a 2 kB note', 'rename, new', 'messages'],
  ['the same, as packets', 'rename, new', 'packets'],
  [`renaming one that was ${aged}`, 'rename, aged', 'messages'],
] as const;
const columns = new Map<string, Traffic>();

async function addColumns(office: Office, title: string): Promise<void> {
  const { day, evening } = await workday(office, workload);
  columns.set(title, day);
  if (office.running() > 1) columns.set(`${office.running()} of ${title}`, evening);
}

function kilobytes(bytes: number | undefined): string {
  if (bytes === undefined) return '';
  return figure(bytes / 1_000, bytes < 10_000 ? 1 : 0);
}

for (const size of sizesIn(values.real)) {
  console.log(`\n# ${size} real members`);
  await withRealOffice(size, (office) => addColumns(office, String(size)));
}
for (const size of sizesIn(values.simulated)) {
  console.log(`\n# ${size} simulated members`);
  await addColumns(simulatedOffice(size), `${size} simulated`);
}
if (columns.size > 0)
  printTable('office', [
    ['kB of messages sent, by members running', ...columns.keys()],
    ...ROWS.map(([title, step, field]) => [
      title,
      ...[...columns.values()].map((traffic) => kilobytes(traffic.get(step)?.[field])),
    ]),
  ]);
if (sizesIn(values.whole).length > 0) await printActs(sizesIn(values.whole));
