/** Checks `safety` while a member receives a large file. */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { PassThrough } from 'node:stream';
import { test } from 'node:test';
import { TIMEOUT } from '../patience.ts';
import { formTeam } from './virtual-team.ts';

const name = { bucket: 'office', key: 'Film.mp4' };

test('a member is not safe to close between the parts of a file', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada', 'ben'], { partitions: 4 });
  const verdict = async () => (await ada.call('status', {})).safety.verdict;
  const untilSafe = () => team.until(async () => assert.equal(await verdict(), 'safe'), 60_000);
  await untilSafe();

  // HTTP, mirrors and imports pass a stream.
  const body = new PassThrough();
  const storing = ada.member.backend.session.files.uploads.store({ ...name, contentType: 'video/mp4' }, body);
  const failed = assert.rejects(storing, /unplugged/);
  body.write(randomBytes(1_500_000));
  await team.pass(30_000);
  assert.equal(await verdict(), 'saving');
  body.destroy(new Error('unplugged'));
  await untilSafe();
  await failed;

  // A phone sends each part in a call, and may never send the last.
  const { fileId, generation } = await ada.call('beginFile', { ...name, uploadId: 'phone', size: 2_000_000 });
  await ada.call('putPart', { ...name, fileId, generation, offset: 0, bytes: randomBytes(9).toString('base64') });
  await team.pass(3_000);
  assert.equal(await verdict(), 'saving');
  await untilSafe();
});
