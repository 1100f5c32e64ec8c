// @tier ci
/** `start --tls-cert` and `phone-tls`. Only the tests of SIGHUP need a process. */
import assert from 'node:assert/strict';
import { existsSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { after, test } from 'node:test';
import { issueCertificate, saveCertificate, testAuthority } from '../../certificates.ts';
import { TIMEOUT } from '../../patience.ts';
import { execCommand } from '../harness/commands.ts';
import { askSecurely } from '../harness/https.ts';
import { startLocalMember } from '../harness/local-members.ts';
import { ask, removeDir, socketOf, soon, startMember, temporaryDir } from '../harness/member-harness.ts';

const dir = await temporaryDir();
after(() => removeDir(dir));
const root = testAuthority();
const TEAM = ['--create-team', 'Office', '--partitions', '8'];

test('a member serves programs and phones with one certificate chain', TIMEOUT, async (t) => {
  const intermediate = testAuthority(root);
  const { cert, key } = issueCertificate(intermediate, { names: ['office.test'], untilMs: Date.now() + 86_400_000 });
  const { certFile, keyFile } = saveCertificate(dir, { cert: cert + intermediate.cert, key });
  const member = await startLocalMember(join(dir, 'a'), 'a', [...TEAM, '--tls-cert', certFile, '--tls-key', keyFile]);
  t.after(() => member.kill());
  assert.equal(member.url, `https://127.0.0.1:${member.port}`);
  const url = `https://office.test:${member.port}`;
  const headers = { authorization: `Bearer ${member.token}` };
  assert.match((await askSecurely(root, `${url}/v1/status`, { headers })).text, /cert\.pem expires on/);
  assert.equal((await askSecurely(root, `${url}/v1/status`)).statusCode, 401);
  await assert.rejects(member.ask('GET', '/healthz'));

  const addPhone = () => askSecurely(root, `${url}/v1/phones`, { method: 'POST', headers, body: '{"name":"Phone"}' });
  const phoneTls = (...args: readonly string[]) =>
    execCommand(member.dataDir, ['phone-tls', ...args], { cwd: dirname(certFile) });
  const on = ['on', 'office.test', 'cert.pem', 'key.pem'];
  await addPhone();
  await assert.rejects(phoneTls(...on), { code: 1, stderr: /must scan a new code.*--yes/ });
  assert.match((await phoneTls()).stdout, /without HTTPS/);
  assert.match((await phoneTls(...on, '--yes')).stdout, /office\.test/);
  assert.match((await addPhone()).text, /https:\/\/office\.test:/);
  assert.match((await phoneTls(...on)).stderr, /expires on/);
  assert.match((await phoneTls('off', '--yes')).stdout, /without HTTPS/);
});

test('an expired certificate stops the first start before the store is created', TIMEOUT, async () => {
  const { cert, key } = issueCertificate(root, { untilMs: Date.now() - 60_000 });
  const { certFile } = saveCertificate(dir, { cert: cert + key, key: '' });
  const started = startLocalMember(join(dir, 'b'), 'b', [...TEAM, '--tls-cert', certFile]);
  await assert.rejects(
    started.then((member) => member.kill()),
    /expired on/,
  );
  assert.equal(existsSync(join(dir, 'b', 'store')), false);
});

test('the doctor and the metrics show an expired certificate, and SIGHUP loads its renewal', TIMEOUT, async (t) => {
  const dataDir = join(dir, 'd');
  await (await startLocalMember(dataDir, 'd', TEAM)).stop();
  const expiredS = Math.floor(Date.now() / 1_000) - 60;
  const { certFile, keyFile } = saveCertificate(dir, issueCertificate(root, { untilMs: expiredS * 1_000 }));
  const member = await startMember(dataDir, 'd', ['--tls-cert', certFile, '--tls-key', keyFile]);
  t.after(() => member.kill());
  const read = (path: string) => ask(socketOf(dataDir), 'GET', path);
  const state = async () => {
    const findings: readonly { id: string; severity: string }[] = (await read('/v1/doctor')).json().findings;
    const [, expiry] =
      /^ringleaf_certificate_expiry_timestamp_seconds (.*)$/m.exec((await read('/metrics')).text) ?? [];
    return [findings.filter(({ id }) => id === 'certificate').map(({ severity }) => severity), Number(expiry)];
  };
  const renew = (untilS: number): void => {
    const { cert, key } = issueCertificate(root, { untilMs: untilS * 1_000 });
    writeFileSync(certFile, cert);
    writeFileSync(keyFile, key);
    // Windows has no SIGHUP, so the test waits for the next reload there.
    if (process.platform !== 'win32') member.child.kill('SIGHUP');
  };
  assert.deepEqual(await state(), [['problem'], expiredS]);
  for (const [days, severities] of [
    [2, ['warning']],
    [90, []],
  ] as const) {
    const untilS = expiredS + days * 86_400;
    renew(untilS);
    await soon(async () => assert.deepEqual(await state(), [severities, untilS]));
    assert.equal((await askSecurely(root, `https://localhost:${member.port}/healthz`)).statusCode, 200);
  }
  assert.equal(await member.stop(), 0);
});

test('a member without a terminal and without a certificate survives SIGHUP', TIMEOUT, async (t) => {
  if (process.platform === 'win32') return t.skip('Windows has no SIGHUP');
  const member = await startMember(join(dir, 'e'), 'e');
  t.after(() => member.kill());
  member.child.kill('SIGHUP');
  assert.equal((await member.ask('GET', '/healthz')).status, 200);
  assert.equal(await member.stop(), 0);
});

test('a restart serves a certificate outside its dates, with a warning', TIMEOUT, async (t) => {
  const dataDir = join(dir, 'c');
  await (await startLocalMember(dataDir, 'c', TEAM)).stop();
  for (const [dates, code, warning] of [
    [{ untilMs: Date.now() - 60_000 }, 'CERT_HAS_EXPIRED', /expired on/],
    [{ fromMs: Date.now() + 86_400_000 }, 'CERT_NOT_YET_VALID', /isn’t valid until/],
  ] as const) {
    const { certFile, keyFile } = saveCertificate(dir, issueCertificate(root, dates));
    const member = await startLocalMember(dataDir, 'c', ['--tls-cert', certFile, '--tls-key', keyFile]);
    t.after(() => member.kill());
    await assert.rejects(askSecurely(root, `https://localhost:${member.port}/healthz`), { code });
    const { stdout } = await execCommand(dataDir, ['status', '--json']);
    assert.match(stdout, warning);
    await member.stop();
  }
});
