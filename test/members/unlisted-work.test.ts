// @tier ci
import assert from 'node:assert/strict';
import { buffer } from 'node:stream/consumers';
import { test } from 'node:test';
import { createGunzip, createGzip } from 'node:zlib';
import { TIMEOUT } from '../patience.ts';
import { VirtualTeam } from './virtual-team.ts';

test('virtual time stands still while zlib works, but not for an unread or failed stream', TIMEOUT, async (t) => {
  const team = new VirtualTeam(t);
  team.clock.after(1, () => undefined);
  const bytes = Buffer.alloc(4 * 1024 * 1024);
  const compressed = await team.run(buffer(createGzip().end(bytes)));
  assert.equal(team.clock.nowMs(), 0);

  const unread = createGunzip().end(compressed);
  createGzip().end(bytes).destroy();
  await assert.rejects(team.run(buffer(createGunzip().end('plain text'))), { code: 'Z_DATA_ERROR' });
  await team.pass(1);
  assert.ok(bytes.equals(await team.run(buffer(unread))));
});
