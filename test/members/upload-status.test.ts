/** Checks `safety` while a member receives a large file. */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { PassThrough, Readable } from 'node:stream';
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
  assert.equal(await verdict(), 'saving');
  await ada.call('putPart', { ...name, fileId, generation, offset: 0, bytes: randomBytes(9).toString('base64') });
  // The end of another upload does not hide this one.
  const other = { ...name, key: 'Photo.jpg', contentType: 'image/jpeg' };
  await ada.member.backend.session.files.uploads.store(other, Readable.from([randomBytes(9)]));
  await team.pass(10_000);
  const { safety } = await ada.call('status', {});
  assert.deepEqual([safety.verdict, safety.isReceiving], ['saving', true]);
  await untilSafe();
});
