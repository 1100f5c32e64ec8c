/**
 * Chooses the keys of the parts that are imported from a backup. Another device may consider a file unused and delete
 * its parts without knowing of the import. `chunked/imported-chunks.ts` handles that for format 2.
 *
 * A file of format 1 keeps its id only if it is claimed as in use, or definitely has no notes. Otherwise it gets a new
 * id that no pending deletion affects:
 *
 *     part/OLD/00042/SHA-256   ──►   part/NEW/00042/SHA-256        manifest of OLD   ──►   manifest of NEW
 *
 * The new id's prefix is derived from the old id, and a key that already has the file keeps its id. Importing a backup
 * twice thus yields one file, even after the old id is gone.
 */
import { PARTS_BUCKET } from '../../../p2p/index.ts';
import type { KeyName } from '../../contract/index.ts';
import { executeWithRetry } from '../../base/engine/backoff.ts';
import {
  decodeManifest,
  encodeManifest,
  type Manifest,
  partNameOf,
  storedTypeOf,
  manifestsIn,
} from '../../base/formats/manifest.ts';
import { eachLimit } from '../../shared/each-limit.ts';
import { newGeneration } from './chunked/home.ts';
import { ImportedChunks } from './chunked/imported-chunks.ts';
import { Claims } from './equal/claims.ts';
import { newId, startOfIds } from './file-ids.ts';
import { Parts, type PartsEngine } from './parts.ts';
import type { UnreplicatedFiles } from './unreplicated-files.ts';

export interface ImportedFilesInit {
  /** Chooses ids without storing anything. */
  readonly dryRun: boolean;
  /** Enables the offline fallback, and records the files written with it. */
  readonly fallback?: Pick<UnreplicatedFiles, 'note'>;
}

const FAMILIES = ['part', 'file'];
const RELEASES_AT_ONCE = 8;

interface Value {
  readonly value: Uint8Array | undefined;
  readonly contentType: string;
}

export class ImportedFiles {
  readonly #engine: PartsEngine;
  readonly #parts: Parts;
  readonly #claims: Claims;
  readonly #init: ImportedFilesInit;
  /** The chosen ids of format 1 files, by the id in the backup. */
  readonly #ids = new Map<string, Promise<string>>();
  /** The format 2 files, by id. */
  readonly #chunked = new Map<string, ImportedChunks>();

  constructor(engine: PartsEngine, init: ImportedFilesInit) {
    this.#engine = engine;
    this.#parts = new Parts(engine);
    this.#claims = new Claims(this.#parts);
    this.#init = init;
  }

  /** Stores a part from a backup. Parts are not counted separately in the report. */
  async restorePart(key: string, value: Uint8Array, contentType: string): Promise<void> {
    const { dryRun, fallback } = this.#init;
    const name = partNameOf(key);
    if (name?.generation !== undefined) {
      if (!dryRun) await this.#openImportedChunks(name.id).restore(name, value, contentType);
      return;
    }
    const [family = '', old = '', ...place] = key.split('/');
    // Skip the other metadata of the parts bucket, which exports from the first release contain.
    if (!FAMILIES.includes(family)) return;
    const id = await this.#resolveFileId(old, key);
    if (!dryRun)
      await this.#parts.restore(
        [family, id, ...place].join('/'),
        value,
        contentType,
        fallback && (() => this.#noted(id)),
      );
  }

  /** Rewrites a manifest from a backup to the keys that its parts have in this team. Other values pass through. */
  async renamed<V extends Value>(name: KeyName, version: V): Promise<V> {
    const manifest = version.value && decodeManifest(version.value, version.contentType);
    if (manifest === undefined) return version;
    const here = await (manifest.format === 1 ? this.#withChosenId(name, manifest) : this.#withChunks(name, manifest));
    return here === manifest ? version : { ...version, value: encodeManifest(here), contentType: storedTypeOf(here) };
  }

  /** Protects a file's parts before its manifest is written. @throws ApiError `NOT_FOUND` if parts are missing. */
  async claim({ bucket, key }: KeyName, manifest: Manifest): Promise<void> {
    if (manifest.format === 2) return this.#openImportedChunks(manifest.id).claim({ bucket, key }, manifest);
    await this.#claims.claim(manifest.id, { bucket, key }, 'kept');
    await this.#parts.mustBeThere(manifest);
  }

  /** Whether the team has lost a part of these files, or the check fails. */
  async mayLackParts(files: readonly Manifest[]): Promise<boolean> {
    const checks = await Promise.allSettled(files.map((file) => this.#parts.mustBeThere(file)));
    return checks.some(({ status }) => status === 'rejected');
  }

  /** Call after the last line. Never rejects, because a hold that remains expires. */
  async release(): Promise<void> {
    const files = [...this.#chunked.values()];
    this.#chunked.clear();
    await eachLimit(files, RELEASES_AT_ONCE, (file) => file.release().catch(() => undefined));
  }

  async #withChosenId(name: KeyName, manifest: Manifest): Promise<Manifest> {
    const ids = (await this.#filesUnder(name)).map((file) => file.id);
    const [current] = [manifest.id, startOfReturned(manifest.id)].flatMap((start) =>
      ids.filter((one) => one.startsWith(start)),
    );
    const id = current ?? (await this.#ids.get(manifest.id));
    if (id === undefined || id === manifest.id) return manifest;
    return { ...manifest, id };
  }

  /** A sibling with the same content is taken as it is, so that a second import adds no version. */
  async #withChunks({ bucket, key }: KeyName, manifest: Manifest): Promise<Manifest> {
    const equal = (await this.#filesUnder({ bucket, key })).filter((one) => isSameFile(one, manifest));
    const isIdentical = (one: Manifest): boolean => one.parts.every((part, at) => part.key === manifest.parts[at]?.key);
    return equal.find(isIdentical) ?? equal[0] ?? this.#openImportedChunks(manifest.id).renamed(manifest);
  }

  async #filesUnder({ bucket, key }: KeyName): Promise<readonly Manifest[]> {
    const read = await executeWithRetry(this.#engine, { kind: 'get', bucket, key, r: 'one', policy: 'available' });
    return manifestsIn(read.kind === 'read' ? read.siblings : []);
  }

  #openImportedChunks(id: string): ImportedChunks {
    const fallback = this.#init.fallback && (() => this.#noted(id));
    return this.#chunked.getOrInsertComputed(
      id,
      () => new ImportedChunks(id, { engine: this.#engine, parts: this.#parts, generation: newGeneration(), fallback }),
    );
  }

  async #noted(id: string): Promise<void> {
    await this.#init.fallback?.note(id);
  }

  #resolveFileId(old: string, part: string): Promise<string> {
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
    const inUse = (await this.#claims.inUse(old)) ?? (await this.#claims.inUse(start));
    const id = inUse ?? ((await this.#claims.isUnknown(old)) ? old : newId(start));
    // Claim the parts now. If the manifest never arrives, the collector would otherwise not find them.
    if (!this.#init.dryRun) await this.#claims.claim(id, { bucket: PARTS_BUCKET, key: part }, 'coming');
    return id;
  }
}

export function isSameFile(a: Manifest, b: Manifest): boolean {
  return (
    a.format === b.format &&
    a.id === b.id &&
    a.contentType === b.contentType &&
    a.parts.length === b.parts.length &&
    a.parts.every(({ hash }, at) => b.parts[at]?.hash.equals(hash) === true)
  );
}

/** The prefix of the replacement ids for a backup's file. */
function startOfReturned(old: string): string {
  return startOfIds('backup', old);
}
