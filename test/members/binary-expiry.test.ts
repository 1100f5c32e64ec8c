// @tier ci
/** The expiry of a program's binary values, while no member can prove that nothing links to them. */
import assert from 'node:assert/strict';
import { Readable } from 'node:stream';
import { test, type TestContext } from 'node:test';
import { writeKey } from '../../main/data/files/calls.ts';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam } from './virtual-team.ts';

const BINARY = 'application/octet-stream';
const EIGHT = [...'abcdefgh'];

async function setUp(t: TestContext) {
  const formed = await formTeam(t, ['ada', 'ben', 'cy', 'di'], { partitions: 8 });
  const { team, ada } = formed;
  const write = (bucket: string, key: string, contentType = BINARY, value = 'content') =>
    ada.call('put', { bucket, key, value, encoding: 'utf8', contentType, w: 'all' });
  await write('carts', 'alice', 'text/plain');
  await ada.call('setBucket', { bucket: 'cache', n: 'all' });
  return {
    ...formed,
    write,
    /** Writes values to `cache`, and to `bucket` a note that links to each. Returns the values' keys. */
    async writeLinked(bucket: string): Promise<string[]> {
      const keys = EIGHT.map((letter) => `${bucket}-${letter}`);
      const { ownership } = ada.member.backend.activeSession.membership;
      assert.ok(
        keys.some((key) => !ownership.owns(bucket, `${key}.md`)),
        'Ada has every note',
      );
      for (const key of keys) {
        await write('cache', key);
        await write(bucket, `${key}.md`, 'text/markdown', `[data](/cache/${key})`);
      }
      return keys;
    },
    async expire(bucket: string) {
      await team.until(() => ada.call('setExpiry', { bucket, afterS: 10 }));
      return ada.call('runExpiry', { bucket, trustWriteTimes: true });
    },
  };
}

const keysIn = async (device: Device, bucket: string) =>
  (await device.call('keys', { bucket })).keys.map(({ key }) => key);

test('expiry with two of four members off', TIMEOUT, async (t) => {
  const { team, ada, cy, di, write, writeLinked, expire } = await setUp(t);
  await ada.call('setBucket', { bucket: 'mixed', n: 'all' });
  await ada.call('setBucket', { bucket: 'unsearched', search: false });
  await ada.call('beginBucket', { bucket: 'Desk' });
  const linked = [...(await writeLinked('unsearched')), ...(await writeLinked('wiki'))];
  for (const key of ['session', 'v1.x/session', 'session.1042']) await write('cache', key);
  await write('cache', 'typed', `${BINARY}; padding=0`);
  const session = ada.member.backend.activeSession;
  const large = { bucket: 'cache', key: 'large', contentType: BINARY };
  const { value, contentType } = await team.run(
    session.files.uploads.store(large, Readable.from([Buffer.alloc(1_100_000)])),
  );
  await team.run(writeKey({ session, engine: () => session.engine }, { ...large, contentType }, value));
  for (const key of ['session', 'plan.dwg', 'plans.7z']) await write('mixed', key);
  await write('mixed', 'photo', 'image/png');
  await write('Desk', 'scan');
  for (const device of [cy, di]) await device.stop();
  await team.pass(11_000);

  await t.test('a binary value expires unless a reachable note links to it', async () => {
    const { filesKept } = await expire('cache');
    assert.deepEqual([await keysIn(ada, 'cache'), filesKept], [linked, undefined]);
  });

  await t.test('a file with an extension or another type waits', async () => {
    assert.partialDeepStrictEqual(await expire('mixed'), { complete: false, filesKept: true });
    assert.deepEqual(await keysIn(ada, 'mixed'), ['photo', 'plan.dwg', 'plans.7z']);
  });

  await t.test('every file of a folder waits', async () => {
    assert.partialDeepStrictEqual(await expire('Desk'), { complete: false, filesKept: true });
    assert.deepEqual(await keysIn(ada, 'Desk'), ['scan']);
  });
});
