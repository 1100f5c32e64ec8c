/** Keeps files of format 1, which have parts of equal size. Copies and moves write their manifests again. */
import { type Keeping, type Kept, type Layout, quiet } from '../layout.ts';
import type { Parts } from '../parts.ts';
import { Claims } from './claims.ts';

export class EqualLayout implements Layout {
  readonly #claims: Claims;
  readonly #parts: Parts;

  constructor(parts: Parts) {
    this.#claims = new Claims(parts);
    this.#parts = parts;
  }

  async keep({ name, manifest, put }: Keeping): Promise<Kept> {
    const owner = await this.#claims.readFileClaim(manifest.id, name);
    if (owner === undefined || owner.state === 'unused') {
      await this.#claims.claim(manifest.id, name, 'coming');
      await this.#claims.awaitPendingDeletion(manifest.id);
      await this.#parts.mustBeThere(manifest).catch((error: unknown) => {
        void quiet(this.#claims.claim(manifest.id, name, 'unused'));
        throw error;
      });
    }
    const kept = await put(owner?.state === 'coming' ? () => true : undefined);
    // If this note fails, the parts are merely collected later once they are unreferenced.
    void quiet(this.#claims.claim(manifest.id, name, 'kept'));
    return kept;
  }
}
