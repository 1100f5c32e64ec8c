/** Updates local copies before a walk lists them with `isHere`. */
import { executeWithRetry } from './backoff.ts';
import type { Engine } from './engine.ts';

/**
 * Compares a bucket that is on every device with the online members, and fetches the writes that this device missed.
 * @returns Whether this device now has all that those members have.
 */
export async function fetchMissed(engine: Pick<Engine, 'execute' | 'clock'>, bucket: string): Promise<boolean> {
  const repair = await executeWithRetry(engine, { kind: 'repair', bucket });
  return repair.kind === 'repaired' && repair.leftOut === undefined && repair.repaired === repair.differing;
}
