/** Starts members in this process, and runs their workers without state on its main thread. */
import { inlineWorker } from '../members/inline-threads.ts';

export { startLocalMember } from '../cluster/harness/local-members.ts';

for (const path of ['imports/read-worker.ts', 'sheets/workbook-worker.ts', 'file-text/worker.ts'])
  await inlineWorker(new URL(`../../main/exchange/${path}`, import.meta.url));
