import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { MemberSnapshot } from '../../../../main/base/engine/engine.ts';
import { toBucket } from '../../../../main/base/formats/names.ts';
import { TeamLevel, type LevelInit } from '../../../../main/team/level.ts';
import { DEFAULT_SETTINGS, type MemberStatus } from '../../../../p2p/index.ts';
import { testScope, VirtualClock } from '../../../virtual-time.ts';

/** `level` is the member's marker. */
type Member = Partial<MemberSnapshot> & { readonly status?: MemberStatus; readonly level?: number };

/** Ada's view of a team. */
function teamOf(members: Record<string, Member> = {}) {
  const clock = new VirtualClock();
  const markers = Object.entries(members).flatMap(([id, { level }]) =>
    level === undefined ? [] : `.ringleaf-level-${level}-ab12-${id}`,
  );
  const disk = { isFull: false };
  const engine: LevelInit['engine'] = {
    async execute(command) {
      await Promise.resolve();
      if (disk.isFull) return { kind: 'read-only', message: 'full' };
      if (command.kind === 'import-bucket') markers.push(command.bucket);
      return { kind: 'bucket-imported', isTaken: true };
    },
    bucketsWithSettings: () => markers.map((bucket) => ({ bucket, version: 1, settings: DEFAULT_SETTINGS })),
    members: () =>
      Object.entries(members).map(
        ([member, { status = 'up', ...snapshot }]) =>
          ({ record: { member, name: member, status }, liveness: 'down', ...snapshot }) as MemberSnapshot,
      ),
  };
  const levelIn = (team: string): TeamLevel => new TeamLevel(testScope(clock), { engine, team, self: 'ada' });
  return { clock, markers, disk, level: levelIn('ab12'), levelIn };
}

const MARKERS = ['.ringleaf-level-4-ab12-ada', '.ringleaf-level-4-ab12'];

test('MB-170 a member marks itself and its team once, whatever the others run', async () => {
  const { level, markers } = teamOf({ ada: {}, ben: {} });
  await level.announce();
  await level.announce();
  assert.deepEqual(markers, MARKERS);
});

test('MB-170 markers that the disk refuses are written later', async () => {
  const { level, markers, disk, clock } = teamOf();
  disk.isFull = true;
  await level.announce();
  assert.equal(markers.length, 0);
  disk.isFull = false;
  await clock.advance(2_000);
  assert.deepEqual(markers, MARKERS);
});

test('MB-172 a joiner below level 4 is reported until it joins', () => {
  const { level } = teamOf();
  assert.deepEqual([level.admits('old', 3), level.admits('new', 4)], [false, true]);
  assert.notEqual(level.info().refusedAt, null);
  assert.equal(level.admits('old', 4), true);
  assert.equal(level.info().refusedAt, null);
});

test('MB-173 markers of another team do not count, and clients cannot write markers', async () => {
  const { level, levelIn, markers } = teamOf();
  await levelIn('cd34').announce();
  await level.announce();
  assert.deepEqual(markers.slice(2), MARKERS);
  for (const marker of markers) assert.throws(() => toBucket(marker), /reserved/);
});

test('MB-174 a refused release or an old marker names a device as outdated', () => {
  const { level } = teamOf({
    refused: { level: 4, needsUpdate: true },
    absent: { level: 1 },
    current: { level: 4, release: '0.11.0' },
    arriving: { liveness: 'alive' },
    reader: { level: 1, access: 'reader' },
    gone: { level: 1, status: 'removed' },
  });
  assert.deepEqual(level.info().behind, [
    { memberId: 'refused', name: 'refused', understood: 4, release: null },
    { memberId: 'absent', name: 'absent', understood: 1, release: null },
  ]);
});

test('only writers below level 2 may have unmarked keys and files', () => {
  const { level } = teamOf({ first: {}, third: { level: 1 }, fourth: { level: 2 }, reader: { access: 'reader' } });
  assert.deepEqual(level.earlyWriters(), ['first', 'third']);
});
