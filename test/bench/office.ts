/**
 * `npm run bench -- office [--real 3,12,30] [--simulated 50] [--boots 60000] [--idle-s 30]`: the traffic of teams with
 * aged data, by day and with two thirds of the devices off. A size of 0 skips that part.
 */
import { parseArgs } from 'node:util';
import { withRealOffice } from './office/real.ts';
import { simulatedOffice } from './office/simulated.ts';
import { workday } from './office/workday.ts';

const { values } = parseArgs({
  options: {
    real: { type: 'string', default: '3,12,30' },
    simulated: { type: 'string', default: '50' },
    boots: { type: 'string', default: '60000' },
    'idle-s': { type: 'string', default: '30' },
  },
});
const workload = { boots: Number(values.boots), idleMs: 1_000 * Number(values['idle-s']) };
const sizesIn = (list: string): number[] =>
  list
    .split(',')
    .map(Number)
    .filter((size) => size > 0);

for (const size of sizesIn(values.real)) {
  console.log(`\n# ${size} real members`);
  await withRealOffice(size, (office) => workday(office, workload));
}
for (const size of sizesIn(values.simulated)) {
  console.log(`\n# ${size} simulated members`);
  await workday(simulatedOffice(size), workload);
}
