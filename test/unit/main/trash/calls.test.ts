import assert from 'node:assert/strict';
import { test } from 'node:test';
import { TRASH_CALLS, type TrashHost } from '../../../../main/trash/calls.ts';

test('TS-169 below the level, emptying is refused and names the devices to update', async () => {
  const host = {
    engine: () => ({ nameOf: (member: string) => member.toUpperCase() }),
    session: { level: { reach: () => Promise.resolve(false), behind: () => ['nas', 'desk'] } },
  } as unknown as TrashHost;
  await assert.rejects(async () => TRASH_CALLS.emptyTrash.handle(host, {}), {
    code: 'NEEDS_UPDATE',
    message: /Update Ringleaf on NAS and DESK,/,
    facts: { behind: ['nas', 'desk'] },
  });
});
