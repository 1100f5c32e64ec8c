/** Pictures added on devices that are disconnected from each other. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Params, Sibling } from '../../../../../main/contract/index.ts';
import { attachFile } from '../../../../../renderer/content/files/attach.ts';
import { fetchPictures } from '../../../../../renderer/content/files/pictures.ts';
import { CallError, type Client } from '../../../../../renderer/client/client.ts';

const pictureOf = (name: string, bytes = name): File => new File([bytes], name, { type: 'image/png' });

test('unnamed pictures get different names on each device', async () => {
  const keys: string[] = [];
  const client = {
    keys: () => Promise.resolve({ keys: [] }),
    get: () => Promise.reject(new CallError('NOT_FOUND', 'nothing')),
    put: ({ key }: Params<'put'>) => Promise.resolve(void keys.push(key)),
  } as unknown as Client;
  for (const note of ['Boiler', 'Alarm', 'Roof'])
    await attachFile(client, { bucket: 'b', key: note }, pictureOf('image.png'));
  assert.equal(new Set(keys).size, 3);
  for (const key of keys) assert.match(key, /^Picture \d{4}-\d\d-\d\d \d\d\.\d\d\.\d\d [a-z]{4} ~[0-9a-f]{12}\.png$/);
});

test('all distinct pictures with the same name are shown', async () => {
  const version = (at: number, value: string): Sibling =>
    ({
      dot: `a:${at}`,
      value: Buffer.from(value).toString('base64'),
      encoding: 'base64',
      contentType: 'image/png',
      deleted: false,
      writtenAt: `2026-12-0${at}T09:00:00.000Z`,
    }) as Sibling;
  const large = { ...version(4, ''), file: { size: 100_000_000, contentType: 'image/png' } };
  const client = {
    get: () => Promise.resolve({ siblings: [version(1, 'boiler'), version(2, 'alarm!'), version(3, 'boiler'), large] }),
  } as unknown as Client;
  const shown = await fetchPictures(client, { bucket: 'b', key: 'IMG_0001.jpg' });
  assert.deepEqual(await Promise.all(shown.map(async (one) => (one instanceof Error ? one.message : one.text()))), [
    'The image is too large to show in a note. Open it from its folder.',
    'boiler',
    'alarm!',
  ]);
});
