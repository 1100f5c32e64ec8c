/** Any teammate can write a formula that every device evaluates for every row, so time, stack and memory are bounded. */

/** The characters of one formula. */
export const LENGTH_MAX = 2_000;
/** Nested parentheses and calls in one formula. */
export const DEPTH_MAX = 32;
/** Formula columns that are being evaluated at once, each waiting for the next. */
export const CHAIN_MAX = 20;
/** The steps for one cell. Each value, operator and call in each formula that the cell uses is a step. */
export const FORMULA_STEPS_MAX = 3_000;
/** Reading or building this many characters of text is one step. */
export const CHARACTERS_PER_STEP = 100;
/** The characters of a text that a formula builds. */
export const TEXT_MAX = 10_000;
/** The steps in linking rows for all rollups of one table. */
export const TABLE_STEPS_MAX = 20_000_000;
/** The size of a table that a rollup reads. All its rows are in memory. */
export const LINKING_ROWS_MAX = 100_000;
export const LINKING_CHARS_MAX = 100_000_000;
