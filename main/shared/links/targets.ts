/**
 * Resolves and formats link targets. `[[name]]` is a key in the same bucket, and `[[/bucket/name]]` a key in any
 * bucket. An address is a path relative to the note's folder.
 *
 * Notes are untrusted: a link can only lead to a key, a web page or a mail address.
 */
import type { KeyName, WrittenTarget } from '../../contract/index.ts';

export type { WrittenTarget };

export type Destination =
  | { readonly to: 'web'; readonly url: string }
  /** Candidates: the first that exists is the destination. If none exists, the first can be created. */
  | { readonly to: 'note'; readonly names: readonly [KeyName, ...KeyName[]] };

const WEB = new Set(['http:', 'https:', 'mailto:']);
const URL_CHARS_MAX = 4_096;

/** Returns `null` if the target is invalid or not allowed. */
export function destinationOf({ kind, target }: WrittenTarget, note: KeyName): Destination | null {
  if (kind === 'name') return toNote(target.trim(), note.bucket);
  if (/^www\./i.test(target)) return webOf(`https://${target}`);
  if (/^[\w.+-]+@[\w-]+(\.[\w-]+)+$/.test(target)) return webOf(`mailto:${target}`);
  if (/^(?:[a-z][a-z0-9+.-]*:|\/\/|#)/i.test(target)) return webOf(target);
  const path = decoded(target);
  return toNote(path.startsWith('/') ? path : joined(note.key, path), note.bucket);
}

/** Whether the target is a URL or a mail address, and so cannot lead to a key. */
export function isExternal({ kind, target }: WrittenTarget): boolean {
  return kind === 'address' && /^(?:www\.|[a-z][a-z0-9+.-]*:|\/\/|[\w.+-]+@[\w-]+(?:\.[\w-]+)+$)/i.test(target);
}

/** Returns `undefined` unless the target is a valid web or mail address. */
export function webUrlOf(link: WrittenTarget): string | undefined {
  const destination = destinationOf(link, { bucket: '', key: '' });
  return destination?.to === 'web' ? destination.url : undefined;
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
  // `#` can be part of a key or start a fragment, so try both.
  const keys = [key, ...(hash > 0 ? [key.slice(0, hash)] : [])];
  const names = keys
    .flatMap((one) => [one, ...(/\.\w{1,8}$/.test(one) ? [] : [`${one}.md`])])
    .map((one) => ({ bucket: home, key: one }));
  const [first, ...others] = names;
  return first === undefined ? null : { to: 'note', names: [first, ...others] };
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

export function decoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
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

/** The display title of a key: its last segment without `.md`. */
export function titleOf(key: string): string {
  return lastPart(key).replace(/(?<=.)\.md$/i, '');
}
