/** Chunked exports, as a window runs them. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { IDLE_TIMEOUT_MS, WINDOW_TRANSFERS_MAX } from '../../../../../main/base/engine/open-transfers.ts';
import { transferCalls } from './transfer-calls.ts';
import { keyLine } from '../../../../../main/exchange/backup/backup-line.ts';
import type { Engine } from '../../../../../main/base/engine/engine.ts';
import type { BackupSibling, Command, IndexEntry, Outcome } from '../../../../../p2p/index.ts';
import { systemClock } from '../../../../../main/base/runtime/clock.ts';
import { VirtualClock } from '../../../../virtual-time.ts';

const sibling = (text: string): BackupSibling => ({
  dot: 'a:1',
  value: Buffer.from(text),
  contentType: 't/x',
  writtenBy: 'm1',
  writtenAt: 1_000,
  writeId: 'w',
  seen: '',
});
const lineOf = (key: string, text = key): string =>
  keyLine('b', key, { kind: 'exported', context: 'ctx', siblings: [sibling(text)] });
const entryOf = (key: string): IndexEntry => ({
  key,
  live: 1,
  siblings: 1,
  contentType: 't/x',
  size: 1,
  writtenBy: 'm1',
  writtenAt: 0,
  hash: new Uint8Array(8),
});

function engineOf(answer: (command: Command) => Outcome | Promise<Outcome>): Engine {
  return {
    clock: systemClock,
    members: () => [],
    execute: (command: Command) => Promise.resolve(answer(command)),
  } as unknown as Engine;
}

/** One bucket with these values, by key. */
function holding(values: ReadonlyMap<string, string>): Engine {
  return engineOf((command) => {
    if (command.kind === 'buckets') return { kind: 'buckets', buckets: ['b'], configured: [], partial: [] };
    if (command.kind === 'list')
      return { kind: 'listed', entries: [...values.keys()].map(entryOf), next: undefined, partial: [] };
    if (command.kind === 'export')
      return { kind: 'exported', context: 'ctx', siblings: [sibling(values.get(command.key) ?? '')] };
    throw new Error(command.kind);
  });
}

test('an export’s chunks concatenate to the whole file', async () => {
  for (const before of ['', 'x']) {
    const values = new Map([
      ['a', before + '🍃'.repeat(300_000)],
      ['b', 'x'],
      ['c', 'é'.repeat(500_000)],
    ]);
    const calls = transferCalls(() => holding(values));
    const { transferId } = await calls.startExport({});
    let file = '';
    for (let parts = 0, isDone = false; !isDone; parts += 1) {
      assert.ok(parts < 100);
      const part = await calls.nextExport({ transferId });
      assert.ok(part.text.length <= 256 * 1024 && part.text.isWellFormed());
      file += part.text;
      if (part.isDone) assert.equal(part.keys, 3);
      ({ isDone } = part);
    }
    assert.equal(file, [...values].map(([key, text]) => lineOf(key, text)).join(''));
    await assert.rejects(async () => calls.nextExport({ transferId }), { code: 'NOT_FOUND' });
  }
});

test('an export that fails says why and ends', async () => {
  const calls = transferCalls(() => engineOf(() => ({ kind: 'buckets', buckets: [], configured: [], partial: [7] })));
  const { transferId } = await calls.startExport({});
  await assert.rejects(async () => calls.nextExport({ transferId }), { code: 'QUORUM_UNREACHABLE' });
  await assert.rejects(async () => calls.nextExport({ transferId }), { code: 'NOT_FOUND' });
});

test('concurrent transfers are limited, and idle ones expire', async () => {
  const clock = new VirtualClock();
  const calls = transferCalls(() => holding(new Map()), clock);
  const start = async (): Promise<unknown> => calls.startExport({});
  for (let count = 0; count < WINDOW_TRANSFERS_MAX; count += 1) await start();
  await assert.rejects(start(), { code: 'OVERLOADED' });
  await clock.advance(IDLE_TIMEOUT_MS);
  await start();
});
