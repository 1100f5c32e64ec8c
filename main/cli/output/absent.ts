/** Names the offline devices that a result may be missing data from. */
import type { ApiErrorBody, Unindexed } from '../../contract/index.ts';
import { CliError } from '../exit-codes.ts';
import type { Invocation } from '../invocation.ts';
import { showName } from './table.ts';

const NAMED_MAX = 5;

/** Returns a function from member id to name. Unknown members are shown by id. */
export async function memberNames(call: Invocation): Promise<(id: string) => string> {
  const known = await call.api.members({}).catch(() => []);
  return (id) => showName(known.find(({ memberId }) => memberId === id)?.name ?? id);
}

/** @param members Ids. */
export async function formatMemberNames(call: Invocation, members: readonly string[]): Promise<string> {
  const names = members.map(await memberNames(call)).toSorted();
  const more = names.length - NAMED_MAX;
  return names.slice(0, NAMED_MAX).join(', ') + (more > 0 ? ` and ${more} more` : '');
}

/** @param what The start of the warning, saying what may be stale or incomplete. */
export async function warnOfAbsent(call: Invocation, what: string, away: readonly string[] | undefined): Promise<void> {
  if (away !== undefined && away.length > 0)
    call.warn(`${what}: couldn't reach ${await formatMemberNames(call, away)}, which may have unsynced changes`);
}

export function warnOfUnindexed(call: Invocation, { unindexed = [] }: Unindexed): void {
  for (const bucket of unindexed) call.warn(`${showName(bucket)} wasn't searched, because its indexing is off`);
}

/** Rethrows a quorum failure with the names of the devices that did not reply. */
export async function refusedWithNames(call: Invocation, error: unknown): Promise<never> {
  if (!(error instanceof CliError) || error.api?.code !== 'QUORUM_UNREACHABLE') throw error;
  const { silent = [] } = JSON.parse(error.api.body) as Partial<ApiErrorBody>;
  const names =
    silent.length === 0
      ? ''
      : ` No response from devices that may have the key: ${await formatMemberNames(call, silent)}`;
  throw new CliError(error.exitCode, error.message + names, error.api);
}
