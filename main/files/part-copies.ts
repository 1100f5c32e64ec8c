/**
 * Sees to it that the parts of an upload have as many copies as their writes ask for, before its record says that
 * the file is there. Parts that this member has written to a quorum have them. Of others, left by an earlier attempt
 * or written where this device alone was enough, the devices are asked.
 */
import type { Manifest } from '../formats/manifest.ts';
import { partKey, type Parts } from './parts.ts';

/** A part with fewer copies than its write asks for. */
export interface ScarcePart {
  readonly index: number;
  readonly needed: number;
  /** Devices that have it, of those that answer. */
  readonly holders: readonly string[];
}

const AT_ONCE = 8;
/** Of these the parts are remembered, at most 4,096 each; those of others are asked about. */
const UPLOADS_MAX = 32;
/** Whoever puts the record waits for it, a window for 90 s at most. Another attempt goes on. */
const COPYING_MS = 30_000;

export class PartCopies {
  readonly #parts: Parts;
  /** Keys of parts with enough copies, by the id of their file. */
  readonly #enough = new Map<string, Set<string>>();

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /** This part was written to a quorum. */
  note(id: string, { index, hash }: { readonly index: number; readonly hash: Buffer }): void {
    const keys = this.#enough.get(id) ?? new Set();
    keys.add(partKey(id, index, hash));
    this.#enough.delete(id);
    this.#enough.set(id, keys);
    const [oldest] = this.#enough.keys();
    if (this.#enough.size > UPLOADS_MAX && oldest !== undefined) this.#enough.delete(oldest);
  }

  /**
   * @param w Of the record's write. Unless it is `any`, parts with too few copies are written again; with `all` or a number, each part
   * needs so many, as far as parts have owners.
   * @returns one that still has too few, if any. @throws ApiError `QUORUM_UNREACHABLE` where writing it again fails.
   */
  async complete(manifest: Manifest, w: unknown): Promise<ScarcePart | undefined> {
    const { id, hashes } = manifest;
    const untilMs = performance.now() + COPYING_MS;
    const least = w === 'all' ? Infinity : typeof w === 'number' ? w : 0;
    const completeOne = async (index: number, hash: Buffer): Promise<ScarcePart | undefined> => {
      if (least <= 1 && this.#enough.get(id)?.has(partKey(id, index, hash)) === true) return undefined;
      const { holders, owners, needed: usual } = await this.#parts.copiesOf(id, { index, hash });
      const needed = Math.max(usual, Math.min(least, owners));
      if (holders.length < needed) {
        if (w === 'any' || performance.now() > untilMs) return { index, needed, holders };
        await this.#parts.write(
          id,
          { index, hash, bytes: await this.#parts.read(manifest, index, false) },
          { isAwaited: false, w: needed },
        );
      }
      this.note(id, { index, hash });
      return undefined;
    };
    for (let first = 0; first < hashes.length; first += AT_ONCE) {
      const looked = await Promise.all(
        hashes.slice(first, first + AT_ONCE).map((hash, at) => completeOne(first + at, hash)),
      );
      const scarce = looked.find((one) => one !== undefined);
      if (scarce !== undefined) return scarce;
    }
    this.#enough.delete(id);
    return undefined;
  }
}
