import assert from 'node:assert/strict';
import { createPrivateKey, generateKeyPairSync, X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { systemClock } from '../../../../../../main/base/runtime/clock.ts';
import { readCredentials } from '../../../../../../main/server/api/tls/certificate-files.ts';
import { Certificate, toHostName } from '../../../../../../main/server/api/tls/certificate.ts';
import {
  type CertificateChoice,
  issueCertificate,
  saveCertificate,
  testAuthority,
} from '../../../../../certificates.ts';
import { removeDir, temporaryDir } from '../../../../../cluster/harness/member-harness.ts';

let dir: string;
before(async () => {
  dir = await temporaryDir();
});
after(() => removeDir(dir));

const root = testAuthority();
const intermediate = testAuthority(root);
const { cert, key } = issueCertificate(intermediate);
const read = async (content: Partial<Parameters<typeof saveCertificate>[1]>) =>
  (await readCredentials(saveCertificate(dir, { cert, key, ...content }))).pem;
const fixture = (name: string): Buffer =>
  readFileSync(new URL(`../../../../../fixtures/certificates/${name}`, import.meta.url));

test('PEM is read in any order and encoding, also from one file', async () => {
  const all = [root.cert, key, cert, intermediate.cert].join('');
  for (const both of [
    all,
    `\uFEFF${all.replaceAll('\n', '\r\n')}`,
    Buffer.from(`\uFEFF${all}`, 'utf16le'),
    all.replaceAll('\n', '\n    '),
    all.replaceAll('\n-----BEGIN', '-----BEGIN'),
    all.replaceAll('-----BEGIN', 'Bag Attributes\n    friendlyName: Büro\n-----BEGIN'),
  ])
    assert.deepEqual(await read({ cert: both, key: both }), { cert: cert + intermediate.cert + root.cert, key });
});

test('RSA and EC keys are read from PEM and DER', async () => {
  const rsa = issueCertificate(root, { keys: generateKeyPairSync('rsa', { modulusLength: 2_048 }) });
  for (const [pem, ownType] of [
    [{ cert: rsa.cert, key: rsa.key }, 'pkcs1'],
    [{ cert, key }, 'sec1'],
  ] as const) {
    const secret = createPrivateKey(pem.key);
    for (const type of [ownType, 'pkcs8'] as const)
      for (const saved of [secret.export({ type, format: 'pem' }), secret.export({ type, format: 'der' })])
        assert.deepEqual(await read({ cert: new X509Certificate(pem.cert).raw, key: saved }), pem);
  }
  assert.equal((await read({ cert: root.cert + rsa.cert, key: rsa.key })).cert, rsa.cert + root.cert);
});

test('an unusable file is refused with its cause', async () => {
  const secret = createPrivateKey(key);
  const password = { cipher: 'aes-256-cbc', passphrase: 'secret' };
  for (const [content, message] of [
    [{ key: secret.export({ type: 'pkcs8', format: 'pem', ...password }) }, /encrypted with a password/],
    [{ key: secret.export({ type: 'sec1', format: 'pem', ...password }) }, /encrypted with a password/],
    [{ key: secret.export({ type: 'pkcs8', format: 'der', ...password }) }, /encrypted with a password/],
    [{ cert: fixture('office.pfx') }, /is a PFX/],
    [{ cert: fixture('office.p7b') }, /is a P7B.*DER/],
    [{ cert: `-----BEGIN CERTIFICATE-----\n${fixture('office.p7b').toString('base64')}` }, /is a P7B.*PEM/],
    [{ cert: fixture('office.csr') }, /is a certificate signing request/],
    [{ cert: key, key: cert }, /doesn’t contain a certificate/],
    [{ cert: '' }, /doesn’t contain a certificate/],
    [{ cert: cert + intermediate.cert.slice(0, 200) }, /damaged or incomplete/],
    [{ cert: cert + intermediate.cert.slice(0, 15) }, /damaged or incomplete/],
    [{ cert: Buffer.alloc(1_000_001) }, /no larger than 1 MB/],
    [{ key: cert }, /doesn’t contain a readable private key/],
    [{ key: '' }, /doesn’t contain a readable private key/],
    [{ key: root.key }, /doesn’t match the certificate/],
  ] as const)
    await assert.rejects(read(content), { code: 'BAD_REQUEST', message });
  for (const [file, message] of [
    [dir, /must be a file/],
    [join(dir, 'none'), /Couldn’t find/],
    ['cert.pem', /full path/],
  ] as const)
    await assert.rejects(readCredentials({ certFile: file, keyFile: file }), { message });
});

test('a certificate must cover the name and the present', async () => {
  const load = async (typed: string, choice: CertificateChoice = {}): Promise<void> => {
    const files = saveCertificate(dir, issueCertificate(root, choice));
    await new Certificate(systemClock, { name: toHostName(typed), ...files }).load();
  };
  await load('127.0.0.1');
  await load(' Büro.Office.test. ', { names: ['xn--bro-hoa.office.test'] });
  await load('nas.office.test', { names: ['*.office.test'] });
  await assert.rejects(load('office.test', { names: ['*.office.test'] }), /only covers \*\.office\.test/);
  await assert.rejects(load('localhost', { names: [] }), /no subject alternative name/);
  await assert.rejects(load('localhost', { untilMs: Date.now() - 60_000 }), /expired on/);
  await assert.rejects(load('localhost', { fromMs: Date.now() + 86_400_000 }), /isn’t valid until/);
  for (const typed of ['', 'https://localhost', 'localhost:443', 'localhost/a', '*.office.test', '.office.test'])
    await assert.rejects(load(typed), /Enter only the hostname/, typed);
});
