/**
 * How a phone comes in: the address in the QR code ends in a code. What follows a `#` is sent to nobody, so it
 * is in no log. The page hands it in once; the key that it is worth comes as a cookie that no script can read.
 */

/** The socket is closed with this number if the phone has no valid key. */
export const NO_KEY_CODE = 4_401;

/** A browser forgets the key 30 days after it was set, also one that is used every day. */
const RENEW_MS = 24 * 3_600_000;
const CODE = /^#phone=([\w-]{1,64})$/;

/** It leaves the address at once, so that it is in no history. `null`: there is none. */
export function takeCode(): string | null {
  const code = CODE.exec(window.location.hash)?.[1] ?? null;
  if (code !== null) history.replaceState(history.state, '', window.location.pathname);
  return code;
}

/** Another code was scanned into a page that is open: only its address changes then. */
export function onNextCode(handler: () => void): void {
  window.addEventListener('hashchange', () => {
    if (CODE.test(window.location.hash)) handler();
  });
}

/** A code that was used or is too old changes nothing: the phone may have a key already. @throws when nobody answers. */
export async function giveCode(code: string): Promise<void> {
  await fetch('/v1/phone', {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ code }),
  });
}

/** A page may stay open for months. Each answer with the page sets the key anew, so it is asked for once a day. */
export class KeyRenewal {
  #renewedAtMs = Number.NEGATIVE_INFINITY;

  /** Called as often as the page likes. @param nowMs By the clock on the wall: browsers forget by that one. */
  look(nowMs: number): void {
    if (nowMs - this.#renewedAtMs < RENEW_MS) return;
    this.#renewedAtMs = nowMs;
    fetch('/', { method: 'HEAD' }).catch(() => (this.#renewedAtMs = Number.NEGATIVE_INFINITY));
  }
}
