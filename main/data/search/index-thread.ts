/** The member's proxy for the index. Each call is a message to the worker thread. */
import { systemClock } from '../../base/runtime/clock.ts';
import { openWindows } from '../../base/runtime/open-windows.ts';
import { openThread, threadScript } from '../../base/runtime/thread.ts';
import { packDocuments } from './packed-documents.ts';
import { INDEX_DAMAGED, type IndexCalls, type IndexInit } from './protocol.ts';
import { RestingThread } from './resting-thread.ts';

type Op = Exclude<keyof IndexCalls, 'addPacked' | 'suspend' | 'resume'>;

export type Index = { readonly [O in Op]: (...args: Parameters<IndexCalls[O]>) => Promise<ReturnType<IndexCalls[O]>> };

const SCRIPT = threadScript(import.meta.url, './worker.ts', 'search-worker');

/** With V8's default limits, garbage takes 60 MB more. The live heap is below 20 MB, since the index is outside it. */
const HEAP = { youngMib: 6, heapMib: 512 };

/** After a crash of the thread, the next call opens the file again. */
export function startIndex(workerData: IndexInit, onDamage: () => void): Index {
  const thread = new RestingThread({
    open: () => openThread<IndexCalls>(SCRIPT, { ...HEAP, workerData }),
    clock: systemClock,
    windows: openWindows,
    onLoss: onDamage,
  });
  const fail = (error: unknown): never => {
    if (error instanceof Error && error.message === INDEX_DAMAGED) onDamage();
    throw error;
  };
  const ask =
    <O extends Op>(op: O) =>
    (...args: Parameters<IndexCalls[O]>) =>
      thread.call(op, args).catch(fail);
  return {
    sums: ask('sums'),
    compare: ask('compare'),
    add(documents) {
      const packed = packDocuments(documents);
      return thread.call('addPacked', [packed], { transfer: [packed.bytes.buffer] }).catch(fail);
    },
    addPending: ask('addPending'),
    takePending: ask('takePending'),
    save: ask('save'),
    removeUnusedTerms: ask('removeUnusedTerms'),
    rewrite: ask('rewrite'),
    find: ask('find'),
    rank: ask('rank'),
    explain: ask('explain'),
    scan: ask('scan'),
    resolve: ask('resolve'),
    deletedTargets: ask('deletedTargets'),
    backlinks: ask('backlinks'),
    traceLookups: ask('traceLookups'),
    linkEntries: ask('linkEntries'),
    idCells: ask('idCells'),
    cellsWithIds: ask('cellsWithIds'),
    idsInCells: ask('idsInCells'),
    unlistedIds: ask('unlistedIds'),
    planRelink: ask('planRelink'),
    attachments: ask('attachments'),
    linkedFiles: ask('linkedFiles'),
    linkedFromOutside: ask('linkedFromOutside'),
    tags: ask('tags'),
    changed: ask('changed'),
    rankChanged: ask('rankChanged'),
    notices: ask('notices'),
    inbox: ask('inbox'),
    obsoleteMarks: ask('obsoleteMarks'),
    findComments: ask('findComments'),
    dated: ask('dated'),
    datedSince: ask('datedSince'),
    takeDatedChange: ask('takeDatedChange'),
    close: () => thread.close(),
  };
}
