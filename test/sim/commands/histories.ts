/** Plays short histories of one record on whole members, and lists those that fail. */
import { parseArgs } from 'node:util';
import { ACTS_MAX, enumerate, ENUMERATED_ACTS_MAX, isName, sample } from '../histories/names.ts';
import { describeOutcome, failuresOf, tallyOf } from '../histories/reports.ts';
import { playHistories } from '../histories/workers.ts';

export async function main(args: readonly string[]): Promise<number> {
  const { values, positionals } = parseArgs({
    args: [...args],
    allowPositionals: true,
    options: {
      acts: { type: 'string' },
      sample: { type: 'string' },
      match: { type: 'string', default: '' },
      seed: { type: 'string', default: '1' },
      saves: { type: 'string', default: '1' },
      workers: { type: 'string', default: '2' },
      month: { type: 'boolean', default: false },
      trace: { type: 'boolean', default: false },
    },
  });
  const { month, trace } = values;
  const isSample = values.sample !== undefined;
  const [acts, count] = [Number(values.acts ?? (isSample ? 6 : 3)), Number(values.sample ?? 1)];
  const [seed, saves, workers] = [Number(values.seed), Number(values.saves), Number(values.workers)];
  if (![acts, count, seed, saves, workers].every((number) => Number.isInteger(number) && number > 0))
    return refuse('--acts, --sample, --seed, --saves and --workers take positive integers');
  if (acts > (isSample ? ACTS_MAX : ENUMERATED_ACTS_MAX))
    return refuse(`--acts takes at most ${ENUMERATED_ACTS_MAX}, or ${ACTS_MAX} with --sample`);
  if (positionals.length > 0 && (isSample || values.acts !== undefined))
    return refuse('named histories cannot be combined with --acts or --sample');
  const wrong = positionals.find((name) => !isName(name));
  if (wrong !== undefined) return refuse(`'${wrong}' is not a possible history, such as '|R|ED||'`);

  const match = new RegExp(values.match);
  const generate = () =>
    isSample ? sample(seed, count, acts, match) : enumerate(acts).filter((name) => match.test(name));
  const names = positionals.length > 0 ? positionals : generate();
  if (names.length < count) return refuse(`too few histories match: ${names.length}`);

  const reports = await playHistories(names, { seed, month, saves, trace }, workers, (report) => {
    for (const outcome of report.outcomes.filter(({ name }) => match.test(name))) {
      const isNotable = outcome.hasNeedlessConflict || outcome.unplayedActs > 0;
      if (trace) console.log([describeOutcome(outcome), ...outcome.trace].join('\n  '));
      else if (isNotable && outcome.faults.length === 0) console.log(describeOutcome(outcome));
    }
    for (const line of failuresOf(report)) console.log(line);
  });
  console.log(`\n${tallyOf(reports).join('\n')}`);
  return reports.flatMap(failuresOf).length > 0 ? 1 : 0;
}

function refuse(message: string): number {
  console.error(message);
  return 1;
}
