/**
 * The notes about a file of format 2, in the parts bucket. Earlier releases replicate them and never read them.
 *
 *     chunked/ID/key/hash of a key   {"bucket", "key"}: versions of this key may refer to the file
 *     chunked/ID/hold/GENERATION     {"result"}: an upload, or the write of a manifest, is under way
 *                                    {"isPaused"}: the upload was interrupted
 *     chunked/ID/broke/GENERATION    {"shared", "rest"}: how far its last interrupted attempt got
 *     chunked/ID/scarce/GENERATION   some parts of this finished upload may have too few copies
 *     chunked/ID/unused              {"parts", "unheard"}: no version referred to these parts
 *     chunked/ID/going/RANDOM        {"parts"}: a member is deleting these parts
 */
import * as v from 'valibot';
import type { KeyName } from '../../../contract/index.ts';
import { hashOfBytes } from '../../../base/formats/content-hash.ts';
import type { Manifest } from '../../../base/formats/manifest.ts';
import { parseOrNull } from '../../../base/formats/parse.ts';
import { hashOfName, type Parts } from '../parts.ts';

export type NoteKind = 'key' | 'hold' | 'broke' | 'scarce' | 'unused' | 'going';

export interface ListedNote {
  readonly key: string;
  readonly id: string;
  readonly kind: string;
  /** The last component of the key: a generation, for holds and scarce notes. */
  readonly name: string;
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
/** `parts` are fingerprints of keys. `unheard` are the members that were offline at every sweep since. */
export const PARTS_NOTE = v.object({ parts: v.array(v.string()), unheard: v.optional(v.array(v.string()), []) });

export function noteKey(id: string, kind: NoteKind, name?: string): string {
  return `${NOTES_PREFIX}${id}/${kind}${name === undefined ? '' : `/${name}`}`;
}

/** Lists the notes of the files whose id begins with `start`. */
export async function listNotes(
  parts: Pick<Parts, 'list'>,
  start: string,
): Promise<{ readonly notes: readonly ListedNote[]; readonly isWhole: boolean }> {
  const { entries, isWhole } = await parts.list(NOTES_PREFIX + start);
  const notes = entries.map(({ key, writtenAt }) => {
    const [, id = '', kind = '', name = ''] = key.split('/');
    return { key, id, kind, name, writtenAt };
  });
  return { notes, isWhole };
}

/** Records that versions of a key may refer to the file. */
export function noteUser(parts: Pick<Parts, 'note'>, id: string, { bucket, key }: KeyName): Promise<void> {
  return parts.note(noteKey(id, 'key', hashOfName({ bucket, key })), { bucket, key });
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
  return going.size === 0 ? -1 : manifest.parts.findIndex(({ key }) => going.has(fingerprint(key)));
}

export function fingerprint(text: string): string {
  return hashOfBytes(Buffer.from(text)).slice(0, FINGERPRINT_LENGTH);
}
