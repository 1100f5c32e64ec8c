/** Turns the titles that are pasted into a link column into the ids that the column stores. */
import type { Api } from '../../../../main/contract/index.ts';
import { isRecordId } from '../../../../main/shared/record-id.ts';
import { validateName } from '../../../client/key-name.ts';
import { loadTitles } from '../../../content/columns/load-titles.ts';
import { chunks } from '../../../content/columns/row-values.ts';
import type { CellKind } from '../cell-edit.ts';
import { t } from '../messages.ts';

type Client = Pick<Api, 'recordIds' | 'rows' | 'schema'>;

export interface PastedCell {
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
  client: Client,
  cells: readonly PastedCell[],
): Promise<(cell: PastedCell) => string> {
  const ids = new Map<string, string>();
  const titles = cells.flatMap((cell) => titleIn(cell) ?? []);
  for (const bucket of new Set(titles.map((title) => title.bucket))) {
    const wanted = new Set(titles.flatMap((title) => (title.bucket === bucket ? [title.key] : [])));
    for (const [key, id] of await idsByTitle(client, bucket, [...wanted]).catch(() => []))
      ids.set(JSON.stringify({ bucket, key }), id);
  }
  return (cell) => ids.get(JSON.stringify(titleIn(cell) ?? null)) ?? cell.typed;
}

/** A text that names no row may be the key of a note or a file. */
async function idsByTitle(client: Client, bucket: string, titles: readonly string[]): Promise<Map<string, string>> {
  const ids = new Map<string, string>();
  const { titles: rows, isComplete } = await loadTitles(client, bucket);
  // A row that could not be read may have the same title.
  if (!isComplete) return ids;
  const unambiguous = titles.filter((title) => rows.find(title).length < 2);
  for (const some of chunks(unambiguous, KEYS_PER_REQUEST)) {
    const keys = some.map((title) => rows.find(title)[0] ?? title);
    const found = await client.recordIds({ bucket, keys }).catch(() => undefined);
    for (const [at, title] of some.entries()) {
      const id = found?.ids[at];
      if (id) ids.set(title, id);
    }
  }
  return ids;
}

/** Returns a function that gives the key of the only row that a text can mean. @throws If rows may be missing. */
export async function loadKeyFinder(
  client: Pick<Api, 'rows' | 'schema'>,
  bucket: string,
): Promise<(title: string) => string | undefined> {
  const { titles, isComplete } = await loadTitles(client, bucket);
  if (!isComplete) throw new Error(t('partial'));
  return (title) => {
    const [key, rival] = titles.find(title);
    return rival === undefined ? key : undefined;
  };
}
