/**
 * Saves how far the history sweep has come. A key's name must not outlive its erasure, so the row holds bookmarks
 * instead: a key's Merkle leaf, and a short tag that tells it from the leaf's other keys. A bookmark that finds the
 * wrong key only postpones some keys to the next pass.
 */
import { ByteReader, MalformedError } from '../bytes/byte-reader.ts';
import { ByteWriter } from '../bytes/byte-writer.ts';
import type { StoreAnswer } from '../kernel/events.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { type Task, wait } from '../kernel/task.ts';
import type { LeafPlace } from '../ports.ts';
import type { KeyRef } from '../types.ts';

const ROW = 'self/history-sweep/1';
/** Earlier bookmarks serve when the keys of later ones have been dropped. */
const BOOKMARKS_MAX = 8;
const TAG_BYTES = 3;

interface Bookmark extends LeafPlace {
  readonly tag: number;
}

export class SweepCursor {
  readonly #kernel: Kernel;
  /** Latest first. */
  #bookmarks: readonly Bookmark[];

  constructor(kernel: Kernel, remembered: readonly { readonly name: string; readonly bytes: Uint8Array }[]) {
    const row = remembered.find(({ name }) => name === ROW);
    this.#kernel = kernel;
    this.#bookmarks = row === undefined ? [] : decodeBookmarks(row.bytes);
  }

  get isSaved(): boolean {
    return this.#bookmarks.length > 0;
  }

  /** Returns the id of the latest bookmarked key that still exists. */
  *find(): Task<string | undefined> {
    for (const { partition, leaf, tag } of this.#bookmarks) {
      const answer = yield* wait<StoreAnswer | undefined>((done) =>
        this.#kernel.query({ kind: 'leaf-entries', partition, leaves: { first: leaf, last: leaf } }, done),
      );
      const entry = answer?.kind === 'leaf-entries' ? answer.entries.find(({ ref }) => tagOf(ref) === tag) : undefined;
      if (entry !== undefined) return entry.ref.id;
    }
    return undefined;
  }

  save(ref: KeyRef): void {
    const latest = { partition: ref.partition, leaf: ref.leaf, tag: tagOf(ref) };
    this.#bookmarks = [latest, ...this.#bookmarks].slice(0, BOOKMARKS_MAX);
    const writer = new ByteWriter().varint(this.#bookmarks.length);
    for (const { partition, leaf, tag } of this.#bookmarks) writer.varint(partition).varint(leaf).varint(tag);
    this.#kernel.commit([{ kind: 'meta', name: ROW, bytes: writer.finish() }], () => undefined);
  }

  clear(): void {
    if (this.isSaved) this.#kernel.commit([{ kind: 'meta', name: ROW, bytes: undefined }], () => undefined);
    this.#bookmarks = [];
  }
}

function tagOf({ position }: KeyRef): number {
  return position.subarray(-TAG_BYTES).reduce((tag, byte) => tag * 256 + byte, 0);
}

/** An unreadable row is ignored, and the pass starts over. */
function decodeBookmarks(bytes: Uint8Array): readonly Bookmark[] {
  try {
    const reader = new ByteReader(bytes);
    const bookmarks = Array.from({ length: reader.varint(BOOKMARKS_MAX) }, () => ({
      partition: reader.varint(),
      leaf: reader.varint(),
      tag: reader.varint(),
    }));
    reader.end();
    return bookmarks;
  } catch (error) {
    if (!(error instanceof MalformedError)) throw error;
    return [];
  }
}
