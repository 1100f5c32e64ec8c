/** Translates between a spreadsheet's headings and a folder's declared columns. */
import type { ColumnSpec } from '../../../contract/index.ts';
import { KEY_COLUMN } from '../row-keys.ts';

/**
 * Returns the declared column of each heading. A heading is a label, or else a field; case and spacing count only if
 * they tell two columns apart. A file that has both the label and the field of a column means it by the field.
 */
export function matchHeadings(
  headings: readonly string[],
  declared: readonly ColumnSpec[],
): readonly (ColumnSpec | undefined)[] {
  const live = declared.filter(({ deleted }) => deleted !== true);
  const labels = new Set(live.map(({ label }) => label));
  const matches: (ColumnSpec | undefined)[] = headings.map(() => undefined);
  const taken = new Set<ColumnSpec>();
  const match = (columns: readonly ColumnSpec[], property: 'label' | 'field', spell = (name: string) => name): void => {
    const free = columns.filter((column) => !taken.has(column)).reverse();
    const named = new Map(free.map((column) => [spell(column[property]), column]));
    for (const [at, heading] of headings.entries()) {
      const column = matches[at] === undefined ? named.get(spell(heading)) : undefined;
      if (column === undefined || taken.has(column)) continue;
      taken.add(column);
      matches[at] = column;
    }
  };
  match(
    live.filter(({ field }) => !labels.has(field)),
    'field',
  );
  match(live, 'label');
  match(declared, 'field');
  match(live, 'label', folded);
  match(live, 'field', folded);
  match(declared, 'label');
  return matches;
}

/** The headings of an export. A label that an import could mistake for another column is replaced by the field. */
export function headingsOf(declared: readonly ColumnSpec[], otherFields: readonly string[]): readonly string[] {
  const uses = new Map<string, number>();
  for (const name of [KEY_COLUMN, '', ...otherFields, ...declared.map(({ label }) => label.trim())])
    uses.set(name, (uses.get(name) ?? 0) + 1);
  const usesField = ({ label }: ColumnSpec): boolean => uses.get(label.trim()) !== 1;
  const fields = new Set(declared.filter(usesField).map(({ field }) => field));
  return [
    ...declared.map((column) => (usesField(column) || fields.has(column.label) ? column.field : column.label)),
    ...otherFields,
  ];
}

function folded(name: string): string {
  return name.normalize('NFC').replaceAll(/\s+/g, ' ').trim().toLowerCase();
}
