/** Phone pairing. The QR code's URL carries a one-time code in its fragment, which browsers do not send. */

/** The WebSocket close code for a phone without a valid key. */
export const NO_KEY_CODE = 4_401;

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
