/** Turns the titles that are pasted into a link column into the ids that the column stores. */
import type { Api } from '../../../../main/contract/index.ts';
import { isRecordId } from '../../../../main/shared/record-id.ts';
import { validateName } from '../../../client/key-name.ts';
import type { CellKind } from '../cell-edit.ts';

interface PastedCell {
  readonly kind: CellKind | undefined;
  readonly typed: string;
}

const KEYS_PER_REQUEST = 100;

/** The record that a cell names by its title, or `undefined` if the cell is no such link. */
export function titleIn({ kind, typed }: PastedCell): { readonly bucket: string; readonly key: string } | undefined {
  if (typeof kind !== 'object' || kind.kind !== 'link' || kind.folder === undefined) return undefined;
  const key = typed.trim().normalize('NFC');
  return isRecordId(key) || validateName('key', key) !== null ? undefined : { bucket: kind.folder, key };
}

/** Returns a function that gives the input for each of these cells. A title that is not found stays as it is. */
export async function resolveTitles(
  client: Pick<Api, 'recordIds'>,
  cells: readonly PastedCell[],
): Promise<(cell: PastedCell) => string> {
  const ids = new Map<string, string | null | undefined>();
  const titles = cells.flatMap((cell) => titleIn(cell) ?? []);
  for (const bucket of new Set(titles.map((title) => title.bucket))) {
    const all = [...new Set(titles.flatMap((title) => (title.bucket === bucket ? [title.key] : [])))];
    for (let from = 0; from < all.length; from += KEYS_PER_REQUEST) {
      const keys = all.slice(from, from + KEYS_PER_REQUEST);
      const found = await client.recordIds({ bucket, keys }).catch(() => undefined);
      for (const [at, key] of keys.entries()) ids.set(JSON.stringify({ bucket, key }), found?.ids[at]);
    }
  }
  return (cell) => ids.get(JSON.stringify(titleIn(cell) ?? null)) ?? cell.typed;
}
