import assert from 'node:assert/strict';
import { test } from 'node:test';
import { formatLastSeen } from '../../../../../renderer/ui/format/durations.ts';
import { newerRelease } from '../../../../../renderer/manage/team/updates.ts';

const at = (release: string | null, status: 'up' | 'left' = 'up') => ({ release, status });

test('newer releases are counted, except on devices that left', () => {
  assert.deepEqual(newerRelease([at('0.2.0'), at('0.10.1'), at('0.2.0'), at(null), at('9.0.0', 'left')], '0.2.0'), {
    release: '0.10.1',
    words: '1 of 4 devices has a newer version of Ringleaf',
  });
  assert.equal(newerRelease([at('0.2.0'), at('0.1.9')], '0.2.0'), null);
  assert.equal(newerRelease([at('0.2.0-beta.1'), at('nonsense')], '0.2.0'), null);
});

test('0.10.0 is newer than 0.9.0', () => {
  const members = [at('0.9.0'), at('0.10.0'), at('0.9.1')];
  for (const own of ['0.8.0', '0.9.0']) assert.equal(newerRelease(members, own)?.release, '0.10.0');
  assert.equal(newerRelease(members, '0.10.0'), null);
});

test('"last seen" names a time, yesterday, a day or date', () => {
  const now = new Date(2026, 10, 20, 15).getTime();
  const seen = (day: number): string => formatLastSeen(new Date(2026, 10, day, 14, 2).getTime(), now);
  assert.match(seen(20), /^at .*2.*02/);
  assert.equal(seen(19), 'yesterday');
  assert.match(seen(16), /^on \p{L}+$/u);
  assert.match(seen(1), /^on .*1/);
});
