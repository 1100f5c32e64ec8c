import { compareText } from '../../../p2p/bytes/text-order.ts';

/** A map that is read in pages, in key order. It sorts again only after a key was added. */
export class PagedMap<T> extends Map<string, T> {
  /** May contain deleted keys. */
  #sorted: readonly string[] | undefined;

  override set(id: string, row: T): this {
    if (!this.has(id)) this.#sorted = undefined;
    return super.set(id, row);
  }

  page({ afterId, limit }: { readonly afterId: string | undefined; readonly limit: number }): readonly T[] {
    const ids = (this.#sorted ??= [...this.keys()].sort(compareText));
    const rows: T[] = [];
    for (
      let at = afterId === undefined ? 0 : indexAfter(ids, afterId);
      at < ids.length && rows.length < limit;
      at += 1
    ) {
      const row = this.get(ids[at]!);
      if (row !== undefined) rows.push(row);
    }
    return rows;
  }
}

function indexAfter(ids: readonly string[], id: string): number {
  let [low, high] = [0, ids.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (compareText(ids[middle]!, id) > 0) high = middle;
    else low = middle + 1;
  }
  return low;
}
