/**
 * `npm run bench -- largering [KEYS…]`: the cost of moving a key, by default among 100,000 and 1,000,000 keys. Under
 * steady writes a sixth member joins, one is wiped and refills, and one leaves. Fails if an acknowledged write is lost,
 * or if a key does not end with three copies. Linux only.
 */
import assert from 'node:assert/strict';
import { build } from '../../main/scripts/build.ts';
import { percentile } from '../cluster/harness/steady-load.ts';
import { type Phase, runPhases } from './large-ring/phases.ts';
import { positive } from './peer-cli.ts';
import { type Cells, figure, printTable } from './results.ts';

const SIZES = (process.argv.length > 2 ? process.argv.slice(2) : ['100000', '1000000']).map((text) =>
  positive('keys', text),
);
const PHASE_HEAD = [
  'phase',
  'keys',
  'moved keys',
  'done (s)',
  'settled (s)',
  'measured (s)',
  'rows read',
  'CPU (s)',
  'peak memory (MiB)',
  'put p99 (ms)',
  'retries',
];

function phaseRow(size: number, { name, change, tookMs, ...used }: Phase): Cells {
  const p99 = percentile(
    tookMs.toSorted((a, b) => a - b),
    0.99,
  );
  const changed = [change?.movedKeys, change?.doneSeconds, change?.settledSeconds];
  const values = [
    size,
    ...changed,
    used.seconds,
    used.rowsRead,
    used.cpuMs / 1_000,
    used.peakBytes / 2 ** 20,
    p99,
    used.retries,
  ];
  return [name, ...values.map((value) => (value === undefined ? '' : figure(value)))];
}

/** The costs of a moved key in one run, by their row's label. */
function costsOf(phases: readonly Phase[]): ReadonlyMap<string, number> {
  const baseline = phases.find(({ change }) => change === undefined) ?? assert.fail('The run has no baseline.');
  const costs = new Map<string, number>();
  for (const { name, change, seconds, cpuMs, rowsRead } of phases) {
    if (change === undefined) continue;
    const baselineMs = (baseline.cpuMs * seconds) / baseline.seconds;
    costs.set(`${name}: rows read`, rowsRead / change.movedKeys);
    costs.set(`${name}: CPU (ms)`, cpuMs / change.movedKeys);
    costs.set(`${name}: CPU above the baseline (ms)`, (cpuMs - baselineMs) / change.movedKeys);
  }
  return costs;
}

await build({ only: ['main'] });
const rows: Cells[] = [];
const costsBySize = new Map<string, readonly number[]>();
for (const size of SIZES) {
  const phases: Phase[] = [];
  for await (const phase of runPhases(size)) {
    const row = phaseRow(size, phase);
    console.log(row.flatMap((cell, at) => (cell === '' ? [] : `${PHASE_HEAD[at]}: ${cell}`)).join('; '));
    phases.push(phase);
    rows.push(row);
  }
  for (const [label, cost] of costsOf(phases)) costsBySize.set(label, [...(costsBySize.get(label) ?? []), cost]);
}
printTable('largering', [PHASE_HEAD, ...rows]);
const hasGrowth = SIZES.length > 1;
printTable('largering-growth', [
  ['for each moved key', ...SIZES.map((size) => `${figure(size)} keys`), ...(hasGrowth ? ['growth (×)'] : [])],
  ...[...costsBySize].map(([label, costs]) => {
    const growth = hasGrowth ? [Number(costs.at(-1)) / Number(costs[0])] : [];
    return [label, ...[...costs, ...growth].map((value) => figure(value, 2))];
  }),
]);
