/** Finds the texts that a formula compares with a column. Only these can name one of its choices. */
import type { ColumnSpec } from '../../contract/data/tables.ts';
import { hasChoices, type Renames } from '../columns/choices.ts';
import { functionName } from './functions/all.ts';
import { isSymbol, type Token } from './tokens.ts';

export interface ComparedText {
  readonly text: string;
  /** The link columns that lead to the column, and then its own name. */
  readonly path: readonly string[];
  /** `SEARCH` or `FIND` seeks the text in the column. */
  readonly isSought: boolean;
}

export function comparedTextAt(tokens: readonly Token[], at: number): ComparedText | undefined {
  const token = tokens[at];
  if (token?.kind !== 'text' || token.isOpen) return undefined;
  const compared = comparedPath(tokens, at);
  const path = compared ?? searchedPath(tokens, at);
  return path && { text: token.text, path, isSought: compared === undefined };
}

/** The new name of the choice that the text names in any letter case, or `undefined` if it names no renamed choice. */
export function renamedText(
  { text, isSought }: ComparedText,
  column: ColumnSpec,
  renames: Renames,
): string | undefined {
  if (!hasChoices(column) || (isSought && column.kind !== 'choices')) return undefined;
  const names = [...(column.choices ?? []), ...renames.keys()];
  const meant = names.includes(text) ? text : names.find((name) => name.toLowerCase() === text.toLowerCase());
  return meant === undefined ? undefined : renames.get(meant);
}

/** The column in `column = "text"` or `"text" <> column`, given the position of the text. */
function comparedPath(tokens: readonly Token[], at: number): string[] | undefined {
  const side = isBoundary(tokens[at - 1]) ? 1 : -1;
  const isCompared = ['=', '<>'].some((symbol) => isSymbol(tokens[at + side], symbol));
  return isCompared && isBoundary(tokens[at - side]) ? pathAt(tokens, at + 2 * side, side) : undefined;
}

/** The column in `SEARCH("text", column)`, which is how a formula tests for one of several choices. */
function searchedPath(tokens: readonly Token[], at: number): string[] | undefined {
  const name = isSymbol(tokens[at - 1], '(') ? functionName(tokens[at - 2]?.text ?? '') : undefined;
  return (name === 'SEARCH' || name === 'FIND') && isBoundary(tokens[at + 1]) ? pathAt(tokens, at + 2, 1) : undefined;
}

/** Reads names that are joined by dots and form a whole operand, forwards or backwards. */
function pathAt(tokens: readonly Token[], start: number, step: 1 | -1): string[] | undefined {
  const names: string[] = [];
  let at = start - step;
  do {
    const token = tokens[at + step];
    if (token?.kind !== 'word' && token?.kind !== 'column') return undefined;
    names.push(token.text);
    at += 2 * step;
  } while (isSymbol(tokens[at], '.'));
  const isCall = step === 1 && isSymbol(tokens[at], '(');
  if (isCall || !isBoundary(tokens[at])) return undefined;
  return step === 1 ? names : names.reverse();
}

function isBoundary(token: Token | undefined): boolean {
  return token === undefined || ['(', ')', ',', ';'].some((symbol) => isSymbol(token, symbol));
}
