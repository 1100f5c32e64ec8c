/** Explains why a CSV or JSON file is not merged. */
import { languageOf } from '../../../../main/shared/content-type.ts';
import { isCsv } from '../../../../main/shared/csv/separator.ts';
import type { MergeInput } from '../../../../main/shared/merge/versions.ts';
import type { Column } from '../model/siblings.ts';

/** Returns `undefined` for a file that is merged, and for other kinds of files. */
export function wholeReasonOf({ kind, base, columns }: MergeInput<Column>): 'size' | 'encodings' | undefined {
  const living = columns.filter(({ deleted }) => !deleted);
  if (kind !== 'binary' || living.length < 2) return undefined;
  const types = living.map((column) => (column.file ?? column).contentType);
  if (!types.every((type) => isCsv(type) || languageOf(type) === 'json')) return undefined;
  if ([base, ...living].some((column) => column?.file !== undefined)) return 'size';
  return types.every(isCsv) ? 'encodings' : undefined;
}
