/**
 * Finds the outdated cells of a file that has no base, such as an export of an earlier release. Each row is compared
 * with the version in the record's history that differs from it in the fewest fields, and the other fields stay. A
 * history thins, so this can miss an outdated cell.
 *
 *     exported  place A, count 3          the row now: place A, count 5     written: count 5
 *     current   place B, count 3                                            kept: place B
 *
 * A record that was deleted meanwhile stays deleted, unless its row was edited.
 *
 * Deliberately restoring an old value in the file looks the same, so the window shows how many records are affected.
 * A stocktaking can also equal an earlier count, so each skipped count gets a warning.
 */
import type { HistoryOutcome, ReadSibling } from '../../../../p2p/index.ts';
import { writeKind } from '../../../../p2p/write-id.ts';
import type { KeyName } from '../../../contract/index.ts';
import { encodeValue } from '../../../base/formats/values.ts';
import type { MovePorts } from '../../../data/moves/ports.ts';
import { historyAcrossMoves } from '../../import-bases/ancestry.ts';
import { differingColumns, matchesRecord } from '../record-row.ts';
import type { Cell } from '../../../shared/fields/cell.ts';
import type { Column } from '../table.ts';
import type { Keys } from '../../../base/engine/keys.ts';

/** The columns in which the row has an earlier value of the record `text`. */
export async function earlierValues(
  ports: MovePorts,
  name: KeyName,
  text: string,
  columns: readonly Column[],
  cells: readonly Cell[],
): Promise<readonly Column[]> {
  const now = differingColumns(text, columns, cells) ?? [];
  if (now.length === 0) return [];
  const versions = withoutUndone(await historyAcrossMoves(ports, name));
  let changes = now;
  for (const { value } of versions) {
    const earlier = value && encodeValue(value);
    const then = earlier?.encoding === 'utf8' ? differingColumns(earlier.value, columns, cells) : undefined;
    if (then !== undefined && then.length < changes.length) changes = then;
  }
  return now.filter((column) => !changes.includes(column));
}

/** Whether the row equals an earlier version of a deleted record. */
export async function matchesDeleted(
  reach: Keys,
  name: KeyName,
  columns: readonly Column[],
  cells: readonly Cell[],
): Promise<boolean> {
  const history = await reach.history(name);
  const versions = history.siblings.some(isUndo) ? [] : history.versions;
  return versions.some(({ value }) => {
    const earlier = value && encodeValue(value);
    return earlier?.encoding === 'utf8' && matchesRecord(earlier.value, columns, cells);
  });
}

/** Omits the versions that the undo of an import has replaced, so that the file can be imported again. */
function withoutUndone({ siblings, versions }: HistoryOutcome): readonly ReadSibling[] {
  return versions.filter((_, at) => !(at === 0 ? siblings : versions.slice(at - 1, at)).some(isUndo));
}

function isUndo(version: ReadSibling): boolean {
  return writeKind(version) === 'sheetUndo';
}
