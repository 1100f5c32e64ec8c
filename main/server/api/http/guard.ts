/**
 * Access control for HTTP over TCP. Any web page open on this machine can send requests here, so a request needs our
 * exact Host (against DNS rebinding), our Origin and the token. See CVE-2018-5702.
 */
import { timingSafeEqual } from 'node:crypto';
import type { IncomingMessage } from 'node:http';
import { isIP } from 'node:net';
import { interfacesNow } from '../../../base/device/interfaces.ts';
import { ApiError } from '../../../contract/api-error.ts';
import type { Certificate } from '../tls/certificate.ts';

export interface Guard {
  /** Exact Host and Origin. @throws ApiError `FORBIDDEN`. */
  checkSource(request: IncomingMessage): void;
  /** The bearer token. @throws ApiError `UNAUTHORIZED`. */
  checkToken(request: IncomingMessage): void;
  /** Checks a token from the WebSocket's query string. @throws ApiError `UNAUTHORIZED`. */
  checkGivenToken(token: string | undefined): void;
}

interface ServedNames {
  /** Further hosts as `NAME[:PORT]`. A name without a port matches the listener's port and the default port. */
  readonly names?: readonly string[] | undefined;
  /** The certificate of an HTTPS listener. Its names are served at the listener's port. */
  readonly certificate?: Pick<Certificate, 'covers'> | undefined;
}

export function tcpGuard(
  init: ServedNames & { readonly host: string; readonly port: number; readonly token: string },
): Guard {
  const expected = Buffer.from(init.token);
  const checkGivenToken = (token: string | undefined): void => {
    if (token !== undefined && isEqual(Buffer.from(token), expected)) return;
    throw new ApiError('UNAUTHORIZED', 'A valid token is needed: see http-token in the data folder.');
  };
  return {
    checkSource: sourceCheck(init.host, init.port, init),
    checkToken: (request) => checkGivenToken(bearerOf(request)),
    checkGivenToken,
  };
}

export function bearerOf({ headers }: IncomingMessage): string | undefined {
  return /^Bearer ([\x21-\x7e]{1,256})$/i.exec(headers.authorization ?? '')?.[1];
}

/** Requires Host, and Origin if present, to name this listener. With HTTPS, every `http:` origin is refused. */
export function sourceCheck(
  host: string,
  port: number,
  { names = [], certificate }: ServedNames = {},
): Guard['checkSource'] {
  const scheme = certificate === undefined ? 'http' : 'https';
  let own = ownNames(host);
  const further = new Set(names.flatMap((name) => spellings(name.toLowerCase(), port)));
  const isOwn = (authority: string): boolean => {
    const [, ipv6, name = ipv6, at = scheme === 'http' ? '80' : '443'] = AUTHORITY.exec(authority) ?? [];
    if (name === undefined || at !== String(port)) return false;
    if (own.has(name) || certificate?.covers(name) === true) return true;
    if (isIP(name) === 0) return false;
    // The computer may have got this address after the start.
    own = ownNames(host);
    return own.has(name);
  };
  return ({ headers }) => {
    const target = (headers.host ?? '').toLowerCase();
    if (!further.has(target) && !isOwn(target)) throw new ApiError('FORBIDDEN', 'This Host is not served here.');
    if (headers.origin === undefined) return;
    const [, from, source = ''] = /^(https?):\/\/(.*)$/.exec(headers.origin.toLowerCase()) ?? [];
    // A proxy may add TLS. A wildcard certificate also covers other sites, so its names must equal Host.
    const isServed = further.has(source)
      ? from === scheme || from === 'https'
      : from === scheme && isOwn(source) && (certificate === undefined || source === target);
    if (!isServed) throw new ApiError('FORBIDDEN', 'Requests from this Origin are not served.');
  };
}

/** Captures an IPv6 address or another name, and the port. */
const AUTHORITY = /^(?:\[([^:\]]*:[^\]]*)\]|([^:]+))(?::(\d+))?$/;

/** The Host headers for `NAME[:PORT]`. Clients may omit a default port. */
function spellings(name: string, port: number): readonly string[] {
  if (/:\d+$/.test(name)) return [name, name.replace(/:(80|443)$/, '')];
  return [name, ...[port, 80, 443].map((one) => `${name}:${one}`)];
}

/** Guards the Unix socket or named pipe. File permissions control access, and browsers cannot reach it. */
export function socketGuard(): Guard {
  return {
    checkSource({ headers }) {
      if (headers.origin !== undefined) throw new ApiError('FORBIDDEN', 'Browsers are not served here.');
    },
    checkToken: () => undefined,
    checkGivenToken: () => undefined,
  };
}

/** The names of a listener on this address. */
function ownNames(host: string): ReadonlySet<string> {
  const names = new Set([host.toLowerCase()]);
  if (host === '127.0.0.1' || host === '::1' || host === 'localhost') {
    for (const name of ['127.0.0.1', '::1', 'localhost']) names.add(name);
  }
  if (host === '0.0.0.0' || host === '::') {
    names.add('localhost');
    for (const { address } of interfacesNow()) names.add(address);
  }
  return names;
}

/** Compares in constant time. The token's length is not secret. */
function isEqual(given: Buffer, expected: Buffer): boolean {
  return given.length === expected.length && timingSafeEqual(given, expected);
}
