/** Checks that a member answers, and that it is not too old. */
import { isTooOld, needsUpdate } from '../shared/member-version.ts';
import { isRingleafErrorWithCode, newError } from './error-kinds.ts';

/** A route that exists since 0.11. It takes only `POST`, so a `GET` runs nothing. */
const ROUTE = ['backups', 'plain'];

type Get = (path: readonly string[]) => Promise<unknown>;

/** @throws RingleafError `NEEDS_UPDATE`, or the error of a request. */
export async function checkVersion(get: Get, place: string): Promise<void> {
  if (!(await isOutdated(get))) return;
  const { code, message } = needsUpdate(place);
  throw newError(code, message);
}

async function isOutdated(get: Get): Promise<boolean> {
  try {
    return isTooOld(((await get(['status'])) as { readonly version: string }).version);
  } catch (error) {
    if (!isRingleafErrorWithCode(error, 'FORBIDDEN')) throw error;
  }
  // A scoped token may not read the status, but learns whether a route exists.
  try {
    await get(ROUTE);
  } catch (error) {
    if (isRingleafErrorWithCode(error, 'NOT_FOUND')) return true;
    if (!isRingleafErrorWithCode(error, 'METHOD_NOT_ALLOWED')) throw error;
  }
  return false;
}
