/** The limits of one comment. Characters are UTF-16 code units, as `length` counts them. */
export const COMMENT_CHARS_MAX = 10_000;
export const QUOTE_CHARS_MAX = 1_000;
export const MENTIONS_MAX = 100;
/** For each side of a quote. */
export const QUOTE_CONTEXT_CHARS_MAX = 256;
