/** Estimates how long a test file takes from its folder and its declarations alone. */
import { FOLDERS } from './plan.ts';
import { type Declarations, type Part, type Tier, TIERS, withPortableAsQuick } from './tiers.ts';

export function estimateSeconds(file: string, declared: Declarations, part: Part): number {
  const folder = FOLDERS.find(({ name }) => file.startsWith(`test/${name}/`));
  return folder?.typicalSeconds[lastTierOf(withPortableAsQuick(declared), part)] ?? 0;
}

/** The slowest tier among the tests in a part of a file. */
export function lastTierOf(declared: Declarations, { mode, titles }: Part): Tier {
  const tests = declared.tests.filter(({ title }) => titles.includes(title) === (mode === 'only'));
  const included = mode === 'only' ? tests : [declared, ...tests];
  return TIERS.findLast((tier) => included.some((test) => test.tier === tier)) ?? declared.tier;
}
