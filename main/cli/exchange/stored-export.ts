/** `ringleaf export --from FOLDER`: backs up a store directly from disk, without the member. */
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { askDataKey } from '../../base/device/recovery-input.ts';
import { StartError } from '../../base/engine/start-error.ts';
import { codeOf } from '../../base/disk/local-file.ts';
import { explainFolderError } from '../../server/status/folder.ts';
import { isArchive, readArchiveNote } from '../../exchange/backup/archive.ts';
import { type DividedRecords, inBytes, openStoredRecords } from '../../exchange/backup/stored-records.ts';
import { inAscii } from '../output/ascii-json.ts';
import { CliError, type ExitCode } from '../exit-codes.ts';
import { saveTo } from '../input/files.ts';
import type { Invocation } from '../invocation.ts';
import { requireWhole } from '../output/gaps.ts';

const MAY_REVIVE =
  'importing this archive into the same team also restores items that the team has deleted permanently. To export only the changes that this device had not synced, use --unsynced';

export async function exportStored(call: Invocation, folder: string): Promise<ExitCode> {
  const isPart = call.words.length > 0 || call.option('bucket') !== undefined || call.option('format') !== undefined;
  if (isPart)
    throw new CliError(
      1,
      '--from backs up all records in a folder, and can only be combined with --file, --unsynced and --reachable',
    );
  const isUnsynced = call.has('unsynced');
  const records = await opened(folder, isUnsynced);
  try {
    for (const warning of records.warnings) call.warn(warning);
    if (!isUnsynced && isArchive(folder)) call.warn(MAY_REVIVE);
    const whole = async function* (): AsyncGenerator<Uint8Array, void> {
      yield* inBytes(isUnsynced ? records.divide().unsynced : records.lines);
      const omitted = records.lacksSome() ? 'Some records are damaged on this disk.' : undefined;
      await requireWhole(call, 'this export', { omitted });
    };
    const lines = Readable.from(whole());
    const file = call.option('file') ?? '-';
    if (file === '-')
      await pipeline(process.platform === 'win32' ? inAscii(lines) : lines, process.stdout, { end: false });
    else {
      const bytes = await saveTo(file, lines);
      call.print({ file, bytes }, () => `exported to ${file}: ${bytes.toLocaleString('en')} bytes\n`);
    }
    return 0;
  } finally {
    await records.close();
  }
}

async function opened(folder: string, isUnsynced: boolean): Promise<DividedRecords> {
  const writes = isUnsynced && isArchive(folder) ? (await readArchiveNote(folder)).writes : undefined;
  const records = await openStoredRecords(folder, writes, { keyOf: askDataKey }).catch(async (error: unknown) => {
    if (error instanceof StartError) throw new CliError(5, error.message);
    const isInUse = codeOf(error) === 'STORE_LOCKED';
    throw new CliError(
      5,
      isInUse
        ? `Ringleaf is using ${folder}. Close it first, or export without --from`
        : `couldn't read ${folder}: ${await explainFolderError(folder, error)}`,
    );
  });
  if (records === undefined) throw new CliError(1, `${folder} is not a Ringleaf data folder or archived store`);
  return records;
}
