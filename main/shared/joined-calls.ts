/** The most calls of the client that one request carries. */
export const JOINED_CALLS_MAX = 64;

/** The status of a call that has had no effect, and that the client must repeat as a single HTTP request. */
export const SEND_SINGLY = 303;

/** The client's WebSocket. `/v1/socket` is for windows. */
export const CLIENT_SOCKET_PATH = '/v1/socket/client';

/** A larger request or answer uses HTTP, because it would delay the other calls on the socket. */
export const SOCKET_MESSAGE_BYTES_MAX = 256 * 1024;
