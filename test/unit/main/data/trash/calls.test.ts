import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type LevelInit, TeamLevel } from '../../../../../main/team/level.ts';
import { TRASH_CALLS, type TrashHost } from '../../../../../main/data/trash/calls.ts';
import { testScope } from '../../../../virtual-time.ts';

test('below the level, emptying is refused and names the devices to update', async () => {
  const members = ['nas', 'desk'].map((member) => ({ record: { member, name: member.toUpperCase(), status: 'up' } }));
  const engine = { members: () => members, bucketsWithSettings: () => [] } as unknown as LevelInit['engine'];
  const host = {
    session: { level: new TeamLevel(testScope(), { engine, team: 't', self: 'me' }) },
  } as unknown as TrashHost;
  await assert.rejects(async () => TRASH_CALLS.emptyTrash.handle(host, {}), {
    code: 'NEEDS_UPDATE',
    message: /Update Ringleaf on NAS and DESK and bring/,
    facts: { behind: ['nas', 'desk'] },
  });
});
