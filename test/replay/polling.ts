import { setTimeout as sleep } from 'node:timers/promises';
import { backoff } from '../../main/base/runtime/clock.ts';
import { PATIENCE_MS } from '../patience.ts';

const PAUSES = { firstMs: 25, maxMs: 800 };

/**
 * Retries an assertion with growing pauses. Much background work starts after seconds, and polling at a short, fixed
 * interval would cost more than that work.
 * @throws the assertion's last error on timeout.
 */
export async function eventually(holds: () => Promise<void>): Promise<void> {
  const deadline = performance.now() + PATIENCE_MS;
  for (let failures = 1; ; failures += 1) {
    try {
      return await holds();
    } catch (error) {
      if (performance.now() >= deadline) throw error;
    }
    await sleep(backoff(PAUSES, failures));
  }
}
