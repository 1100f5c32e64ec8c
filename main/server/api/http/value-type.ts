/**
 * Chooses the content type of a value sent over HTTP. The client's type is kept unless it is a default: `curl --data`
 * labels everything as a form, and `curl --upload-file` sends no type.
 */
import { isUtf8 } from 'node:buffer';
import { essenceOf } from '../../../shared/content-type.ts';
import { typeOfName } from '../../../base/formats/name-type.ts';
import { DEFAULT_CONTENT_TYPE, toContentType } from '../../../base/formats/values.ts';

const FORM_TYPE = 'application/x-www-form-urlencoded';
/** One form field as the URL Standard serializes it. */
const FIELD = /^(?:[\w.*+-]|%[0-9A-F]{2})*=(?:[\w.*+-]|%[0-9A-F]{2})*$/i;
const RECORD_TYPE = 'application/json';
const TEXT_TYPE = 'text/plain; charset=utf-8';

/**
 * @param said The `Content-Type` header, if any.
 * @param value The whole value, or a placeholder for a streamed one.
 * @throws ApiError `BAD_REQUEST`.
 */
export function valueType(said: string | undefined, key: string, value: Uint8Array): string {
  if (said === undefined) return typeOfName(key, value) ?? DEFAULT_CONTENT_TYPE;
  if (essenceOf(said) !== FORM_TYPE) return toContentType(said);
  if (!isUtf8(value) || value.length === 0) return typeOfName(key, value) ?? DEFAULT_CONTENT_TYPE;
  const text = Buffer.from(value.buffer, value.byteOffset, value.byteLength).toString('utf8');
  if (text.split('&').every((field) => FIELD.test(field))) return toContentType(said);
  return typeOfName(key, value) ?? (isRecord(text) ? RECORD_TYPE : TEXT_TYPE);
}

function isRecord(text: string): boolean {
  if (!/^\s*[[{]/.test(text)) return false;
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}
