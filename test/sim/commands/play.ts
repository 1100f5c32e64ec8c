/** Plays the scenario whose name begins with the argument, and prints its trace. */
import { globSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { traceScenario } from '../../scenarios/scenario.ts';

const SCENARIOS = join(import.meta.dirname, '../../scenarios');

export function main([name = '']: readonly string[]): number {
  const all = globSync('*.scenario', { cwd: SCENARIOS }).sort();
  const matches = all.filter((file) => file.startsWith(basename(name)));
  const [file] = matches;
  if (file === undefined || matches.length > 1) {
    const choices = (file === undefined ? all : matches).join('\n');
    console.error(`usage: npm run sim -- play NAME\nNAME must be the start of exactly one of these:\n${choices}`);
    return 1;
  }
  for (const line of traceScenario(readFileSync(join(SCENARIOS, file), 'utf8'))) console.log(line);
  return 0;
}
