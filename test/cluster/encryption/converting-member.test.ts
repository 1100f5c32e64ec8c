// @tier ci
/** A conversion as programs and other teams see it. The members run in this process, so that it can be paused. */
import assert from 'node:assert/strict';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { parseStartOptions } from '../../../main/base/device/options.ts';
import type { Parts } from '../../../main/base/engine/engine.ts';
import { connect } from '../../../main/client/index.ts';
import { MemberGroup } from '../../../main/server/member/member-group.ts';
import { PATIENCE_MS } from '../../patience.ts';
import { localParts } from '../harness/local-members.ts';
import { removeDir, soon, temporaryDir } from '../harness/member-harness.ts';

const LONG = { timeout: 4 * PATIENCE_MS };
const LOCAL = ['--no-mdns', '--no-dht', '--listen', '/ip4/127.0.0.1/tcp/0', '--http', '127.0.0.1:0'];
const keychain = { seal: async (secret: Uint8Array) => secret, open: async (sealed: Uint8Array) => sealed };

async function start(t: TestContext, args = ['--create-team', 'Test', '--partitions', '8']) {
  const dir = await temporaryDir();
  const dataDir = join(dir, 'd');
  const [paused, resumed] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  const conversion: Parts['conversion'] = {
    ...localParts.conversion,
    async convertStore(options) {
      paused.resolve();
      await resumed.promise;
      await localParts.conversion.convertStore(options);
    },
  };
  const options = parseStartOptions(['--data-dir', dataDir, ...LOCAL, ...args], {});
  const group = new MemberGroup({ options, log: () => undefined, keychain, parts: { ...localParts, conversion } });
  t.after(() => {
    resumed.resolve();
    return group.stop().then(() => removeDir(dir));
  });
  const { dispatch, online, ready } = await group.start(() => assert.fail());
  await online;
  const beginConversion = async (): Promise<void> => {
    await dispatch.call('protectKey', { keychain: true });
    const { words = '' } = await dispatch.call('setDataEncryption', { enabled: true });
    await dispatch.call('setDataEncryption', { enabled: true, words });
    await paused.promise;
  };
  const address = { url: ready.http!, token: new URL(ready.ui!).searchParams.get('token')! };
  return { group, dataDir, dispatch, address, beginConversion, resume: resumed.resolve };
}

test('a client retries during a conversion, and its watches go on', LONG, async (t) => {
  const ada = await start(t);
  const client = await connect({ ...ada.address, retryForMs: LONG.timeout });
  t.after(() => client.close());
  const bucket = client.bucket('b');
  const watches = [bucket.watch(), bucket.watch({ since: 'now' })];
  for (const watch of watches) await watch.next();
  await ada.beginConversion();
  const written = bucket.put('k', 1);
  await assert.rejects(bucket.put('refused', 1, { retryForMs: 0 }), { code: 'OVERLOADED', status: 429 });
  ada.resume();
  await written;
  for (const watch of watches)
    await soon(async () => assert.partialDeepStrictEqual((await watch.next()).value, { key: 'k' }));
  assert.equal((await ada.dispatch.call('keys', { bucket: 'b' })).keys.length, 1);
});

test('a client with several members leaves one that converts', LONG, async (t) => {
  const ada = await start(t);
  const ben = await start(t, ['--join', (await ada.dispatch.call('invite', {})).invite]);
  await soon(async () => assert.equal(ben.dispatch.membership()?.status, 'up'));
  const client = await connect({ members: [ada.address, ben.address], retryForMs: PATIENCE_MS });
  t.after(() => client.close());
  await ada.beginConversion();
  await client.bucket('b').put('k', 1, { w: 'any' });
  assert.equal((await ben.dispatch.call('get', { bucket: 'b', key: 'k', r: 'one' })).siblings.length, 1);
});

test('a further team knows the opened files and the copies of the first', LONG, async (t) => {
  const { group, dataDir, dispatch } = await start(t);
  const { id } = await dispatch.call('addTeam', { name: 'Mine' });
  const path = join(dataDir, 'opened');
  mkdirSync(join(path, 'file'), { recursive: true });
  const mine = await group.awaitDispatch(id);
  assert.deepEqual((await mine.call('dataEncryption', {})).staysPlain, [
    { kind: 'opened', path },
    { kind: 'team', path: dataDir },
  ]);
  await dispatch.call('put', { bucket: 'b', key: 'k', value: 'text', encoding: 'utf8', contentType: 'text/plain' });
  await dispatch.call('startTeamCopy', { team: id, bucket: 'b', keys: ['k'], dryRun: true });
  await soon(async () => assert.equal((await group.teamsFor(id).incomingCopies())[0]?.state, 'preview'));
});
