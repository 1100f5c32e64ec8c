import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { MemberSnapshot } from '../../../../main/base/engine/engine.ts';
import { toBucket } from '../../../../main/base/formats/names.ts';
import { TeamLevel, type LevelInit } from '../../../../main/team/level.ts';
import { DEFAULT_SETTINGS, LEVEL, type MemberStatus } from '../../../../p2p/index.ts';
import { testScope } from '../../../virtual-time.ts';

/** Members that share their bucket settings at once. */
function teamOf(statuses: Record<string, MemberStatus>, releases: Record<string, string> = {}) {
  const markers = new Set<string>();
  const disk = { isFull: false };
  const engine: LevelInit['engine'] = {
    async execute(command) {
      await Promise.resolve();
      if (disk.isFull) return { kind: 'read-only', message: 'full' };
      if (command.kind === 'import-bucket') markers.add(command.bucket);
      return { kind: 'bucket-imported', isTaken: true };
    },
    bucketsWithSettings: () => [...markers].map((bucket) => ({ bucket, settings: DEFAULT_SETTINGS })),
    members: () =>
      Object.entries(statuses).map(
        ([member, status]) => ({ record: { member, status }, release: releases[member] }) as MemberSnapshot,
      ),
  };
  const at = (self: string, own = 1, team = 'ab12'): TeamLevel =>
    new TeamLevel(testScope(), { engine, team, self, own });
  return { markers, disk, at };
}

test('MB-170 the level is raised by the first reach() once every active member understands it', async () => {
  const { at } = teamOf({ ada: 'up', ben: 'joining', cy: 'leaving', dan: 'left', eve: 'removed' });
  const ada = at('ada');
  assert.deepEqual(ada.behind(), ['ben', 'cy']);
  await at('ben').announce();
  assert.equal(await ada.reach('counts'), false);
  await at('cy', 2).announce();
  assert.deepEqual([ada.behind(), ada.current()], [[], 0]);
  assert.equal(await ada.reach('counts'), true);
  assert.equal(at('ben').current(), 1);
});

test('MB-170 a level that the disk refuses is not reached', async () => {
  const { at, disk } = teamOf({ ada: 'up' });
  const ada = at('ada');
  disk.isFull = true;
  assert.equal(await ada.reach('counts'), false);
  disk.isFull = false;
  assert.equal(await ada.reach('counts'), true);
});

test('MB-171 the level stays when an older device that was admitted apart appears', async () => {
  const statuses: Record<string, MemberStatus> = { ada: 'up' };
  const { at } = teamOf(statuses);
  await at('ada').reach('counts');
  statuses['old'] = 'up';
  assert.deepEqual([await at('ada').reach('counts'), at('ada').behind()], [true, ['old']]);
});

test('MB-172 an older device is refused during and after the raise, and blocks it if admitted before', async () => {
  const early = teamOf({ ada: 'up' }).at('ada');
  assert.equal(early.admits('old', 0), true);
  assert.equal(await early.reach('counts'), false);

  const late = teamOf({ ada: 'up' }).at('ada');
  const raising = late.reach('counts');
  assert.equal(late.admits('old', 0), false);
  await raising;
  assert.deepEqual([late.admits('old', 0), late.admits('new', 1), late.admits('newer', 2)], [false, true, true]);
});

test('MB-173 markers of another team do not count, and clients cannot write markers', async () => {
  const { at, markers } = teamOf({ ada: 'up' });
  await at('ada', 1, 'cd34').reach('counts');
  assert.equal(at('ada').current(), 0);
  assert.equal(markers.size, 1);
  for (const marker of markers) assert.throws(() => toBucket(marker), /reserved/);
});

test('MB-175 a release that understands level 2 uses the features of level 1 among members of level 1', async () => {
  const { at } = teamOf({ ada: 'up', ben: 'up' });
  const ada = at('ada', 2);
  await ada.announce();
  await assert.rejects(ada.require('counts'), { code: 'NEEDS_UPDATE', facts: { behind: ['ben'] } });
  await at('ben').announce();
  assert.equal(ada.admits('joining', 1), true);
  assert.deepEqual([ada.isWithinReach('chunkedFiles'), ada.behind('chunkedFiles'), ada.behind()], [true, [], ['ben']]);
  const raising = ada.reach('chunkedFiles');
  assert.deepEqual([ada.admits('old', 0), ada.admits('new', 1), await raising], [false, true, true]);
  for (const feature of ['access', 'counts', 'trash'] as const) await ada.require(feature);
  assert.equal(ada.current(), 1);
});

test('MB-175 a feature raises the level no further than it needs', async () => {
  const ada = teamOf({ ada: 'up' }).at('ada', 2);
  await ada.require('trash');
  assert.deepEqual([ada.current(), ada.admits('new', 1)], [1, true]);
});

test('a downgraded member is named once it is below the level, and does not hold the level back', async () => {
  const releases = { ben: '0.5.2', cy: '0.10.0', dan: '1.0.0', eve: 'nightly' };
  const { at } = teamOf({ ada: 'up', ben: 'up', cy: 'up', dan: 'up', eve: 'up' }, releases);
  for (const member of Object.keys(releases)) await at(member, LEVEL).announce();
  const ada = at('ada', LEVEL);
  const named = () => ada.info().behind.map(({ memberId, understood }) => [memberId, understood]);
  assert.deepEqual([await ada.reach('acts'), named()], [true, []]);
  assert.deepEqual([await ada.reach('exportBases'), named()], [true, [['ben', 3]]]);
});
