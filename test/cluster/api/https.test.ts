// @tier ci
/** `start --tls-cert` and `phone-tls`, with real processes. */
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { after, test } from 'node:test';
import { promisify } from 'node:util';
import { issueCertificate, saveCertificate, testAuthority } from '../../certificates.ts';
import { TIMEOUT } from '../../patience.ts';
import { askSecurely } from '../harness/https.ts';
import { LAUNCHER, removeDir, startMember, temporaryDir } from '../harness/member-harness.ts';

const dir = await temporaryDir();
after(() => removeDir(dir));
const root = testAuthority();
const TEAM = ['--create-team', 'Office', '--partitions', '8'];

test('a member serves programs and phones with one certificate chain', TIMEOUT, async (t) => {
  const intermediate = testAuthority(root);
  const { cert, key } = issueCertificate(intermediate, { names: ['office.test'], untilMs: Date.now() + 86_400_000 });
  const { certFile, keyFile } = saveCertificate(dir, { cert: cert + intermediate.cert, key });
  const member = await startMember(join(dir, 'a'), 'a', [...TEAM, '--tls-cert', certFile, '--tls-key', keyFile]);
  t.after(() => member.kill());
  assert.equal(member.url, `https://127.0.0.1:${member.port}`);
  const url = `https://office.test:${member.port}`;
  const headers = { authorization: `Bearer ${member.token}` };
  assert.match((await askSecurely(root, `${url}/v1/status`, { headers })).text, /cert\.pem expires on/);
  assert.equal((await askSecurely(root, `${url}/v1/status`)).statusCode, 401);
  await assert.rejects(member.ask('GET', '/healthz'));

  const addPhone = () => askSecurely(root, `${url}/v1/phones`, { method: 'POST', headers, body: '{"name":"Phone"}' });
  const phoneTls = (...args: readonly string[]) =>
    promisify(execFile)(process.execPath, [LAUNCHER, 'phone-tls', ...args, '--data-dir', member.dataDir], {
      cwd: dirname(certFile),
    });
  const on = ['on', 'office.test', 'cert.pem', 'key.pem'];
  await addPhone();
  await assert.rejects(phoneTls(...on), { code: 1, stderr: /must scan a new code.*--yes/ });
  assert.match((await phoneTls()).stdout, /without encryption/);
  assert.match((await phoneTls(...on, '--yes')).stdout, /office\.test/);
  assert.match((await addPhone()).text, /https:\/\/office\.test:/);
  assert.match((await phoneTls(...on)).stderr, /expires on/);
  assert.match((await phoneTls('off', '--yes')).stdout, /without encryption/);
});

test('an expired certificate stops the first start before the store is created', TIMEOUT, async () => {
  const { cert, key } = issueCertificate(root, { untilMs: Date.now() - 60_000 });
  const { certFile } = saveCertificate(dir, { cert: cert + key, key: '' });
  const started = startMember(join(dir, 'b'), 'b', [...TEAM, '--tls-cert', certFile]);
  await assert.rejects(
    started.then((member) => member.kill()),
    /expired on/,
  );
  assert.equal(existsSync(join(dir, 'b', 'store')), false);
});

test('a restart serves a certificate outside its dates, with a warning', TIMEOUT, async (t) => {
  const dataDir = join(dir, 'c');
  await (await startMember(dataDir, 'c', TEAM)).stop();
  for (const [dates, code, warning] of [
    [{ untilMs: Date.now() - 60_000 }, 'CERT_HAS_EXPIRED', /expired on/],
    [{ fromMs: Date.now() + 86_400_000 }, 'CERT_NOT_YET_VALID', /not valid before/],
  ] as const) {
    const { certFile, keyFile } = saveCertificate(dir, issueCertificate(root, dates));
    const member = await startMember(dataDir, 'c', ['--tls-cert', certFile, '--tls-key', keyFile]);
    t.after(() => member.kill());
    await assert.rejects(askSecurely(root, `https://localhost:${member.port}/healthz`), { code });
    const { stdout } = await promisify(execFile)(process.execPath, [
      LAUNCHER,
      'status',
      '--json',
      '--data-dir',
      dataDir,
    ]);
    assert.match(stdout, warning);
    await member.stop();
  }
});
