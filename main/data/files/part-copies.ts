/**
 * Ensures that an upload's parts have enough copies before its manifest is written. Parts that this member wrote to a
 * quorum are known to. For parts from an earlier attempt or an offline write, the owners are queried.
 */
import type { Manifest, Part } from '../../base/formats/manifest.ts';
import { setNewest } from '../../../p2p/maps.ts';
import type { Parts } from './parts.ts';

/** A part with fewer copies than its write requires. */
export interface ScarcePart {
  readonly index: number;
  readonly needed: number;
  /** The responding devices that have the part. */
  readonly holders: readonly string[];
}

const AT_ONCE = 8;
/** The number of uploads whose parts are tracked, some thousands each. For other uploads, the owners are queried. */
const UPLOADS_MAX = 32;
/**
 * Time limit for copying parts. The manifest write waits for the copies, and a window times out after 90 s. A retry
 * continues the copying.
 */
const COPYING_MS = 30_000;

export class PartCopies {
  readonly #parts: Parts;
  /** The keys of sufficiently replicated parts, by file id. */
  readonly #enough = new Map<string, Set<string>>();

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /** Records that a part was written to a quorum. */
  note(id: string, key: string): void {
    const keys = this.#enough.get(id) ?? new Set();
    setNewest(this.#enough, id, keys.add(key), UPLOADS_MAX);
  }

  /**
   * Rewrites the parts that have too few copies, unless `w` is `any`.
   * @param w The manifest's write quorum. `all` or a number also applies to each part, up to its number of owners.
   * @param isUnverified Selects the parts that may lack a majority. The others belong to finished uploads.
   * @returns a part that still has too few copies, if any.
   * @throws ApiError `QUORUM_UNREACHABLE` if rewriting fails.
   */
  async complete(
    manifest: Manifest,
    w: unknown,
    isUnverified: (part: Part) => boolean,
  ): Promise<ScarcePart | undefined> {
    const { id, parts } = manifest;
    const untilMs = this.#parts.clock.nowMs() + COPYING_MS;
    const least = w === 'all' ? Infinity : typeof w === 'number' ? w : 0;
    const completeOne = async (index: number, part: Part): Promise<ScarcePart | undefined> => {
      if (least <= 1 && (!isUnverified(part) || this.#enough.get(id)?.has(part.key) === true)) return undefined;
      const { holders, owners, needed: usual } = await this.#parts.findPartHolders(part.key);
      const needed = Math.max(usual, Math.min(least, owners));
      if (holders.length < needed) {
        if (w === 'any' || this.#parts.clock.nowMs() > untilMs) return { index, needed, holders };
        const bytes = await this.#parts.read(manifest, index, false);
        await this.#parts.write(part.key, bytes, { isAwaited: false, w: needed });
      }
      this.note(id, part.key);
      return undefined;
    };
    for (let first = 0; first < parts.length; first += AT_ONCE) {
      const looked = await Promise.all(
        parts.slice(first, first + AT_ONCE).map((part, at) => completeOne(first + at, part)),
      );
      const scarce = looked.find((one) => one !== undefined);
      if (scarce !== undefined) return scarce;
    }
    this.#enough.delete(id);
    return undefined;
  }
}
