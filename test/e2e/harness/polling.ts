import { setTimeout as sleep } from 'node:timers/promises';
import { STEP_MS } from '../../patience.ts';

const POLL_MS = 50;

/**
 * Retries an assertion for as long as a browser step may take.
 * @throws the assertion's last error on timeout.
 */
export async function soon(holds: () => Promise<void>, { timeout } = { timeout: STEP_MS }): Promise<void> {
  const deadline = performance.now() + timeout;
  for (;;) {
    try {
      return await holds();
    } catch (error) {
      if (performance.now() >= deadline) throw error;
    }
    await sleep(POLL_MS);
  }
}
