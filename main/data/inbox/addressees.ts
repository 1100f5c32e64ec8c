/** Finds the people whom a value assigns or mentions. */
import * as v from 'valibot';
import type { ReadSibling } from '../../../p2p/index.ts';
import type { ColumnSpec, Person } from '../../contract/index.ts';
import { parseJsonOrNull } from '../../base/formats/parse.ts';
import { hashOfParts } from '../../base/formats/versions.ts';
import { languageOf } from '../../shared/content-type.ts';
import { isProse } from '../../shared/merge/auto-merge.ts';
import { bodyFieldOf } from '../../shared/merge/body-field.ts';
import { splitMentions } from '../../shared/people/mentions.ts';
import { nameResolver } from '../../shared/people/names.ts';
import type { NoticeCause } from '../comments/notice-format.ts';

export type Content = Pick<ReadSibling, 'value' | 'contentType'>;

export interface Addressees {
  /** The filled cells of person columns. `to` is a person's current name, or else the cell's text. */
  readonly cells: readonly { readonly field: string; readonly to: string }[];
  /** The line of each mention, by the person's current name. */
  readonly mentions: ReadonlyMap<string, readonly string[]>;
}

const ROW = v.record(v.string(), v.unknown());
const FENCED_CODE = /^ {0,3}(```|~~~)[^]*?(?:^ {0,3}\1|(?![^]))/gm;
const INLINE_CODE = /`[^`]+`/g;
const DECODER = new TextDecoder();

export function parseJsonRow({ value, contentType }: Content): Readonly<Record<string, unknown>> | null {
  return languageOf(contentType) === 'json' ? parseJsonOrNull(ROW, DECODER.decode(value)) : null;
}

/** Whether any field of a row holds a person's name. */
export function namesPerson(content: Content, people: readonly Pick<Person, 'name' | 'aliases'>[]): boolean {
  const resolve = nameResolver(people);
  const texts = Object.values(parseJsonRow(content) ?? {})
    .flat()
    .filter((cell) => typeof cell === 'string');
  return texts.map((text) => resolve(text)).some((text) => people.some(({ name }) => name === text));
}

export function addresseesOf(
  content: Content,
  columns: readonly ColumnSpec[],
  people: readonly Pick<Person, 'name' | 'aliases'>[],
): Addressees {
  const resolve = nameResolver(people);
  const row = parseJsonRow(content);
  const cells = columns
    .filter(({ kind }) => kind === 'person')
    .flatMap(({ field }) =>
      [row?.[field]]
        .flat()
        .flatMap((name) => (typeof name === 'string' && name !== '' ? { field, to: resolve(name) } : [])),
    );
  const text = isProse(content.contentType) ? DECODER.decode(content.value) : row?.[bodyFieldOf(columns)];
  const lines = typeof text === 'string' ? text.replaceAll(FENCED_CODE, '').split('\n') : [];
  const names = people.flatMap(({ name, aliases }) => [name, ...aliases]);
  const mentions = new Map<string, string[]>();
  for (const line of lines.filter((one) => one.includes('@')))
    for (const { name } of splitMentions(line.replaceAll(INLINE_CODE, ' '), names)) {
      if (name === undefined) continue;
      mentions.getOrInsert(resolve(name), []).push(line.trim());
    }
  return { cells, mentions };
}

/** The assignments and mentions that a write adds to a key's siblings. Editing a mention's line adds none. */
export function addedCauses(now: Addressees, siblings: readonly Addressees[]): readonly NoticeCause[] {
  const assigned = now.cells
    .filter(({ field, to }) => !siblings.some(({ cells }) => cells.some((one) => one.field === field && one.to === to)))
    .map((cell): NoticeCause => ({ reason: 'assigned', ...cell }));
  const mentioned = [...now.mentions].flatMap(([to, lines]): NoticeCause[] => {
    const old = siblings.flatMap(({ mentions }) => mentions.get(to) ?? []);
    if (lines.length <= old.length) return [];
    const known = new Set(old);
    const position = lines.findLastIndex((line) => !known.has(line));
    return [{ reason: 'mentioned', to, line: hashOfParts(lines.at(position)), position, count: lines.length }];
  });
  return [...assigned, ...mentioned];
}

/**
 * Whether a write only puts back what an earlier one removed, as an undo or a cut and paste does.
 * @param earlier The record's earlier versions, newest first.
 */
export function isPutBack(cause: NoticeCause, earlier: readonly Addressees[]): boolean {
  if (cause.reason === 'assigned') {
    const filled = earlier.map(({ cells }) => cells.filter(({ field }) => field === cause.field));
    return filled.find(({ length }) => length > 0)?.some(({ to }) => to === cause.to) ?? false;
  }
  if (cause.reason !== 'mentioned') return false;
  const lines = earlier.map(({ mentions }) => mentions.get(cause.to) ?? []).find(({ length }) => length >= cause.count);
  return [...new Set(lines)].some((line) => hashOfParts(line) === cause.line);
}
