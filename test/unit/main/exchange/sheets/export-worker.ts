/**
 * A worker thread that exports generated records as the window does, and posts the workbook. The fake engine stores
 * nothing, so only the export uses the heap.
 */
import { parentPort, workerData } from 'node:worker_threads';
import { sheetExport } from '../../../../../main/exchange/sheets/sheet-export.ts';
import type { Engine } from '../../../../../main/base/engine/engine.ts';
import type { Command, Outcome } from '../../../../../p2p/index.ts';
import { entryOf, siblingOf } from './one-bucket.ts';
import { systemClock } from '../../../../../main/base/runtime/clock.ts';

export interface ExportJob {
  readonly rows: number;
  readonly note: string;
}

const { rows, note } = workerData as ExportJob;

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
      siblings: [siblingOf(Buffer.from(record), 0)],
      base: undefined,
      replies: [],
      needed: 1,
      acks: 1,
      isMaybeStale: false,
    };
  }
  if (command.kind !== 'list') throw new Error(command.kind);
  const from = Number(command.after ?? -1) + 1;
  const keys = Array.from({ length: Math.min(command.limit, rows - from) }, (_, at) => String(from + at));
  return {
    kind: 'listed',
    entries: keys.map(entryOf),
    next: from + keys.length < rows ? keys.at(-1) : undefined,
    partial: [],
  };
}

const engine = {
  clock: systemClock,
  teamId: 'team',
  execute: (command: Command) => Promise.resolve(execute(command)),
  members: () => [],
  standing: () => ({ status: 'up' }),
} as unknown as Engine;
const transfer = sheetExport(engine, {
  bucket: 'b',
  format: 'xlsx',
  keys: undefined,
  level: { reach: () => Promise.resolve(true) },
});
const pieces: Buffer[] = [];
for (let isDone = false; !isDone;) {
  const part = await transfer.next();
  pieces.push(Buffer.from(part.text, 'base64'));
  ({ isDone } = part);
}
parentPort?.postMessage(Buffer.concat(pieces));
