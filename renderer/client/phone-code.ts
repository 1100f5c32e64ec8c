/**
 * Phone pairing. The QR code's URL carries a one-time code in its fragment, which browsers do not send, so it appears
 * in no log. The page exchanges the code for a key in an HttpOnly cookie.
 */

/** The WebSocket close code for a phone without a valid key. */
export const NO_KEY_CODE = 4_401;

/** The cookie expires 30 days after it was set, even if it is used daily. */
const RENEW_MS = 24 * 3_600_000;
const CODE = /^#phone=([\w-]{1,64})$/;

/** Returns the code, if any, and removes it from the URL so that it stays out of the browser history. */
export function takeCode(): string | null {
  const code = CODE.exec(window.location.hash)?.[1] ?? null;
  if (code !== null) history.replaceState(history.state, '', window.location.pathname);
  return code;
}

/** Calls `handler` when a new code is scanned into the open page, which only changes the fragment. */
export function onNextCode(handler: () => void): void {
  window.addEventListener('hashchange', () => {
    if (CODE.test(window.location.hash)) handler();
  });
}

/**
 * Exchanges the code for a key. A used or expired code is ignored, because the phone may already have a key.
 *
 * @throws If the member is unreachable.
 */
export async function exchangeCode(code: string): Promise<void> {
  await fetch('/v1/phone', {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ code }),
  });
}

/** Keeps the cookie alive in a page that stays open for months, by requesting the page once a day. */
export class KeyRenewal {
  #renewedAtMs = Number.NEGATIVE_INFINITY;

  /** Safe to call often. @param nowMs Wall-clock time, which is what cookies expire by. */
  renewIfDue(nowMs: number): void {
    if (nowMs - this.#renewedAtMs < RENEW_MS) return;
    this.#renewedAtMs = nowMs;
    fetch('/', { method: 'HEAD' }).catch(() => (this.#renewedAtMs = Number.NEGATIVE_INFINITY));
  }
}
