/**
 * `npm run bench -- scale-out`: what a key costs in teams of several sizes that keep three copies, beside CouchDB.
 * test/bench/README.md has the method and the options.
 */
import { parseArgs } from 'node:util';
import { rateOf } from './columns.ts';
import { COUCHDB, type ContenderSpec, inCheckouts, installed, withContenders } from './contenders.ts';
import { startCouchdb } from './couchdb.ts';
import { countsOf, enableCounts } from './counts.ts';
import { chosen, positive, teamSize } from './peer-cli.ts';
import { MEMBERS, type PeerSystem } from './peer-system.ts';
import { enableProfiles, profiled } from './profiles.ts';
import { combineRuns, repeat } from './repeats.ts';
import { type Cells, figure, printRows } from './results.ts';
import { isRingleaf, RINGLEAF_CLIENTS, type Ringleaf, untilSeenAs } from './ringleaf.ts';
import { type Contender, type Round, runLine, runPreload, total, type Turn, turnsOf } from './turns.ts';
import { type Line, ringWorkload } from './workloads.ts';

const HEAD = [
  'requests',
  'through',
  'members',
  'keys a second',
  'CPU (µs)',
  'CPU ratio to three',
  'messages',
  'commits',
  'busiest member (µs)',
  'calculated keys a second',
];
/** Twelve cold members on two cores can take longer than the default for 768 puts. Retries would distort the costs. */
const PUT_TIMEOUT_MS = 60_000;
const CLIENTS = RINGLEAF_CLIENTS.filter(({ hasSearch }) => !hasSearch).map((client) => ({
  ...client,
  ...client.base,
  open: (team: Ringleaf) => team[client.base.method](client.hasSearch, PUT_TIMEOUT_MS),
}));
const DEFAULT_LINES = 'put64,get64,putbatch250,getbatch250,putbatch1000,getbatch1000,putbatch250-off,getbatch250-off';

/** One client of a team of one size. Entries with the same title differ only in their size. */
type Entry = ContenderSpec & { readonly size: number };
type RingLine = Line & { readonly isOneOff: boolean };

const { values: options } = parseArgs({
  options: {
    sizes: { type: 'string', default: '3,8,12' },
    only: { type: 'string', default: 'client,http,couchdb' },
    lines: { type: 'string', default: DEFAULT_LINES },
    beside: { type: 'string' },
    runs: { type: 'string', default: '1' },
    rounds: { type: 'string', default: '2' },
    'warm-up': { type: 'string', default: '2' },
    scale: { type: 'string', default: '1' },
    profile: { type: 'string' },
  },
});
const { profile } = options;
const sizes = [...new Set(options.sizes.split(',').map((size) => teamSize('sizes', size)))];
const roundsMin = positive('rounds', options.rounds);
const warmUpMsPerMember = (positive('warm-up', options['warm-up']) * 1_000) / MEMBERS;
const workload = ringWorkload(positive('scale', options.scale));
/** The load of single requests grows with the team, as it does when each device runs a program. */
const ringLines = workload.lines.map((line) =>
  line.needs === 'batches' ? line : { ...line, title: `${line.title} at each member`, isPerMember: true },
);
/** The lines with a member off come last, because that member does not return. */
const lines = chosen<RingLine>(
  [
    ...ringLines.map((line) => ({ ...line, isOneOff: false })),
    ...ringLines.map((line) => ({
      ...line,
      name: `${line.name}-off`,
      title: `${line.title}, one member off`,
      isOneOff: true,
    })),
  ],
  options.lines,
);
const selected = installed(chosen([...CLIENTS, COUCHDB], options.only));
const ringleafClients = inCheckouts(
  CLIENTS.filter((client) => selected.includes(client)),
  options.beside,
);
const ringleafEntries = ringleafClients.flatMap((client) =>
  sizes.map((size) => ({ ...client, name: `${client.name}-${size}`, size })),
);
const couchdbEntries = (selected.includes(COUCHDB) ? sizes.slice(0, 2) : []).map((size) => ({
  ...COUCHDB,
  name: `${COUCHDB.name}-${size}`,
  size,
  start: (dir: string) => startCouchdb(dir, size),
}));

/** The team's running members. It has no `isIndexed`, whose search would add to the CPU time and the messages. */
function measuredSystem(team: Ringleaf, isOneOff: boolean): PeerSystem {
  const members = isOneOff ? team.members.slice(0, -1) : team.members;
  return {
    pids: team.pids.slice(0, members.length),
    client: team.client,
    warmUpMs: warmUpMsPerMember * members.length,
    counts: () => countsOf(members),
    stop: () => team.stop(),
  };
}

async function killLast(team: Ringleaf): Promise<void> {
  await team.members.at(-1)?.kill();
  await untilSeenAs(team, team.members.length - 1, 'down');
}

/** Runs a line, and profiles each team under the name of its first contender. */
function runRounds(contenders: readonly Contender[], line: Line): Promise<Round[]> {
  let run = (): Promise<Round[]> => runLine(contenders, line, 0, { roundsMin, warmsEachTurn: true });
  if (profile !== undefined)
    for (const [system, [first]] of Map.groupBy(contenders, (contender) => contender.system)) {
      const inner = run;
      const team = first?.name.replace(/^[a-z]+-/, '');
      if (system.counts !== undefined) run = () => profiled(profile, `${line.name}-${team}`, system, inner);
    }
  return run();
}

function cpuPerKey(turns: readonly Turn[]): number {
  return total(turns, 'settledMicros') / total(turns, 'keys');
}

function rowsOf(entries: readonly Entry[], line: Line, rounds: readonly Round[]): Cells[] {
  return entries.flatMap(({ name, title, size }) => {
    const turns = turnsOf(rounds, name);
    const [first] = turns;
    if (first === undefined) return [];
    const perKey = (valueOf: (turn: Turn) => number | undefined): number =>
      turns.reduce((sum, turn) => sum + (valueOf(turn) ?? 0), 0) / total(turns, 'keys');
    const three = entries.find((entry) => entry.title === title && entry.size === MEMBERS && size !== MEMBERS);
    const busiest = Math.max(...first.memberMicros.map((_, member) => perKey((turn) => turn.memberMicros[member])));
    const row = [
      line.title,
      title,
      String(size),
      figure(rateOf(turns)),
      figure(cpuPerKey(turns)),
      three === undefined ? '' : figure(cpuPerKey(turns) / cpuPerKey(turnsOf(rounds, three.name)), 2),
      first.counts === undefined
        ? ''
        : figure(
            perKey(({ counts }) => counts?.messages),
            3,
          ),
      first.counts === undefined
        ? ''
        : figure(
            perKey(({ counts }) => counts?.commits),
            3,
          ),
      figure(busiest),
      figure(1_000_000 / busiest),
    ];
    return [row];
  });
}

async function measure(entries: readonly Entry[], started: readonly Contender[]): Promise<Cells[]> {
  const teams = [...new Set(started.map(({ system }) => system))].filter(isRingleaf);
  const contendersWith = (isOneOff: boolean): Contender[] => {
    const systems = new Map<PeerSystem, PeerSystem>(teams.map((team) => [team, measuredSystem(team, isOneOff)]));
    return started.map((contender) => ({ ...contender, system: systems.get(contender.system) ?? contender.system }));
  };
  const rows: Cells[] = [];
  await runPreload(contendersWith(false), workload.preload);
  for (const isOneOff of teams.length > 0 ? [false, true] : [false]) {
    const due = lines.filter((line) => line.isOneOff === isOneOff);
    if (isOneOff && due.length > 0) await Promise.all(teams.map(killLast));
    for (const line of due) {
      console.error(`${line.title}, after ${process.uptime().toFixed(0)} s…`);
      rows.push(...rowsOf(entries, line, await runRounds(contendersWith(isOneOff), line)));
    }
  }
  return rows;
}

/** CouchDB runs afterwards, because Ringleaf's members would discard their optimized code during its long turns. */
async function measureAll(): Promise<Cells[]> {
  const rows: Cells[] = [];
  for (const entries of [ringleafEntries, couchdbEntries])
    if (entries.length > 0) rows.push(...(await withContenders(entries, (started) => measure(entries, started))));
  return [HEAD, ...lines.flatMap(({ title }) => rows.filter(([first]) => first === title))];
}

enableCounts();
if (profile !== undefined) await enableProfiles(profile);
printRows('scale-out', combineRuns(await repeat(options.runs, measureAll)));
