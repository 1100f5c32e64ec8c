import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { test } from 'node:test';
import { formTeam } from './virtual-team.ts';

test('RP-6 a store that is found stale while the member starts is archived', async (t) => {
  let isStale = false;
  const { team, ben } = await formTeam(t, ['ada', 'ben'], {
    adapt: (parts) => ({
      ...parts,
      openMembership: async (init) => {
        const membership = await parts.openMembership(init);
        if (isStale) init.setAside([]);
        isStale = false;
        return membership;
      },
    }),
  });
  await ben.stop();
  isStale = true;
  await ben.start();

  assert.ok(readdirSync(ben.dataDir).includes('store.behind-1'));
  await team.until(async () => assert.equal((await ben.call('status', {})).membership?.status, 'up'));
  assert.match((await ben.call('status', {})).warnings.join(), /Its data is archived in .*store\.behind-1/);
  assert.deepEqual(ben.errors, []);
});

test('a member creates no other team while its stale store is being replaced', async (t) => {
  let reportStale = (): void => undefined;
  let diskReady = Promise.resolve();
  const { team, ada } = await formTeam(t, ['ada'], {
    adapt: (parts) => ({
      ...parts,
      openStore: (dir) => diskReady.then(() => parts.openStore(dir)),
      openMembership: (init) => {
        reportStale = () => init.setAside([]);
        return parts.openMembership(init);
      },
    }),
  });
  diskReady = team.clock.sleep(60_000);
  reportStale();
  await team.idle();

  await assert.rejects(ada.call('createTeam', { name: 'Other' }), { code: 'ALREADY_IN_TEAM' });
  await team.until(() => assert.equal(ada.member.backend.team()?.name, 'Test'));
});
