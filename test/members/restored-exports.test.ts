// @tier ci, portable
/** Exports and lists on a device whose data folder was replaced by a copy. */
import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { test, type TestContext } from 'node:test';
import type { ExportLine } from '../../main/exchange/backup/backup-line.ts';
import { type ExportChoice, exportLines } from '../../main/exchange/backup/transfer-export.ts';
import { TeamSource } from '../../main/exchange/exports/source.ts';
import { exportTable } from '../../main/exchange/sheets/index.ts';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam } from './virtual-team.ts';

const bucket = 'x';
const KEYS = 150;
const UNREACHABLE = { code: 'QUORUM_UNREACHABLE' };
const engineOf = (device: Device) => device.member.backend.activeSession.engine;

/** Returns a team in which ada has crashed and is isolated. Her next start finds a copied store. */
async function teamWithCopy(t: TestContext, others: readonly string[]) {
  const { team, ada = assert.fail() } = await formTeam(t, ['ada', ...others], {
    adapt: (parts) => ({
      ...parts,
      async openStore(dir) {
        const store = await parts.openStore(dir);
        return store.identity.boots === 1 ? store : { ...store, identity: { ...store.identity, restoredAt: 2 } };
      },
    }),
  });
  const contentType = 'application/json';
  const puts = Array.from({ length: KEYS }, (_, at) => ({ key: `k${at}`, value: '{}', contentType }));
  await ada.call('batch', { bucket, puts, w: 'all' });
  await ada.crash();
  await team.separate([ada]);
  const exported = async (only: string | undefined, choice?: ExportChoice): Promise<number> => {
    const lines: readonly ExportLine[] = await team.run(
      Readable.from(exportLines(engineOf(ada), only, choice)).toArray(),
    );
    return lines.filter(({ kind, text }) => kind === 'key' && text.startsWith(`{"bucket":"${bucket}"`)).length;
  };
  return { team, ada, exported };
}

test('a copy with a share of the keys exports all keys or fails', TIMEOUT, async (t) => {
  const { team, ada, exported } = await teamWithCopy(t, ['ben', 'cleo', 'dan', 'eve']);
  await team.devices[1]?.crash();
  await ada.start();
  for (const only of [bucket, undefined]) await assert.rejects(exported(only), UNREACHABLE);
  await assert.rejects(team.run(exportTable(engineOf(ada), bucket)), UNREACHABLE);
  const files = new TeamSource(ada.member.backend.activeSession, false, t.signal);
  await assert.rejects(team.run(Readable.from(files.list(bucket)).toArray()), UNREACHABLE);
  for (const call of ['keys', 'rows', 'conflicts', 'queryRecords'] as const)
    assert.ok((await ada.call(call, { bucket })).partial, call);
  const onStale = t.mock.fn();
  const reachable = await exported(bucket, { isReachable: true, onStale });
  assert.ok(reachable > 0 && reachable < KEYS && onStale.mock.callCount() === 1);

  const [whole] = await Promise.all([exported(bucket), team.pass(100).then(() => team.heal())]);
  assert.equal(whole, KEYS);
});

// @tier ci
test('an isolated copy of all keys is exported with a warning, and an empty store is not', TIMEOUT, async (t) => {
  const { ada, exported } = await teamWithCopy(t, ['ben', 'cleo']);
  await ada.start();
  const onStale = t.mock.fn();
  assert.deepEqual([await exported(undefined, { onStale }), onStale.mock.callCount()], [KEYS, 1]);

  await ada.stop();
  rmSync(join(ada.dataDir, 'store'), { recursive: true });
  await ada.start();
  for (const only of [bucket, undefined]) await assert.rejects(exported(only), UNREACHABLE);
});
