/**
 * The runner gives property tests a fixed seed, so that a new failure points to a change rather than to chance.
 * `TEST_SEED` sets another seed. A test file that is run directly uses a random seed.
 */
import * as fc from 'fast-check';

fc.configureGlobal({ seed: Number(process.env['TEST_SEED'] ?? 20_261_221) });
