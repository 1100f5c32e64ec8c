/**
 * `npm run sim -- gossip [--sizes 10,100,1000,10000] [--losses 0,0.01,0.1] [--seed 1]` prints the measurements of
 * `gossip-scale.ts`, one row per team size and message loss rate, and then a summary.
 */
import { parseArgs } from 'node:util';
import { measureGossip } from '../reports/gossip-scale.ts';
import type { GossipFigures } from '../reports/gossip-scale.ts';
import { figure, printTable } from '../../bench/results.ts';

const HEAD =
  '| members | loss | at rest after | join, rounds | ÷ log₂ N | death, rounds | ÷ log₂ N | sent, messages/s | sent, B/s | received, B/s | most received | watched ÷ silence | false alarms |';

function rowOf(figures: GossipFigures): string {
  const { members, loss, joinRounds, deathRounds } = figures;
  const overLog = (rounds: number): string => (rounds / Math.log2(members)).toFixed(2);
  const cells = [
    members,
    `${loss * 100} %`,
    figures.restBeats,
    joinRounds,
    overLog(joinRounds),
    deathRounds,
    overLog(deathRounds),
    figures.sentMessages.toFixed(1),
    Math.round(figures.sentBytes),
    Math.round(figures.receivedBytes),
    Math.round(figures.receivedBytesMax),
    (figures.idleBeats / figures.silenceBeats).toFixed(2),
    `${figures.falseAlarms} of ${figures.looks}`,
  ];
  return `| ${cells.join(' | ')} |`;
}

export function main(args: readonly string[]): number {
  const { values } = parseArgs({
    args: [...args],
    options: {
      sizes: { type: 'string', default: '10,100,1000,10000' },
      losses: { type: 'string', default: '0,0.01,0.1' },
      seed: { type: 'string', default: '1' },
    },
  });
  console.log(HEAD);
  console.log(HEAD.replaceAll(/[^|]+/g, ' --- '));
  const losses = values.losses.split(',').map(Number);
  const rows = [
    [
      'members',
      ...['join', 'failure'].flatMap((event) => losses.map((loss) => `${event}, ${loss * 100} % loss`)),
      'messages sent',
      'kB sent',
      'false suspicions',
    ],
  ];
  for (const members of values.sizes.split(',').map(Number)) {
    const runs: GossipFigures[] = [];
    for (const loss of losses) {
      const figures = measureGossip({ members, loss, seed: Number(values.seed) });
      runs.push(figures);
      console.log(rowOf(figures));
      console.error(
        `${members} members in ${figures.seconds.toFixed(1)} s, ${Math.round(process.memoryUsage().rss / 2 ** 20)} MiB`,
      );
    }
    rows.push([
      figure(members),
      ...runs.map(({ joinRounds }) => String(joinRounds)),
      ...runs.map(({ deathRounds }) => String(deathRounds)),
      figure(runs[0]?.sentMessages ?? NaN, 1),
      figure((runs[0]?.sentBytes ?? NaN) / 1_000, 1),
      figure(runs.reduce((sum, { falseAlarms }) => sum + falseAlarms, 0)),
    ]);
  }
  printTable('gossip', rows);
  return 0;
}
