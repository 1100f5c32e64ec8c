// @tier ci
/** A removed device learns who removed it. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { formTeam } from './virtual-team.ts';

for (const permissions of ['on', 'off'])
  for (const state of ['online', 'offline'])
    test(`an ${state} device is told who removed it, with permissions ${permissions}`, async (t) => {
      const { team, ada, ben, cleo } = await formTeam(t, ['ada', 'ben', 'cleo']);
      const [remover, removed] = [ben.member.backend.memberId, cleo.member.backend.memberId];
      if (permissions === 'on') {
        await ada.call('enableAccess', { enabled: true });
        await ada.call('setAccess', { memberId: remover, access: 'admin' });
        await team.pass(5_000);
      }
      if (state === 'offline') await cleo.crash();
      await ben.call('removeMember', { member: removed, force: true });
      if (state === 'offline') await cleo.start();
      const isTold = async (): Promise<void> => {
        const { membership, warnings } = await cleo.call('status', {});
        assert.deepEqual([membership?.status, membership?.removed?.by], ['removed', remover]);
        assert.match(warnings.join(), /removed from the team by ben/);
      };
      await team.until(isTold, 60_000);
      await cleo.crash();
      await cleo.start();
      await isTold();
    });
