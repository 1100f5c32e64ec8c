import '../../svelte-modules.ts';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { LeaveResult, MemberInfo } from '../../../../../main/contract/index.ts';

const { Departure } = await import('../../../../../renderer/manage/team/departure.svelte.ts');
const { CallError } = await import('../../../../../renderer/client/client.ts');

const SELF = { memberId: 'me', self: true, status: 'up' } as MemberInfo;
const LEAVING: LeaveResult = { status: 'leaving', setAside: null, waitingFor: [] };

/**
 * @param known The window's member list.
 * @param staying The other members that really exist.
 * @returns whether each `leave` call was forced.
 */
async function leave(known: readonly MemberInfo[], staying: number): Promise<readonly boolean[]> {
  const calls: boolean[] = [];
  const departure = new Departure(
    {
      members: known,
      nameOf: (id) => id,
      refresh: () => Promise.resolve(),
      client: {
        leave: ({ force = false }) => {
          calls.push(force);
          return staying > 0 || force
            ? Promise.resolve(LEAVING)
            : Promise.reject(new CallError('BAD_REQUEST', 'No member stays in the team.'));
        },
        removeMembers: () => Promise.reject(new Error('nobody is removed')),
        removeMember: () => Promise.reject(new Error('nobody is removed')),
      },
    },
    () => undefined,
  );
  departure.ask({ kind: 'leave' });
  await departure.confirmation.run();
  return calls;
}

test('MB-17 leaving is forced only if the member confirms it is alone', async () => {
  assert.deepEqual(await leave([SELF], 0), [false, true]);
  assert.deepEqual(await leave([SELF], 1), [false], 'leaving must not be forced if a member has just joined');
  assert.deepEqual(await leave([], 1), [false], 'leaving must not be forced while the members are unknown');
  assert.deepEqual(await leave([], 0), [false], 'leaving must not be forced without a warning');
});
