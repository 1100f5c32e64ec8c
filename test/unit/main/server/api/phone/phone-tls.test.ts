/** HTTPS for phones, over a real listener on 127.0.0.1 and on virtual time. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { copyFileSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { WebSocket } from 'ws';
import { DataFiles } from '../../../../../../main/base/runtime/data-files.ts';
import type { Dispatch } from '../../../../../../main/server/api/dispatch.ts';
import { openPhonesFile, OwnPhones } from '../../../../../../main/server/api/phone/own-phones.ts';
import { NO_KEY } from '../../../../../../main/server/api/phone/phone-gate.ts';
import { issueCertificate, saveCertificate, testAuthority } from '../../../../../certificates.ts';
import { askSecurely } from '../../../../../cluster/harness/https.ts';
import { ask, removeDir, soon, temporaryDir } from '../../../../../cluster/harness/member-harness.ts';
import { TIMEOUT } from '../../../../../patience.ts';
import { callAsPhone, pairPhone } from '../../../../../phone-client.ts';
import { testScope, VirtualClock } from '../../../../../virtual-time.ts';

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
const name = 'office.test';
const root = testAuthority();
/** The time at which the fixtures were written, and the keys of their phones. */
const RELEASED_MS = Date.UTC(2026, 0, 5, 9);
const HTTP_KEY = '4891a44bf5b37437.ElIY6vE_gGrKf3XG0454zLEKGrWfiOh8o49nfd3WnqA';
const HTTPS_KEY = '69661d8e2fef1e3a.ETCnfQlRDafx6FHebceurJ0Z3X1gIy1uciH-pHd_eeM';
const fixture = (commit: string): URL => new URL(`../../../../../fixtures/phones-${commit}.json`, import.meta.url);

const dispatch = { call: () => Promise.resolve({}), onEvent: () => () => undefined, onTeam: () => () => undefined };

async function setUp(t: TestContext, startMs = Date.now()) {
  const dir = await temporaryDir();
  const clock = new VirtualClock(startMs);
  const disk = { isFull: false };
  let scope = testScope(clock);
  t.after(() => scope.stop().then(() => removeDir(dir)));
  const issued = issueCertificate(root, { names: [name], fromMs: 0, untilMs: Date.now() + 15 * DAY_MS });
  async function restart(): Promise<OwnPhones> {
    await scope.stop();
    scope = testScope(clock);
    const file = await openPhonesFile(new DataFiles(dir));
    const phones = new OwnPhones(scope, {
      file: { ...file, write: (value) => (disk.isFull ? Promise.reject(new Error('ENOSPC')) : file.write(value)) },
      at: { host: '127.0.0.1', port: 0 },
    });
    await phones.begin({
      dispatch: dispatch as unknown as Dispatch,
      serveFile: async (_segments, response) => void response.end('page'),
      teamId: () => 'team-1',
    });
    return phones;
  }
  return { dir, clock, disk, restart, choice: { name, ...saveCertificate(dir, issued) }, logged: () => scope.warnings };
}

const addressOf = (phones: OwnPhones): URL => new URL(phones.list().address ?? assert.fail('nothing listens'));

/** @returns the new phone's key. */
async function pair(phones: OwnPhones): Promise<string> {
  const { origin, hash } = new URL((await phones.add({ name: 'Phone' })).url);
  const body = JSON.stringify({ code: hash.replace('#phone=', '') });
  const { headers } = await askSecurely(root, `${origin}/v1/phone`, { method: 'POST', headers: { origin }, body });
  return (
    /^__Host-[^=]+=([^;]+);.*; Secure$/.exec(String(headers['set-cookie']))?.[1] ?? assert.fail('no Secure cookie')
  );
}

async function accepts(phones: OwnPhones, key: string): Promise<boolean> {
  const { protocol, host, port, origin } = addressOf(phones);
  if (protocol === 'http:') return (await callAsPhone(Number(port), key.replace(/^\w+\./, ''))) !== NO_KEY.code;
  const cookie = `__Host-ringleaf-phone-${port}=${key}`;
  const options = { ca: root.cert, servername: name, headers: { host, origin, cookie } };
  const socket = new WebSocket(`${protocol}//127.0.0.1:${port}/v1/socket`, options);
  socket.on('open', () => socket.send(JSON.stringify({ id: 1, call: 'keys', params: {} })));
  const [first] = await Promise.race([once(socket, 'message'), once(socket, 'close')]);
  socket.terminate();
  if (typeof first === 'number') assert.equal(first, NO_KEY.code);
  return typeof first !== 'number';
}

test('a key that an earlier release sent over HTTP is revoked, but its phone and port stay', TIMEOUT, async (t) => {
  const { dir, restart } = await setUp(t, RELEASED_MS);
  copyFileSync(fixture('d6e6b334'), join(dir, 'phones.json'));
  const rows = () => phones.list().phones.map((phone) => [phone.name, phone.person, phone.needsCode]);
  let phones = await restart();
  const { port } = addressOf(phones);
  assert.equal(await accepts(phones, HTTP_KEY), false);
  phones = await restart();
  assert.equal(await accepts(phones, HTTP_KEY), false);
  assert.deepEqual([addressOf(phones).port, phones.report().length], [port, 1]);

  await pairPhone((await phones.add({ name: 'Ada’s phone', person: 'Ben' })).url);
  assert.deepEqual(rows(), [
    ['Ada’s phone', 'Ada', true],
    ['Ada’s phone', 'Ben', false],
  ]);
  const key = await pairPhone((await phones.add({ name: 'Ada’s phone', person: 'Ada' })).url);
  phones = await restart();
  assert.deepEqual(rows(), [
    ['Ada’s phone', 'Ben', false],
    ['Ada’s phone', 'Ada', false],
  ]);
  assert.ok(await accepts(phones, key));
});

test('a key of release 0.10 over HTTPS stays valid', TIMEOUT, async (t) => {
  const { dir, restart, choice } = await setUp(t, RELEASED_MS);
  const released: object = JSON.parse(readFileSync(fixture('e0e8b487'), 'utf8'));
  writeFileSync(join(dir, 'phones.json'), JSON.stringify({ ...released, tls: choice }));
  assert.ok(await accepts(await restart(), HTTPS_KEY));
  const phones = await restart();
  assert.ok(await accepts(phones, HTTPS_KEY));

  const { href, port } = addressOf(phones);
  const headers = { cookie: `__Host-ringleaf-phone-${port}=${HTTPS_KEY}` };
  const renewed = (await askSecurely(root, href, { method: 'HEAD', headers })).headers['set-cookie'];
  assert.deepEqual(renewed, [`${headers.cookie}; Path=/; Max-Age=2592000; HttpOnly; SameSite=Strict; Secure`]);
});

test('over HTTPS, a code works once, and ten wrong codes block an address', TIMEOUT, async (t) => {
  const { restart, choice } = await setUp(t);
  const phones = await restart();
  await phones.setTls(choice);
  const { origin, hash } = new URL((await phones.add({ name: 'Phone' })).url);
  const code = hash.replace('#phone=', '');
  const post = async (sent: string, from = origin) => {
    const body = JSON.stringify({ code: sent });
    return (await askSecurely(root, `${origin}/v1/phone`, { method: 'POST', headers: { origin: from }, body }))
      .statusCode;
  };
  assert.deepEqual([await post(code, 'https://evil.example'), await post('x'.repeat(2_000))], [403, 413]);
  assert.equal(await post(code), 200);
  for (let tries = 0; tries < 10; tries += 1) assert.equal(await post(code), 401);
  assert.equal(await post(code), 429);
});

test('a key works until HTTPS is switched on, and no key is valid in both modes', TIMEOUT, async (t) => {
  const { disk, restart, choice } = await setUp(t);
  let phones = await restart();
  const { phoneId, url } = await phones.add({ name: 'Phone' });
  const plainKey = `${phoneId}.${await pairPhone(url)}`;
  await assert.rejects(phones.setTls({ ...choice, name: 'other.test' }), /isn’t valid for other.test/);
  disk.isFull = true;
  await assert.rejects(phones.setTls(choice), { code: 'STORE_READ_ONLY' });
  disk.isFull = false;
  assert.equal((await phones.setTls(undefined)).revoked, 0);
  phones = await restart();
  assert.ok(await accepts(phones, plainKey));

  await phones.add({ name: 'Not scanned' });
  assert.equal((await phones.setTls(choice)).revoked, 1);
  assert.deepEqual(phones.list().phones, []);
  const key = await pair(phones);
  assert.equal(await accepts(phones, plainKey), false);
  assert.equal((await phones.setTls(choice)).revoked, 0);
  phones = await restart();
  assert.ok(await accepts(phones, key));

  assert.equal((await phones.setTls(undefined)).revoked, 1);
  assert.match((await phones.add({ name: 'Plain' })).url, /^http:\/\/127/);
  assert.equal(await accepts(phones, key), false);
});

test('plain HTTP, an http: origin and another name are refused', TIMEOUT, async (t) => {
  const { restart, choice } = await setUp(t);
  const phones = await restart();
  await phones.setTls(choice);
  await pair(phones);
  const { href, host, port } = addressOf(phones);
  await assert.rejects(ask(Number(port), 'GET', '/', { headers: { host } }));
  for (const headers of [{ origin: `http://${host}` }, { host: `other.test:${port}` }])
    assert.equal((await askSecurely(root, href, { headers })).statusCode, 403);

  const silent = connect(Number(port), '127.0.0.1').on('error', () => undefined);
  const closed = new Promise((resolve) => silent.once('close', resolve));
  assert.equal((await askSecurely(root, href, { headers: { connection: 'upgrade', upgrade: 'h2c' } })).text, 'page');
  await phones.setTls(undefined);
  await closed;
});

test('the reload each minute warns of expiry, survives half a renewal, and serves a whole one', TIMEOUT, async (t) => {
  const { clock, restart, choice, logged } = await setUp(t);
  const phones = await restart();
  assert.deepEqual((await phones.setTls(choice)).warnings, []);
  const key = await pair(phones);
  clock.jump(DAY_MS + HOUR_MS);
  assert.match(phones.tls().warnings.join(), /expires on/);
  clock.jump(14 * DAY_MS);
  assert.match(phones.tls().warnings.join(), /expired on/);

  const otherRoot = testAuthority();
  const renewed = issueCertificate(otherRoot, { names: [name] });
  writeFileSync(choice.certFile, renewed.cert);
  await clock.advance(0);
  await soon(async () => assert.match(logged().join(), /doesn’t match.*still in use/));
  assert.ok(await accepts(phones, key));

  writeFileSync(choice.keyFile, renewed.key);
  await clock.advance(60_000);
  await soon(async () => assert.deepEqual(phones.tls().warnings, []));
  assert.equal((await askSecurely(otherRoot, addressOf(phones).href)).text, 'page');
  assert.equal(phones.list().phones.length, 1);
});

test('after a start without the files, nothing listens until they are back', TIMEOUT, async (t) => {
  const { clock, restart, choice } = await setUp(t);
  let phones = await restart();
  await phones.setTls(choice);
  const key = await pair(phones);
  renameSync(choice.keyFile, `${choice.keyFile}.moved`);
  phones = await restart();
  assert.match(phones.tls().warnings.join(), /Couldn’t find.*Phones can’t connect/);
  await assert.rejects(phones.add({ name: 'Another' }), /Couldn’t find/);
  assert.equal(phones.list().address, null);

  renameSync(`${choice.keyFile}.moved`, choice.keyFile);
  await soon(async () => {
    await clock.advance(15_000);
    assert.equal(addressOf(phones).protocol, 'https:');
  });
  assert.ok(await accepts(phones, key));
});
