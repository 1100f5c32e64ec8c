/** The most calls of the client that one request carries. */
export const JOINED_CALLS_MAX = 64;
