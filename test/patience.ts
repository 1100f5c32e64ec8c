import { getPriority } from 'node:os';

/**
 * The timeout for each wait in a test. It is generous, so that a busy machine does not fail tests. Lower
 * `TEST_PATIENCE_MS` to see failures sooner while debugging.
 */
export const PATIENCE_MS = Number(process.env['TEST_PATIENCE_MS'] ?? 300_000);

/**
 * The timeout for a whole test, which may wait many times. A process with a low priority gets little CPU time until
 * the tests with real members have ended, so its timeout is longer than all of those together.
 */
export function testTimeoutMs(isLowPriority: boolean): number {
  return (isLowPriority ? 14 : 6) * PATIENCE_MS;
}

export const TIMEOUT = { timeout: testTimeoutMs(getPriority() > 0) } as const;

/** The timeout for a step in a browser or in Electron. Outside CI it is short, so that a wrong locator fails quickly. */
export const STEP_MS = process.env['CI'] || process.env['TEST_PATIENCE_MS'] ? PATIENCE_MS : 30_000;

/** Options for a browser step that waits for a member's timer or for a long job. */
export const SLOW = { timeout: PATIENCE_MS } as const;
