/** The script of `createBatchWorker`. It ends when its parent disconnects. */
import { makeDeterministic } from '../product/determinism.ts';
import { type Batch, playBatch } from './batch.ts';

const ready = makeDeterministic();
process.on('message', (batch: Batch) => void ready.then(async () => process.send?.(await playBatch(batch))));
process.on('disconnect', () => process.exit());
