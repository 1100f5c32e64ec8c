/**
 * Pure: where a link in a note leads. `[[name]]` is a key of the same bucket, `[[/bucket/name]]` one
 * of another; an address is read as in a folder of files, from the note's own folder on.
 *
 * Values are hostile: nothing but the web, mail and keys can be reached by a link.
 */
import type { KeyName } from '../../contract/index.ts';

export interface WrittenTarget {
  readonly kind: 'name' | 'address';
  readonly target: string;
}

export type Destination =
  | { readonly to: 'web'; readonly url: string }
  /** The first of these that exists; where none does, the first may be begun. */
  | { readonly to: 'note'; readonly names: readonly [KeyName, ...KeyName[]] };

const WEB = new Set(['http:', 'https:', 'mailto:']);
const URL_CHARS_MAX = 4_096;

/** `null`: it leads nowhere that a note may lead to. */
export function destinationOf({ kind, target }: WrittenTarget, note: KeyName): Destination | null {
  if (kind === 'name') return toNote(target.trim(), note.bucket);
  if (/^www\./i.test(target)) return webOf(`https://${target}`);
  if (/^[\w.+-]+@[\w-]+(\.[\w-]+)+$/.test(target)) return webOf(`mailto:${target}`);
  if (/^(?:[a-z][a-z0-9+.-]*:|\/\/|#)/i.test(target)) return webOf(target);
  const path = decoded(target);
  return toNote(path.startsWith('/') ? path : joined(note.key, path), note.bucket);
}

function webOf(text: string): Destination | null {
  if (text.length > URL_CHARS_MAX || !URL.canParse(text)) return null;
  const url = new URL(text);
  return WEB.has(url.protocol) ? { to: 'web', url: url.href } : null;
}

function toNote(path: string, bucket: string): Destination | null {
  const [, other, rest] = /^\/([^/]+)\/(.+)$/s.exec(path) ?? [];
  const [home, key] = other === undefined || rest === undefined ? [bucket, path] : [other, rest];
  if (key === '') return null;
  const hash = key.lastIndexOf('#');
  // Both a sign in names and what leads to a heading.
  const keys = [key, ...(hash > 0 ? [key.slice(0, hash)] : [])];
  const names = keys
    .flatMap((one) => [one, ...(/\.\w{1,8}$/.test(one) ? [] : [`${one}.md`])])
    .map((one) => ({ bucket: home, key: one }));
  const [first, ...others] = names;
  return first === undefined ? null : { to: 'note', names: [first, ...others] };
}

/** A path as it is meant in the folder of a key. */
function joined(key: string, path: string): string {
  const folders = key.split('/').slice(0, -1);
  for (const part of path.split('/')) {
    if (part === '..') folders.pop();
    else if (part !== '.') folders.push(part);
  }
  return folders.join('/');
}

function decoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

/** How a note links to a key. @param words As they are to be read, where the name is not enough. */
export function linkTo(name: KeyName, note: KeyName, words = ''): string {
  const target = targetTo(name, note);
  const isPlain = !/[[\]|\n]/.test(target) && !/[[\]\n]/.test(words);
  if (isPlain) return words === '' || words === lastPart(target) ? `[[${target}]]` : `[[${target}|${words}]]`;
  const label = (words || lastPart(name.key)).replace(/[\\[\]]/g, '\\$&');
  return `[${label}](${addressTo(name)})`;
}

/** The name of a key as `[[links]]` of a note write it: without `.md`, and with the bucket where that is another. */
export function targetTo({ bucket, key }: KeyName, note: Pick<KeyName, 'bucket'>): string {
  const name = key.replace(/(?<=[^/])\.md$/i, '');
  return bucket === note.bucket && !name.startsWith('/') ? name : `/${bucket}/${name}`;
}

/** The address of a key from any note, as `[words](address)` writes it. */
export function addressTo({ bucket, key }: KeyName): string {
  return `/${[bucket, ...key.split('/')].map(encodedPart).join('/')}`;
}

/** An address in the same folder or below it, as it has to be written there: `www.…` alone would be a web page. */
export function fromHere(address: string): string {
  return /^www\./i.test(address) ? `./${address}` : address;
}

export function encodedPart(part: string): string {
  return encodeURIComponent(part).replace(/[()*!']/g, (sign) => `%${sign.charCodeAt(0).toString(16).toUpperCase()}`);
}

function lastPart(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1) || path;
}

/** The last part of a name without `.md`, as people say it. */
export function titleOf(key: string): string {
  return lastPart(key).replace(/(?<=.)\.md$/i, '');
}
