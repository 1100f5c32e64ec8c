/** Members before 0.8 ignore `contexts`. A put that was meant for one sibling could then replace them all. */
import type { Sibling } from '../contract/index.ts';
import type { Connection } from './connection.ts';
import { isRingleafErrorWithCode, newError } from './error-kinds.ts';
import type { KeyRequest } from './joiner.ts';

/**
 * Checks the answer to a read with `contexts`. A current member can also omit every context, and a scoped token cannot
 * read the member's version. The check therefore sends an invalid value, which only a current member rejects.
 * @throws RingleafError `NEEDS_UPDATE` if there are several siblings, and the member ignores the option.
 */
export async function requireSiblingContexts(
  connection: Connection,
  read: KeyRequest,
  siblings: readonly Sibling[],
  signal: AbortSignal,
): Promise<void> {
  if (siblings.length < 2 || siblings.some(({ context }) => context !== undefined)) return;
  try {
    await connection.bytes({ ...read, query: { ...read.query, contexts: 'probe' } }, signal);
  } catch (error) {
    if (isRingleafErrorWithCode(error, 'BAD_REQUEST')) return;
    if (!isRingleafErrorWithCode(error, 'NOT_FOUND')) throw error;
  }
  throw newError('NEEDS_UPDATE', 'The option "contexts" needs release 0.8 or later. Update and restart the member.');
}
