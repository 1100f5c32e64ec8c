/**
 * Checks that each mutant is caught, and marks those whose `atSeed` is stale: `mutants [part of a name ...] --runs 30`.
 * `--samples` selects the mutants that CI hunts.
 */
import { parseArgs } from 'node:util';
import { type Caught, huntMutant, huntSettings } from '../mutants/hunt.ts';
import type { Mutant } from '../mutants/mutant.ts';
import { MUTANTS } from '../mutants/mutants.ts';
import { runSeed } from '../sweep.ts';

export function main(args: readonly string[]): number {
  const { values, positionals } = parseArgs({
    args: [...args],
    allowPositionals: true,
    options: { runs: { type: 'string', default: '30' }, samples: { type: 'boolean', default: false } },
  });
  const runsMax = Number(values.runs);
  if (!Number.isInteger(runsMax) || runsMax < 1) throw new Error('--runs must be a positive integer');
  const isNamed = ({ name }: Mutant): boolean =>
    positionals.length === 0 || positionals.some((part) => name.includes(part));
  const mutants = MUTANTS.filter((mutant) => isNamed(mutant) && (!values.samples || mutant.isSample === true));
  if (mutants.length === 0) throw new Error(`no such mutant: ${positionals.join(', ')}`);
  let problems = 0;
  console.log('| defect | what it breaks | caught by | at seed | result |\n| --- | --- | --- | --- | --- |');
  for (const mutant of mutants) {
    const caught = huntMutant(mutant, runsMax);
    const problem = findProblem(mutant, caught);
    problems += Number(problem !== undefined);
    const cells = [
      mutant.name,
      mutant.breaks,
      caught?.violation.invariant ?? '—',
      caught?.seed ?? '—',
      problem ?? 'ok',
    ];
    console.log(`| ${cells.join(' | ')} |`);
  }
  console.log(`\n${mutants.length - problems} of ${mutants.length} mutants are caught at their atSeed`);
  return problems > 0 ? 1 : 0;
}

function findProblem(mutant: Mutant, caught: Caught | undefined): string | undefined {
  if (caught === undefined) return 'escaped';
  const isExpected = mutant.caughtBy.includes(caught.violation.invariant);
  if (isExpected && caught.seed === mutant.atSeed) return undefined;
  if (runSeed(caught.seed, huntSettings(mutant)).violation !== undefined) return 'fails without the defect too';
  return isExpected ? `stale atSeed ${mutant.atSeed}` : 'unexpected checker';
}
