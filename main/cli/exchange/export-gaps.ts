/** Fails an export that may be out of date or incomplete, or lacks versions, unless an option accepts that. */
import type { IncomingMessage } from 'node:http';
import { Readable } from 'node:stream';
import type { ApiErrorBody } from '../../contract/index.ts';
import { CliError, type ExitCode } from '../exit-codes.ts';
import type { Invocation } from '../invocation.ts';
import { formatMemberNames } from '../output/absent.ts';
import { type Marks, requireWhole } from '../output/gaps.ts';
import { showName } from '../output/table.ts';

export const USE_REACHABLE = 'use --reachable to export the available data and list what is missing';

/**
 * Returns the body of an export. It fails instead of ending if the trailers report a gap, so no file is replaced.
 * @throws CliError (exit 4) if the headers report one.
 */
export async function wholeBody(call: Invocation, answer: IncomingMessage): Promise<Readable> {
  await requireWhole(call, 'this export', staleMarks(answer.headers)).catch((error: unknown) => {
    answer.destroy();
    throw error;
  });
  async function* checked(): AsyncGenerator<Uint8Array, void> {
    yield* answer as AsyncIterable<Uint8Array>;
    const { trailers } = answer;
    const withoutContents = Number(trailers['x-without-contents'] ?? 0);
    const omitted =
      withoutContents > 0
        ? `${withoutContents} files lack their contents, which are on offline devices.`
        : missingFiles(Number(trailers['x-missing'] ?? 0));
    await requireWhole(call, 'this export', { ...staleMarks(trailers), omitted });
  }
  return Readable.from(checked(), { objectMode: false });
}

/** Names the rows of which a table has only one version. Returns 3 for any, unless `--in-conflict` accepts them. */
export function reportConflicts(call: Invocation, { headers }: IncomingMessage): ExitCode {
  const count = Number(headers['x-in-conflict'] ?? 0);
  if (count === 0) return 0;
  const listed = headers['x-conflict-keys'];
  const names = typeof listed === 'string' ? listed.split(',').map((key) => showName(decodeURIComponent(key))) : [];
  if (names.length < count) names.push(`${count - names.length} more, which "ringleaf conflicts" lists`);
  const rows = count === 1 ? '1 row has a conflict' : `${count} rows have conflicts`;
  call.warn(`${rows}; only the newest version was exported: ${names.join(', ')}`);
  if (call.has('in-conflict')) return 0;
  call.warn('resolve the conflicts and export again, or use --in-conflict to accept the newest versions');
  return 3;
}

export function staleMarks(fields: Readonly<Record<string, unknown>>): Marks {
  const away = fields['x-away'];
  return { maybeStale: fields['x-maybe-stale'] === 'true', away: typeof away === 'string' ? away.split(', ') : [] };
}

export function missingFiles(count: number): string | undefined {
  return count > 0 ? `${count} files couldn't be exported; "Not exported.txt" in the export lists them.` : undefined;
}

/** Rethrows an error. If too few devices replied, adds their names and the option. */
export async function explainRefusal(call: Invocation, error: unknown): Promise<never> {
  if (!(error instanceof CliError) || error.api?.code !== 'QUORUM_UNREACHABLE' || call.has('reachable')) throw error;
  const { silent = [] } = JSON.parse(error.api.body) as ApiErrorBody;
  const names = silent.length === 0 ? '' : ` Couldn't reach ${await formatMemberNames(call, silent)}.`;
  throw new CliError(error.exitCode, `${error.message}${names} Try again later, or ${USE_REACHABLE}`, error.api);
}
