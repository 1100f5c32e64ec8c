import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { MemberInfo, RepairReport } from '../../../../../main/contract/index.ts';
import { isOutdated, reportRows } from '../../../../../renderer/status/diagnostics/repair-text.ts';

const text = (report: Partial<RepairReport>, liveness = 'alive'): string =>
  reportRows({ partitions: 8, exchanged: 8, differing: 0, repaired: 0, ...report }, [
    { memberId: 'b', name: 'Workshop', liveness } as MemberInfo,
  ])
    .map((row) => row.join(': '))
    .join('; ');

test('the result of a repair claims no more than was compared', () => {
  assert.equal(
    text({ differing: 3, repaired: 2 }),
    'Result: 3 differences found, 2 repaired.; Sent or received: 2 keys; Checked: 8 partition copies; Compared with: Workshop',
  );
  assert.match(text({}, 'down'), /^Result: No differences found\.;.*copies; Not compared yet: Workshop$/);
  assert.match(
    text({ leftOut: ['b'] }),
    /^Result: The comparison didn’t finish\.;.*copies; Not compared yet: Workshop$/,
  );
  assert.equal(text({ exchanged: 0 }, 'down'), 'Result: No other device is online to compare with.');
  assert.equal(text({ exchanged: 0 }), 'Result: No online device stores the same partitions.');
});

test('a report yields to background rounds when a device returns, and after a minute', () => {
  const team = (liveness: string) => [{ memberId: 'b', liveness } as MemberInfo];
  assert.equal(isOutdated(0, team('down'), team('alive')), true);
  assert.equal(isOutdated(60_000, team('alive'), team('alive')), true);
  for (const liveness of ['down', 'alive']) assert.equal(isOutdated(59_000, team(liveness), team(liveness)), false);
});
