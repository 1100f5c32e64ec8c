/** Issues X.509 certificates (RFC 5280) for tests. Their dates are relative to the run, so no fixture can expire. */
import { generateKeyPairSync, type KeyObject, randomBytes, sign, X509Certificate } from 'node:crypto';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { isIPv4 } from 'node:net';
import { join } from 'node:path';

const DAY_MS = 86_400_000;

/** `cert` and `key` are PEM, as `https.createServer` takes them. */
export interface TestCertificate {
  readonly subject: string;
  readonly cert: string;
  readonly key: string;
}

export interface CertificateChoice {
  /** Host names and IPv4 addresses. Defaults to `localhost` and `127.0.0.1`. */
  readonly names?: readonly string[];
  readonly fromMs?: number;
  readonly untilMs?: number;
  readonly keys?: { readonly publicKey: KeyObject; readonly privateKey: KeyObject };
}

/** Creates a root, or an intermediate authority below `parent`. Clients trust a root with `ca: root.cert`. */
export function testAuthority(parent?: TestCertificate): TestCertificate {
  const basicConstraints = sequence(oid('551d13'), TRUE, der(0x04, sequence(TRUE)));
  return create(`Test authority ${randomBytes(4).toString('hex')}`, [basicConstraints], {}, parent);
}

/** Issues a server's certificate, by default from yesterday for 90 days. */
export function issueCertificate(authority: TestCertificate, choice: CertificateChoice = {}): TestCertificate {
  const { names = ['localhost', '127.0.0.1'] } = choice;
  const encoded = names.map((name) =>
    isIPv4(name) ? der(0x87, Buffer.from(name.split('.').map(Number))) : der(0x82, Buffer.from(name)),
  );
  const subjectAltName = sequence(oid('551d11'), der(0x04, sequence(...encoded)));
  return create(names[0] ?? 'localhost', names.length === 0 ? [] : [subjectAltName], choice, authority);
}

/** Writes both files into a new folder below `parent`. */
export function saveCertificate(
  parent: string,
  { cert, key }: { readonly cert: string | Uint8Array; readonly key: string | Uint8Array },
): { readonly certFile: string; readonly keyFile: string } {
  const dir = mkdtempSync(join(parent, 'tls-'));
  const files = { certFile: join(dir, 'cert.pem'), keyFile: join(dir, 'key.pem') };
  writeFileSync(files.certFile, cert);
  writeFileSync(files.keyFile, key);
  return files;
}

function create(
  subject: string,
  extensions: readonly Buffer[],
  choice: CertificateChoice,
  issuer: TestCertificate | undefined,
): TestCertificate {
  const { fromMs = Date.now() - DAY_MS, untilMs = fromMs + 90 * DAY_MS } = choice;
  const { publicKey, privateKey } = choice.keys ?? generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const key = privateKey.export({ type: 'pkcs8', format: 'pem' }).toString();
  const ecdsaWithSha256 = sequence(oid('2a8648ce3d040302'));
  const body = sequence(
    der(0xa0, der(0x02, Buffer.of(2))),
    der(0x02, Buffer.of(1), randomBytes(8)),
    ecdsaWithSha256,
    commonName(issuer?.subject ?? subject),
    sequence(time(fromMs), time(untilMs)),
    commonName(subject),
    publicKey.export({ type: 'spki', format: 'der' }),
    ...(extensions.length === 0 ? [] : [der(0xa3, sequence(...extensions))]),
  );
  const signature = der(0x03, Buffer.of(0), sign('sha256', body, issuer?.key ?? key));
  return { subject, key, cert: new X509Certificate(sequence(body, ecdsaWithSha256, signature)).toString() };
}

const TRUE = der(0x01, Buffer.of(0xff));

function der(tag: number, ...parts: readonly Buffer[]): Buffer {
  const content = Buffer.concat(parts);
  const size = content.length;
  const length = size < 0x80 ? [size] : size < 0x100 ? [0x81, size] : [0x82, size >> 8, size & 0xff];
  return Buffer.concat([Buffer.of(tag, ...length), content]);
}

function sequence(...parts: readonly Buffer[]): Buffer {
  return der(0x30, ...parts);
}

function oid(hex: string): Buffer {
  return der(0x06, Buffer.from(hex, 'hex'));
}

function commonName(name: string): Buffer {
  return sequence(der(0x31, sequence(oid('550403'), der(0x0c, Buffer.from(name)))));
}

/** Dates before 2050 are `UTCTime`, and later dates are `GeneralizedTime`. */
function time(ms: number): Buffer {
  const text = new Date(ms).toISOString().replaceAll(/[-:T]|\.\d+/g, '');
  return text < '2050' ? der(0x17, Buffer.from(text.slice(2))) : der(0x18, Buffer.from(text));
}
