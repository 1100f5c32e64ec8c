/** Chunked exports, as a window runs them. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { IDLE_TIMEOUT_MS, WINDOW_TRANSFERS_MAX } from '../../../../../main/base/engine/open-transfers.ts';
import { transferCalls } from './transfer-calls.ts';
import { keyLine } from '../../../../../main/exchange/backup/backup-line.ts';
import { VirtualClock } from '../../../../virtual-time.ts';
import { expect } from '../../../../../main/base/engine/outcomes.ts';
import { EngineTeam } from '../../../../members/engine-team.ts';
import { openBucket } from '../../exchange/sheets/bucket.ts';

test('an export’s chunks concatenate to the whole file', async () => {
  for (const before of ['', 'x']) {
    const values = new Map([
      ['a', before + '🍃'.repeat(260_000)],
      ['b', 'x'],
      ['c', 'é'.repeat(500_000)],
    ]);
    const { engine } = await openBucket([...values]);
    const calls = transferCalls(() => engine);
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
    const lineOf = async (key: string): Promise<string> =>
      keyLine('b', key, expect(await engine.execute({ kind: 'export', bucket: 'b', key }), 'exported'));
    const lines = await Promise.all([...values.keys()].map(lineOf));
    assert.equal(file.replace(/,"authors":\[.*?\]/, ''), lines.join(''));
    await assert.rejects(async () => calls.nextExport({ transferId }), { code: 'NOT_FOUND' });
  }
});

test('an export that fails says why and ends', async () => {
  const team = await new EngineTeam().start('ada');
  team.before = ({ kind }) => (kind === 'buckets' ? { kind, buckets: [], configured: [], partial: [7] } : undefined);
  const calls = transferCalls(() => team.device().engine);
  const { transferId } = await calls.startExport({});
  await assert.rejects(async () => calls.nextExport({ transferId }), { code: 'QUORUM_UNREACHABLE' });
  await assert.rejects(async () => calls.nextExport({ transferId }), { code: 'NOT_FOUND' });
});

test('concurrent transfers are limited, and idle ones expire', async () => {
  const clock = new VirtualClock();
  const { engine } = await openBucket();
  const calls = transferCalls(() => engine, clock);
  const start = async (): Promise<unknown> => calls.startExport({});
  for (let count = 0; count < WINDOW_TRANSFERS_MAX; count += 1) await start();
  await assert.rejects(start(), { code: 'OVERLOADED' });
  await clock.advance(IDLE_TIMEOUT_MS);
  await start();
});
