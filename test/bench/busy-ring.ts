/**
 * `npm run bench -- busy-ring`: the latency and the failures of simultaneous requests over HTTP, in a team that is
 * larger than its three copies. test/bench/README.md has the method.
 *
 *     --lines save,frozen64,frozen250,frozen1000
 *     --size 8
 *     --seconds 10    the length of a turn
 *     --rounds 2
 *     --scale 1       multiplies the 3,000 existing keys
 *     --beside DIR    another built checkout, whose team takes turns with this one's
 */
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { messageOf } from '../../main/shared/message-of.ts';
import { inCheckouts, RINGLEAF_ENTRIES, withContenders } from './contenders.ts';
import { chosen, positive, teamSize } from './peer-cli.ts';
import { quantile } from './ratios.ts';
import { type Cells, figure, printTable } from './results.ts';
import { isRingleaf, untilSeenAs } from './ringleaf.ts';
import { type Contender, prefixOf, requestsFor, runPreload, settle } from './turns.ts';
import { type Line, ringWorkload } from './workloads.ts';

const HEAD = ['load', 'requests', 'through', 'sent', 'failed', 'p50 (ms)', 'p99 (ms)', 'slowest (ms)'];
const SAVE_PAUSE_MS = 10;
/** The share of a turn that passes before the member freezes, so that it holds requests of the others. */
const FREEZE_AT = 0.2;
/** The share of a turn for which the same load runs before it, unmeasured and without a frozen member. */
const WARM_UP = 0.5;

/** A line whose requests may pause after each answer. */
type Stream = Line & { readonly pauseMs?: number };

interface Load {
  readonly name: string;
  readonly title: string;
  readonly streams: readonly Stream[];
  readonly freezes: boolean;
}

interface Sample {
  readonly stream: Stream;
  readonly ms: number;
  readonly error: string | undefined;
}

const { values: options } = parseArgs({
  options: {
    lines: { type: 'string' },
    size: { type: 'string', default: '8' },
    seconds: { type: 'string', default: '10' },
    rounds: { type: 'string', default: '2' },
    scale: { type: 'string', default: '1' },
    beside: { type: 'string' },
  },
});
const size = teamSize('size', options.size);
const turnMs = positive('seconds', options.seconds) * 1_000;
const rounds = positive('rounds', options.rounds);
const { preload, lines } = ringWorkload(positive('scale', options.scale));
const entries = inCheckouts(chosen(RINGLEAF_ENTRIES, 'http-nosearch'), options.beside).map((entry) => ({
  ...entry,
  size,
}));
const saves = chosen(lines, 'put64').map((line) => ({ ...line, title: 'save', inFlight: 1, pauseMs: SAVE_PAUSE_MS }));
const frozen = (name: string, names: string): Load => ({
  name,
  title: 'one member frozen',
  streams: chosen(lines, names),
  freezes: true,
});
const loads = chosen<Load>(
  [
    {
      name: 'save',
      title: 'saves beside batches',
      streams: [...saves, ...chosen(lines, 'putbatch1000')],
      freezes: false,
    },
    frozen('frozen64', 'put64,get64'),
    frozen('frozen250', 'putbatch250,getbatch250'),
    frozen('frozen1000', 'putbatch1000,getbatch1000'),
  ],
  options.lines,
);

/** Sends all streams at once to the first `members` in rotation, without retries. */
async function offer(
  { client }: Contender,
  prefix: string,
  load: Load,
  members: number,
  ms: number,
): Promise<Sample[]> {
  const samples: Sample[] = [];
  const send = (stream: Stream): Promise<void>[] => {
    const requests = requestsFor(stream, ms);
    let sent = 0;
    return Array.from({ length: stream.inFlight }, async () => {
      for (const request of requests) {
        const sentMs = performance.now();
        const error = await request(client, sent++ % members, prefix).then(() => undefined, messageOf);
        samples.push({ stream, ms: performance.now() - sentMs, error });
        if (stream.pauseMs !== undefined) await sleep(stream.pauseMs);
      }
    });
  };
  await Promise.all(load.streams.flatMap(send));
  return samples;
}

async function takeTurn(contender: Contender, prefix: string, load: Load): Promise<Sample[]> {
  const { system } = contender;
  assert.ok(isRingleaf(system));
  const last = system.members.at(-1) ?? assert.fail('no such member');
  const members = load.freezes ? size - 1 : size;
  await offer(contender, prefix, load, members, turnMs * WARM_UP);
  const freezer = load.freezes ? setTimeout(() => last.child.kill('SIGSTOP'), turnMs * FREEZE_AT) : undefined;
  const samples = await offer(contender, prefix, load, members, turnMs).finally(() => {
    clearTimeout(freezer);
    last.child.kill('SIGCONT');
  });
  await untilSeenAs(system, size - 1, 'alive');
  await settle(system, { writes: false });
  return samples;
}

function rowOf(load: Load, stream: Stream, title: string, samples: readonly Sample[]): Cells {
  const own = samples.filter((sample) => sample.stream === stream);
  const errors = own.flatMap(({ error }) => error ?? []);
  const latenciesMs = own.map(({ ms }) => ms);
  if (errors.length > 0) console.error(`First failure of ${stream.title}, ${title}: ${errors[0]}`);
  const latencies = [0.5, 0.99, 1].map((share) => figure(quantile(latenciesMs, share)));
  return [load.title, stream.title, title, figure(own.length), figure(errors.length), ...latencies];
}

async function measure(contenders: readonly Contender[]): Promise<Cells[]> {
  const rows: Cells[] = [HEAD];
  await runPreload(contenders, preload);
  for (const load of loads) {
    console.error(`${load.name}, after ${process.uptime().toFixed(0)} s…`);
    const sides = contenders.map((contender, position) => ({ contender, position, turns: [] as Sample[][] }));
    for (let round = 0; round < rounds; round += 1)
      for (const { contender, position, turns } of round % 2 === 0 ? sides : sides.toReversed())
        turns.push(await takeTurn(contender, prefixOf(position), load));
    for (const stream of load.streams)
      for (const { position, turns } of sides)
        rows.push(rowOf(load, stream, entries[position]?.title ?? '', turns.flat()));
  }
  return rows;
}

printTable('busy-ring', await withContenders(entries, measure));
