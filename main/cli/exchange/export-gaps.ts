/** Fails an export that may be out of date or incomplete, unless `--reachable` accepts that. */
import type { IncomingMessage } from 'node:http';
import { Readable } from 'node:stream';
import type { ApiErrorBody } from '../../contract/index.ts';
import { CliError } from '../exit-codes.ts';
import type { Invocation } from '../invocation.ts';
import { formatMemberNames } from '../output/absent.ts';
import { type Marks, requireWhole } from '../output/gaps.ts';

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
