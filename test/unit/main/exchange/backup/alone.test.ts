/** Imports and exports from a window while all other devices are offline. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { keyLine } from '../../../../../main/exchange/backup/backup-line.ts';
import type { ExportPart } from '../../../../../main/contract/index.ts';
import { Readable } from 'node:stream';
import { previewRestore, restoresOn } from '../../data/history/restoring.ts';
import { transferCalls } from '../../server/api/transfer-calls.ts';
import type { Engine } from '../../../../../main/base/engine/engine.ts';
import { exportTable } from '../../../../../main/exchange/sheets/index.ts';
import { DEFAULT_SETTINGS, type BackupSibling, type Command, type Outcome } from '../../../../../p2p/index.ts';
import { EMPTY_CONTEXT } from '../../../../../p2p/causality/causal-context.ts';
import { systemClock } from '../../../../../main/base/runtime/clock.ts';

const AWAY = ['ben', 'cleo'];
const REFUSED: Outcome = { kind: 'unreachable', needed: 2, acks: 1, durable: 0, silent: AWAY };
const sibling = (value: string): BackupSibling => ({
  dot: 'a:1',
  value: Buffer.from(value),
  contentType: 'application/json',
  writtenBy: 'ada',
  writtenAt: 1,
  writeId: 'w',
  seen: '',
});

/**
 * Holds these records and fails any command that needs a quorum. Keys starting with `far` exist only on other devices.
 */
class Laptop {
  readonly records = new Map<string, string>([['lamp', '{"Room":"B12"}']]);
  readonly engine = {
    clock: systemClock,
    execute: (command: Command) => Promise.resolve(this.#answer(command)),
    bucketSettings: () => DEFAULT_SETTINGS,
    members: () =>
      ['ada', ...AWAY].map((member) => ({
        record: { member, status: 'up' },
        liveness: member === 'ada' ? 'alive' : 'down',
      })),
    standing: () => ({ status: 'up' }),
  } as unknown as Engine;

  #answer(command: Command): Outcome {
    if ('key' in command && command.key.startsWith('far')) return REFUSED;
    switch (command.kind) {
      case 'buckets':
        return { kind: 'buckets', buckets: ['b'], configured: [], partial: [3] };
      case 'list': {
        const entries = [...this.records.keys()].map((key) => ({
          key,
          live: 1,
          siblings: 1,
          contentType: 'application/json',
          size: 1,
          writtenBy: 'ada',
          writtenAt: 1,
          hash: new Uint8Array(8),
        }));
        return { kind: 'listed', entries, next: undefined, partial: [3], isMaybeStale: true, away: AWAY };
      }
      case 'get': {
        const value = this.records.get(command.key);
        return command.r === 'one'
          ? {
              kind: 'read',
              context: 'c',
              siblings: value === undefined ? [] : [{ ...sibling(value), past: EMPTY_CONTEXT }],
              base: undefined,
              replies: [],
              needed: 1,
              acks: 1,
              isMaybeStale: true,
              away: AWAY,
            }
          : REFUSED;
      }
      case 'export': {
        const value = this.records.get(command.key);
        return command.acceptsStale === true
          ? { kind: 'exported', context: '', siblings: value === undefined ? [] : [sibling(value)], away: AWAY }
          : REFUSED;
      }
      case 'import':
        if (command.acceptsStale !== true) return REFUSED;
        for (const { value } of command.siblings) this.records.set(command.key, Buffer.from(value ?? []).toString());
        return {
          kind: 'imported',
          written: command.siblings.length,
          present: 0,
          superseded: 0,
          changed: 0,
          away: AWAY,
        };
      case 'put':
        if (command.w !== 'any') return REFUSED;
        this.records.set(command.key, Buffer.from(command.value ?? []).toString());
        return { kind: 'written', context: 'c', copies: [], needed: 1, acks: 1, siblings: 1, hereOnly: true };
      default:
        throw new Error(command.kind);
    }
  }
}

test('an offline import writes what it can and reports the rest', async () => {
  const laptop = new Laptop();
  const { backups } = await restoresOn(laptop.engine);
  const backup = ['desk', 'far'].map((key) =>
    keyLine('b', key, { kind: 'exported', context: 'ctx', siblings: [sibling('{}')] }),
  );
  const bytes = Buffer.from(`${backup.join('')}{"bucket":"b","key":"note","value":"by hand"}\n`);
  const choice = { name: '', bringBack: false, fallback: true };
  const { written, failed, away } = await backups.restore(choice, false, Readable.from([bytes]));
  assert.deepEqual([written, failed.map(({ line, error }) => [line, error.silent]), away], [2, [[2, AWAY]], AWAY]);
  assert.deepEqual(
    [...laptop.records],
    [
      ['lamp', '{"Room":"B12"}'],
      ['desk', '{}'],
      ['note', 'by hand'],
    ],
  );
});

test('an offline table export warns that it may be incomplete', async () => {
  const { engine } = new Laptop();
  await assert.rejects(exportTable(engine, 'b'), { code: 'QUORUM_UNREACHABLE' }, 'the offline fallback must be opt-in');
  const calls = transferCalls(() => engine);
  const { transferId } = await calls.startExport({ bucket: 'b', format: 'csv' });
  let part: ExportPart = await calls.nextExport({ transferId });
  const pieces = [Buffer.from(part.text, 'base64')];
  while (!part.isDone) {
    part = await calls.nextExport({ transferId });
    pieces.push(Buffer.from(part.text, 'base64'));
  }
  assert.deepEqual(
    [Buffer.concat(pieces).toString(), part.maybeStale, part.away],
    ['\uFEFFkey,Room\r\nlamp,B12\r\n', true, AWAY],
  );
});

test('an offline restore covers the locally stored keys', async () => {
  const { engine } = new Laptop();
  const { changes, unchanged, unknown, away } = await previewRestore(engine, 'b', 10);
  assert.deepEqual([changes, unchanged, unknown, away], [[], 1, [], AWAY]);
});
