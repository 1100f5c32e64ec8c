import assert from 'node:assert/strict';
import { test } from 'node:test';
import { LOCK_RETRIES, retryLockedTeam } from '../../../../main/desktop/locked-store.ts';
import { RESTART_INITIAL, type RestartState, restartStep } from '../../../../main/desktop/restart-policy.ts';
import { inUse } from '../../../../main/server/member/open-folder.ts';

const LOCKED = inUse('/data');

/** Fails a start, and begins the next one if the policy allows it. */
function failStart(state: RestartState): RestartState {
  const failed = restartStep(state, { type: 'failed', failure: LOCKED }, 0).state;
  const exited = restartStep(failed, { type: 'exited', code: LOCKED.exitCode }, 0).state;
  return restartStep(exited, { type: 'timer' }, Infinity).state;
}

function failRetries(first: RestartState): RestartState {
  let state = first;
  for (let retry = 0; retry < LOCK_RETRIES; retry += 1) {
    state = failStart(state);
    assert.deepEqual([state.phase, state.crashes], ['starting', []]);
  }
  return state;
}

test('a locked store is retried before safe mode, and a manual or successful start resets the count', () => {
  const safe = failStart(failRetries(restartStep(RESTART_INITIAL, { type: 'start' }, 0).state));
  assert.equal(safe.phase, 'safe');
  const last = failRetries(restartStep(safe, { type: 'start' }, 0).state);
  failRetries(restartStep(last, { type: 'ready' }, 0).state);
});

test('one of several teams is reopened only while its store is locked', async () => {
  const retry = async (...errors: readonly (string | undefined)[]): Promise<[boolean, number]> => {
    let opens = 0;
    const call = async (name: string): Promise<unknown> => {
      if (name === 'openTeam') opens += 1;
      const team = { id: 'first', error: errors[Math.min(opens, errors.length - 1)] };
      return name === 'teams' ? { teams: [team] } : team;
    };
    return [await retryLockedTeam('first', call, { sleep: async () => undefined }), opens];
  };
  assert.deepEqual(await retry('The data folder is missing.'), [false, 0]);
  assert.deepEqual(await retry(LOCKED.message, LOCKED.message, undefined), [false, 2]);
  assert.deepEqual(await retry(LOCKED.message), [true, LOCK_RETRIES]);
});
