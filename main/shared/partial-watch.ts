/** How a watch without a cursor says that the member does not store every selected key. */

/** Has the value `true` if the watch is partial when it opens. */
export const PARTIAL_HEADER = 'x-partial';
/** Sent once if the watch becomes partial later. Parsers of server-sent events skip comments. */
export const PARTIAL_COMMENT = ': partial';
