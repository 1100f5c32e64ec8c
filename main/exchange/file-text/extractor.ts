/** Parses documents in a worker thread with bounds on time and memory, so that no file can stall or crash the member. */
import { type Bounds, openThread, type Thread, threadScript } from '../../base/runtime/thread.ts';
import type { WorkbookComparison, WorkbookLimit } from '../../contract/index.ts';
import type { DocumentBlocks } from './document-blocks.ts';
import type { DocumentKind } from './kinds.ts';

export interface Job {
  readonly kind: DocumentKind;
  readonly bytes: Uint8Array<ArrayBuffer>;
}

export interface TextCalls {
  readonly extractText: (job: Job) => Promise<string>;
  readonly readBlocks: (bytes: Uint8Array) => Promise<DocumentBlocks>;
  readonly exceededLimit: (workbook: Uint8Array) => Promise<WorkbookLimit | undefined>;
  /** The first file is the original. */
  readonly compareFiles: (files: readonly Uint8Array[], into: number | undefined) => Promise<WorkbookComparison>;
}

const SCRIPT = threadScript(import.meta.url, './worker.ts', 'text-worker');
const BOUNDS: Bounds = { totalMs: 120_000, heapMib: 768, rssMib: 768 };
/** The thread serves a run of documents. */
const IDLE_MS = 3_000;

/** Call it for one document at a time. */
export function openExtractor(bounds?: Partial<Bounds>): Thread<TextCalls> {
  // pdf.js prints warnings, which must not reach the member's output.
  return openThread(SCRIPT, { ...BOUNDS, ...bounds, idleMs: IDLE_MS, isMuted: true });
}
