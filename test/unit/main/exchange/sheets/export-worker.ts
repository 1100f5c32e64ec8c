/**
 * A worker thread that exports generated records as the window does, and posts the workbook. The fake engine stores
 * nothing, so only the export uses the heap.
 */
import { parentPort, workerData } from 'node:worker_threads';
import { sheetExport } from '../../../../../main/exchange/sheets/sheet-export.ts';
import type { Engine } from '../../../../../main/base/engine/engine.ts';
import { type Command, DEFAULT_SETTINGS, type Outcome } from '../../../../../p2p/index.ts';
import { EMPTY_CONTEXT } from '../../../../../p2p/causality/causal-context.ts';
import { systemClock } from '../../../../../main/base/runtime/clock.ts';

export interface ExportJob {
  readonly rows: number;
  readonly note: string;
}

const { rows, note } = workerData as ExportJob;
const WRITTEN = { contentType: 'application/json', writtenBy: 'ada', writtenAt: 0 };

function execute(command: Command): Outcome {
  if (command.kind === 'get') {
    const record = JSON.stringify({
      Count: Number(command.key),
      Due: '2026-03-02',
      Works: true,
      Note: `${command.key} ${note}`,
    });
    return {
      kind: 'read',
      context: 'seen',
      siblings: [{ ...WRITTEN, value: Buffer.from(record), dot: 'a:1', writeId: '', past: EMPTY_CONTEXT }],
      base: undefined,
      replies: [],
      needed: 1,
      acks: 1,
      isMaybeStale: false,
    };
  }
  if (command.kind !== 'list') throw new Error(command.kind);
  if (command.bucket !== 'b') return { kind: 'listed', entries: [], next: undefined, partial: [] };
  const from = Number(command.after ?? -1) + 1;
  const keys = Array.from({ length: Math.min(command.limit, rows - from) }, (_, at) => String(from + at));
  return {
    kind: 'listed',
    entries: keys.map((key) => ({ ...WRITTEN, key, live: 1, siblings: 1, size: 1, hash: new Uint8Array(8) })),
    next: from + keys.length < rows ? keys.at(-1) : undefined,
    partial: [],
  };
}

const engine = {
  clock: systemClock,
  teamId: 'team',
  execute: (command: Command) => Promise.resolve(execute(command)),
  bucketSettings: () => DEFAULT_SETTINGS,
  members: () => [],
  standing: () => ({ status: 'up' }),
} as unknown as Engine;
const transfer = sheetExport(engine, { bucket: 'b', format: 'xlsx', keys: undefined });
const pieces: Buffer[] = [];
for (let isDone = false; !isDone;) {
  const part = await transfer.next();
  pieces.push(Buffer.from(part.text, 'base64'));
  ({ isDone } = part);
}
parentPort?.postMessage(Buffer.concat(pieces));
