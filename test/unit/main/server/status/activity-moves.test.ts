import assert from 'node:assert/strict';
import { test } from 'node:test';
import { lookUpMoves } from '../../../../../main/server/status/activity-moves.ts';
import { ActivityLog } from '../../../../../main/server/status/activity.ts';
import { buildActivityLines } from '../../../../../renderer/status/diagnostics/activity-lines.ts';
import { testScope, VirtualClock } from '../../../../virtual-time.ts';

const NAMES = { nameOf: String, personOf: String, writerOf: String, self: 'me' };
const AT = '2026-01-01T00:00:00.000Z';

function setUp(targetOf: (key: string) => string | undefined) {
  const clock = new VirtualClock(Date.parse(AT));
  const log = new ActivityLog(clock, () => lookUp());
  const lookups: string[] = [];
  const { activityChanged: lookUp } = lookUpMoves(testScope(clock), log, ({ key }) => {
    lookups.push(key);
    const target = targetOf(key);
    return Promise.resolve(target === undefined ? undefined : { to: { bucket: 'b', key: target }, at: AT, by: 'ada' });
  });
  const notice = (kind: 'put' | 'delete' | 'conflict' | 'resolved', key: string, by = 'ada'): void => {
    const moved = kind !== 'conflict' && { isMove: true as const };
    log.notice({ kind, bucket: 'b', key, context: () => '', by, writtenAt: Date.parse(AT), ...moved });
  };
  const finish = async () => {
    await clock.advance(60_000);
    const { entries } = log.page({ after: 0, limit: 1_000 });
    return { entries, lines: buildActivityLines(entries, NAMES, new Set()).map(({ words }) => words) };
  };
  return { notice, lookups, finish };
}

test('a rename is one line, even if a late edit followed it', async () => {
  const { notice, finish } = setUp(() => 'new');
  notice('put', 'new');
  notice('delete', 'old');
  notice('conflict', 'old', 'ben');
  notice('resolved', 'old', 'ben');
  const { entries, lines } = await finish();
  assert.deepEqual(lines, ['ada renamed old to new in b']);
  assert.deepEqual(entries.map(({ kind }) => kind).sort(), ['conflict', 'delete', 'put', 'resolved']);
});

test('a moved folder takes few entries and few reads', async () => {
  const { notice, lookups, finish } = setUp((key) => key.replace('draft', 'final'));
  for (let index = 0; index < 1_000; index += 1) {
    notice('put', `final/${index % 3}/${index}.md`);
    notice('delete', `draft/${index % 3}/${index}.md`);
  }
  assert.equal(lookups.length, 0);
  const { entries, lines } = await finish();
  assert.deepEqual([entries.length, lookups.length], [18, 9]);
  assert.deepEqual(lines, ['ada moved 1,000 items from b/draft to b/final']);
});

test('a new key that cannot be found is looked up six times', async () => {
  const { notice, lookups, finish } = setUp(() => undefined);
  notice('delete', 'old');
  await finish();
  notice('put', 'other');
  await finish();
  assert.equal(lookups.length, 6);
});

test('a lookup that waits does not delay the shutdown', async () => {
  const clock = new VirtualClock();
  const scope = testScope(clock);
  const log = new ActivityLog(clock, () => lookUp());
  let lookups = 0;
  const { activityChanged: lookUp } = lookUpMoves(scope, log, () => new Promise(() => (lookups += 1)));
  log.notice({ kind: 'delete', bucket: 'b', key: 'old', context: () => '', by: 'ada', writtenAt: 0, isMove: true });
  await clock.advance(1_000);
  await scope.stop();
  assert.deepEqual([lookups, clock.pending], [1, 0]);
});
