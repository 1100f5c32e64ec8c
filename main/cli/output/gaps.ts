/** Fails a command whose read may lack data, unless its options accept that. */
import type { ApiErrorBody, SearchPage } from '../../contract/index.ts';
import { describeGap, type GapOptions, type ReadGap, type ReadMarks, refusedGap } from '../../shared/read-gaps.ts';
import type { MemberApi } from '../connection/api.ts';
import { CliError, jobError } from '../exit-codes.ts';
import type { Invocation } from '../invocation.ts';
import { formatMemberNames, warnOfUnindexed } from './absent.ts';
import { show, showName } from './table.ts';

/** The marks of any answer, including those of the search indexes. */
export type Marks = ReadMarks & Partial<Pick<SearchPage, 'complete' | 'cut' | 'unindexed'>>;

/**
 * Call this before printing an answer. Warns of a gap that the options accept.
 * @param what The subject of that warning, such as "this list".
 * @throws CliError (exit 4) for any other gap.
 */
export async function requireWhole(call: Invocation, what: string, marks: Marks): Promise<void> {
  const refusal = await refusalOf(call, marks);
  if (refusal !== undefined) throw jobError(refusal);
  warnOfUnindexed(call, marks);
  await warnOfGap(call, what, marks);
}

export async function warnOfGap(call: Invocation, what: string, marks: Marks): Promise<void> {
  const gap = gapIn(marks, {});
  if (gap === undefined) return;
  if (gap.reason !== undefined) return call.warn(`${what} is incomplete. ${show(gap.reason)}`);
  const cause =
    gap.devices.length === 0
      ? 'too few devices responded'
      : `couldn't reach ${await formatMemberNames(call, gap.devices)}, which may have unsynced changes`;
  call.warn(`${what} may be ${gap.kind === 'stale' ? 'out of date' : 'incomplete'}: ${cause}`);
}

/** Returns the error for a gap that the command's options do not accept. */
export function refusalOf(call: Invocation, marks: Marks): Promise<ApiErrorBody | undefined> {
  const options = {
    allowPartial: call.has('reachable'),
    fallback: call.has('fallback'),
    sloppy: call.option('sloppy') === 'true',
    r: call.option('r'),
    w: call.option('w'),
  };
  return gapError(call.api, marks, options, () => '--reachable');
}

/** Rethrows an error. A key that only the reachable devices lack is a gap, not "not found". */
export async function requireSureMiss(call: Invocation, error: unknown): Promise<never> {
  const refusal = await refusalOf(call, marksOfMiss(error));
  throw refusal === undefined ? error : jobError(refusal);
}

export function marksOfMiss(error: unknown): Marks {
  return error instanceof CliError && error.api?.code === 'NOT_FOUND' ? (JSON.parse(error.api.body) as Marks) : {};
}

/** @param optionFor Returns the option that accepts the gap. */
export async function gapError(
  api: Pick<MemberApi, 'members'>,
  marks: Marks,
  options: GapOptions,
  optionFor: (gap: ReadGap) => string,
): Promise<ApiErrorBody | undefined> {
  const gap = gapIn(marks, options);
  if (gap === undefined) return undefined;
  const members = gap.reason === undefined ? await api.members({}).catch(() => []) : [];
  const named = members.map((member) => ({ ...member, name: showName(member.name) }));
  return {
    code: 'QUORUM_UNREACHABLE',
    message: show(describeGap(gap, named, optionFor(gap))),
    ...(gap.kind === 'stale' && { maybeStale: true }),
    ...(gap.devices.length > 0 && { away: gap.devices }),
  };
}

function gapIn({ complete, cut, ...marks }: Marks, options: GapOptions): ReadGap | undefined {
  const reason = cut === true ? 'There are too many loose matches; try a longer word.' : 'Indexing is in progress.';
  return refusedGap(complete === false ? { omitted: reason, ...marks } : marks, options);
}
