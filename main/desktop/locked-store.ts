/** Retries a store that another program has locked, as a virus scanner may at login. */
import * as v from 'valibot';
import { parseOrNull } from '../base/formats/parse.ts';
import { backoff, type Clock } from '../base/runtime/clock.ts';

/** The delays add up to 36 s. */
export const LOCK_RETRIES = 8;
const LOCK_BACKOFF = { firstMs: 250, maxMs: 10_000 };
/** A store may need minutes to rebuild its trees. */
const OPEN_TIMEOUT_MS = 10 * 60_000;

const teamSchema = v.object({ id: v.string(), error: v.optional(v.string()) });
const teamsSchema = v.object({ teams: v.array(teamSchema) });

type Call = (call: 'teams' | 'openTeam', params: object, timeoutMs: number) => Promise<unknown>;

/** Recognizes the message of `inUse` in `open-folder.ts`. A failed start has no error code. */
export function isStoreLocked(message: string | undefined): boolean {
  return message?.startsWith('Ringleaf is already running on ') === true;
}

/** @param retry Counts from 1. */
export function lockRetryMs(retry: number): number {
  return backoff(LOCK_BACKOFF, retry);
}

/**
 * Reopens one of several teams while its store is locked. The process keeps running for the other teams, so the restart
 * policy does not apply.
 * @returns Whether the store is still locked after the last retry.
 * @throws if the member does not respond.
 */
export async function retryLockedTeam(team: string, call: Call, clock: Pick<Clock, 'sleep'>): Promise<boolean> {
  const listed = parseOrNull(teamsSchema, await call('teams', {}, OPEN_TIMEOUT_MS));
  let error = listed?.teams.find(({ id }) => id === team)?.error;
  for (let retry = 1; retry <= LOCK_RETRIES && isStoreLocked(error); retry += 1) {
    await clock.sleep(lockRetryMs(retry));
    error = parseOrNull(teamSchema, await call('openTeam', { team }, OPEN_TIMEOUT_MS))?.error;
  }
  return isStoreLocked(error);
}
