/** Translates between a stored formula, which names fields, and the editor's text, which names labels. */
import type { ColumnSpec } from '../../../../main/contract/index.ts';
import type { Span } from '../../../../main/shared/formula/formula-error.ts';
import { findColumn } from '../../../../main/shared/formula/references.ts';
import {
  booleanNamed,
  bracketName,
  isSymbol,
  quoteName,
  tokenize,
  type Token,
} from '../../../../main/shared/formula/tokens.ts';

type Columns = readonly ColumnSpec[];

export interface Scope {
  readonly columns: Columns;
  /** The columns of a linked folder. */
  columnsOf(bucket: string): Columns | undefined;
}

/** A token that names a column. */
export interface Reference {
  readonly token: Token;
  /** The link columns before the name, as in `Supplier.Phone`. */
  readonly links: readonly Reference[];
  /** The columns among which the name is looked up. */
  readonly among: Columns;
  readonly column: ColumnSpec | undefined;
}

/** A column's label, followed by its field if the label alone could mean another column. */
export function shownName(column: ColumnSpec, among: Columns): string {
  const label = column.label.toLowerCase();
  const rivals = among.filter((other) => other !== column && other.label.toLowerCase() === label);
  const isAmbiguous = rivals.some(({ deleted }) => deleted !== true || column.deleted === true);
  return isAmbiguous ? `${column.label} (${column.field})` : column.label;
}

export function toShown(formula: string, scope: Scope): string {
  return renamed(formula, referencesIn(formula, scope, findColumn), shownName);
}

/** Drops the leading `=`, and keeps everything but the names as it was typed. */
export function toStored(text: string, scope: Scope): string {
  return renamed(text, shownReferences(text, scope), ({ field }) => field)
    .replace(/^\s*=/, '')
    .trim();
}

export function shownReferences(text: string, scope: Scope): readonly Reference[] {
  return referencesIn(text, scope, findShown);
}

/** The place in the editor's text of a place in the stored formula. Both have the same tokens. */
export function shownSpan({ from }: Span, formula: string, text: string): Span {
  const index = tokenize(formula).findIndex(({ to }) => to > from);
  return tokenize(text)[index] ?? { from: text.length, to: text.length };
}

/** The columns that can follow a reference and a dot. */
export function linkedColumns({ column }: Reference, scope: Scope): Columns {
  return (column?.kind === 'link' && column.folder !== undefined ? scope.columnsOf(column.folder) : undefined) ?? [];
}

/** Labels come first here, because they are what the user sees. */
function findShown(among: Columns, name: string): ColumnSpec | undefined {
  const lower = name.toLowerCase();
  const matches = among.filter((column) => shownName(column, among).toLowerCase() === lower);
  return matches.find((column) => shownName(column, among) === name) ?? matches[0] ?? findColumn(among, name);
}

function referencesIn(text: string, scope: Scope, find: typeof findColumn): readonly Reference[] {
  const tokens = tokenize(text);
  const references: Reference[] = [];
  for (const [at, token] of tokens.entries()) {
    const last = references.at(-1);
    const link = isSymbol(tokens[at - 1], '.') && last?.token === tokens[at - 2] ? last : undefined;
    const isKeyword = isSymbol(tokens[at + 1], '(') || (link === undefined && booleanNamed(token.text) !== undefined);
    if (token.kind !== 'column' && (token.kind !== 'word' || isKeyword)) continue;
    const among = link === undefined ? scope.columns : linkedColumns(link, scope);
    const column = token.isOpen ? undefined : find(among, token.text);
    references.push({ token, among, column, links: link === undefined ? [] : [...link.links, link] });
  }
  return references;
}

function renamed(text: string, references: readonly Reference[], nameOf: typeof shownName): string {
  return references.reduceRight((result, { token, column, among }) => {
    if (column === undefined) return result;
    // Brackets stay, because a bare name could join the token next to it.
    const name = (token.kind === 'column' ? bracketName : quoteName)(nameOf(column, among));
    return result.slice(0, token.from) + name + result.slice(token.to);
  }, text);
}
