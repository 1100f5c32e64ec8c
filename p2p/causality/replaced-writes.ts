/**
 * Which writes a sibling has replaced, by their write ids: a retry may come when the write that it
 * repeats is gone already, at a coordinator that never held it. The list travels in the sibling
 * that replaced it, so whoever knows the one recognises the other.
 *
 *     W (id 7) ── replaced by ──► M, replaced: [7 → dot of W] ── replaced by ──► N, replaced: [7, …]
 *     retry of 7 where N is known: answered with W's dot, nothing is written
 *     retry of 7 where nothing is known: a second dot, not shown once it meets M or N
 *
 * A stand-in that replaces W may never have held it. So the token of a reading tells what it covers
 * (`context-token.ts`), and the write that comes with it remembers that as well.
 *
 * Only writes whose client or forwarder gave an id can be retried elsewhere; the newest few are kept.
 * Ids of others begin with a mark: they name a write in exports, and only the coordinator that made it
 * repeats it, which knows its dot. An id that comes with something else to write is another write.
 */
import { bytesEqual } from '../bytes/bytes.ts';
import { shortHash } from '../bytes/short-hash.ts';
import { utf8Encode } from '../bytes/utf8.ts';
import type { Dot } from '../types.ts';
import type { KeyObject, ReplacedWrite, StoredSibling } from './sibling.ts';

/** Replacements that a retry may come late by. */
export const REPLACED_MAX = 8;
export const WRITE_TAG_BYTES = 8;
/** The first bytes of a tag name the write; the others tell what was written. */
const ID_BYTES = 6;

/** Begins the id of a write that no other coordinator is ever given; no client's id may. */
export const NO_RETRY = '~';

/** A write that a client asks for under an id. */
export type Attempt = Pick<StoredSibling, 'writeId' | 'value' | 'contentType'>;
type Replaceable = Attempt & Pick<StoredSibling, 'dot' | 'replaced'>;

/**
 * What a write that replaces `gone` remembers: the newest last. `undefined` = nothing.
 * @param told What its writer was told of them, who may have seen more than is here.
 */
export function replacedBy(
  gone: readonly Replaceable[],
  told: readonly ReplacedWrite[] = [],
): readonly ReplacedWrite[] | undefined {
  if (told.length === 0 && !gone.some((write) => write.replaced !== undefined || isRetryable(write))) return undefined;
  const own = onePerWrite(gone.filter(isRetryable))
    .slice(-REPLACED_MAX)
    .map((write) => ({ tag: tagOf(write), dot: write.dot }));
  const inherited = gone.flatMap(({ replaced }) => (replaced === undefined ? [] : [replaced]));
  const all = newestOf([own, ...inherited, told]);
  return all.length === 0 ? undefined : all;
}

/**
 * The lists as one: the newest of each, then those before them, and each write once. What siblings
 * remember in common would otherwise take a place for each of them, and many siblings with ids all
 * places: what was replaced before them could come back.
 */
function newestOf(lists: readonly (readonly ReplacedWrite[])[]): readonly ReplacedWrite[] {
  const newest: ReplacedWrite[] = [];
  for (let age = 1; age <= REPLACED_MAX; age += 1) {
    for (const list of lists) {
      const write = list.at(-age);
      if (write === undefined || newest.some(({ tag }) => bytesEqual(tag, write.tag))) continue;
      newest.push(write);
      if (newest.length === REPLACED_MAX) return newest.reverse();
    }
  }
  return newest.reverse();
}

/** The dot of a write that this object holds or knows to be replaced. */
export function dotOfWrite({ siblings }: KeyObject, attempt: Attempt): Dot | undefined {
  if (attempt.writeId === '') return undefined;
  const held = siblings.find((sibling) => isSameWrite(sibling, attempt));
  return held?.dot ?? knownOf(siblings, attempt.writeId).findLast(({ tag }) => tells(tag, attempt))?.dot;
}

/** The id was given to a write of something else, which this object holds or knows to be replaced. */
export function isReused({ siblings }: KeyObject, { writeId }: Attempt): boolean {
  if (writeId === '') return false;
  return siblings.some((sibling) => sibling.writeId === writeId) || knownOf(siblings, writeId).length > 0;
}

/** Two attempts of one write have one id and say the same. */
export function isSameWrite(a: Attempt, b: Attempt): boolean {
  if (a.writeId !== b.writeId || a.contentType !== b.contentType) return false;
  if (a.value === undefined || b.value === undefined) return a.value === b.value;
  return bytesEqual(a.value, b.value);
}

/** Remembered under this id, whatever was written. */
function knownOf(siblings: readonly StoredSibling[], writeId: string): readonly ReplacedWrite[] {
  const known = siblings.flatMap(({ replaced }) => replaced ?? []);
  if (known.length === 0) return known;
  const id = idOf(hashOf(writeId));
  return known.filter(({ tag }) => idOf(tag) === id);
}

/** One sibling for each write, and none of a write that another sibling has replaced. */
export function distinctWrites(siblings: readonly StoredSibling[]): readonly StoredSibling[] {
  if (siblings.length < 2) return siblings;
  return onePerWrite(siblings.some(({ replaced }) => replaced !== undefined) ? withoutReplaced(siblings) : siblings);
}

/** One version for each write, the first of those that a retry doubled. */
export function onePerWrite<T extends Attempt>(versions: readonly T[]): readonly T[] {
  const seen = new Map<string, T[]>();
  return versions.filter((version) => {
    if (version.writeId === '') return true;
    const others = seen.get(version.writeId) ?? [];
    if (others.some((other) => isSameWrite(other, version))) return false;
    seen.set(version.writeId, [...others, version]);
    return true;
  });
}

/** Looks each id up once: a list of a thousand siblings is read as often as one of two. */
function withoutReplaced(siblings: readonly StoredSibling[]): readonly StoredSibling[] {
  const remembered = new Map<number, Remembered[]>();
  for (const by of siblings) {
    for (const { tag } of by.replaced ?? [])
      remembered.set(idOf(tag), [...(remembered.get(idOf(tag)) ?? []), { by, tag }]);
  }
  const replacers = new Map(siblings.map((sibling) => [sibling, replacersOf(sibling, remembered)]));
  const live = siblings.filter(
    (sibling) => !(replacers.get(sibling) ?? []).some((other) => replacers.get(other)?.includes(sibling) !== true),
  );
  return live.length === 0 ? siblings : live;
}

interface Remembered {
  readonly by: StoredSibling;
  readonly tag: Uint8Array;
}

function replacersOf(
  sibling: StoredSibling,
  remembered: ReadonlyMap<number, readonly Remembered[]>,
): readonly StoredSibling[] {
  if (!isRetryable(sibling)) return [];
  const named = remembered.get(idOf(hashOf(sibling.writeId))) ?? [];
  return named.filter(({ by, tag }) => by.writeId !== sibling.writeId && tells(tag, sibling)).map(({ by }) => by);
}

/** The id in a tag, as a number: 48 bits fit. */
function idOf(tag: Uint8Array): number {
  let id = 0;
  for (let at = 0; at < ID_BYTES; at += 1) id = id * 256 + (tag[at] ?? 0);
  return id;
}

function isRetryable({ writeId }: Attempt): boolean {
  return writeId !== '' && !writeId.startsWith(NO_RETRY);
}

function tagOf(attempt: Attempt): Uint8Array {
  const tag = hashOf(attempt.writeId);
  tag.set(sumOf(attempt), ID_BYTES);
  return tag;
}

/** Does the tag have the id of the attempt? In older stores its last bytes belong to the id too, and say nothing of the value. */
function tells(tag: Uint8Array, attempt: Attempt): boolean {
  const rest = tag.subarray(ID_BYTES);
  return bytesEqual(rest, sumOf(attempt)) || bytesEqual(rest, hashOf(attempt.writeId).subarray(ID_BYTES));
}

function hashOf(writeId: string): Uint8Array {
  return shortHash(utf8Encode(writeId), WRITE_TAG_BYTES);
}

/** FNV-1a, folded: quick over a large value, and nobody gains by meeting it. */
function sumOf({ value, contentType }: Attempt): Uint8Array {
  let sum = value === undefined ? 0x811c9dc4 : 0x811c9dc5;
  for (const bytes of [utf8Encode(contentType), value ?? new Uint8Array()]) {
    for (let index = 0; index < bytes.length; index += 1) sum = Math.imul(sum ^ (bytes[index] ?? 0), 0x01000193);
  }
  const folded = (sum >>> 16) ^ (sum & 0xffff);
  return new Uint8Array([folded >>> 8, folded & 0xff]);
}
