/**
 * Chooses the ids of files that are imported from a backup. Another device may consider a file unused and delete its
 * parts without knowing of the import. A file therefore keeps its id only if it is claimed as in use, or definitely has
 * no notes. Otherwise it gets a new id that no pending deletion affects:
 *
 *     part/OLD/00042/SHA-256   ──►   part/NEW/00042/SHA-256        manifest of OLD   ──►   manifest of NEW
 *
 * The new id's prefix is derived from the old id, and a key that already has the file keeps its id. Importing a backup
 * twice thus yields one file, even after the old id is gone.
 */
import { PARTS_BUCKET } from '../../p2p/index.ts';
import type { KeyName } from '../contract/index.ts';
import { noteKey } from './chunked/notes.ts';
import { Claims } from './equal/claims.ts';
import { newId, startOfIds } from './file-ids.ts';
import { decodeManifest, encodeManifest, storedTypeOf } from '../formats/manifest.ts';
import type { Parts } from './parts.ts';
import type { UnreplicatedFiles } from './unreplicated-files.ts';

const FAMILIES = ['part', 'file'];

interface Value {
  readonly value: Uint8Array | undefined;
  readonly contentType: string;
}

export class ImportedFiles {
  readonly #parts: Parts;
  readonly #claims: Claims;
  readonly #dryRun: boolean;
  readonly #alone: Pick<UnreplicatedFiles, 'note'> | undefined;
  /** The chosen ids, by the id in the backup. */
  readonly #ids = new Map<string, Promise<string>>();

  /**
   * @param dryRun Chooses ids without storing anything.
   * @param alone Enables the offline fallback, and records the files written with it.
   */
  constructor(parts: Parts, dryRun: boolean, alone?: Pick<UnreplicatedFiles, 'note'>) {
    this.#parts = parts;
    this.#claims = new Claims(parts);
    this.#dryRun = dryRun;
    this.#alone = alone;
  }

  /** Stores a part from a backup. Parts are not counted separately in the report. */
  async restorePart(key: string, value: Uint8Array, contentType: string): Promise<void> {
    const [family = '', old = '', ...place] = key.split('/');
    if (family === 'chunk' && !this.#dryRun) {
      await this.#parts.note(noteKey(old, 'hold', place[0]), {});
      await this.#parts.restore(key, value, contentType, this.#alone && (() => this.#noted(old)));
    }
    // Skip the other metadata of the parts bucket, which exports from the first release contain.
    if (!FAMILIES.includes(family)) return;
    const id = await this.#idOf(old, key);
    if (!this.#dryRun)
      await this.#parts.restore(
        [family, id, ...place].join('/'),
        value,
        contentType,
        this.#alone && (() => this.#noted(id)),
      );
  }

  /** Rewrites a manifest from a backup to its chosen id. Other values pass through. */
  async renamed<V extends Value>(name: KeyName, version: V): Promise<V> {
    const manifest = version.value && decodeManifest(version.value, version.contentType);
    if (manifest === undefined) return version;
    const id =
      (await this.#parts.idUnder(name, [manifest.id, startOfReturned(manifest.id)])) ??
      (await this.#ids.get(manifest.id));
    if (id === undefined || id === manifest.id) return version;
    return { ...version, value: encodeManifest({ ...manifest, id }), contentType: storedTypeOf({ ...manifest, id }) };
  }

  async #noted(id: string): Promise<void> {
    await this.#alone?.note(id);
  }

  #idOf(old: string, part: string): Promise<string> {
    const known = this.#ids.get(old);
    if (known !== undefined) return known;
    const chosen = this.#choose(old, part);
    this.#ids.set(old, chosen);
    // Do not cache a failure.
    chosen.catch(() => this.#ids.delete(old));
    return chosen;
  }

  async #choose(old: string, part: string): Promise<string> {
    const start = startOfReturned(old);
    const inUse = (await this.#claims.anyInUse(old)) ?? (await this.#claims.anyInUse(start));
    const id = inUse ?? ((await this.#claims.isUnknown(old)) ? old : newId(start));
    // Claim the parts now. If the manifest never arrives, the collector would otherwise not find them.
    if (!this.#dryRun) await this.#claims.claim(id, { bucket: PARTS_BUCKET, key: part }, 'coming');
    return id;
  }
}

/** The prefix of the replacement ids for a backup's file. */
function startOfReturned(old: string): string {
  return startOfIds('backup', old);
}
