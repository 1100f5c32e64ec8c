/** Finds the choices and linked rows that pasted cells name, but that do not exist. */
import type { Api, ColumnSpec } from '../../../../main/contract/index.ts';
import { hasChoices } from '../../../../main/shared/columns/choices.ts';
import { choicesNamed, splitChoices } from '../../../../main/shared/fields/kinds/choice.ts';
import { foldedTitle } from '../../../../main/shared/meaning/rows.ts';
import { loadTitles } from '../../../content/columns/load-titles.ts';
import { type PastedCell, titleIn } from '../cells/pasted-links.ts';

export type Missing = ({ readonly column: ColumnSpec } | { readonly bucket: string }) & {
  readonly names: readonly string[];
};

/** An ambiguous name is not missing, and neither is a title in a table that cannot be read in full. */
export async function findMissing(
  client: Pick<Api, 'rows' | 'schema'>,
  cells: readonly PastedCell[],
): Promise<readonly Missing[]> {
  const missing: Missing[] = [];
  const links = cells.flatMap((cell) => titleIn(cell) ?? []);
  for (const bucket of new Set(links.map((link) => link.bucket))) {
    const loaded = await loadTitles(client, bucket).catch(() => undefined);
    if (loaded?.isComplete !== true) continue;
    const unknown = links.filter((link) => link.bucket === bucket && loaded.titles.find(link.key).length === 0);
    missing.push({ bucket, names: distinct(unknown.map(({ key }) => key)) });
  }
  for (const column of new Set(cells.map(({ kind }) => kind))) {
    if (typeof column !== 'object' || !hasChoices(column)) continue;
    const names = cells
      .filter(({ kind }) => kind === column)
      .flatMap(({ typed }) => (column.kind === 'choice' ? typed : splitChoices(column, typed.trim())));
    missing.push({ column, names: distinct(names).filter((name) => choicesNamed(column, name).length === 0) });
  }
  return missing.filter(({ names }) => names.length > 0);
}

/** Keeps the first spelling of names that differ only in case or spacing, and drops blank ones. */
function distinct(names: readonly string[]): readonly string[] {
  const first = new Map<string, string>();
  for (const name of names) if (!first.has(foldedTitle(name))) first.set(foldedTitle(name), name.trim());
  first.delete('');
  return [...first.values()];
}
