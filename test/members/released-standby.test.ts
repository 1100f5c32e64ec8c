// @tier ci
/**
 * The data folder of a standby of release 0.7.0, without its search index. Of four members, Dan had been off for eight
 * days, and Ada had pulled the keys that she does not own. Never regenerate the fixture.
 */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import { markAsOriginal } from '../original-store.ts';
import { TIMEOUT } from '../patience.ts';
import { untar } from '../untar.ts';
import { withDiskStores } from './disk-stores.ts';
import { VirtualTeam } from './virtual-team.ts';

const STOPPED_AT = Date.UTC(2026, 0, 13, 13, 2);
const DAN = '12D3KooWAaxxEWEUF8UWZAEfqnz8JsbMyzjem59Cgx9k8DQMWkDB';
const PULLED = {
  k11: { current: ['second'], earlier: ['first'] },
  k15: { current: ['left', 'right'], earlier: [] },
  k19: { current: [null], earlier: ['deleted'] },
};

test(
  'SB-7 SB-8 an upgraded standby of 0.7 knows the absence and the copies, and serves its keys',
  TIMEOUT,
  async (t) => {
    const team = new VirtualTeam(t, {}, withDiskStores);
    await untar(join(import.meta.dirname, '../fixtures/standby-b900e349.tar.gz'), team.dir);
    await markAsOriginal(join(team.dir, 'ada'));
    team.clock.jump(STOPPED_AT - team.clock.wallMs());
    // No teammate runs, so every answer comes from the stored rows.
    const ada = await team.open('ada');
    const { copies } = await ada.call('status', {});
    assert.deepEqual(copies, { absent: [{ member: DAN, name: 'dan', days: 8 }], partitions: 0, isUrgent: false });

    for (const [key, expected] of Object.entries(PULLED)) {
      assert.ok(!ada.member.backend.activeSession.membership.ownership.owns('notes', key));
      const read = { bucket: 'notes', key, r: 'one' } as const;
      const { siblings } = await team.until(() => ada.call('get', read));
      const { versions } = await ada.call('history', read);
      assert.deepEqual(
        { current: siblings.map(({ value }) => value), earlier: versions.map(({ value }) => value) },
        expected,
      );
    }
    assert.deepEqual(ada.errors, []);
  },
);
