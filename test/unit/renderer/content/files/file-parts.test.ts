import assert from 'node:assert/strict';
import { test } from 'node:test';
import { FileParts } from '../../../../../renderer/content/files/file-parts.ts';
import { soon } from '../../../../cluster/harness/member-harness.ts';

test('a missing part of a PDF does not block other pages', async () => {
  const away = new Set([0, 1, 2, 3, 4, 5, 6]);
  const said: string[] = [];
  const read = (start: number): Promise<Uint8Array<ArrayBuffer>> =>
    away.has(start)
      ? Promise.reject(new Error('It is on a device that is off.'))
      : Promise.resolve(new Uint8Array([start]));
  const parts = new FileParts({ size: 20, read }, (why) => said.push(why));
  const came: number[] = [];
  for (let at = 0; at < 10; at += 1) parts.request(at, at + 1, ([byte = -1]) => came.push(byte));
  const holds = (check: () => void): Promise<void> => soon(() => Promise.resolve().then(check));
  await holds(() => assert.deepEqual(came, [7, 8, 9]));
  assert.equal(said.at(-1), 'It is on a device that is off.');
  away.clear();
  away.add(3);
  parts.retry();
  await holds(() => assert.equal(came.length, 9));
  assert.notEqual(said.at(-1), '', 'the warning must stay while a part is missing');
  away.clear();
  parts.retry();
  parts.retry();
  await holds(() => assert.equal(said.at(-1), ''));
  assert.deepEqual(
    came.toSorted((a, b) => a - b),
    [0, 1, 2, 3, 4, 5, 6, 7, 8, 9],
    'each part must arrive once',
  );
});
