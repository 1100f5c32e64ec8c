/** Rejects uploads that a form or `curl --data` has wrapped or altered. */
import { ApiError } from '../../../contract/api-error.ts';
import { essenceOf } from '../../../shared/content-type.ts';

const HOW = 'Send the file itself, as "curl --data-binary @FILE" does.';

/** The boundaries of `multipart/form-data` would be imported as content. @throws ApiError `BAD_REQUEST`. */
export function refuseForm(contentType = ''): void {
  if (essenceOf(contentType) === 'multipart/form-data')
    throw new ApiError('BAD_REQUEST', `The body is a form with a file in it. ${HOW}`);
}

/**
 * Rejects a form body without line breaks. `curl --data @FILE` strips them, which turns a whole table into one row.
 * @throws ApiError `BAD_REQUEST`.
 */
export function refuseOneLine(contentType = '', body: Uint8Array): void {
  const isOneLine = !body.includes(0x0a) && !body.includes(0x0d);
  if (isOneLine && essenceOf(contentType) === 'application/x-www-form-urlencoded')
    throw new ApiError('BAD_REQUEST', `The table was sent without line breaks. ${HOW}`);
}
