/** Display names for versions. Apart from "(you)", they are the same on every device, so people can refer to them. */
import { writerNames } from '../../../client/writer-lists.ts';
import type { Column } from './siblings.ts';
import { t } from '../messages.ts';

const LETTERS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ';

/** One name per column. Versions of one author get letters, oldest first; numbers are the shortcut keys. */
export function columnNames(columns: readonly Column[], selfId: string): readonly string[] {
  const shared = authorNames(columns, '');
  const ages = columns.map(({ authors: [{ at, dot }] }) => `${at} ${dot}`);
  return authorNames(columns, selfId).map((name, index) => {
    const namesakes = ages.filter((_, other) => shared[other] === shared[index]).sort();
    if (namesakes.length === 1) return name;
    return t('letteredVersion', { name, letter: letterOf(namesakes.indexOf(ages[index] ?? '')) });
  });
}

/** One name per column, without letters: versions from the same device get the same name. */
export function authorNames(columns: readonly Column[], selfId: string): readonly string[] {
  const names = writerNames(columns.flatMap(({ authors }) => authors));
  const nameOf = (memberId: string): string => {
    const name = names.get(memberId) ?? '';
    return memberId === selfId ? t('nameOfYou', { name }) : name;
  };
  return columns.map(({ authors }) => joinNames([...new Set(authors.map(({ memberId }) => memberId))].map(nameOf)));
}

/** Formats as "Ada", "Ada and Bo" or "Ada and 2 more". */
export function joinNames([first = '', second, ...rest]: readonly string[]): string {
  if (rest.length > 0) return t('nameAndMore', { name: first, count: rest.length + 1 });
  return second === undefined ? first : t('twoNames', { first, second });
}

export function isOwn({ authors }: Column, selfId: string): boolean {
  return authors.some(({ memberId }) => memberId === selfId);
}

/** A to Z, then AA. */
function letterOf(index: number): string {
  const before = index < LETTERS.length ? '' : letterOf(Math.floor(index / LETTERS.length) - 1);
  return before + LETTERS.charAt(index % LETTERS.length);
}
