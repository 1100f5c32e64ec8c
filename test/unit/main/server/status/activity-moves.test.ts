import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ActivityMoves } from '../../../../../main/server/status/activity-moves.ts';
import { ActivityLog } from '../../../../../main/server/status/activity.ts';
import { linesOf } from '../../../../../renderer/status/diagnostics/activity-lines.ts';

const NAMES = { nameOf: String, writerOf: String, self: 'me' };
const AT = '2026-01-01T00:00:00.000Z';

function setUp(targetOf: (key: string) => string) {
  const log = new ActivityLog(() => Date.parse(AT));
  const lookups: string[] = [];
  const moves = new ActivityMoves(log, ({ key }) => {
    lookups.push(key);
    return Promise.resolve({ to: { bucket: 'b', key: targetOf(key) }, at: AT, by: 'ada' });
  });
  const notice = (kind: 'put' | 'delete' | 'conflict' | 'resolved', key: string, by = 'ada'): void => {
    const moved = kind !== 'conflict' && { isMove: true as const };
    log.notice({ kind, bucket: 'b', key, context: () => '', by, writtenAt: Date.parse(AT), ...moved });
  };
  const finish = async () => {
    await moves.run();
    moves.stop();
    const { entries } = log.page({ after: 0, limit: 1_000 });
    return { entries, lines: linesOf(entries, NAMES, new Set()).map(({ words }) => words) };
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
  assert.deepEqual(lines, ['ada renamed b/old to new']);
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
  assert.deepEqual(lines, ['ada moved 1,000 records from b/draft to b/final']);
});
