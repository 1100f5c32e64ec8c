/** Reads the links in a database's cells. Cells from HTML are first spelled as those in CSV. */
import { posix } from 'node:path';
import { percentDecode } from '../../../../shared/links/targets.ts';
import { idIn, isUrl } from './layout.ts';

interface Reference {
  readonly words: string;
  readonly target: string;
}

/** The end of `Title (path or address)`. */
const RELATION_END = /(?<=[0-9a-f]{32}(?:\.(?:md|html|csv)|\?[\w=&-]{0,100})?\))(?:, |$)/;
const PATH = /^\S+\.\w{1,8}$/;

/** Returns `undefined` unless the cell is a list of related pages, paths and addresses. */
export function referencesIn(cell: string): readonly Reference[] | undefined {
  const relations = cell.endsWith(')') ? cell.split(RELATION_END).map(relationOf) : [];
  if (relations.length > 0 && relations.every((one) => one !== undefined)) return relations;
  const targets = cell.split(', ');
  const isTarget = (target: string): boolean => PATH.test(target) || (isUrl(target) && !/\s/.test(target));
  return targets.every(isTarget) ? targets.map((target) => ({ words: '', target })) : undefined;
}

function relationOf(item: string): Reference | undefined {
  const at = ` ${item}`.lastIndexOf(' (');
  const target = item.slice(at + 1, -1);
  return at >= 0 && idIn(target) !== undefined ? { words: item.slice(0, at).trim(), target } : undefined;
}

/** Removes the differences between a value in a CSV file and the same value at the top of its row's page. */
export function comparable(value: string): string {
  const text = value.replaceAll(/\s+/g, ' ').trim().normalize('NFC');
  const references = referencesIn(text);
  if (references === undefined) return text.replaceAll(/(?<=^|→ )@| \((?:GMT|UTC)[-+:\d]*\)/g, '');
  return references
    .map(({ target }) => idIn(target) ?? (isUrl(target) ? target : posix.basename(percentDecode(target))))
    .join(', ');
}
