/**
 * Classifies and formats link targets. `resolve.ts` finds the key that a target names.
 *
 * Notes are untrusted: a link can only lead to a key, a web page or a mail address.
 */
import type { KeyName, WrittenTarget } from '../../contract/index.ts';
import { shownTitle, withoutKeyMarks } from '../meaning/rows.ts';

export type { WrittenTarget };

const WEB = new Set(['http:', 'https:', 'mailto:']);
const URL_CHARS_MAX = 4_096;
const MAIL = /^[\w.+-]+@[\w-]+(?:\.[\w-]+)+$/;

/** Whether the target is a URL or a mail address, and so cannot lead to a key. */
export function isExternal({ kind, target }: WrittenTarget): boolean {
  return kind === 'address' && (/^(?:www\.|[a-z][a-z0-9+.-]*:|\/\/)/i.test(target) || MAIL.test(target));
}

/** Returns `undefined` unless the target is a valid web or mail address. */
export function webUrlOf({ kind, target }: WrittenTarget): string | undefined {
  const text = /^www\./i.test(target) ? `https://${target}` : MAIL.test(target) ? `mailto:${target}` : target;
  if (kind === 'name' || text.length > URL_CHARS_MAX || !URL.canParse(text)) return undefined;
  const url = new URL(text);
  return WEB.has(url.protocol) ? url.href : undefined;
}

/** Resolves a path relative to the folder of `key`. */
export function joined(key: string, path: string): string {
  const folders = key.split('/').slice(0, -1);
  for (const part of path.split('/')) {
    if (part === '..') folders.pop();
    else if (part !== '.') folders.push(part);
  }
  return folders.join('/');
}

export function percentDecode(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

/** A target for display: the path of a key is decoded, and loses its hidden suffix. */
export function shownTarget(link: WrittenTarget): string {
  if (isExternal(link)) return link.target;
  return withoutKeyMarks(link.kind === 'address' ? percentDecode(link.target) : link.target);
}

/** Formats a link from `note` to `name`, with an optional label. */
export function linkTo(name: KeyName, note: KeyName, words = ''): string {
  const target = targetTo(name, note);
  const isPlain = !/[[\]|\n]/.test(target) && !/[[\]\n]/.test(words);
  if (isPlain) return words === '' || words === lastPart(target) ? `[[${target}]]` : `[[${target}|${words}]]`;
  const label = (words || lastPart(name.key)).replace(/[\\[\]]/g, '\\$&');
  return `[${label}](${addressTo(name)})`;
}

/** The target for a `[[link]]`: the key without `.md`, prefixed with its bucket if that differs from the note's. */
export function targetTo({ bucket, key }: KeyName, note: Pick<KeyName, 'bucket'>): string {
  const name = key.replace(/(?<=[^/])\.md$/i, '');
  return bucket === note.bucket && !name.startsWith('/') ? name : `/${bucket}/${name}`;
}

/** The absolute address of a key, for `[label](address)`. */
export function addressTo({ bucket, key }: KeyName): string {
  return `/${[bucket, ...key.split('/')].map(encodedPart).join('/')}`;
}

/** Prefixes a relative address with `./` if it starts with `www.` and would be read as a web address. */
export function fromHere(address: string): string {
  return /^www\./i.test(address) ? `./${address}` : address;
}

export function encodedPart(part: string): string {
  return encodeURIComponent(part).replace(/[()*!']/g, (sign) => `%${sign.charCodeAt(0).toString(16).toUpperCase()}`);
}

function lastPart(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1) || path;
}

/** The display title of a key: the `shownTitle` of its last segment. */
export function titleOf(key: string): string {
  return shownTitle(lastPart(key));
}
