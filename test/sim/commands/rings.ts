/** Plays short histories of the ring, and lists those that fail. */
import { parseArgs } from 'node:util';
import { enumerate, sample } from '../rings/enumerate.ts';
import { play } from '../rings/play.ts';

export function main(args: readonly string[]): number {
  const { values, positionals } = parseArgs({
    args: [...args],
    allowPositionals: true,
    options: {
      events: { type: 'string', default: '2' },
      sample: { type: 'string' },
      match: { type: 'string', default: '' },
      seed: { type: 'string', default: '1' },
      weights: { type: 'boolean', default: false },
      trace: { type: 'boolean', default: false },
    },
  });
  const [events, count, seed] = [Number(values.events), Number(values.sample ?? 1), Number(values.seed)];
  if (![events, count, seed].every((number) => Number.isInteger(number) && number > 0)) {
    console.error('--events, --sample and --seed take positive integers');
    return 1;
  }
  const generate = () => (values.sample === undefined ? enumerate(events, seed, values.weights) : sample(count, seed));
  const match = new RegExp(values.match);
  const histories = positionals.length > 0 ? positionals : generate().filter((history) => match.test(history));
  const sum = { histories: histories.length, failed: 0, writes: 0, reads: 0, marked: 0, refused: 0 };
  for (const history of histories) {
    const { violation, counts } = play(history, values.trace ? { print: console.log } : {});
    for (const kind of ['writes', 'reads', 'marked', 'refused'] as const) sum[kind] += counts[kind];
    if (violation === undefined) continue;
    sum.failed += 1;
    console.log(`'${history}' ${violation.message}`);
  }
  console.log(
    Object.entries(sum)
      .map(([name, number]) => `${name} ${number}`)
      .join(', '),
  );
  return sum.failed > 0 || histories.length === 0 ? 1 : 0;
}
