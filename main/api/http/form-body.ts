/** Files that a form or `curl --data` has wrapped or changed on the way. */
import { ApiError } from '../../contract/api-error.ts';
import { essenceOf } from '../../formats/charset.ts';

const HOW = 'Send the file itself, as "curl --data-binary @FILE" does.';

/** Of `multipart/form-data`, the lines around the file would be read as its own. @throws ApiError `BAD_REQUEST`. */
export function refuseForm(contentType = ''): void {
  if (essenceOf(contentType) === 'multipart/form-data')
    throw new ApiError('BAD_REQUEST', `The body is a form with a file in it. ${HOW}`);
}

/** `curl --data @FILE` takes the line ends out of a file, and all of a table is its first row. @throws ApiError `BAD_REQUEST`. */
export function refuseOneLine(contentType = '', body: Uint8Array): void {
  const isOneLine = !body.includes(0x0a) && !body.includes(0x0d);
  if (isOneLine && essenceOf(contentType) === 'application/x-www-form-urlencoded')
    throw new ApiError('BAD_REQUEST', `The table has come without its line ends. ${HOW}`);
}
