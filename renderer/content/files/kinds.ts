/** Display names by content type. An entry that ends in a slash matches a whole family. */
import { essenceOf } from '../../../main/shared/content-type.ts';
import { t } from './messages.ts';

const KINDS = [
  ['application/pdf', 'kindPdf'],
  ['application/zip', 'kindArchive'],
  ['application/msword', 'kindWord'],
  ['application/vnd.openxmlformats-officedocument.wordprocessingml.document', 'kindWord'],
  ['application/vnd.ms-excel', 'kindExcel'],
  ['application/vnd.openxmlformats-officedocument.spreadsheetml.sheet', 'kindExcel'],
  ['application/vnd.openxmlformats-officedocument.presentationml.presentation', 'kindSlides'],
  ['application/vnd.oasis.opendocument.text', 'kindDocument'],
  ['application/vnd.oasis.opendocument.spreadsheet', 'kindTable'],
  ['application/octet-stream', 'kindFile'],
  ['image/', 'kindPicture'],
  ['video/', 'kindVideo'],
  ['audio/', 'kindAudio'],
  ['text/', 'kindText'],
] as const;

/** The display name of a content type; `undefined` if the type is unknown. */
export function fileKindLabel(contentType: string): string | undefined {
  const essence = essenceOf(contentType);
  const [, id] = KINDS.find(([type]) => (type.endsWith('/') ? essence.startsWith(type) : essence === type)) ?? [];
  return id && t(id);
}

/** `pdf` uses the browser's viewer; `pages` renders a PDF with pdf.js. */
export type Preview = 'picture' | 'pdf' | 'pages' | 'film' | 'sound' | 'text';

/**
 * Chooses the preview for a content type. HTML and SVG are never loaded as documents, which could run their scripts.
 */
export function previewKindOf(contentType: string, showsPdf: boolean): Preview | null {
  const essence = essenceOf(contentType);
  if (PICTURES.has(essence)) return 'picture';
  if (essence === 'application/pdf') return showsPdf ? 'pdf' : 'pages';
  if (essence.startsWith('video/')) return 'film';
  if (essence.startsWith('audio/')) return 'sound';
  return essence.startsWith('text/') || /[/+](?:json|xml|yaml|csv)$/.test(essence) ? 'text' : null;
}

/** Image types that browsers can display. */
const PICTURES = new Set([
  'image/avif',
  'image/bmp',
  'image/gif',
  'image/jpeg',
  'image/png',
  'image/svg+xml',
  'image/webp',
  'image/x-icon',
]);

export function isPicture(contentType: string): boolean {
  return PICTURES.has(essenceOf(contentType));
}

/** Checks the extension, because browsers often report no type for these files. */
export function isSpreadsheet(fileName: string): boolean {
  return /\.(csv|tsv|xlsx|xls|ods)$/i.test(fileName);
}
