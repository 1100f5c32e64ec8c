import assert from 'node:assert/strict';
import { test } from 'node:test';
import { recordMoved } from '../../../../../main/shared/links/record-pictures.ts';

test('NT-11 text that only looks like a link is unchanged by a move', () => {
  const [from, to] = [
    { bucket: 'tools', key: 'old/Saw' },
    { bucket: 'tools', key: 'new/Saw' },
  ];
  const record = (link: string): string => JSON.stringify({ Screws: 'M4 [steel](20mm), a[i](j)', Plan: `See ${link}` });
  for (const [before, after] of [
    ['[plan](plan.pdf#top)', '[plan](../old/plan.pdf#top)'],
    ['![photo](Photo)', '![photo](../old/Photo)'],
  ] as const) {
    assert.equal(recordMoved(record(before), from, { from, to, hasTwin: false }), record(after));
  }
  const files = [{ from: { bucket: 'tools', key: 'old/LICENSE' }, to: { bucket: 'tools', key: 'new/LICENSE 2' } }];
  assert.equal(
    recordMoved(record('[terms](LICENSE)'), from, { from, to, hasTwin: false, files }),
    record('[terms](LICENSE%202)'),
  );
});
