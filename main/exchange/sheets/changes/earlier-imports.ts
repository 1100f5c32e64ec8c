/** Reads from a record's history what imports have written, if its row has no base (`import-bases/bases.ts`). */
import type { HistoryOutcome, ReadSibling } from '../../../../p2p/index.ts';
import { isByMember, writeKind } from '../../../../p2p/write-id.ts';
import type { KeyName } from '../../../contract/index.ts';
import { type Keys, mergesAutomatically } from '../../../base/engine/keys.ts';
import { encodeValue } from '../../../base/formats/values.ts';
import { isCreation } from '../../../data/moves/index.ts';
import { type Cell, isEmpty } from '../../../shared/fields/cell.ts';
import type { Hashes } from '../../import-bases/bases.ts';
import { hashesOfTexts, storedTexts } from '../imported-row.ts';
import { fieldNamesOf, matchesRecord } from '../record-row.ts';
import type { Column } from '../table.ts';

/**
 * A base with the values of the latest imported version that an import also introduced.
 *
 * Releases up to 0.10 stored no bases in a bucket that does not merge automatically, and their imports wrote every cell
 * there. Elsewhere, an imported version may repeat an edit that the history has lost, so only a creation counts.
 */
export async function inferBase(
  ports: Keys,
  name: KeyName,
  version: ReadSibling,
  columns: readonly Column[],
): Promise<Hashes | undefined> {
  const isFirst = isCreation(name, version);
  if (!isFirst && mergesAutomatically(ports, name.bucket)) return undefined;
  const all = isFirst ? [version] : withoutUndone(await ports.history(name));
  const latest = all.findIndex(isImported);
  if (latest < 0) return undefined;
  const versions = all.slice(latest).map((one) => ({ one, stored: storedTexts(textOf(one)) }));
  const texts = new Map<Column, string>();
  for (const column of columns) {
    const text = versions[0]?.stored(column) ?? '';
    const other = versions.findIndex(({ stored }) => stored(column) !== text);
    const introducing = versions.at(other < 0 ? -1 : other - 1);
    if (introducing !== undefined && isImported(introducing.one)) texts.set(column, text);
  }
  return hashesOfTexts(texts);
}

/** Whether nobody has changed the record since its creation. A move's copy begins a key, but not a record. */
export function isFirstVersion(name: KeyName, version: ReadSibling): boolean {
  return isCreation(name, version) && !isByMember(version);
}

/**
 * The columns in which the record has never had a value. A history may have lost the value of a field that was cleared,
 * so it counts only for columns that are new to the table.
 * @param known The fields that the table had before the import.
 */
export async function findUnfilled(
  keys: Keys,
  name: KeyName,
  version: ReadSibling,
  { columns, known }: { readonly columns: readonly Column[]; readonly known: ReadonlySet<string> },
): Promise<readonly Column[]> {
  const isFirst = isFirstVersion(name, version);
  const candidates = columns.filter((column) => isFirst || !fieldNamesOf(column).some((field) => known.has(field)));
  const emptyIn = (some: readonly Column[], one: ReadSibling): readonly Column[] => {
    const stored = some.length === 0 ? undefined : storedTexts(textOf(one));
    return some.filter((column) => isEmpty(stored?.(column)));
  };
  const empty = emptyIn(candidates, version);
  return isFirst || empty.length === 0 ? empty : (await keys.history(name)).versions.reduce(emptyIn, empty);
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
  return versions.some((version) => matchesRecord(textOf(version) ?? '', columns, cells));
}

/** `undefined` for a deletion or a binary value. */
export function textOf(version: ReadSibling | undefined): string | undefined {
  const encoded = version?.value && encodeValue(version.value);
  return encoded?.encoding === 'utf8' ? encoded.value : undefined;
}

/** All versions, newest first, except for the undos of imports and the imports that they have reverted. */
function withoutUndone({ siblings, versions }: HistoryOutcome): readonly ReadSibling[] {
  let undos = 0;
  return [...siblings, ...versions].filter((version) => {
    if (isUndo(version)) undos += 1;
    else if (undos > 0 && isImported(version)) undos -= 1;
    else return true;
    return false;
  });
}

function isImported(version: ReadSibling): boolean {
  return writeKind(version) === 'sheetRow';
}

function isUndo(version: ReadSibling): boolean {
  return writeKind(version) === 'sheetUndo';
}
