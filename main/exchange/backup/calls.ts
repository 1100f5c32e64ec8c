/**
 * Calls that export and import backups. Neither a WebSocket nor a MessagePort carries a stream, so the window fetches
 * or sends one chunk per call, and neither side holds more than a few chunks. HTTP streams instead: see
 * api/http/routes/transfer.ts.
 */
import { isAbsolute, resolve } from 'node:path';
import * as v from 'valibot';
import { PASSPHRASE_CHARS_MAX } from '../../../p2p/bounds.ts';
import { ApiError } from '../../contract/api-error.ts';
import { exportsReachable } from '../../base/engine/access.ts';
import { defineCalls, engineOf, type EngineHost } from '../../base/engine/call.ts';
import type { Engine } from '../../base/engine/engine.ts';
import type { Export, WindowTransfers } from '../../base/engine/open-transfers.ts';
import type { ImportLevel } from '../../data/files/returning-files.ts';
import type { UnreplicatedFiles } from '../../data/files/unreplicated-files.ts';
import { bucket, feedParams, flag, key, optional, text, transferParams } from '../../base/formats/schemas.ts';
import { ArchiveImport } from './archive-import.ts';
import type { ArchivedStores } from './archive.ts';
import type { DailyBackups } from './daily/daily-backups.ts';
import { keptLines, type KeptSource } from './kept-lines.ts';
import { exportLines } from './transfer-export.ts';
import { filesChoice } from './transfer-import.ts';
import { ExportTransfer, ImportTransfer } from './window-transfers.ts';

export interface BackupHost extends EngineHost {
  readonly transfers: WindowTransfers;
  readonly setAside: Pick<ArchivedStores, 'open' | 'settle'>;
  readonly backups: DailyBackups;
  readonly session: {
    readonly files: { readonly unreplicated: Pick<UnreplicatedFiles, 'note'> | undefined };
    readonly level: ImportLevel;
    readonly kept: KeptSource;
  };
  /** Spreadsheet exports share the export calls, but this folder may not import `sheets/`. */
  exportSheet(engine: Engine, options: SheetSelection): Export;
  /** Likewise for `exports/`. */
  exportZip(engine: Engine, options: { readonly bucket: string | undefined; readonly reachable: boolean }): Export;
}

interface SheetSelection {
  readonly bucket: string;
  readonly format: 'csv' | 'xlsx';
  readonly keys: readonly string[] | undefined;
}

const FOLDER_CHARS_MAX = 256;
const PATH_CHARS_MAX = 4_096;

export const absolutePath = v.pipe(
  text(PATH_CHARS_MAX),
  v.check((path) => isAbsolute(path) && !path.includes('\0'), 'an absolute path'),
  v.transform((path) => resolve(path)),
);
export const backupSource = v.strictObject({ file: absolutePath, passphrase: optional(text(PASSPHRASE_CHARS_MAX)) });

export const BACKUP_CALLS = defineCalls<BackupHost>()({
  startExport: {
    needs: 'reader',
    params: v.strictObject({
      bucket: optional(bucket),
      format: optional(v.picklist(['csv', 'xlsx', 'zip'])),
      keys: optional(v.array(key)),
      reachable: flag,
      kept: flag,
    }),
    handle(host, { kept: isKeptOnly, ...selection }) {
      const { bucket, format, keys } = selection;
      const reachable = exportsReachable(engineOf(host), selection.reachable);
      const { clock } = engineOf(host);
      const { exports } = host.transfers;
      const { kept } = host.session;
      if (isKeptOnly === true) {
        if (Object.keys(selection).length > 0) throw new ApiError('BAD_REQUEST', 'kept: takes no other parameter');
        return exports.add(new ExportTransfer(clock, () => keptLines(kept)));
      }
      if (format === undefined)
        return exports.add(
          new ExportTransfer(clock, (onStale) =>
            exportLines(engineOf(host), bucket, { isReachable: reachable, kept, onStale }),
          ),
        );
      if (format === 'zip') return exports.add(host.exportZip(engineOf(host), { bucket, reachable }));
      if (bucket === undefined) throw new ApiError('BAD_REQUEST', 'bucket: a spreadsheet has the records of one');
      return exports.add(host.exportSheet(engineOf(host), { bucket, format, keys }));
    },
  },
  nextExport: {
    needs: 'reader',
    params: transferParams,
    handle: (host, { transferId }) => host.transfers.exports.use(transferId, (transfer) => transfer.next()),
  },
  stopExport: {
    needs: 'reader',
    params: transferParams,
    async handle(host, { transferId }) {
      await host.transfers.exports.take(transferId).stop();
      return {};
    },
  },

  startImport: {
    needs: 'editor',
    params: v.strictObject({
      dryRun: v.boolean(),
      bringBack: flag,
      from: optional(text(FOLDER_CHARS_MAX)),
      backup: optional(backupSource),
    }),
    async handle(host, { from, backup, ...choice }) {
      const { imports } = host.transfers;
      const engine = engineOf(host);
      const options = { ...choice, ...filesChoice(host.session.files, host.session.level, true) };
      let transfer: ArchiveImport;
      if (backup !== undefined)
        transfer = new ArchiveImport(engine, await host.backups.open(backup.file, backup.passphrase), options);
      else if (from !== undefined)
        transfer = new ArchiveImport(engine, await host.setAside.open(from), options, () => host.setAside.settle(from));
      else return imports.add(new ImportTransfer(engine, options));
      try {
        return imports.add(transfer);
      } catch (error) {
        await transfer.stop();
        throw error;
      }
    },
  },
  feedImport: {
    needs: 'editor',
    params: feedParams,
    handle: (host, { transferId, bytes, isLast = false }) =>
      host.transfers.imports.use(transferId, (transfer) => transfer.feed(bytes, isLast)),
  },
  stopImport: {
    needs: 'reader',
    params: transferParams,
    handle: (host, { transferId }) => host.transfers.imports.take(transferId).stop(),
  },
});
