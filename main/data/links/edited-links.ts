/** Scans the keys that are being edited, so that a link query need not index them. A scan costs far less. */
import { UNSIZED_KEYS } from '../../base/engine/groups.ts';
import type { KeyName } from '../../contract/index.ts';
import { mapLimit } from '../../shared/each-limit.ts';
import type { KnownKey } from '../../shared/links/graph.ts';
import type { LinkIndex } from '../search/search.ts';

export class EditedLinks {
  /** Keyed by the objects of `LinkIndex.edited`, so a scan lasts until its key changes. */
  readonly #scans = new WeakMap<KeyName, { readonly body: string | undefined; readonly key: KnownKey }>();

  /**
   * Omits deleted keys, which only indexing removes from an answer.
   * @param edited Results of `LinkIndex.edited`.
   * @param bodies The fields of the declared body columns, by bucket.
   */
  async scan(
    index: Pick<LinkIndex, 'read' | 'scan'>,
    edited: readonly KeyName[],
    bodies?: ReadonlyMap<string, string>,
  ): Promise<readonly KnownKey[]> {
    const found = await mapLimit(edited, UNSIZED_KEYS, async (name) => {
      const body = bodies?.get(name.bucket);
      const earlier = this.#scans.get(name);
      if (earlier !== undefined && earlier.body === body) return [earlier.key];
      const { stored, ...read } = await index.read(name);
      if (stored.length === 0) return [];
      const values = stored.map(({ value, contentType }) => ({ bytes: value, contentType }));
      const key = { ...read, ...(await index.scan(values, body)) };
      this.#scans.set(name, { body, key });
      return [key];
    });
    return found.flat();
  }
}
