// @tier ci
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Params } from '../../main/contract/index.ts';
import { sendParts } from '../send-parts.ts';
import { type Device, formTeam } from './virtual-team.ts';

const bucket = 'lab';
const SIZE = 2 ** 20 + 1;
const put = (device: Device, key: string, value: string, options: Partial<Params<'put'>> = {}) =>
  device.call('put', { bucket, key, value, encoding: 'utf8', contentType: 'text/markdown', w: 'any', ...options });

async function upload(device: Device, key: string, fill: string, context: string): Promise<void> {
  const file = { bucket, key, uploadId: `upload-of-${key}-by-${device.name}` };
  const sent = await sendParts(device, file, Buffer.alloc(SIZE, fill));
  await device.call('putFile', { ...sent, contentType: 'video/mp4', context });
}

test('members join equal notes and files once, and nothing else', async (t) => {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben'], { partitions: 8 });
  await ada.call('beginBucket', { bucket });
  await team.pass(2_000);
  await upload(ada, 'source', 'same', (await put(ada, 'source', '')).context);
  const { value: manifest, encoding, contentType } = (await ada.call('get', { bucket, key: 'source' })).siblings[0]!;
  const picture = { encoding: 'base64', contentType: 'image/png' } as const;
  const resolutions: Record<string, (device: Device, key: string, context: string) => Promise<unknown>> = {
    note: (device, key, context) => put(device, key, 'Friday', { context }),
    picture: (device, key, context) => put(device, key, '/wAA', { ...picture, context }),
    film: (device, key, context) => put(device, key, manifest!, { encoding, contentType, context, fallback: true }),
    // Each upload has parts of its own, and those of either may be offline.
    uploadedTwice: (device, key, context) => upload(device, key, 'same', context),
    otherFilm: (device, key, context) => upload(device, key, device.name, context),
    otherPicture: (device, key, context) => put(device, key, `/${device.name}`, { ...picture, context }),
    otherType: (device, key, context) => put(device, key, 'Friday', { context, contentType: `text/${device.name}` }),
    row: (device, key, context) => put(device, key, '{"stock":9}', { context, contentType: 'application/json' }),
    apart: (device, key, context) =>
      put(device, key, 'Friday', { context, ...(device === ada && { writeId: `apart-${'0'.repeat(24)}` }) }),
  };
  for (const key of Object.keys(resolutions)) {
    const { context } = await put(ada, key, 'Monday', { w: 'all' });
    for (const device of [ada, ben]) await put(device, key, device.name, { context, w: 'all' });
  }
  await team.separate([ben]);
  for (const device of [ada, ben]) {
    for (const [key, resolve] of Object.entries(resolutions))
      await resolve(device, key, (await device.call('get', { bucket, key, r: 'one' })).context);
    await put(device, 'created', 'Friday');
  }
  await team.heal();
  const keys = [...Object.keys(resolutions), 'created'];
  for (const key of keys) await Promise.all([ada, ben].map((device) => device.call('mergeItself', { bucket, key })));
  await team.pass(20_000);
  for (const key of keys) {
    const { siblings } = await ben.call('get', { bucket, key, r: 'all' });
    assert.equal(siblings.length, ['note', 'picture', 'film'].includes(key) ? 1 : 2, key);
    const { versions } = await ben.call('history', { bucket, key });
    assert.ok(
      versions.every(({ origin }) => origin !== 'merged'),
      `${key} was joined twice`,
    );
  }
});

test('equal binary values stay siblings, unless their type or key is that of a file', async (t) => {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben'], { partitions: 8 });
  await ada.call('beginBucket', { bucket });
  await team.pass(2_000);
  const cases = [
    ['map', 'application/cbor', 'a1616e0a', 'a1616e09', 2],
    // The bytes of these two are valid UTF-8.
    ['integer', 'application/cbor', '0a', '09', 2],
    ['int32', 'application/octet-stream', '0000000a', '00000009', 2],
    ['session.1042', 'application/octet-stream', 'ff0a', 'ff09', 2],
    ['message', 'application/vnd.google.protobuf', '088a01', '088901', 2],
    ['plans.7z', 'application/octet-stream', 'ff0a', 'ff09', 1],
    ['untyped text', 'application/octet-stream', '6e6f', '6f6b', 1],
    ['letter', 'application/pdf', 'ff0a', 'ff09', 1],
    ['sheet', 'application/vnd.ms-excel', 'ff0a', 'ff09', 1],
    ['song', 'audio/ogg; codecs=opus', 'ff0a', 'ff09', 1],
  ] as const;
  for (const [key, contentType, before, after] of cases) {
    const options = { contentType, encoding: 'base64', w: 'all' } as const;
    const { context } = await put(ada, key, Buffer.from(before, 'hex').toString('base64'), options);
    for (const device of [ada, ben])
      await put(device, key, Buffer.from(after, 'hex').toString('base64'), { ...options, context });
  }
  await team.pass(20_000);
  const found = cases.map(async ([key]) => [key, (await ben.call('get', { bucket, key, r: 'all' })).siblings.length]);
  assert.deepEqual(
    await Promise.all(found),
    cases.map((one) => [one[0], one[4]]),
  );
});
