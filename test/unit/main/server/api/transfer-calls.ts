import assert from 'node:assert/strict';
import type * as v from 'valibot';
import { CALLS } from '../../../../../main/server/api/calls.ts';
import type { BackupHost } from '../../../../../main/exchange/backup/calls.ts';
import type { CallName, Result } from '../../../../../main/contract/index.ts';
import type { Engine } from '../../../../../main/base/engine/engine.ts';
import { WindowTransfers } from '../../../../../main/base/engine/open-transfers.ts';
import { sheetExport } from '../../../../../main/exchange/sheets/sheet-export.ts';
import { systemClock } from '../../../../../main/base/runtime/clock.ts';

type TransferCall = Extract<CallName, `${string}${'Export' | 'Import' | 'Sheet'}`>;
export type TransferCalls = {
  readonly [C in TransferCall]: (params: v.InferOutput<(typeof CALLS)[C]['params']>) => Result<C> | Promise<Result<C>>;
};

/** Binds the handlers of the export and import calls to an engine. They take parameters that are already validated. */
export function transferCalls(engine: () => Engine, clock = systemClock): TransferCalls {
  const host: BackupHost = {
    engine,
    transfers: new WindowTransfers(clock),
    backups: {} as never,
    session: {
      backupRestores: {} as never,
      jobs: {} as never,
      kept: { keys: async function* () {}, settings: () => Promise.resolve([]) },
    },
    exportSheet: (from, selection) => sheetExport(from, selection),
    exportZip: () => assert.fail('A zip needs the member’s files.'),
  };
  const bound = Object.entries(CALLS).map(([name, { handle }]) => [
    name,
    (params: never) => handle(host as never, params),
  ]);
  return Object.fromEntries(bound) as TransferCalls;
}
