import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { MemberInfo, RepairReport } from '../../../../../main/contract/index.ts';
import { reportRows } from '../../../../../renderer/status/diagnostics/repair-text.ts';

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
