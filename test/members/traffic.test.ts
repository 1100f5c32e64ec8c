// @tier ci, portable
/** Tests the traffic of everyday operations. */
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { observingMessages } from '../bench/office/messages.ts';
import { TIMEOUT } from '../patience.ts';
import { formTeam } from './virtual-team.ts';

const NOTE = { bucket: 'notes', key: 'Plan.md' };

/** Three members with eleven versions of a note of 50 kB, and the messages that they send afterwards. */
async function teamWithNote(t: TestContext) {
  const sent: { by: string; kind: string; bytes: number }[] = [];
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben', 'cleo'], {
    adapt: (parts, by) => observingMessages(parts, (kind, bytes) => sent.push({ by, kind, bytes })),
  });
  await ada.call('beginBucket', { bucket: NOTE.bucket });
  let seen = {};
  for (const letter of 'abcdefghijk') {
    const put = { ...NOTE, value: letter.repeat(50_000), encoding: 'utf8', contentType: 'text/markdown' } as const;
    seen = { context: (await ada.call('put', { ...put, ...seen })).context };
  }
  await team.pass(35_000);
  sent.length = 0;
  return { team, ada, ben, sent };
}

test('a device reads a history that it has without transferring it', TIMEOUT, async (t) => {
  const { ben, sent } = await teamWithNote(t);
  const { versions, partial } = await ben.call('history', NOTE);
  assert.deepEqual([versions.length, partial], [10, undefined]);
  assert.ok(sent.reduce((sum, { bytes }) => sum + bytes, 0) < 2_000);
});

// @tier ci
test('teammates list a rename without querying each other', TIMEOUT, async (t) => {
  const { team, ada, ben, sent } = await teamWithNote(t);
  await ada.call('move', { from: NOTE, to: { ...NOTE, key: 'Final.md' } });
  await team.until(async () =>
    assert.match(JSON.stringify(await ben.call('activity', {})), /"to":\{"bucket":"notes","key":"Final.md"/),
  );
  assert.deepEqual(
    sent.filter(({ by, kind }) => by !== 'ada' && ['read', 'read-group', 'history'].includes(kind)),
    [],
  );
});
