/**
 * Writes files of format 1: parts of equal size under a new id for each version. A team writes this format until all of
 * its members understand format 2.
 */
import type { KeyName } from '../../../contract/index.ts';
import { newId } from '../file-ids.ts';
import { asUploaded, type Keeping, type Kept, type Layout, quiet, type Upload, type UploadName } from '../layout.ts';
import type { Parts } from '../parts.ts';
import { Claims } from './claims.ts';

export class EqualLayout implements Layout {
  readonly claims: Claims;
  readonly #parts: Parts;

  constructor(parts: Parts) {
    this.claims = new Claims(parts);
    this.#parts = parts;
  }

  /**
   * Finds an unfinished upload, or a finished one whose file is in use. Any other id must not be reused, because a
   * collector that is unaware of this upload may be deleting its parts.
   * @param start The prefix of the upload's ids.
   */
  async resume(name: KeyName, start: string): Promise<Upload | undefined> {
    const id = await this.claims.inUse(start, name);
    return id === undefined
      ? undefined
      : { id, stored: asUploaded((await this.#parts.known(id, 1)).parts).stored, shared: [] };
  }

  create(start: string | undefined): Upload {
    return { id: newId(start), stored: [], shared: [] };
  }

  begin(name: KeyName, { id }: UploadName): Promise<void> {
    return this.claims.claim(id, name, 'coming');
  }

  abandon(name: KeyName, { id }: UploadName): Promise<void> {
    return this.claims.claim(id, name, 'unused');
  }

  async keep({ name, manifest, put }: Keeping): Promise<Kept> {
    const owner = await this.claims.readFileClaim(manifest.id, name);
    if (owner === undefined || owner.state === 'unused') {
      await this.begin(name, manifest);
      await this.claims.awaitPendingDeletion(manifest.id);
      await this.#parts.mustBeThere(manifest).catch((error: unknown) => {
        void quiet(this.abandon(name, manifest));
        throw error;
      });
    }
    const kept = await put(owner?.state === 'coming' ? () => true : undefined);
    // If this note fails, the parts are merely collected later once they are unreferenced.
    void quiet(this.claims.claim(manifest.id, name, 'kept'));
    return kept;
  }
}
