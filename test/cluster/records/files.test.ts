/** Tests files larger than the value limit over HTTP, with two real members. */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { test } from 'node:test';
import type { RunningMember } from '../harness/member-harness.ts';
import { useSharedTeam } from '../harness/shared-team.ts';

const FILE = '/v1/buckets/manuals/keys/lift.pdf';
const PART_BYTES = 512 * 1024;
const BYTES = randomBytes(5 * PART_BYTES + 3);
const UPLOAD = { 'idempotency-key': 'lift-1', 'content-type': 'application/pdf' };

const members = useSharedTeam();

test('an interrupted upload resumes at another member', async () => {
  const [one, two] = members as [RunningMember, RunningMember];
  const broken = await one.ask('PUT', FILE, {
    body: BYTES.subarray(0, 3 * PART_BYTES),
    headers: {
      ...UPLOAD,
      'content-range': `bytes 0-${BYTES.length - 1}/${BYTES.length}`,
      'transfer-encoding': 'chunked',
    },
  });
  assert.equal(broken.status, 400, broken.text);
  const { received } = (await two.ask('GET', `${FILE}/upload`, { headers: UPLOAD })).json();
  assert.equal(received, 3 * PART_BYTES);
  const written = await two.ask('PUT', FILE, {
    body: BYTES.subarray(received),
    headers: { ...UPLOAD, 'content-range': `bytes ${received}-${BYTES.length - 1}/${BYTES.length}` },
  });
  assert.equal(written.status, 200, written.text);
  for (const member of members) {
    const read = await member.ask('GET', FILE);
    assert.deepEqual([read.status, read.headers['content-type']], [200, 'application/pdf']);
    assert.ok(read.bytes.equals(BYTES));
  }
});
