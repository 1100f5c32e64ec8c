/**
 * Access control for HTTP on loopback. Any web page open on this machine can send requests here, so a request needs our
 * exact Host (against DNS rebinding), our Origin and the token. See CVE-2018-5702.
 */
import { timingSafeEqual } from 'node:crypto';
import type { IncomingMessage } from 'node:http';
import { networkInterfaces } from 'node:os';
import { ApiError } from '../../../contract/api-error.ts';

export interface Guard {
  /** Exact Host and Origin. @throws ApiError `FORBIDDEN`. */
  checkSource(request: IncomingMessage): void;
  /** The bearer token. @throws ApiError `UNAUTHORIZED`. */
  checkToken(request: IncomingMessage): void;
  /** Checks a token from the WebSocket's query string. @throws ApiError `UNAUTHORIZED`. */
  checkGivenToken(token: string | undefined): void;
}

export function tcpGuard(init: { readonly host: string; readonly port: number; readonly token: string }): Guard {
  const expected = Buffer.from(init.token);
  const checkGivenToken = (token: string | undefined): void => {
    if (token !== undefined && isEqual(Buffer.from(token), expected)) return;
    throw new ApiError('UNAUTHORIZED', 'A valid token is needed: see http-token in the data folder.');
  };
  return {
    checkSource: sourceCheck(init.host, init.port),
    checkToken: (request) => checkGivenToken(bearerOf(request)),
    checkGivenToken,
  };
}

export function bearerOf({ headers }: IncomingMessage): string | undefined {
  return /^Bearer ([\x21-\x7e]{1,256})$/i.exec(headers.authorization ?? '')?.[1];
}

/** Requires Host, and Origin if present, to match `host:port` exactly. */
export function sourceCheck(host: string, port: number): Guard['checkSource'] {
  const hosts = allowedHosts(host, port);
  return ({ headers }) => {
    if (!hosts.has((headers.host ?? '').toLowerCase())) {
      throw new ApiError('FORBIDDEN', 'This Host is not served here.');
    }
    const { origin } = headers;
    if (origin === undefined) return;
    if (!origin.startsWith('http://') || !hosts.has(origin.slice('http://'.length).toLowerCase())) {
      throw new ApiError('FORBIDDEN', 'Requests from this Origin are not served.');
    }
  };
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

/** The valid Host headers for a listener on this address. */
function allowedHosts(host: string, port: number): ReadonlySet<string> {
  const names = new Set([host]);
  if (host === '127.0.0.1' || host === '::1' || host === 'localhost') {
    for (const name of ['127.0.0.1', '::1', 'localhost']) names.add(name);
  }
  if (host === '0.0.0.0' || host === '::') {
    names.add('localhost');
    for (const { address } of Object.values(networkInterfaces()).flatMap((all) => all ?? [])) names.add(address);
  }
  const written = [...names].map((name) => (name.includes(':') ? `[${name}]` : name).toLowerCase());
  return new Set(written.flatMap((name) => (port === 80 ? [name, `${name}:80`] : [`${name}:${port}`])));
}

/** Compares in constant time. The token's length is not secret. */
function isEqual(given: Buffer, expected: Buffer): boolean {
  return given.length === expected.length && timingSafeEqual(given, expected);
}
