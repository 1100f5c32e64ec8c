/** Reads a certificate chain and its key from PEM or DER files. Errors name other formats, but never quote a file. */
import { createPrivateKey, type KeyObject, X509Certificate } from 'node:crypto';
import { readFile, stat } from 'node:fs/promises';
import { isAbsolute } from 'node:path';
import { codeOf, isMissing } from '../../../base/disk/local-file.ts';
import { ApiError } from '../../../contract/api-error.ts';
import type { Phrase } from '../../../contract/phrase.ts';
import { messageOf } from '../../../shared/message-of.ts';
import { t } from '../../../shared/messages/certificates.ts';
import { loadTls } from '../http/node-http.ts';
import { decodeText } from '../../../shared/decode-text.ts';

/** Both paths may name the same file. */
export interface CertificateFiles {
  readonly certFile: string;
  readonly keyFile: string;
}

export interface Credentials {
  readonly leaf: X509Certificate;
  /** The options for `node:tls`. The chain starts with `leaf`. */
  readonly pem: { readonly cert: string; readonly key: string };
}

/** A PEM block, or a whole file with the label `DER`. */
interface Block {
  readonly label: string;
  readonly der: Buffer;
}

const FILE_BYTES_MAX = 1_000_000;
/** The start of a PFX in hex: a sequence, version 3, and another sequence (RFC 7292). */
const PFX = /^30(80|81..|82.{4}|83.{6})02010330/;
/** The start of a P7B in hex: a sequence, and the identifier of signed data (RFC 2315). */
const PKCS7 = /^30(80|81..|82.{4}|83.{6})06092a864886f70d010702/;
const ENCRYPTED_KEY = 'ENCRYPTED PRIVATE KEY';

/** @throws ApiError `BAD_REQUEST`. */
export async function readCredentials({ certFile, keyFile }: CertificateFiles): Promise<Credentials> {
  const certificates = certificatesIn(await readBlocks(certFile), certFile);
  const key = keyIn(await readBlocks(keyFile), keyFile);
  // A renewal may have been appended to its predecessor, with the same key.
  const own = certificates.filter((one) => one.checkPrivateKey(key));
  const [leaf] = own.toSorted((a, b) => Date.parse(b.validTo) - Date.parse(a.validTo));
  if (leaf === undefined) throw refusal(t.phrase('wrongKey', { certFile, keyFile }));
  const chain = chainOf(
    leaf,
    certificates.filter((one) => !own.includes(one)),
  );
  const pem = { cert: chain.map(String).join(''), key: key.export({ type: 'pkcs8', format: 'pem' }).toString() };
  try {
    loadTls().createSecureContext(pem);
  } catch (error) {
    throw refusal(t.phrase('unusable', { file: certFile, why: messageOf(error) }));
  }
  return { leaf, pem };
}

export function refusal(phrase: Phrase): ApiError {
  return new ApiError('BAD_REQUEST', phrase);
}

/** Sorts each issuer after its subject, as TLS 1.2 requires. The remaining certificates come last. */
function chainOf(leaf: X509Certificate, others: readonly X509Certificate[]): readonly X509Certificate[] {
  const chain = new Set([leaf]);
  for (const subject of chain) chain.add(others.find((one) => subject.checkIssued(one)) ?? subject);
  return [...new Set([...chain, ...others])];
}

async function readBlocks(file: string): Promise<readonly Block[]> {
  const bytes = await readSmallFile(file);
  const start = bytes.toString('hex', 0, 16);
  if (PFX.test(start)) throw refusal(t.phrase('pfx', { file }));
  if (PKCS7.test(start)) throw refusal(t.phrase('pkcs7', { file, form: 'DER' }));
  // PEM is ASCII, so a guessed code page affects only the text between the blocks.
  const [, ...parts] = (decodeText(bytes)?.value ?? '').split('-----BEGIN ');
  if (parts.length === 0) return [{ label: 'DER', der: bytes }];
  return parts.map((part) => {
    const [label = '', body] = part.split('-----');
    if (body === undefined) throw refusal(t.phrase('damaged', { file }));
    const der = Buffer.from(body, 'base64');
    // Windows labels a P7B as a certificate.
    if (PKCS7.test(der.toString('hex', 0, 16))) throw refusal(t.phrase('pkcs7', { file, form: 'PEM' }));
    return { label: body.includes('Proc-Type: 4,ENCRYPTED') ? ENCRYPTED_KEY : label, der };
  });
}

async function readSmallFile(file: string): Promise<Buffer> {
  if (!isAbsolute(file)) throw refusal(t.phrase('notAbsolute', { file }));
  try {
    const found = await stat(file);
    if (found.isFile() && found.size <= FILE_BYTES_MAX) return await readFile(file);
  } catch (error) {
    throw refusal(
      isMissing(error) ? t.phrase('missing', { file }) : t.phrase('unreadable', { file, why: messageOf(error) }),
    );
  }
  throw refusal(t.phrase('notSmallFile', { file }));
}

function certificatesIn(blocks: readonly Block[], file: string): readonly X509Certificate[] {
  const found = blocks.filter(({ label }) => label === 'DER' || label.endsWith('CERTIFICATE'));
  if (found.length === 0)
    throw refusal(
      t.phrase(blocks.some(({ label }) => label.endsWith('REQUEST')) ? 'request' : 'noCertificate', { file }),
    );
  return found.map(({ label, der }) => {
    try {
      return new X509Certificate(der);
    } catch {
      throw refusal(t.phrase(label === 'DER' ? 'noCertificate' : 'damaged', { file }));
    }
  });
}

function keyIn(blocks: readonly Block[], file: string): KeyObject {
  const block = blocks.find(({ label }) => label === 'DER' || label.endsWith('PRIVATE KEY'));
  if (block === undefined) throw refusal(t.phrase('noKey', { file }));
  let isEncrypted = block.label === ENCRYPTED_KEY;
  for (const type of ['pkcs8', 'pkcs1', 'sec1'] as const) {
    try {
      return createPrivateKey({ key: block.der, format: 'der', type });
    } catch (error) {
      isEncrypted ||= codeOf(error) === 'ERR_MISSING_PASSPHRASE';
    }
  }
  throw refusal(t.phrase(isEncrypted ? 'encryptedKey' : 'noKey', { file }));
}
