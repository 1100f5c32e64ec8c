/** Retries of a file's rename, for the device key, the store and the member. */

/** Windows and SMB shares refuse a rename with these codes while another program, such as a virus scanner, holds a file. */
const HELD_CODES: readonly unknown[] = ['EPERM', 'EACCES', 'EBUSY'];
/** The same codes report a missing permission, so the retries must end soon. */
const RENAME_TIMEOUT_MS = 2000;
const RENAME_PAUSE_MS = 25;

/**
 * Wraps a rename so that it retries while a file is held, and throws the last error after `timeoutMs`. It takes the
 * system's functions as arguments because this module, which all sides may import, cannot import Node.
 */
export function retryingRename(
  rename: (from: string, to: string) => Promise<void>,
  sleep: (ms: number) => Promise<void>,
): (from: string, to: string, timeoutMs?: number) => Promise<void> {
  return async (from, to, timeoutMs = RENAME_TIMEOUT_MS) => {
    for (let leftMs = timeoutMs; ; leftMs -= RENAME_PAUSE_MS) {
      try {
        return await rename(from, to);
      } catch (error) {
        if (leftMs <= 0 || !isHeld(error)) throw error;
      }
      await sleep(RENAME_PAUSE_MS);
    }
  };
}

/** Like `retryingRename`, but blocks the thread between attempts. */
export function retryingRenameSync(
  rename: (from: string, to: string) => void,
): (from: string, to: string, timeoutMs?: number) => void {
  return (from, to, timeoutMs = RENAME_TIMEOUT_MS) => {
    for (let leftMs = timeoutMs; ; leftMs -= RENAME_PAUSE_MS) {
      try {
        return rename(from, to);
      } catch (error) {
        if (leftMs <= 0 || !isHeld(error)) throw error;
      }
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, RENAME_PAUSE_MS);
    }
  };
}

function isHeld(error: unknown): boolean {
  return error instanceof Error && 'code' in error && HELD_CODES.includes(error.code);
}
