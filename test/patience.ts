/**
 * The timeout for each wait in a test. It is generous, so that a busy machine does not fail tests. Lower
 * `TEST_PATIENCE_MS` to see failures sooner while debugging.
 */
export const PATIENCE_MS = Number(process.env['TEST_PATIENCE_MS'] ?? 300_000);

/** The timeout for a whole test, which may wait many times. */
export const TIMEOUT = { timeout: 6 * PATIENCE_MS } as const;

/** The timeout for a step in a browser or in Electron. Outside CI it is short, so that a wrong locator fails quickly. */
export const STEP_MS = process.env['CI'] || process.env['TEST_PATIENCE_MS'] ? PATIENCE_MS : 30_000;

/** Options for a browser step that waits for a member's timer or for a long job. */
export const SLOW = { timeout: PATIENCE_MS } as const;
