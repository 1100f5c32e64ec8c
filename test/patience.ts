/**
 * The timeout for each wait in a test. It is generous, so that a busy machine does not fail tests. Lower
 * `TEST_PATIENCE_MS` to see failures sooner while debugging.
 */
export const PATIENCE_MS = Number(process.env['TEST_PATIENCE_MS'] ?? 300_000);

/** The timeout for a whole test, which may wait many times. */
export const TIMEOUT = { timeout: 6 * PATIENCE_MS } as const;
