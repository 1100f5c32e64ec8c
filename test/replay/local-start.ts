/** Starts members in this process, and runs their workers without state on its main thread. */
import { inlineReaders, inlineWorker } from '../members/inline-threads.ts';

export { startLocalMember } from '../cluster/harness/local-members.ts';

await inlineReaders();
await inlineWorker(new URL('../../main/exchange/file-text/worker.ts', import.meta.url));
