/**
 * The server for phones, separate from the one for local programs. It only serves the window's files, exchanges codes
 * for keys, and accepts the window's WebSocket. `phone-dispatch.ts` restricts the calls.
 *
 * Over HTTPS, a phone's key is a cookie. Over plain HTTP, codes and keys are used only in `noise-challenge.ts`.
 */
import type { IncomingMessage, ServerResponse } from 'node:http';
import * as v from 'valibot';
import { ApiError } from '../../../contract/api-error.ts';
import { parseTarget, readJsonBody, sendJson } from '../http/exchange.ts';
import { sourceCheck } from '../http/guard.ts';
import { listenerUrl, openListener } from '../http/listener.ts';
import { createSocketEndpoint, ENVELOPE_BYTES, type Admission } from '../socket/socket.ts';
import type { ServeFile } from '../http/static-files.ts';
import type { Certificate } from '../tls/certificate.ts';
import { hashSecret, PHONE_PROTOCOL } from '../../../shared/noise/phone-protocol.ts';
import { noiseChallenge } from './noise-challenge.ts';
import { NO_KEY, type PhoneGate } from './phone-gate.ts';
import { KEY_IDLE_MS, type PhoneKey } from './phone-keys.ts';
import type { Clock } from '../../../base/runtime/clock.ts';

/** Fits a 1 MiB value in which JSON escapes every character. Phones make no bulk calls. */
const PHONE_CALL_BYTES_MAX = 8 * 1024 * 1024;

export interface PhoneServer {
  readonly host: string;
  readonly port: number;
  /** The URL that phones open. */
  readonly address: string;
  stop(): Promise<void>;
}

export interface PhoneServerInit {
  readonly clock: Clock;
  readonly host: string;
  /** Pass 0 to let the system choose a port. */
  readonly port: number;
  /** Serves only HTTPS, under the name in the certificate's `source`. */
  readonly certificate: Certificate | undefined;
  readonly serveFile: ServeFile;
  readonly gate: PhoneGate;
  readonly onUnexpected: (error: unknown) => void;
}

/** A browser opens about six connections for files, and one for each open page. */
const CONNECTIONS_OF_ONE_MAX = 24;
/** Connections beyond this number are closed. */
const CONNECTIONS_MAX = 256;
const HEADER_BYTES_MAX = 16 * 1024;
const CODE_BODY_BYTES_MAX = 1_024;
const codeBody = v.strictObject({ code: v.pipe(v.string(), v.maxLength(64)) });

/** @throws the listener's error, such as `EADDRNOTAVAIL`. */
export async function startPhoneServer(init: PhoneServerInit): Promise<PhoneServer> {
  const { host, clock, certificate, serveFile, gate, onUnexpected } = init;
  const hostName = certificate?.source.name ?? host;
  const tries = new WrongTries(() => clock.nowMs());
  const withAttemptLimit = <T>(
    { socket: { remoteAddress = '' } }: IncomingMessage,
    attempt: () => T | undefined,
  ): T | undefined => {
    tries.check(remoteAddress);
    const found = attempt();
    if (found === undefined) tries.count(remoteAddress);
    return found;
  };
  const admitByCookie = (request: IncomingMessage, cookie: Cookie): Admission => {
    const key = cookie.in(request);
    return (key && withAttemptLimit(request, () => gate.enter(key))) ?? { dismissal: NO_KEY };
  };
  const admitByHandshake = ({ headers, socket: { remoteAddress = '' } }: IncomingMessage): Admission => {
    // A page without the protocol would send its calls in plain text.
    if (headers['sec-websocket-protocol'] !== PHONE_PROTOCOL) return { dismissal: NO_KEY };
    tries.check(remoteAddress);
    const frameBytesMax = PHONE_CALL_BYTES_MAX + ENVELOPE_BYTES;
    return { challenge: noiseChallenge({ clock, gate, frameBytesMax, onFailure: () => tries.count(remoteAddress) }) };
  };
  const takeCode = async (request: IncomingMessage, response: ServerResponse, cookie: Cookie): Promise<void> => {
    const body = v.safeParse(codeBody, await readJsonBody(request, CODE_BODY_BYTES_MAX));
    if (!body.success) throw new ApiError('BAD_REQUEST', 'The body is {"code": "…"}.');
    const key = withAttemptLimit(request, () => gate.redeem(hashSecret(body.output.code)));
    if (key === undefined) throw new ApiError('UNAUTHORIZED', 'This code has expired or was already used.');
    cookie.set(response, key);
    sendJson(response, 200, {});
  };

  const listener = await openListener({
    listen: { host, port: init.port },
    certificate,
    connectionsMax: CONNECTIONS_MAX,
    connectionsOfOneMax: CONNECTIONS_OF_ONE_MAX,
    headerBytesMax: HEADER_BYTES_MAX,
    onUnexpected,
    serve(port) {
      const checkSource = sourceCheck(hostName, port, { certificate });
      const cookie = certificate && cookieOf(port);
      const sockets = createSocketEndpoint({
        callBytesMax: PHONE_CALL_BYTES_MAX,
        admit(request): Admission {
          checkSource(request);
          return cookie === undefined ? admitByHandshake(request) : admitByCookie(request, cookie);
        },
        onUnexpected,
      });
      return {
        async request(request, response) {
          checkSource(request);
          const { segments } = parseTarget(request.url ?? '');
          if (cookie !== undefined && request.method === 'POST' && segments.join('/') === 'v1/phone')
            return takeCode(request, response, cookie);
          if (request.method !== 'GET' && request.method !== 'HEAD')
            throw new ApiError('METHOD_NOT_ALLOWED', 'This address takes GET.');
          if (segments[0] === 'v1') throw new ApiError('NOT_FOUND', 'There is nothing at this address.');
          // Renew the cookie on each page load. Otherwise it would expire after 30 days even if used daily.
          const key = cookie?.in(request);
          if (key !== undefined && !segments.some((name) => name.includes('.'))) cookie?.set(response, key);
          return serveFile(segments, response, true);
        },
        upgrade: sockets.upgrade,
        stop: sockets.stop,
      };
    },
  });
  return { host, port: listener.port, address: listenerUrl(hostName, listener.port, certificate), stop: listener.stop };
}

interface Cookie {
  in(request: IncomingMessage): PhoneKey | undefined;
  set(response: ServerResponse, key: PhoneKey): void;
}

/**
 * Browsers share cookies across the ports of a host, so the name includes the port. The prefix `__Host-` keeps plain
 * HTTP and sibling domains from setting the cookie.
 */
function cookieOf(port: number): Cookie {
  const name = `__Host-ringleaf-phone-${port}`;
  const pattern = new RegExp(`(?:^|; )${name}=([0-9a-f]{16})\\.([\\w-]{43})(?:;|$)`);
  return {
    in({ headers }) {
      const [, phoneId, key] = pattern.exec(headers.cookie ?? '') ?? [];
      return phoneId === undefined || key === undefined ? undefined : { phoneId, key };
    },
    set(response, { phoneId, key }) {
      const attributes = `Path=/; Max-Age=${KEY_IDLE_MS / 1_000}; HttpOnly; SameSite=Strict; Secure`;
      response.setHeader('Set-Cookie', `${name}=${phoneId}.${key}; ${attributes}`);
    },
  };
}

const TRIES_MAX = 10;
const WINDOW_MS = 60_000;
/** More addresses than a home or office network has. */
const ADDRESSES_MAX = 1_024;

interface Tries {
  readonly since: number;
  readonly count: number;
}

/**
 * Rate-limits failed attempts. After ten failures within a minute, an address is rejected for the rest of that minute.
 */
class WrongTries {
  readonly #now: () => number;
  readonly #tries = new Map<string, Tries>();

  /** @param now Milliseconds, monotonic. */
  constructor(now: () => number) {
    this.#now = now;
  }

  /** @throws ApiError `OVERLOADED`. */
  check(address: string): void {
    if (this.#recent(address).count >= TRIES_MAX)
      throw new ApiError('OVERLOADED', 'Too many failed attempts. Try again in a minute.');
  }

  count(address: string): void {
    const { since, count } = this.#recent(address);
    this.#tries.delete(address);
    // Evict the address whose last failure is oldest.
    const [oldest] = this.#tries.keys();
    if (this.#tries.size >= ADDRESSES_MAX && oldest !== undefined) this.#tries.delete(oldest);
    this.#tries.set(address, { since, count: count + 1 });
  }

  #recent(address: string): Tries {
    const now = this.#now();
    const known = this.#tries.get(address);
    return known !== undefined && now - known.since < WINDOW_MS ? known : { since: now, count: 0 };
  }
}
