/** What people call a file, by its type. */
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

/** `undefined` for a type that nobody knows. */
export function kindWords(contentType: string): string | undefined {
  const essence = essenceOf(contentType);
  const [, id] = KINDS.find(([type]) => (type.endsWith('/') ? essence.startsWith(type) : essence === type)) ?? [];
  return id && t(id);
}

/** `pdf`: in the viewer of the browser. `pages`: drawn by this window, where there is none. */
export type Preview = 'picture' | 'pdf' | 'pages' | 'film' | 'sound' | 'text';

/** How a page can show it: never as a page of its own, which could run what is in it. */
export function previewOf(contentType: string, showsPdf: boolean): Preview | null {
  const essence = essenceOf(contentType);
  if (PICTURES.has(essence)) return 'picture';
  if (essence === 'application/pdf') return showsPdf ? 'pdf' : 'pages';
  if (essence.startsWith('video/')) return 'film';
  if (essence.startsWith('audio/')) return 'sound';
  return essence.startsWith('text/') || /[/+](?:json|xml|yaml|csv)$/.test(essence) ? 'text' : null;
}

/** That browsers draw. */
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

/** By its name, as browsers know no type for many of them. */
export function isSpreadsheet(fileName: string): boolean {
  return /\.(csv|tsv|xlsx|xls)$/i.test(fileName);
}
