/**
 * Stores the parts of one format 2 file from a backup. A collector may be deleting a part without knowing of the
 * import, so the import acts like an upload: it shares the parts that the team still uses, and stores the others under
 * a generation of its own.
 *
 *     backup    G1/0   G2/512   G1/1030        the team still has a version with G1/0 and G1/1030
 *     import    G1/0   G3/512   G1/1030
 */
import { PARTS_BUCKET } from '../../../../p2p/index.ts';
import { ApiError } from '../../../contract/api-error.ts';
import type { KeyName } from '../../../contract/index.ts';
import { unlessUnreachable } from '../../../base/engine/outcomes.ts';
import {
  type Manifest,
  manifestWith,
  partKey,
  type PartName,
  type StoredPart,
} from '../../../base/formats/manifest.ts';
import { parseOrNull } from '../../../base/formats/parse.ts';
import { t } from '../../../shared/messages/errors.ts';
import { versionsUnder } from '../key-versions.ts';
import { partGone, type Parts, type PartsEngine, sha256 } from '../parts.ts';
import { distinctFileParts } from './chunked-layout.ts';
import { firstGoing, noteFingerprint, homeKey, KEY_NOTE, listNotes, notedParts, noteKey, noteUser } from './notes.ts';

export interface ChunksInit {
  readonly engine: PartsEngine;
  readonly parts: Parts;
  /** The generation of the parts that the import stores. */
  readonly generation: string;
  /** Enables the offline fallback, and is called before a local-only write. */
  readonly fallback: (() => Promise<void>) | undefined;
}

export class ImportedChunks {
  readonly #id: string;
  readonly #init: ChunksInit;
  readonly #generation: string;
  /** The keys that no pending deletion affects, by the hash of their content. */
  #usable: Promise<Map<string, readonly string[]>> | undefined;
  #held: Promise<void> | undefined;
  #hasUser = false;
  #isScarce = false;

  constructor(id: string, init: ChunksInit) {
    this.#id = id;
    this.#init = init;
    this.#generation = init.generation;
  }

  /** @throws ApiError `BAD_REQUEST` if the bytes do not match the hash in their key. */
  async restore({ place, hash }: PartName, value: Uint8Array, contentType: string): Promise<void> {
    if (!hash.equals(sha256(value))) throw new ApiError('BAD_REQUEST', t.phrase('importedPartDamaged'));
    const { parts, fallback } = this.#init;
    const usable = await this.#findUsable();
    const keys = usable.getOrInsertComputed(nameOf(hash), () => [
      partKey({ id: this.#id, generation: this.#generation, place, hash }),
    ]);
    await this.#hold();
    const beforeLocalWrite =
      fallback &&
      ((): Promise<void> => {
        this.#isScarce = true;
        return fallback();
      });
    // This also repairs a shared part that the team has lost.
    for (const key of keys) await parts.restore(key, value, contentType, beforeLocalWrite);
  }

  /** Gives a manifest from the backup the keys that its parts have in this team. */
  async renamed(manifest: Manifest): Promise<Manifest> {
    const usable = await this.#findUsable();
    const parts = manifest.parts.map((part) => {
      const keys = usable.get(nameOf(part.hash)) ?? [];
      return keys.includes(part.key) ? part : { ...part, key: keys[0] ?? part.key };
    });
    return manifestWith(manifest, parts);
  }

  /**
   * Protects a manifest's parts until `release`. Call it before the manifest is written. As in `ChunkedLayout.keep`,
   * the hold precedes the search for deletions.
   * @throws ApiError `NOT_FOUND` if a part is missing or being deleted.
   */
  async claim(name: KeyName, manifest: Manifest): Promise<void> {
    const { parts } = this.#init;
    // Renew the hold, because it protects shared parts for an hour only.
    this.#held = undefined;
    await Promise.all([this.#hold(), noteUser(parts, this.#id, name)]);
    this.#hasUser = true;
    const index = await firstGoing(parts, (await listNotes(parts, `${this.#id}/`)).notes, manifest);
    if (index >= 0) throw partGone(manifest, index);
    await parts.mustBeThere(manifest);
  }

  /** Leaves the parts that no version refers to to the collector. */
  async release(): Promise<void> {
    if (this.#held === undefined) return;
    const { parts } = this.#init;
    const hold = homeKey(parts, this.#id, 'hold', this.#generation);
    // The collector finds a file by its notes, so one must remain.
    if (!this.#hasUser) await noteUser(parts, this.#id, { bucket: PARTS_BUCKET, key: noteKey(this.#id, 'hold') });
    if (this.#isScarce) await parts.note(noteKey(this.#id, 'scarce', this.#generation), {});
    await parts.note(hold, undefined);
  }

  #hold(): Promise<void> {
    const { parts } = this.#init;
    this.#held ??= parts.note(homeKey(parts, this.#id, 'hold', this.#generation), {}).catch((error: unknown) => {
      this.#held = undefined;
      throw error;
    });
    return this.#held;
  }

  #findUsable(): Promise<Map<string, readonly string[]>> {
    this.#usable ??= this.#listUsable().catch((error: unknown) => {
      this.#usable = undefined;
      throw error;
    });
    return this.#usable;
  }

  /**
   * A part is usable if no note lists it as unused, and a version refers to it. If no note can be missing, any stored
   * part qualifies, so a repeated import stores nothing.
   */
  async #listUsable(): Promise<Map<string, readonly string[]>> {
    const { parts } = this.#init;
    const known = await parts.known(this.#id, 2);
    const { notes, isWhole } = await listNotes(parts, `${this.#id}/`);
    const doomed = await notedParts(parts, notes, ['unused', 'going']);
    const named: StoredPart[] = [];
    for (const { key } of notes.filter(({ kind }) => kind === 'key'))
      named.push(...distinctFileParts(await this.#versionsOfUser(key), this.#id));
    const usable = new Map<string, readonly string[]>();
    for (const { key, hash } of [...named, ...(isWhole && known.isWhole ? known.parts : [])]) {
      const keys = usable.get(nameOf(hash)) ?? [];
      if (!doomed.has(noteFingerprint(key)) && !keys.includes(key)) usable.set(nameOf(hash), [...keys, key]);
    }
    return usable;
  }

  /** Unreachable versions only cost the sharing of their parts. */
  async #versionsOfUser(note: string): Promise<readonly Manifest[]> {
    const user = parseOrNull(KEY_NOTE, (await this.#init.parts.reachableNote(note))?.facts);
    if (user === null) return [];
    return (await unlessUnreachable(versionsUnder(this.#init.engine, user, 'one')))?.manifests ?? [];
  }
}

function nameOf(hash: Buffer): string {
  return hash.toString('latin1');
}
