/**
 * Calls that export and import backups. Neither a WebSocket nor a MessagePort carries a stream, so the window fetches
 * or sends one chunk per call, and neither side holds more than a few chunks. HTTP streams instead: see
 * api/http/routes/transfer.ts.
 */
import { isAbsolute, resolve } from 'node:path';
import * as v from 'valibot';
import { PASSPHRASE_CHARS_MAX } from '../../../p2p/bounds.ts';
import type { KeyName } from '../../contract/index.ts';
import { ApiError } from '../../contract/api-error.ts';
import { exportsReachable } from '../../base/engine/access.ts';
import { excusingSignedOff } from '../../base/engine/signed-off.ts';
import { defineCalls, engineOf, type EngineHost } from '../../base/engine/call.ts';
import type { Engine } from '../../base/engine/engine.ts';
import type { Export, WindowTransfers } from '../../base/engine/open-transfers.ts';
import {
  bucket,
  optionalFlag,
  jobParams,
  key,
  optional,
  text,
  transferParams,
  base64Bytes,
} from '../../base/formats/schemas.ts';
import type { Jobs } from '../../base/runtime/jobs.ts';
import type { DailyBackups } from './daily/daily-backups.ts';
import { keptLines, type KeptSource } from './kept-lines.ts';
import { OLDER_SELECTION } from './older-items.ts';
import { exportLines } from './transfer-export.ts';
import { ExportTransfer } from './export-transfer.ts';
import type { BackupRestores } from './restores.ts';

export interface BackupHost extends EngineHost {
  readonly transfers: WindowTransfers;
  readonly backups: DailyBackups;
  readonly session: {
    readonly backupRestores: BackupRestores;
    readonly jobs: Pick<Jobs, 'use'>;
    readonly kept: KeptSource;
  };
  /** Spreadsheet exports share the export calls, but this folder may not import `sheets/`. */
  exportSheet(engine: Engine, options: SheetSelection): Export;
  /** Likewise for `exports/`. */
  exportZip(engine: Engine, options: ZipSelection): Export;
}

interface ZipSelection {
  readonly bucket: string | undefined;
  readonly items: readonly KeyName[] | undefined;
  readonly reachable: boolean;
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
export const backupSource = v.strictObject({
  file: absolutePath,
  passphrase: optional(text(PASSPHRASE_CHARS_MAX)),
  salvage: optionalFlag,
});

export const BACKUP_CALLS = defineCalls<BackupHost>()({
  startExport: {
    needs: 'reader',
    params: v.strictObject({
      bucket: optional(bucket),
      format: optional(v.picklist(['csv', 'xlsx', 'zip'])),
      keys: optional(v.array(key)),
      items: optional(v.array(v.strictObject({ bucket, key }))),
      reachable: optionalFlag,
      kept: optionalFlag,
    }),
    handle(host, { kept: isKeptOnly, ...selection }) {
      const { bucket, format, keys, items } = selection;
      const reachable = exportsReachable(engineOf(host), selection.reachable);
      const { clock } = engineOf(host);
      const exports = host.transfers;
      const { kept } = host.session;
      if (isKeptOnly === true) {
        if (Object.keys(selection).length > 0) throw new ApiError('BAD_REQUEST', 'kept: takes no other parameter');
        return exports.add(new ExportTransfer(clock, () => keptLines(kept)));
      }
      if (items !== undefined && (format !== 'zip' || bucket !== undefined))
        throw new ApiError('BAD_REQUEST', 'items: only for a zip, and instead of a bucket');
      if (format === undefined)
        return exports.add(
          new ExportTransfer(clock, (onStale) =>
            exportLines(excusingSignedOff(engineOf(host)), bucket, { isReachable: reachable, kept, onStale }),
          ),
        );
      if (format === 'zip') return exports.add(host.exportZip(engineOf(host), { bucket, items, reachable }));
      if (bucket === undefined) throw new ApiError('BAD_REQUEST', 'bucket: required for a spreadsheet');
      return exports.add(host.exportSheet(engineOf(host), { bucket, format, keys }));
    },
  },
  nextExport: {
    needs: 'reader',
    params: transferParams,
    handle: (host, { transferId }) => host.transfers.use(transferId, (transfer) => transfer.next()),
  },
  stopExport: {
    needs: 'reader',
    params: transferParams,
    async handle(host, { transferId }) {
      await host.transfers.take(transferId).stop();
      return {};
    },
  },

  openBackupRestore: {
    needs: 'editor',
    params: v.strictObject({
      name: text(PATH_CHARS_MAX),
      from: optional(text(FOLDER_CHARS_MAX)),
      unsynced: optionalFlag,
      backup: optional(backupSource),
    }),
    handle: async ({ session: { backupRestores, jobs } }, source) =>
      jobs.use(await backupRestores.create({ ...source, bringBack: false, fallback: true })),
  },
  uploadBackup: {
    needs: 'editor',
    params: v.strictObject({ ...jobParams.entries, bytes: base64Bytes }),
    async handle(host, { id, bytes }) {
      await host.session.backupRestores.upload(id, [bytes]);
      return {};
    },
  },
  previewBackupRestore: {
    needs: 'editor',
    params: v.strictObject({ ...jobParams.entries, bringBack: v.boolean() }),
    handle({ session: { backupRestores, jobs } }, { id, bringBack }) {
      backupRestores.preview(id, bringBack);
      return jobs.use(id);
    },
  },
  runBackupRestore: {
    needs: 'editor',
    params: v.strictObject({ ...jobParams.entries, older: optional(OLDER_SELECTION) }),
    handle({ session: { backupRestores, jobs } }, { id, older }) {
      backupRestores.run(id, older);
      return jobs.use(id);
    },
  },
});
