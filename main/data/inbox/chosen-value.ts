/** Reads from a record's history which value a merge chose over a person's. Notices store no values. */
import { asLastChanged, covers, type HistoryOutcome, type ReadSibling } from '../../../p2p/index.ts';
import { isByMember } from '../../../p2p/write-id.ts';
import { isJsonType } from '../../shared/type-essence.ts';
import { dotOf, isLive } from '../../base/formats/versions.ts';
import type { ColumnSpec, MergeChoice } from '../../contract/index.ts';
import { hasTrait, splitCell } from '../../shared/fields/column-types.ts';
import { bodyFieldOf } from '../../shared/merge/body-field.ts';
import { childrenOf, type ValuePath } from '../../shared/merge/change-places.ts';
import { isArray, isObject, type Json } from '../../shared/merge/json-value.ts';
import { listParents } from '../reads/parents.ts';
import { lostChanges, parseContent } from './lost-changes.ts';
import { authorshipOf } from './overruled.ts';

/** Returns `undefined` unless the history proves the choice, and both values can be shown in a sentence. */
export function findChoice(
  history: Pick<HistoryOutcome, 'siblings' | 'versions'>,
  cause: { readonly dot?: string; readonly sibling: string },
  columns: readonly ColumnSpec[],
): MergeChoice | undefined {
  const [own, mine] = [cause.dot, cause.sibling].map((dot) => history.versions.find((one) => one.dot === dot));
  if (own === undefined || mine === undefined || !isJsonType(mine.contentType)) return undefined;
  const { current, versions } = listParents(history);
  const all = [...current, ...versions];
  const [result, rival] = all.filter(({ parents }) => parents.length > 1 && parents.includes(mine.dot));
  if (!result || rival || result.skipsVersions || !isLive(result) || isByMember(result)) return undefined;
  const sides = versions.filter(({ dot }) => result.parents.includes(dot));
  const base = versions.find(({ dot }) => sides.every(({ past }) => covers(past, dotOf(dot))));
  const others = sides.filter(({ dot }) => dot !== mine.dot);
  const authorship = authorshipOf(sides, all, columns);
  const isOwn = (version: ReadSibling): boolean => version.writtenBy === asLastChanged(own).writtenBy;
  const [chosen, yours] = [result, mine].map((one) => parseContent(one, columns));
  for (const place of lostChanges({ base, mine, others, result }, columns)) {
    const choice = choiceAt(place.path, chosen, yours, columns);
    const sources = choice && authorship.sourcesOf(asLastChanged(mine), [place]);
    if (sources?.some(({ version, isAuthor }) => isAuthor && isOwn(version))) return choice;
  }
  return undefined;
}

function choiceAt(
  path: ValuePath,
  result: Json | undefined,
  mine: Json | undefined,
  columns: readonly ColumnSpec[],
): MergeChoice | undefined {
  const [chosen = null, yours = null] = [result, mine].map((root) =>
    path.reduce((value, name) => childrenOf(value)?.get(name), root),
  );
  const [field] = path;
  const column = columns.find((one) => one.field === field);
  const isPlain = (value: Json): boolean =>
    isArray(value) ? column !== undefined && splitCell(column, value) !== undefined : !isObject(value);
  if (field === undefined || field === bodyFieldOf(columns) || !isPlain(chosen) || !isPlain(yours)) return undefined;
  const isItemText = path.at(-1) === 'text' && path.at(-2)?.startsWith('#') === true;
  if (path.length > 1) return isItemText ? { chosen, yours } : undefined;
  if (hasTrait(column?.kind, 'reference')) return undefined;
  return { chosen, yours, label: column?.label ?? field, ...(column && { column }) };
}
