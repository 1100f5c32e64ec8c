/** The columns and functions that fit at the caret of a formula. */
import type { ColumnSpec } from '../../../../main/contract/index.ts';
import type { Span } from '../../../../main/shared/span.ts';
import {
  FUNCTION_NAMES,
  functionName,
  functionNamed,
  signatureOf,
  type FunctionName,
} from '../../../../main/shared/formula/functions/all.ts';
import type { RollupName } from '../../../../main/shared/formula/table-names.ts';
import { bracketName } from '../../../../main/shared/formula/bracket-name.ts';
import { isSymbol, quoteName, tokenize, type Token } from '../../../../main/shared/formula/tokens.ts';
import { columnsShownAs, nameOfColumn } from '../../../../main/shared/meaning/columns.ts';
import { linkedColumns, shownReferences, type Reference, type Scope } from './column-names.ts';

export interface Suggestion {
  /** The name that typed text is matched with. */
  readonly name: string;
  readonly insert: string;
  readonly column?: ColumnSpec;
  readonly function?: FunctionName;
  /** Set for a ready formula over linking rows. */
  readonly rollup?: RollupName;
}

export interface Completion {
  /** The text that a suggestion replaces. */
  readonly span: Span;
  readonly suggestions: readonly Suggestion[];
  /** The user is in the middle of a name, so Enter takes the first suggestion. */
  readonly isUnfinished: boolean;
}

export interface CompletionScope extends Scope {
  /** The formula's own column, which is offered only in linked records. */
  readonly field: string;
  readonly rollups?: readonly Suggestion[];
  /** The fields of the sample record, or of the record that these links lead to from it. */
  fieldsAt(links: readonly Reference[]): readonly string[];
}

export function complete(text: string, caret: number, scope: CompletionScope): Completion {
  // The name of a ready formula may contain any character, so it is matched with the whole text.
  const begun = (scope.rollups ?? []).filter(({ name }) => name.toLowerCase().startsWith(text.toLowerCase()));
  return text.trim().includes(' ') && begun.length > 0
    ? { span: { from: 0, to: text.length }, suggestions: begun, isUnfinished: true }
    : completeToken(text, caret, scope);
}

function completeToken(text: string, caret: number, scope: CompletionScope): Completion {
  const tokens = tokenize(text);
  const typed = tokens.find((token) => isBeingTyped(token, caret));
  const dot = tokens.findLastIndex(({ to }) => to <= (typed?.from ?? caret));
  const link = isSymbol(tokens[dot], '.')
    ? shownReferences(text, scope).find(({ token }) => token.from === tokens[dot - 1]?.from)
    : undefined;
  const all = link === undefined ? firstNames(text, typed, scope) : columnsAfter(link, scope);
  if (typed === undefined)
    return { span: { from: caret, to: caret }, suggestions: all, isUnfinished: link !== undefined };

  const isBracketed = typed.kind === 'column';
  const from = isBracketed ? typed.from : startOfWords(text, tokens, typed, all);
  const prefix = text.slice(isBracketed ? from + 1 : from, caret).toLowerCase();
  const suggestions = matching(all, prefix);
  const isWhole = suggestions.some(({ insert }) => insert.toLowerCase() === text.slice(from, typed.to).toLowerCase());
  const isCalled = isSymbol(tokens[tokens.indexOf(typed) + 1], '(');
  return {
    // A bracket that is not closed yet takes in the rest of the formula, up to the end of another name.
    span: { from, to: isBracketed && (typed.isOpen || typed.text.includes('[')) ? caret : typed.to },
    suggestions: isCalled ? suggestions.map((one) => (one.function ? { ...one, insert: one.name } : one)) : suggestions,
    isUnfinished: !isWhole && !(isCalled && functionName(typed.text) !== undefined),
  };
}

/** The function between whose parentheses the caret is. */
export function enclosingFunction(text: string, caret: number): FunctionName | undefined {
  const tokens = tokenize(text).filter(({ to }) => to <= caret);
  const open: (FunctionName | undefined)[] = [];
  for (const [at, token] of tokens.entries()) {
    const before = tokens[at - 1];
    if (isSymbol(token, '(')) open.push(before?.kind === 'word' ? functionName(before.text) : undefined);
    else if (isSymbol(token, ')')) open.pop();
  }
  return open.findLast((name) => name !== undefined);
}

/** The text that the list shows. */
export function captionOf(suggestion: Suggestion): string {
  return suggestion.function === undefined ? suggestion.name : signatureOf(suggestion.function);
}

function isBeingTyped({ kind, from, to, isOpen }: Token, caret: number): boolean {
  if (caret <= from || caret > to) return false;
  return kind === 'word' || (kind === 'column' && (isOpen || caret < to));
}

/** A label of several words may be typed without its bracket, as in `In st`. */
function startOfWords(text: string, tokens: readonly Token[], last: Token, all: readonly Suggestion[]): number {
  const before = tokens.slice(0, tokens.indexOf(last));
  const words = before.slice(before.findLastIndex(({ kind }) => kind !== 'word') + 1);
  const begins = ({ from }: Token): boolean =>
    all.some(({ name }) => name.toLowerCase().startsWith(text.slice(from, last.to).toLowerCase()));
  return (words.find(begins) ?? last).from;
}

/** Names that begin with the prefix come first, then those with a later word that does. */
function matching(all: readonly Suggestion[], prefix: string): readonly Suggestion[] {
  const first = all.filter(({ name }) => name.toLowerCase().startsWith(prefix));
  return [...first, ...all.filter((one) => !first.includes(one) && one.name.toLowerCase().includes(` ${prefix}`))];
}

/** An empty formula offers counts and sums first, because nobody could guess how to write them. */
function firstNames(text: string, typed: Token | undefined, scope: CompletionScope): readonly Suggestion[] {
  const { rollups = [] } = scope;
  const columns = columnsAfter(undefined, scope);
  if (typed?.kind === 'column') {
    const reference = shownReferences(text, scope).find(({ token }) => token.from === typed.from);
    if (reference?.isIncoming !== true) return columns;
    return columnsAfter(reference, scope)
      .filter(({ column }) => column?.kind === 'link')
      .map((one) => ({ ...one, insert: bracketName(one.name) }));
  }
  if (typed !== undefined) return [...columns, ...functions(), ...rollups];
  const first = text.trim() === '' ? rollups.filter(({ rollup }) => rollup === 'SUM' || rollup === 'COUNT') : [];
  return [...new Set([...first, ...columns, ...rollups, ...functions()])];
}

function columnsAfter(link: Reference | undefined, scope: CompletionScope): readonly Suggestion[] {
  const among = link === undefined ? scope.columns : linkedColumns(link, scope);
  const declared = among
    .filter(({ field, deleted }) => deleted !== true && (link !== undefined || field !== scope.field))
    .map((column) => ({ name: nameOfColumn(column, among), column }));
  const undeclared = scope
    .fieldsAt(link === undefined ? [] : [...link.links, link])
    .filter((name) => columnsShownAs(name, among).length === 0)
    .map((name) => ({ name }));
  return [...declared, ...undeclared].map((one) => ({ ...one, insert: quoteName(one.name) }));
}

function functions(): readonly Suggestion[] {
  return FUNCTION_NAMES.toSorted().map((name) => ({
    name,
    function: name,
    insert: functionNamed(name).parameters === '' ? `${name}()` : `${name}(`,
  }));
}
