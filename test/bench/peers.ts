/**
 * `npm run bench -- peers`: compares Ringleaf, through its typed client and plain HTTP, with CouchDB and etcd.
 * test/bench/README.md has the method and the options.
 */
import { parseArgs } from 'node:util';
import { ENTRIES, installed, withContenders } from './contenders.ts';
import { chosen, positive } from './peer-cli.ts';
import { peerHead, peerRows } from './peer-tables.ts';
import { enableProfiles, profiled } from './profiles.ts';
import { combineRuns, repeat, RUNS_OPTION } from './repeats.ts';
import { type Cells, printRows } from './results.ts';
import { RINGLEAF_CLIENTS } from './ringleaf.ts';
import { runLine, runPreload, type Contender, type Round } from './turns.ts';
import { preloadOf, workloads } from './workloads.ts';

const { values: options } = parseArgs({
  options: {
    ...RUNS_OPTION,
    only: { type: 'string', default: 'client,http,couchdb,etcd' },
    lines: { type: 'string' },
    seconds: { type: 'string', default: '5' },
    rounds: { type: 'string', default: '4' },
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
const scale = positive('scale', options.scale);
const entries = installed(chosen(ENTRIES, options.only));

async function measure(contenders: readonly Contender[]): Promise<Cells[]> {
  const workload = workloads(scale, options.text);
  const lines = chosen(workload.lines, options.lines);
  const rows = [peerHead(entries)];
  const team = contenders.find(({ name }) => RINGLEAF_CLIENTS.some((client) => client.name === name))?.system;
  await runPreload(contenders, preloadOf(workload.preload, lines));
  for (const line of lines) {
    console.error(`${line.title}, after ${process.uptime().toFixed(0)} s…`);
    const run = (): Promise<Round[]> => runLine(contenders, line, seconds, { spread, roundsMin, warmsEachTurn: true });
    const rounds = await (profile !== undefined && team ? profiled(profile, line.name, team, run) : run());
    rows.push(...peerRows(entries, line, rounds));
  }
  return rows;
}

if (profile !== undefined) await enableProfiles(profile);
const runs = await repeat(options.runs, () =>
  withContenders(entries, measure, options.text ? 'text/plain' : undefined),
);
printRows('peers', combineRuns(runs));
