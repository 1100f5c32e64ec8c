/**
 * The server for phones, separate from the one for local programs. It only serves the window's files, exchanges codes
 * for keys, and accepts the window's WebSocket. `phone-dispatch.ts` restricts the calls.
 */
import type { IncomingMessage, ServerResponse } from 'node:http';
import * as v from 'valibot';
import { ApiError } from '../../../contract/api-error.ts';
import { parseTarget, readJsonBody, sendJson } from '../http/exchange.ts';
import type { SessionDispatch } from '../socket/frames.ts';
import { sourceCheck } from '../http/guard.ts';
import { listenerUrl, openListener } from '../http/listener.ts';
import { createSocketEndpoint, type Admission, type Dismissal } from '../socket/socket.ts';
import type { ServeFile } from '../http/static-files.ts';
import type { Certificate } from '../tls/certificate.ts';
import { KEY_IDLE_MS } from './phone-keys.ts';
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

export interface PhoneKey {
  readonly phoneId: string;
  readonly key: string;
}

export interface PhoneServerInit {
  readonly clock: Clock;
  readonly host: string;
  /** Pass 0 to let the system choose a port. */
  readonly port: number;
  /** Serves only HTTPS, under the name in the certificate's `source`. */
  readonly certificate: Certificate | undefined;
  readonly serveFile: ServeFile;
  /** Exchanges a code for a key. Returns `undefined` if the code is unknown, used or expired. */
  readonly redeem: (code: string) => PhoneKey | undefined;
  /** Returns `undefined` if the key is unknown or revoked. */
  readonly enter: (key: PhoneKey) => Entered | undefined;
  readonly onUnexpected: (error: unknown) => void;
}

export interface Entered {
  readonly dispatch: SessionDispatch;
  readonly onOpen: (end: (reason: Dismissal) => void) => () => void;
}

/** The page recognizes this close code and asks for a new QR code. */
export const NO_KEY: Dismissal = { code: 4_401, words: 'This phone doesn’t have access.' };

/** A browser opens about six connections for files, and one for each open page. */
const CONNECTIONS_OF_ONE_MAX = 24;
/** Connections beyond this number are closed. */
const CONNECTIONS_MAX = 256;
const HEADER_BYTES_MAX = 16 * 1024;
const CODE_BODY_BYTES_MAX = 1_024;
const codeBody = v.strictObject({ code: v.pipe(v.string(), v.maxLength(64)) });

/** @throws the listener's error, such as `EADDRNOTAVAIL`. */
export async function startPhoneServer(init: PhoneServerInit): Promise<PhoneServer> {
  const { host, clock, certificate, serveFile, redeem, enter, onUnexpected } = init;
  const hostName = certificate?.source.name ?? host;
  const tries = new WrongTries(() => clock.nowMs());
  /** @throws ApiError `OVERLOADED`. */
  const withAttemptLimit = <T>(
    { socket: { remoteAddress = '' } }: IncomingMessage,
    attempt: () => T | undefined,
  ): T | undefined => {
    if (tries.isOver(remoteAddress))
      throw new ApiError('OVERLOADED', 'Too many failed attempts. Try again in a minute.');
    const found = attempt();
    if (found === undefined) tries.count(remoteAddress);
    return found;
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
      const cookie = cookieOf(port, certificate !== undefined);
      const sockets = createSocketEndpoint({
        callBytesMax: PHONE_CALL_BYTES_MAX,
        admit(request): Admission {
          checkSource(request);
          const key = cookie.in(request);
          return (key === undefined ? undefined : withAttemptLimit(request, () => enter(key))) ?? { dismissal: NO_KEY };
        },
        onUnexpected,
      });
      const takeCode = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
        const body = v.safeParse(codeBody, await readJsonBody(request, CODE_BODY_BYTES_MAX));
        if (!body.success) throw new ApiError('BAD_REQUEST', 'The body is {"code": "…"}.');
        const key = withAttemptLimit(request, () => redeem(body.output.code));
        if (key === undefined) throw new ApiError('UNAUTHORIZED', 'This code has expired or was already used.');
        response.setHeader('Set-Cookie', cookie.set(key));
        sendJson(response, 200, {});
      };
      return {
        async request(request, response) {
          checkSource(request);
          const { segments } = parseTarget(request.url ?? '');
          if (request.method === 'POST' && segments.join('/') === 'v1/phone') return takeCode(request, response);
          if (request.method !== 'GET' && request.method !== 'HEAD')
            throw new ApiError('METHOD_NOT_ALLOWED', 'This address takes GET.');
          if (segments[0] === 'v1') throw new ApiError('NOT_FOUND', 'There is nothing at this address.');
          // Renew the cookie on each page load. Otherwise it would expire after 30 days even if used daily.
          const key = cookie.in(request);
          if (key !== undefined && !segments.some((name) => name.includes('.')))
            response.setHeader('Set-Cookie', cookie.set(key));
          return serveFile(segments, response);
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
  set(key: PhoneKey): string;
}

/**
 * Browsers share cookies across the ports of a host, so the name includes the port. The prefix `__Host-` keeps plain
 * HTTP and sibling domains from setting the cookie.
 */
function cookieOf(port: number, isSecure: boolean): Cookie {
  const name = `${isSecure ? '__Host-' : ''}ringleaf-phone-${port}`;
  const pattern = new RegExp(`(?:^|; )${name}=([0-9a-f]{16})\\.([\\w-]{43})(?:;|$)`);
  return {
    in({ headers }) {
      const [, phoneId, key] = pattern.exec(headers.cookie ?? '') ?? [];
      return phoneId === undefined || key === undefined ? undefined : { phoneId, key };
    },
    set: ({ phoneId, key }) =>
      `${name}=${phoneId}.${key}; Path=/; Max-Age=${KEY_IDLE_MS / 1_000}; HttpOnly; SameSite=Strict${isSecure ? '; Secure' : ''}`,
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

  isOver(address: string): boolean {
    return this.#recent(address).count >= TRIES_MAX;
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
