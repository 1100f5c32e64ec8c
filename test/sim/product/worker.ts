/** The script of `createPlanWorker`. It ends when its parent disconnects. */
import { makeDeterministic } from './determinism.ts';
import { type Plan, runPlan } from './run-seed.ts';

const ready = makeDeterministic();
process.on('message', (plan: Plan) => void ready.then(async () => process.send?.(await runPlan(plan))));
process.on('disconnect', () => process.exit());
