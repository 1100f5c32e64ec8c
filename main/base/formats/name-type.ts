/** Infers a content type from the extension of a key or file name. */
import { isUtf8 } from 'node:buffer';

/** The first extension of a type is its usual one. */
const TYPES: Readonly<Record<string, string>> = {
  avif: 'image/avif',
  bmp: 'image/bmp',
  csv: 'text/csv',
  doc: 'application/msword',
  docx: 'application/vnd.openxmlformats-officedocument.wordprocessingml.document',
  eml: 'message/rfc822',
  flac: 'audio/flac',
  gif: 'image/gif',
  heic: 'image/heic',
  html: 'text/html',
  htm: 'text/html',
  ics: 'text/calendar',
  jpg: 'image/jpeg',
  jpeg: 'image/jpeg',
  json: 'application/json',
  m4a: 'audio/mp4',
  md: 'text/markdown',
  mov: 'video/quicktime',
  mp3: 'audio/mpeg',
  mp4: 'video/mp4',
  ods: 'application/vnd.oasis.opendocument.spreadsheet',
  odt: 'application/vnd.oasis.opendocument.text',
  ogg: 'audio/ogg',
  pdf: 'application/pdf',
  png: 'image/png',
  pptx: 'application/vnd.openxmlformats-officedocument.presentationml.presentation',
  svg: 'image/svg+xml',
  tif: 'image/tiff',
  tiff: 'image/tiff',
  tsv: 'text/tab-separated-values',
  txt: 'text/plain',
  log: 'text/plain',
  vcf: 'text/vcard',
  wav: 'audio/wav',
  webm: 'video/webm',
  webp: 'image/webp',
  xls: 'application/vnd.ms-excel',
  xlsx: 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet',
  xml: 'application/xml',
  yaml: 'application/yaml',
  yml: 'application/yaml',
  zip: 'application/zip',
};

/**
 * Returns `undefined` for an unknown extension. UTF-8 text gets a charset, because some programs default to Latin-1.
 * @param value The whole value, or `undefined` if it was not read, in which case no charset is added.
 */
export function typeOfName(name: string, value: Uint8Array | undefined): string | undefined {
  const ending = /\.([a-z0-9]+)$/i.exec(name)?.[1]?.toLowerCase() ?? '';
  const type = Object.hasOwn(TYPES, ending) ? TYPES[ending] : undefined;
  return value !== undefined && type?.startsWith('text/') === true && isUtf8(value) && !value.includes(0)
    ? `${type}; charset=utf-8`
    : type;
}

/** The first extension of each type. */
const EXTENSIONS = new Map(
  Object.entries(TYPES)
    .map(([extension, type]) => [type, `.${extension}`] as const)
    .toReversed(),
);

/** The usual extension of a content type, with its dot; empty if the type is unknown. */
export function extensionOfType(contentType: string): string {
  return EXTENSIONS.get(contentType.split(';')[0] ?? '') ?? '';
}

/** Splits `Plan.md` into `Plan` and `.md`. */
export function splitExtension(name: string): readonly [stem: string, extension: string] {
  const extension = /(?<=[^/])\.[a-z]\w{0,7}$/i.exec(name)?.[0] ?? '';
  return [name.slice(0, name.length - extension.length), extension];
}

/** True for `plan.dwg` and `plans.7z`, but not for `session.1042`. */
export function hasFileExtension(key: string): boolean {
  return /[^/]\.\d?[a-z]\w{0,11}$/i.test(key);
}
