/** `ringleaf export --format files`: the member writes the files, and the command follows its progress. */
import { resolve } from 'node:path';
import { warnOfAbsent } from '../output/absent.ts';
import { CliError, type ExitCode, jobError } from '../exit-codes.ts';
import { followJobInTerminal } from '../output/follow-job.ts';
import type { Invocation } from '../invocation.ts';
import { warnOfNoBucket } from '../output/no-bucket.ts';

export const USE_REACHABLE = 'use --reachable to export the available data and list what is missing';
export const USE_TITLES =
  'this export names rows and files by their keys. Add --titles to use their titles and include bodies as Markdown files';

export async function exportFolder(call: Invocation, bucket: string | undefined): Promise<ExitCode> {
  const dir = call.option('dir');
  if (dir === undefined || dir === '' || call.option('file') !== undefined)
    throw new CliError(1, 'use --dir DIR with --format files, and --file FILE with --format zip');
  const { id } = await call.api.startFolderExport({
    bucket,
    dir: resolve(dir),
    reachable: call.has('reachable'),
    ...(call.has('titles') && { titles: true }),
  });
  const { details: run } = await followJobInTerminal<'export'>(call, id, () => call.api.stopFolderExport({ id }));
  const { state, error, keys, files, bytes, inConflict, missing, maybeStale, away } = run;
  if (error !== undefined) {
    const advice = error.code === 'QUORUM_UNREACHABLE' ? `; ${USE_REACHABLE}` : '';
    throw jobError(error, `${error.message} Nothing was exported${advice}`);
  }
  if (state === 'stopped') throw new CliError(4, 'the export was stopped, and its files were removed');
  const [ofKeys, ofFiles, ofBytes] = [keys, files, bytes].map((count) => count.toLocaleString('en'));
  call.print(run, () => `exported to ${dir}: ${ofKeys} keys as ${ofFiles} files, ${ofBytes} bytes\n`);
  if (bucket !== undefined && run.total === 0) await warnOfNoBucket(call, bucket);
  if (inConflict > 0)
    call.warn(`${inConflict} keys have conflicts; the older versions have "(conflict)" in their names`);
  if (away !== undefined) await warnOfAbsent(call, 'this export may be out of date', away);
  else if (maybeStale === true) call.warn('this export may be out of date or incomplete: too few devices responded');
  if (run.storedNames === true) call.warn(USE_TITLES);
  warnOfMissing(call, missing);
  warnOfFormulaRisks(call, run.formulaRisks ?? 0);
  return 0;
}

export function warnOfMissing(call: Invocation, missing: number): void {
  if (missing > 0) call.warn(`${missing} files weren't exported; see "Not exported.txt"`);
}

export function warnOfFormulaRisks(call: Invocation, count: number): void {
  if (count > 0)
    call.warn(
      `${count} cells may run as formulas if a spreadsheet doesn't split the CSV at commas. To avoid that, export the table with --format xlsx`,
    );
}
