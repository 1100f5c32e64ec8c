/** The most calls of the client that one request carries. */
export const JOINED_CALLS_MAX = 64;

/** The status of a read whose result does not fit into the response. The client repeats it as a single request. */
export const READ_SINGLY = 303;
