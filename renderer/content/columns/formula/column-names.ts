/** Translates between a stored formula, which names fields, and the editor's text, which names labels. */
import { bracketName } from '../../../../main/shared/formula/bracket-name.ts';
import type { ColumnSpec } from '../../../../main/contract/index.ts';
import type { Span } from '../../../../main/shared/span.ts';
import { rollupAt, withTables } from '../../../../main/shared/formula/table-names.ts';
import { booleanNamed, isSymbol, quoteName, tokenize, type Token } from '../../../../main/shared/formula/tokens.ts';
import { columnsNamed, columnsShownAs, nameOfColumn } from '../../../../main/shared/meaning/columns.ts';

type Columns = readonly ColumnSpec[];

export interface Scope {
  readonly columns: Columns;
  /** The columns of a linked folder. */
  columnsOf(bucket: string): Columns | undefined;
  /** The shown names of the team's tables, by bucket. */
  readonly tables?: ReadonlyMap<string, string>;
}

/** A token that names a column. */
export interface Reference {
  readonly token: Token;
  /** The link columns before the name, as in `Supplier.Phone`. */
  readonly links: readonly Reference[];
  /** The columns among which the name is looked up. */
  readonly among: Columns;
  readonly column: ColumnSpec | undefined;
  /** The name is the link column in `Stock[Supplier]`, so the columns of its own table follow. */
  readonly isIncoming: boolean;
}

export function toShownFormula(formula: string, scope: Scope): string {
  const text = renamed(formula, referencesIn(formula, scope, columnsNamed, String), nameOfColumn);
  return withTables(text, (bucket) => shownTable(bucket, scope));
}

/** A table that no longer exists is marked if another one has taken its name. */
export function shownTable(bucket: string, scope: Scope): string {
  return scope.tables?.get(bucket) ?? (storedTable(bucket, scope) === bucket ? bucket : `/${bucket}`);
}

function storedTable(name: string, scope: Scope): string {
  const tables = [...(scope.tables ?? [])];
  const found =
    tables.find(([, shown]) => shown === name) ??
    tables.find(([, shown]) => shown.toLowerCase() === name.toLowerCase());
  return found?.[0] ?? name.replace(/^\//, '');
}

/** Drops the leading `=`, and keeps everything but the names as it was typed. */
export function toStoredFormula(text: string, scope: Scope): string {
  const formula = renamed(text, shownReferences(text, scope), ({ field }) => field);
  return withTables(formula, (name) => storedTable(name, scope))
    .replace(/^\s*=/, '')
    .trim();
}

export function shownReferences(text: string, scope: Scope): readonly Reference[] {
  return referencesIn(text, scope, columnsShownAs, (name) => storedTable(name, scope));
}

/** The place in the editor's text of a place in the stored formula. Both have the same tokens. */
export function shownSpan({ from }: Span, formula: string, text: string): Span {
  const index = tokenize(formula).findIndex(({ to }) => to > from);
  return tokenize(text)[index] ?? { from: text.length, to: text.length };
}

/** The columns that can follow a reference and a dot. */
export function linkedColumns({ column, among, isIncoming }: Reference, scope: Scope): Columns {
  if (isIncoming) return among;
  return (column?.kind === 'link' && column.folder !== undefined ? scope.columnsOf(column.folder) : undefined) ?? [];
}

function referencesIn(
  text: string,
  scope: Scope,
  find: typeof columnsNamed,
  bucketOf: (table: string) => string,
): readonly Reference[] {
  const tokens = tokenize(text);
  const references: Reference[] = [];
  for (const [at, token] of tokens.entries()) {
    if (rollupAt(tokens, at) !== undefined) continue;
    const last = references.at(-1);
    const link = isSymbol(tokens[at - 1], '.') && last?.token === tokens[at - 2] ? last : undefined;
    const isKeyword = isSymbol(tokens[at + 1], '(') || (link === undefined && booleanNamed(token.text) !== undefined);
    if (token.kind !== 'column' && (token.kind !== 'word' || isKeyword)) continue;
    const table = rollupAt(tokens, at - 1) && tokens[at - 1];
    const first = table === undefined ? scope.columns : (scope.columnsOf(bucketOf(table.text)) ?? []);
    const among = link === undefined ? first : linkedColumns(link, scope);
    const column = token.isOpen ? undefined : find(token.text, among)[0];
    references.push({
      token,
      among,
      column,
      isIncoming: table !== undefined,
      links: link === undefined ? [] : [...link.links, link],
    });
  }
  return references;
}

function renamed(text: string, references: readonly Reference[], nameOf: typeof nameOfColumn): string {
  return references.reduceRight((result, { token, column, among }) => {
    if (column === undefined) return result;
    // Brackets stay, because a bare name could join the token next to it.
    const name = (token.kind === 'column' ? bracketName : quoteName)(nameOf(column, among));
    return result.slice(0, token.from) + name + result.slice(token.to);
  }, text);
}
