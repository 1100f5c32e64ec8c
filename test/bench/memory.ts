/**
 * `npm run bench -- memory`: a member's memory without mapped files, after puts of 1 KiB texts and after a rest.
 *
 *     --members 1     the size of the team; cells are the mean of its members
 *     --beside DIR    also measures another built checkout, at the same time, and compares the CPU time
 */
import { resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { build, PROJECT_ROOT } from '../../main/scripts/build.ts';
import { removeDir, temporaryDir } from '../cluster/harness/member-harness.ts';
import { SeededRandom } from '../sim/world/random.ts';
import { memoryOf } from './files/usage.ts';
import { drive } from './load.ts';
import { positive } from './peer-cli.ts';
import { cpuMicros } from './processes.ts';
import { figure, LIMIT_HEAD, limitCells, printTable } from './results.ts';
import { type Ringleaf, startRingleaf } from './ringleaf.ts';
import { settle } from './turns.ts';
import { keyAt, randomTexts } from './workloads.ts';

const KEYS = 30_000;
const IN_FLIGHT = 64;
const REST_S = 35;
const RESTED_MIB_MAX = 100;
const HEAD = [`${figure(KEYS)} keys, MiB`, 'empty', 'after the puts', `after ${REST_S} s of rest`, ...LIMIT_HEAD];

const { values: options } = parseArgs({
  options: { members: { type: 'string', default: '1' }, beside: { type: 'string' } },
});
const size = positive('members', options.members);

async function measure(team: Ringleaf, hasSearch: boolean) {
  const { pids } = team;
  const mib = (): number => pids.reduce((sum, pid) => sum + memoryOf(pid).ownBytes, 0) / size / 2 ** 20;
  const client = await team.connectHttp(hasSearch);
  const empty = mib();
  if (hasSearch) await team.useIndexes();
  const nextText = randomTexts(new SeededRandom(1, 'memory'));
  const startMicros = cpuMicros(pids);
  await drive(IN_FLIGHT, KEYS, (index) => client.put(index % size, keyAt(index), nextText()));
  const loaded = mib();
  await settle(team, { writes: hasSearch });
  const micros = cpuMicros(pids) - startMicros;
  await sleep(REST_S * 1_000);
  const rested = mib();
  return {
    micros,
    cells: [...[empty, loaded, rested].map((one) => figure(one)), ...limitCells(rested, RESTED_MIB_MAX)],
  };
}

async function measureCheckout(checkout: string, hasSearch: boolean): ReturnType<typeof measure> {
  const dir = await temporaryDir();
  let team: Ringleaf | undefined;
  try {
    team = await startRingleaf(dir, checkout, 'text/plain', size);
    return await measure(team, hasSearch);
  } finally {
    await team?.stop();
    await removeDir(dir);
  }
}

await build({ only: ['main'] });
const rows = [HEAD];
const besideRows = [[...HEAD, 'CPU time here, as a multiple']];
for (const hasSearch of [true, false]) {
  const title = hasSearch ? 'with a search index' : 'with `search: false`';
  const runs = [
    measureCheckout(PROJECT_ROOT, hasSearch),
    options.beside === undefined ? Promise.resolve(undefined) : measureCheckout(resolve(options.beside), hasSearch),
  ] as const;
  // If one run fails, the other must still stop its members.
  await Promise.allSettled(runs);
  const [here, other] = await Promise.all(runs);
  rows.push([title, ...here.cells]);
  if (other !== undefined) besideRows.push([title, ...other.cells, figure(here.micros / other.micros, 2)]);
}
printTable('memory', rows);
if (options.beside !== undefined) printTable('beside', besideRows);
