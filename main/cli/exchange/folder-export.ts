/** `ringleaf export --format files`: the member writes the files, and the command follows its progress. */
import { resolve } from 'node:path';
import { at } from '../connection/member-client.ts';
import { CliError, type ExitCode, jobError } from '../exit-codes.ts';
import { followJobInTerminal } from '../output/follow-job.ts';
import type { Invocation } from '../invocation.ts';
import { refusalOf, warnOfGap } from '../output/gaps.ts';
import { warnOfNoBucket } from '../output/no-bucket.ts';
import { explainRefusal, missingFiles, staleMarks } from './export-gaps.ts';

export const USE_TITLES =
  'this export names rows and files by their keys. Add --titles to use their titles and include bodies as Markdown files';

export async function exportFolder(call: Invocation, bucket: string | undefined): Promise<ExitCode> {
  const dir = call.option('dir');
  if (dir === undefined || dir === '' || call.option('file') !== undefined)
    throw new CliError(1, 'use --dir DIR with --format files, and --file FILE with --format zip');
  if (!call.has('reachable')) await requireCurrent(call, bucket);
  const { id } = await call.api.startFolderExport({
    bucket,
    dir: resolve(dir),
    reachable: call.has('reachable'),
    ...(call.has('titles') && { titles: true }),
  });
  const { details: run } = await followJobInTerminal<'export'>(call, id, () => call.api.stopFolderExport({ id }));
  const { state, error, keys, files, bytes, inConflict, missing, maybeStale, away } = run;
  if (error !== undefined) await explainRefusal(call, jobError(error, `${error.message} Nothing was exported.`));
  if (state === 'stopped') throw new CliError(4, 'the export was stopped, and its files were removed');
  const marks = { maybeStale, away, omitted: missingFiles(missing) };
  const refusal = await refusalOf(call, marks);
  if (refusal !== undefined) throw jobError(refusal, `${refusal.message} The files that were exported are in ${dir}.`);
  const [ofKeys, ofFiles, ofBytes] = [keys, files, bytes].map((count) => count.toLocaleString('en'));
  call.print(run, () => `exported to ${dir}: ${ofKeys} keys as ${ofFiles} files, ${ofBytes} bytes\n`);
  if (bucket !== undefined && run.total === 0) await warnOfNoBucket(call, bucket);
  if (inConflict > 0)
    call.warn(`${inConflict} keys have conflicts; the older versions have "(conflict)" in their names`);
  await warnOfGap(call, 'this export', { maybeStale, away });
  if (run.storedNames === true) call.warn(USE_TITLES);
  await warnOfGap(call, 'this export', { omitted: marks.omitted });
  warnOfFormulaRisks(call, run.formulaRisks ?? 0);
  return 0;
}

/** The job would write its files in spite of a mark. The head of the same export as a zip has that mark too. */
async function requireCurrent(call: Invocation, bucket: string | undefined): Promise<void> {
  // The job reports any refusal itself.
  const request = { method: 'HEAD', path: at('export'), query: { bucket, format: 'zip' } };
  const head = await call.client.stream(request).catch(() => undefined);
  const refusal = head && (await refusalOf(call, staleMarks(head.resume().headers)));
  if (refusal !== undefined) throw jobError(refusal);
}

export function warnOfFormulaRisks(call: Invocation, count: number): void {
  if (count > 0)
    call.warn(
      `${count} cells may run as formulas if a spreadsheet doesn't split the CSV at commas. To avoid that, export the table with --format xlsx`,
    );
}
