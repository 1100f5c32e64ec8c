import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { MemberInfo, RepairReport } from '../../../../../main/contract/index.ts';
import { reportText } from '../../../../../renderer/status/diagnostics/repair-text.ts';

const text = (report: Partial<RepairReport>, liveness = 'alive'): string =>
  reportText({ partitions: 8, exchanged: 8, differing: 0, repaired: 0, ...report }, [
    { memberId: 'b', name: 'Workshop', liveness } as MemberInfo,
  ]);

test('the result of a repair claims no more than was compared', () => {
  assert.equal(text({ differing: 3, repaired: 2 }), '3 differences found, 2 repaired.');
  assert.equal(text({}, 'down'), 'No differences found. Not compared yet: Workshop.');
  assert.equal(text({ leftOut: ['b'] }), 'The comparison didn’t finish. Not compared yet: Workshop.');
  assert.equal(text({ exchanged: 0 }, 'down'), 'No other device is online to compare with.');
});
