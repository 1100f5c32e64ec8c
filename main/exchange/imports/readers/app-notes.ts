/** Parts that the readers of Notion, Joplin and Keep share. */
import { posix } from 'node:path';
import { ApiError } from '../../../contract/api-error.ts';
import type { LeftOutReason } from '../../../contract/index.ts';
import { splitExtension, typeOfName } from '../../../base/formats/name-type.ts';
import type { LeftOutItem, SourceFile, ValueItem } from '../reader.ts';
import { frontMatter, type Titles } from './notes.ts';

const FENCE = /^[\s>]*(?:[-*+] +|\d+[.)] +)?(`{3,}(?=[^`]*$)|~{3,})/;
const CODE_SPAN = /(?<![`\\])(`{1,8})(?!`).{1,2000}?(?<!`)\1(?!`)/g;

export function leftOut(name: string, reason: LeftOutReason): LeftOutItem {
  return { kind: 'left-out', name, reason };
}

/** Reports a file that could not be read. Rethrows any other error. */
export function leftOutAsUnreadable(name: string, error: unknown): LeftOutItem {
  if (error instanceof ApiError) return leftOut(name, error.code === 'VALUE_TOO_LARGE' ? 'size' : 'damaged');
  throw error;
}

/** The front matter has the title only if the key spells it differently. */
export function noteItem(
  key: string,
  title: string,
  properties: Parameters<typeof frontMatter>[0],
  body: string,
): ValueItem & { readonly content: string } {
  const isInKey = posix.basename(key, '.md') === title.trim().normalize('NFC');
  const front = frontMatter({ title: isInKey ? undefined : title.trim(), ...properties });
  const text = body.replace(/^(?:[ \t]*\r?\n)+/, '').trimEnd();
  const { updated } = properties;
  const modifiedMs = updated instanceof Date ? updated.getTime() : undefined;
  return {
    kind: 'value',
    key,
    modifiedMs,
    contentType: 'text/markdown',
    content: text === '' ? front : `${front}${text}\n`,
  };
}

/** @param declared The type that the export states. The key's extension takes precedence. */
export function toFileValueItem(key: string, file: SourceFile, declared = ''): ValueItem {
  const contentType =
    typeOfName(key, undefined) ?? (/^[\w.+-]{1,60}\/[\w.+-]{1,100}$/.test(declared) ? declared : undefined);
  return { kind: 'value', key, contentType: contentType ?? 'application/octet-stream', content: file };
}

export function claimFile(titles: Titles, folder: string, name: string): string {
  return titles.claim(folder, ...splitExtension(name));
}

/** Compares by code units, so that the order is the same on every device. */
export function compareCodeUnits(a: string, b: string): number {
  return a < b ? -1 : Number(a > b);
}

/** Changes each line of Markdown outside fenced code. `isCode` tells whether an offset lies in a code span. */
export function mapProse(markdown: string, change: (line: string, isCode: (at: number) => boolean) => string): string {
  let fence: string | undefined;
  const lines = markdown.split('\n').map((line) => {
    const mark = FENCE.exec(line)?.[1];
    if (mark !== undefined && (fence === undefined || mark.startsWith(fence)))
      fence = fence === undefined ? mark : undefined;
    if (fence !== undefined || mark !== undefined) return line;
    let mask: string | undefined;
    return change(line, (at) => (mask ??= line.replaceAll(CODE_SPAN, (span) => '\0'.repeat(span.length)))[at] === '\0');
  });
  return lines.join('\n');
}
