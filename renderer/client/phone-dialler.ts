/**
 * Opens a phone's sockets. Over HTTPS, the phone's key is an HttpOnly cookie. Over plain HTTP, a cookie would be
 * readable on the network, so the key is in `localStorage` and each socket is encrypted. Only phones load this module.
 */
import { PAIRING_PROOF } from '../../main/shared/noise/phone-protocol.ts';
import { pausableInterval } from '../ui/pause.ts';
import { NoiseSocket } from './noise-socket.ts';
import { NO_KEY_CODE } from './phone-code.ts';
import type { TextSocket } from './text-socket.ts';

export interface PhoneDialler {
  /**
   * Redeems the scanned code first. A used or expired code is ignored, because the phone may already have a key.
   * @returns `undefined` if the phone has no key.
   * @throws if the member is unreachable for the code, which the next call tries again.
   */
  dial(): Promise<TextSocket | undefined>;
}

const KEY_ITEM = 'ringleaf.phone-key';
/** The cookie expires 30 days after it was set, even if it is used daily. */
const RENEW_MS = 24 * 3_600_000;
/** A phone suspends timers while it sleeps, so a short timer checks the time. */
const RENEW_CHECK_MS = 60_000;

export function phoneDialler(url: string, code: string | null): PhoneDialler {
  return url.startsWith('wss:') ? cookieDialler(url, code) : noiseDialler(url, code);
}

function cookieDialler(url: string, scanned: string | null): PhoneDialler {
  let code = scanned;
  keepCookieAlive();
  return {
    async dial() {
      if (code !== null) {
        const headers = { 'content-type': 'application/json' };
        await fetch('/v1/phone', { method: 'POST', headers, body: JSON.stringify({ code }) });
        code = null;
      }
      return new WebSocket(url);
    },
  };
}

/** Requests the page once a day, which renews the cookie of a page that stays open for months. */
function keepCookieAlive(): void {
  let renewedAtMs = Date.now();
  pausableInterval(() => {
    if (Date.now() - renewedAtMs < RENEW_MS) return;
    renewedAtMs = Date.now();
    fetch('/', { method: 'HEAD' }).catch(() => (renewedAtMs = Number.NEGATIVE_INFINITY));
  }, RENEW_CHECK_MS);
}

function noiseDialler(url: string, scanned: string | null): PhoneDialler {
  let code = scanned;
  /** A key that did not fit into the storage works until the page closes. */
  let unsavedKey: string | undefined;
  return {
    async dial() {
      if (code !== null) {
        const issued = await redeemCode(url, code);
        code = null;
        try {
          if (issued !== undefined) localStorage.setItem(KEY_ITEM, issued);
        } catch {
          unsavedKey = issued;
        }
      }
      const key = unsavedKey ?? localStorage.getItem(KEY_ITEM);
      return key === null ? undefined : new NoiseSocket(url, key, key);
    },
  };
}

/** @returns the phone's key, or `undefined` if the code is refused. @throws if the member is unreachable. */
export function redeemCode(url: string, code: string): Promise<string | undefined> {
  return new Promise((resolve, reject) => {
    const socket = new NoiseSocket(url, code, PAIRING_PROOF);
    socket.onmessage = ({ data }) => resolve(data);
    socket.onclose = ({ code: reason }) =>
      reason === NO_KEY_CODE ? resolve(undefined) : reject(new DOMException('', 'NetworkError'));
  });
}
