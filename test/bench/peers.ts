/**
 * `npm run bench -- peers`: compares Ringleaf, through its typed client and plain HTTP, with etcd over gRPC and with
 * the last release. It prints Markdown tables after each line. test/bench/README.md has the method and the options.
 */
import { parseArgs } from 'node:util';
import { ENTRIES, withContenders } from './contenders.ts';
import { chosen, positive } from './peer-cli.ts';
import { peerTables } from './peer-tables.ts';
import { enableProfiles, profiled } from './profiles.ts';
import { printRows } from './results.ts';
import { RINGLEAF_CLIENTS } from './ringleaf.ts';
import { runLine, runPreload, type Contender, type Round } from './turns.ts';
import { preloadOf, workloads } from './workloads.ts';

const { values: options } = parseArgs({
  options: {
    only: { type: 'string', default: 'client,http,etcd' },
    lines: { type: 'string' },
    seconds: { type: 'string', default: '30' },
    rounds: { type: 'string', default: '2' },
    scale: { type: 'string', default: '1' },
    text: { type: 'boolean', default: false },
    'one-member': { type: 'boolean', default: false },
    profile: { type: 'string' },
  },
});
const { profile } = options;
const seconds = positive('seconds', options.seconds);
const roundsMin = positive('rounds', options.rounds);
const spread = options['one-member'] ? 1 : undefined;
const workload = workloads(positive('scale', options.scale), options.text);
const lines = chosen(workload.lines, options.lines);

async function measure(contenders: readonly Contender[]): Promise<void> {
  const team = contenders.find(({ name }) => RINGLEAF_CLIENTS.some((client) => client.name === name))?.system;
  await runPreload(contenders, preloadOf(workload.preload, lines));
  for (const line of lines) {
    console.error(`${line.title}, after ${process.uptime().toFixed(0)} s…`);
    const run = (): Promise<Round[]> => runLine(contenders, line, seconds, { spread, roundsMin });
    const rounds = await (profile !== undefined && team ? profiled(profile, line.name, team, run) : run());
    for (const [name, rows] of peerTables(line, rounds)) printRows(name, rows);
  }
}

if (profile !== undefined) await enableProfiles(profile);
await withContenders(chosen(ENTRIES, options.only), measure, options.text ? 'text/plain' : undefined);
