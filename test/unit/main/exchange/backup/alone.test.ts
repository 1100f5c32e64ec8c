/** Imports and exports from a window while all other devices are offline. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ExportPart } from '../../../../../main/contract/index.ts';
import { Readable } from 'node:stream';
import { previewRestore, restoresOn } from '../../data/history/restoring.ts';
import { transferCalls } from '../../server/api/transfer-calls.ts';
import { exportTable } from '../../../../../main/exchange/sheets/index.ts';
import type { Outcome } from '../../../../../p2p/index.ts';
import { exportLines } from '../../../../../main/exchange/backup/transfer-export.ts';
import { decodeObject } from '../../../../../p2p/causality/object-codec.ts';
import { type EngineDevice, EngineTeam, replaceKey } from '../../../../members/engine-team.ts';
import { openBucket } from '../sheets/bucket.ts';

const AWAY = ['ben', 'cleo'];
const REFUSED: Outcome = { kind: 'unreachable', needed: 2, acks: 1, durable: 0, silent: AWAY };

/** Ada's device with one record, after the others have gone offline. The key `far` exists only on other devices. */
async function laptop(): Promise<EngineDevice> {
  const team = await new EngineTeam().start('ada', ...AWAY);
  await replaceKey(team.device().engine, { bucket: 'b', key: 'lamp' }, ['{"Room":"B12"}']);
  await team.only('ada');
  team.before = (command) => ('key' in command && command.key === 'far' ? REFUSED : undefined);
  return team.device();
}

test('an offline import writes what it can and reports the rest', async () => {
  const { engine, disk } = await laptop();
  const { backups } = await restoresOn(engine);
  const source = await openBucket(['desk', 'far'].map((key) => [key, '{}']));
  const backup: string[] = [];
  for await (const { text } of exportLines(source.engine, 'b')) backup.push(text);
  const bytes = Buffer.from(`${backup.join('')}{"bucket":"b","key":"note","value":"by hand"}\n`);
  const choice = { name: '', bringBack: false, fallback: true };
  const { written, failed, away } = await backups.restore(choice, false, Readable.from([bytes]));
  assert.deepEqual(
    [written, failed.map(({ line, error }) => [line, error.silent]), away?.toSorted()],
    [2, [[2, AWAY]], AWAY],
  );
  assert.deepEqual(
    [...disk.objects.values()]
      .map(({ ref, bytes: object }) => [
        ref.key,
        ...decodeObject(object).siblings.map(({ value }) => Buffer.from(value ?? []).toString()),
      ])
      .sort(),
    [
      ['desk', '{}'],
      ['lamp', '{"Room":"B12"}'],
      ['note', 'by hand'],
    ],
  );
});

test('an offline table export warns that it may be incomplete', async () => {
  const { engine } = await laptop();
  await assert.rejects(exportTable(engine, 'b'), { code: 'QUORUM_UNREACHABLE' }, 'the offline fallback must be opt-in');
  const calls = transferCalls(() => engine);
  const { transferId } = await calls.startExport({ bucket: 'b', format: 'csv' });
  let part: ExportPart = await calls.nextExport({ transferId });
  const pieces = [Buffer.from(part.text, 'base64')];
  while (!part.isDone) {
    part = await calls.nextExport({ transferId });
    pieces.push(Buffer.from(part.text, 'base64'));
  }
  assert.match(Buffer.concat(pieces).toString(), /^\uFEFFName,Room,.*\r\nlamp,B12,id:.*\r\n$/);
  assert.deepEqual([part.maybeStale, part.away?.toSorted()], [true, AWAY]);
});

test('an offline restore covers the locally stored keys', async () => {
  const { engine } = await laptop();
  const { changes, unchanged, unknown, away } = await previewRestore(engine, 'b', engine.clock.wallMs());
  assert.deepEqual([changes, unchanged, unknown, away?.toSorted()], [[], 1, [], AWAY]);
});
