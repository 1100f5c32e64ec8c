/**
 * `npm run bench -- sustained`: each client puts new keys for `--seconds` without a pause. Then the clients take turns
 * at getting more keys than a member's caches hold. `--only`, `--runs` and `--scale` are those of `peers`.
 */
import { parseArgs } from 'node:util';
import { COST_HEAD, costCells, rateOf } from './columns.ts';
import { ENTRIES, installed, withContenders } from './contenders.ts';
import { chosen, positive } from './peer-cli.ts';
import { peerHead, peerRows } from './peer-tables.ts';
import { combineRuns, repeat, RUNS_OPTION } from './repeats.ts';
import { type Cells, figure, printTable } from './results.ts';
import { runLine, runTurn, type Contender, type Turn } from './turns.ts';
import { largeWorkload, type Request } from './workloads.ts';

/** The gets' time as a share of one client's puts. */
const GET_SHARE = 0.1;
const HEAD = ['requests', 'through', 'keys a second', 'ratio to etcd', 'first third', 'last third', 'slowest second'];

interface Sustained {
  readonly turn: Turn;
  readonly putsBySecond: readonly number[];
}

const { values: options } = parseArgs({
  options: {
    ...RUNS_OPTION,
    only: { type: 'string', default: 'client-nosearch,etcd' },
    seconds: { type: 'string', default: '60' },
    scale: { type: 'string', default: '1' },
  },
});
const seconds = Math.ceil(positive('seconds', options.seconds));
const entries = installed(chosen(ENTRIES, options.only));
const { keys, putAt, puts, gets } = largeWorkload(positive('scale', options.scale));

/** A put starts when another is answered, so the puts that start in a second are that second's rate. */
async function sustain(contenders: readonly Contender[], contender: Contender): Promise<Sustained> {
  const putsBySecond = Array.from({ length: seconds }, () => 0);
  let written = 0;
  function* timed(): Generator<Request> {
    const startMs = performance.now();
    for (let second = 0; second < seconds; second = Math.floor((performance.now() - startMs) / 1_000)) {
      putsBySecond[second] = (putsBySecond[second] ?? 0) + 1;
      yield putAt(written++);
    }
  }
  function* missing(): Generator<Request> {
    while (written < keys) yield putAt(written++);
  }
  const route = { position: contenders.indexOf(contender), firstMember: 0 };
  const turn = await runTurn(contender, puts, timed(), route);
  await runTurn(contender, puts, missing(), route);
  return { turn, putsBySecond };
}

function figuresOf({ turn, putsBySecond }: Sustained, etcd: Turn | undefined): Cells {
  const third = Math.ceil(seconds / 3);
  const mean = (counts: readonly number[]): string => figure(counts.reduce((sum, one) => sum + one) / third);
  return [
    figure(rateOf([turn])),
    etcd === undefined || etcd === turn ? '' : (rateOf([turn]) / rateOf([etcd])).toFixed(2),
    mean(putsBySecond.slice(0, third)),
    mean(putsBySecond.slice(-third)),
    figure(Math.min(...putsBySecond)),
    ...costCells([turn]),
  ];
}

async function measure(contenders: readonly Contender[]): Promise<Record<'sustained' | 'uncached', Cells[]>> {
  const results = new Map<string, Sustained>();
  for (const contender of contenders) results.set(contender.name, await sustain(contenders, contender));
  const rows = entries.flatMap(({ name, title }) => {
    const result = results.get(name);
    return result ? [[`put for ${seconds} s`, title, ...figuresOf(result, results.get('etcd')?.turn)]] : [];
  });
  const rounds = await runLine(contenders, gets, seconds * GET_SHARE);
  return {
    sustained: [[...HEAD, ...COST_HEAD], ...rows],
    uncached: [peerHead(entries), ...peerRows(entries, gets, rounds)],
  };
}

const runs = await repeat(options.runs, () => withContenders(entries, measure));
for (const name of ['sustained', 'uncached'] as const) printTable(name, combineRuns(runs.map((run) => run[name])));
