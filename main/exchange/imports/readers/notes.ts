/** Helpers for readers that turn the notes of another app into Markdown. */
import { posix } from 'node:path';
import { ApiError } from '../../../contract/api-error.ts';
import { startOf } from '../../../base/disk/paths.ts';
import { decodeText } from '../../../shared/decode-text.ts';
import { encodedPart, fromHere } from '../../../shared/links/targets.ts';
import { t } from '../../../shared/messages/imports.ts';
import type { SourceFile } from '../reader.ts';

const MIB = 1024 ** 2;
const READ_BYTES_MAX = 64 * MIB;
/** File systems allow 255 bytes for a name, which also has a number and an extension. */
const TITLE_BYTES_MAX = 200;
/** YAML reads such text as a string without quotes. */
const PLAIN_SCALAR = /^(?!(?:true|false|null|yes|no|on|off|y|n)$)\p{L}(?:[\p{L}\p{N} _/.-]*[\p{L}\p{N}])?$/iu;

/** Reads a whole file. @throws ApiError `VALUE_TOO_LARGE`, or `BAD_REQUEST` if its archive is damaged. */
export async function readSourceBytes(file: SourceFile, bytesMax = READ_BYTES_MAX): Promise<Buffer> {
  if (file.size > bytesMax)
    throw new ApiError('VALUE_TOO_LARGE', t.phrase('tooLargeToRead', { name: file.path, mib: bytesMax / MIB }));
  return Buffer.concat(await Array.fromAsync(file.chunks()));
}

/** Reads up to `length` bytes as text, to recognize a format. An unreadable file gives an empty string. */
export async function peekSourceText(file: SourceFile, length: number): Promise<string> {
  let head = Buffer.alloc(0);
  try {
    for await (const chunk of file.chunks()) {
      head = Buffer.concat([head, chunk]);
      if (head.length >= length) break;
    }
  } catch {
    return '';
  }
  return decodeText(head.subarray(0, length), { isPartial: true })?.value ?? '';
}

/**
 * Reads a whole file as text in its own encoding, without a byte order mark. Line ends are unchanged.
 * @throws ApiError as `readSourceBytes` does, and `BAD_REQUEST` if the file is not text.
 */
export async function readSourceText(file: SourceFile, bytesMax = READ_BYTES_MAX): Promise<string> {
  return sourceTextOf(file, await readSourceBytes(file, bytesMax));
}

/** Decodes a file or a part of it. @throws ApiError `BAD_REQUEST` if the bytes are not text. */
export function sourceTextOf(file: SourceFile, bytes: Uint8Array): string {
  const text = decodeText(bytes);
  if (text === undefined) throw new ApiError('BAD_REQUEST', t.phrase('notText', { name: file.path }));
  if (text.isGuess) file.onGuess?.(text.charset);
  return text.value;
}

type Property = string | number | boolean | Date | readonly string[] | undefined;

/** Formats YAML front matter, which ends in a line break. Empty properties are omitted; without any, the result is empty. */
export function frontMatter(properties: Readonly<Record<string, Property>>): string {
  const lines = Object.entries(properties).flatMap(([name, value]) => {
    const text = yamlOf(value);
    return text === undefined ? [] : `${scalarOf(name)}: ${text}\n`;
  });
  return lines.length === 0 ? '' : `---\n${lines.join('')}---\n`;
}

function yamlOf(value: Property): string | undefined {
  if (value === undefined || value === '') return undefined;
  if (typeof value === 'string') return /^\d{4}-\d\d-\d\d(?:T[\d:.]+Z?)?$/.test(value) ? value : scalarOf(value);
  if (value instanceof Date)
    return Number.isNaN(value.getTime()) ? undefined : value.toISOString().replace(/\.\d+/, '');
  if (typeof value !== 'object') return String(value);
  return value.length === 0 ? undefined : `[${[...new Set(value)].map(scalarOf).join(', ')}]`;
}

function scalarOf(text: string): string {
  return PLAIN_SCALAR.test(text) ? text : JSON.stringify(text);
}

/** Turns another app's label into one tag. In front matter, spaces and commas separate tags, and digits alone are none. */
export function safeTag(label: string): string {
  return label
    .trim()
    .replaceAll(/[\s,]+/g, '-')
    .replace(/^\p{N}+$/u, '_$&');
}

/** Turns a title into one segment of a key that a `[[link]]` can name. */
export function safeTitle(title: string): string {
  const line = title
    .replaceAll(/\p{Cs}/gu, '')
    .normalize('NFC')
    .replaceAll(/[\s\p{Cc}]+/gu, ' ')
    .replaceAll(/[/\\|]/g, '-')
    .replaceAll('[', '(')
    .replaceAll(']', ')')
    .replace(/^[. ]+/, '');
  return startOf(line, TITLE_BYTES_MAX).trim() || 'Untitled';
}

/** Makes keys from titles. The same claims in the same order give the same keys. */
export class Titles {
  /** The next number for each key in lower case. Links ignore letter case. */
  readonly #next = new Map<string, number>();

  /**
   * Returns a key that differs from all earlier ones, such as `Trips/Rome (2).md`.
   * @param folder Empty, or a path of safe titles with or without a final `/`.
   * @param extension Empty, or with its dot.
   */
  claim(folder: string, title: string, extension: string): string {
    const stem = (folder === '' || folder.endsWith('/') ? folder : `${folder}/`) + safeTitle(title);
    const first = (stem + extension).toLowerCase();
    let key = stem + extension;
    let number = this.#next.get(first) ?? 2;
    for (; this.#next.has(key.toLowerCase()); number += 1) key = `${stem} (${number})${extension}`;
    this.#next.set(key.toLowerCase(), 2).set(first, number);
    return key;
  }
}

/**
 * Formats a link between two keys of an import. Its address is relative, so it holds below any prefix, and other
 * Markdown programs follow it too.
 * @param words Plain text. A link without words shows the name of its target.
 */
export function formatRelativeLink(
  fromKey: string,
  toKey: string,
  words: string,
  { embed = false, fragment = '' }: { readonly embed?: boolean; readonly fragment?: string } = {},
): string {
  const name = posix.basename(toKey);
  const label = (words.trim() || (embed ? '' : name.replace(/\.md$/i, '')))
    .replaceAll(/\s+/g, ' ')
    .replaceAll(/[\\[\]*_`<|]/g, '\\$&');
  return `${embed ? '!' : ''}[${label}](${addressFrom(fromKey, toKey)}${fragment === '' ? '' : `#${readablyEncoded(fragment)}`})`;
}

/** The relative address of one key of an import from another. */
export function addressFrom(fromKey: string, toKey: string): string {
  const folder = posix.relative(posix.dirname(`/${fromKey}`), posix.dirname(`/${toKey}`));
  return fromHere(posix.join(folder, posix.basename(toKey)).split('/').map(readablyEncoded).join('/'));
}

function readablyEncoded(segment: string): string {
  return segment.replaceAll(/[^\p{L}\p{M}\p{N}]+/gu, encodedPart);
}
