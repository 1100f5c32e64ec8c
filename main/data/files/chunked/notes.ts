/**
 * The notes about a file of format 2, in the parts bucket.
 *
 *     chunked/ID/key/hash of a key   {"bucket", "key"}: versions of this key may refer to the file
 *     chunked/ID/hold/GENERATION     {"result"}: an upload, or the write of a manifest, is under way
 *                                    {"isPaused"}: the upload was interrupted
 *     chunked/ID/broke/GENERATION    {"shared", "rest"}: how far its last interrupted attempt got
 *     chunked/ID/scarce/GENERATION   some parts of this finished upload may have too few copies
 *     chunked/ID/unused              {"parts", "unheard"}: no version referred to these parts
 *     chunked/ID/unused/home         {"parts", "unheard", "users"}: the same for generations with notes at home
 *     chunked/ID/going/RANDOM        {"parts"}: a member is deleting these parts
 *
 * The keys of `key`, `hold`, `unused/home` and `going` end with a number that places them (`home.ts`). Release 0.3
 * wrote keys without one.
 */
import * as v from 'valibot';
import type { KeyName } from '../../../contract/index.ts';
import { hashOfBytes } from '../../../base/formats/content-hash.ts';
import type { Manifest } from '../../../base/formats/manifest.ts';
import { parseOrNull } from '../../../base/formats/parse.ts';
import { hashOfName, type Parts } from '../parts.ts';
import { keyAtHome } from './home.ts';

export type NoteKind = 'key' | 'hold' | 'broke' | 'scarce' | 'unused' | 'going';

export interface ListedNote {
  readonly key: string;
  readonly id: string;
  readonly kind: string;
  /** A generation, for holds and scarce notes. */
  readonly name: string;
  readonly isAtHome: boolean;
  /** Unix time in ms, by the writer's clock. */
  readonly writtenAt: number;
}

export const NOTES_PREFIX = 'chunked/';
/** 66 bits. */
const FINGERPRINT_LENGTH = 11;

export const KEY_NOTE = v.object({ bucket: v.string(), key: v.string() });
/** `result` is the fingerprint of the manifest that the upload has produced. */
export const HOLD_NOTE = v.object({ result: v.optional(v.string()), isPaused: v.optional(v.boolean()) });
/** `shared` has the offset and the key's fingerprint of each reused part. `rest` is the key of the bytes after them. */
export const BROKE_NOTE = v.object({
  shared: v.array(v.tuple([v.number(), v.string()])),
  rest: v.optional(v.string()),
});
/**
 * `parts` are fingerprints of keys. `unheard` are the members that were offline at every sweep since. `users` is the
 * fingerprint of the key notes that those sweeps knew.
 */
export const PARTS_NOTE = v.object({
  parts: v.array(v.string()),
  unheard: v.optional(v.array(v.string()), []),
  users: v.optional(v.string()),
});

export function noteKey(id: string, kind: NoteKind, name?: string): string {
  return `${NOTES_PREFIX}${id}/${kind}${name === undefined ? '' : `/${name}`}`;
}

export function homeKey({ partitions }: Pick<Parts, 'partitions'>, id: string, kind: NoteKind, name?: string): string {
  return keyAtHome(noteKey(id, kind, name), id, partitions);
}

/** Lists the notes of the files whose id begins with `start`. */
export async function listNotes(
  parts: Pick<Parts, 'list'>,
  start: string,
  only?: { readonly partition: number },
): Promise<{ readonly notes: readonly ListedNote[]; readonly isWhole: boolean }> {
  const { entries, isWhole } = await parts.list(NOTES_PREFIX + start, only);
  const notes = entries.map(({ key, writtenAt }) => {
    const [, id = '', kind = '', name = '', salt] = key.split('/');
    return { key, id, kind, name, isAtHome: salt !== undefined, writtenAt };
  });
  return { notes, isWhole };
}

/** Records that versions of a key may refer to the file. */
export function noteUser(
  parts: Pick<Parts, 'note' | 'partitions'>,
  id: string,
  { bucket, key }: KeyName,
): Promise<void> {
  return parts.note(homeKey(parts, id, 'key', hashOfName({ bucket, key })), { bucket, key });
}

/** Returns the fingerprints of the parts that the notes of these kinds list. */
export async function notedParts(
  parts: Pick<Parts, 'reachableNote'>,
  notes: readonly ListedNote[],
  kinds: readonly string[],
): Promise<ReadonlySet<string>> {
  const read = await Promise.all(
    notes.filter(({ kind }) => kinds.includes(kind)).map(({ key }) => parts.reachableNote(key)),
  );
  return new Set(read.flatMap((note) => parseOrNull(PARTS_NOTE, note?.facts)?.parts ?? []));
}

/** Returns the index of the manifest's first part that is being deleted, or -1. */
export async function firstGoing(
  parts: Pick<Parts, 'reachableNote'>,
  notes: readonly ListedNote[],
  manifest: Manifest,
): Promise<number> {
  const going = await notedParts(parts, notes, ['going']);
  return going.size === 0 ? -1 : manifest.parts.findIndex(({ key }) => going.has(noteFingerprint(key)));
}

export function noteFingerprint(text: string): string {
  return hashOfBytes(Buffer.from(text)).slice(0, FINGERPRINT_LENGTH);
}
