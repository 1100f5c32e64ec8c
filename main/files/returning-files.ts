/**
 * Ids under which the files of a backup come back. The other devices may count one as unused, and delete its parts
 * without having heard of the import. So a file keeps its id only if a note says that it is in use, or if enough
 * devices are there to know that nobody has noted anything. Otherwise it gets another id, which no deletion reaches:
 *
 *     part/OLD/00042/SHA-256   ──►   part/NEW/00042/SHA-256        record of OLD   ──►   record of NEW
 *
 * The new id is found again by its beginning, and a key that has the file keeps it under the id that it has there. So
 * the same backup brings the same file twice and not two files, also once nothing of the old id is left.
 */
import { PARTS_BUCKET } from '../../p2p/index.ts';
import type { KeyName } from '../contract/index.ts';
import { newId, startOfIds } from './file-ids.ts';
import { decodeManifest, encodeManifest, storedTypeOf } from '../formats/manifest.ts';
import type { Parts } from './parts.ts';
import type { ScarceFiles } from './scarce-files.ts';

const FAMILIES = ['part', 'file'];

interface Value {
  readonly value: Uint8Array | undefined;
  readonly contentType: string;
}

export class ReturningFiles {
  readonly #parts: Parts;
  readonly #dryRun: boolean;
  readonly #alone: Pick<ScarceFiles, 'note'> | undefined;
  /** By the id in the backup. */
  readonly #ids = new Map<string, Promise<string>>();

  /** @param dryRun Finds the ids, and stores nothing. @param alone While others are away, this device is enough, and notes those files there. */
  constructor(parts: Parts, dryRun: boolean, alone?: Pick<ScarceFiles, 'note'>) {
    this.#parts = parts;
    this.#dryRun = dryRun;
    this.#alone = alone;
  }

  /** Stores a part out of a backup. It counts with its file. */
  async restorePart(key: string, value: Uint8Array, contentType: string): Promise<void> {
    const [family = '', old = '', ...place] = key.split('/');
    // An export of the first release has all that is kept beside the parts.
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

  /** A value out of a backup, as it is to be written. */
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
    // Devices that did not answer are asked again.
    chosen.catch(() => this.#ids.delete(old));
    return chosen;
  }

  async #choose(old: string, part: string): Promise<string> {
    const start = startOfReturned(old);
    const inUse = (await this.#parts.anyInUse(old)) ?? (await this.#parts.anyInUse(start));
    const id = inUse ?? ((await this.#parts.isUnknown(old)) ? old : newId(start));
    // Its record may not come: then nothing else would ever free it.
    if (!this.#dryRun) await this.#parts.claim(id, { bucket: PARTS_BUCKET, key: part }, 'coming');
    return id;
  }
}

/** Of the ids that a file of a backup gets in place of its own. */
function startOfReturned(old: string): string {
  return startOfIds('backup', old);
}
