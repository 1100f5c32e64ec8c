/** Proposes the kind of a new column from its cells. */
import { CHOICES_MAX, NAME_CHARS_MAX } from '../../../data/columns/validation.ts';
import type { ColumnSpec, DeclaredKind } from '../../../contract/index.ts';
import { decimalMarkOf, LEADING_ZERO } from '../../../shared/fields/amounts.ts';
import { CalendarDate, cellToText, type Cell } from '../../../shared/fields/cell.ts';
import { currencyOf, decimalsOf, isSignOf, signIn } from '../../../shared/fields/currencies.ts';
import { isColumnKind } from '../../../shared/fields/kinds.ts';
import { choicesNamed } from '../../../shared/fields/kinds/choice.ts';
import { readAmount, type DecimalMark } from '../../../shared/merge/amounts.ts';
import type { AmountFormat } from '../sheet.ts';
import type { Column } from '../table.ts';
import { currentCellChoices } from './declared-cells.ts';

export type Proposal = Omit<ColumnSpec, 'field' | 'label'>;

/** A column of amounts in a text file. */
export interface Amounts extends AmountFormat {
  readonly decimalMark: DecimalMark;
  /** Each cell is only digits and a decimal mark, so the number loses nothing. */
  readonly isPlain: boolean;
}

const PLAIN_DECIMAL = /^-?(?:0|[1-9]\d*)[.,]\d+$/;
export const PLAIN_NUMBER = /^-?(?:0|[1-9]\d*)(?:[.,]\d+)?$/;
const PADDED = /,\d+0$/;
/** Beside `2,5`, this may be a thousand in a file with mixed notations. */
const PADDED_OR_THOUSANDS = /^-?[1-9]\d*,\d\d0$/;
const DECIMALS_MAX = 15;
/** A column with more distinct texts is not proposed as a choice. */
const PROPOSED_CHOICES_MAX = 12;
const CHOICE_CHARS_MAX = 40;
/** On average, each choice occurs at least this often. */
const REPEATS_MIN = 2.5;

/**
 * Returns `undefined` unless every cell is an exact amount in one notation and in at most one currency. A single cell
 * such as `1.10` is too little to tell a price from a version.
 * @param isUsual Whether other columns have amounts in a notation. A single cell in that notation is an amount too.
 * @param chosen The currency that the user has chosen for a symbol with several meanings, or `''` for none.
 */
export function amountsIn(
  cells: readonly Cell[],
  isUsual?: (amounts: Amounts) => boolean,
  chosen = '',
): Amounts | undefined {
  const first = cellToText(cells[0]).trim();
  // Most columns of text end here, before all their cells are collected.
  if (cells.length === 0 || (readAmount(first, '.') ?? readAmount(first, ',')) === undefined) return undefined;
  const texts = [...new Set(cells.map((cell) => cellToText(cell).trim()))];
  const decimalMark = markOf(texts, chosen);
  if (decimalMark === undefined) return undefined;
  let decimals = 0;
  const currencies = new Set<string | undefined>();
  for (const sign of new Set(texts.flatMap((text) => signIn(text) ?? [])))
    currencies.add(isSignOf(sign, chosen) ? chosen : currencyOf(sign));
  for (const text of texts) {
    const amount = readAmount(text, decimalMark);
    if (amount?.isExact !== true || Object.is(amount.value, -0) || /%|\de/i.test(text.replace(/[A-Z]{3}/, '')))
      return undefined;
    decimals = Math.max(decimals, amount.decimals);
  }
  const [currency] = currencies;
  if (currencies.size > 1 || currencies.has(undefined) || decimals > DECIMALS_MAX) return undefined;
  const isPlain = arePlainAmounts(texts);
  const amounts: Amounts = {
    decimalMark,
    isPlain,
    ...(decimals > 0 && { decimals }),
    ...(currency !== undefined && { currency }),
  };
  return cells.length > 1 || isAmountAlone(first, amounts, isUsual) ? amounts : undefined;
}

function markOf(texts: readonly string[], currency: string): DecimalMark | undefined {
  return decimalMarkOf(texts, currency) ?? (arePaddedPrices(texts) ? ',' : undefined);
}

function isAmountAlone(text: string, amounts: Amounts, isUsual?: (amounts: Amounts) => boolean): boolean {
  const isNegative = text.startsWith('-') && PLAIN_DECIMAL.test(text);
  return amounts.currency !== undefined || isNegative || isUsual?.(amounts) === true;
}

/**
 * Whether the texts are amounts with a decimal comma, some of them padded: `1,50`, `2,5`, `12`. With a point, they may
 * be versions or section numbers. Two texts with the same value, as `1,1` and `1,10` have, may be lists.
 */
export function arePaddedPrices(texts: readonly string[]): boolean {
  if (!texts.some((text) => PADDED.test(text))) return false;
  if (texts.some((text) => LEADING_ZERO.test(text) || PADDED_OR_THOUSANDS.test(text))) return false;
  const values = new Set(texts.map((text) => readAmount(text, ',')?.value));
  return !values.has(undefined) && values.size === new Set(texts).size;
}

/** One repeated value, such as `1.10`, may be a version, but `0.00` and `-4.50` are amounts. */
function arePlainAmounts(texts: readonly string[]): boolean {
  if (texts.length > 1 && texts.every((text) => PLAIN_NUMBER.test(text)) && arePaddedPrices(texts)) return true;
  return texts.every((text) => PLAIN_DECIMAL.test(text) && (texts.length > 1 || /^-|[.,]0{2,}$/.test(text)));
}

/** @param cells The filled cells. */
export function proposeKind(column: Column, cells: readonly Cell[], format: AmountFormat | undefined): Proposal {
  const { kind, isEitherDate } = column;
  if (kind === 'number') return numberProposal(format?.currency === undefined ? 'number' : 'money', format);
  const choices = kind === 'text' && isEitherDate !== true ? repeatedWords(cells) : undefined;
  return choices === undefined ? { kind } : { kind: 'choice', choices };
}

/** Marks a kind that nobody chose. Other kinds rest on more than the cells' spelling, such as a currency. */
export function asInferred(proposal: Proposal): Proposal {
  const { kind } = proposal;
  return isColumnKind(kind) || kind === 'choice' ? { ...proposal, inferredKind: kind } : proposal;
}

export function numberProposal(kind: DeclaredKind, { currency, decimals }: AmountFormat = {}): Proposal {
  const isMoney = kind === 'money' && currency !== undefined;
  const isUsual = isMoney && decimals === decimalsOf(currency);
  return { kind, ...(isMoney && { currency }), ...(decimals !== undefined && !isUsual && { decimals }) };
}

/** Appends the values that can be choices, as far as there is room. */
export function withChoices(choices: readonly string[], values: Iterable<string>): readonly string[] {
  const all = new Set(choices);
  for (const value of values) if (all.size < CHOICES_MAX && value.length <= NAME_CHARS_MAX) all.add(value);
  return [...all];
}

/** Like `withChoices`, but skips the values that name a declared choice. New ones such as `mW` and `MW` stay two. */
export function withDistinctChoices(spec: ColumnSpec, cells: readonly Cell[]): readonly string[] {
  const added = [...new Set(cells)]
    .flatMap((cell) => currentCellChoices(spec, cell))
    .filter((name) => choicesNamed(spec, name).length === 0);
  return withChoices(
    spec.choices ?? [],
    added.map((name) => name.trim()),
  );
}

export function repeatedWords(cells: readonly Cell[]): readonly string[] | undefined {
  const values = new Set<string>();
  for (const cell of cells) {
    if (cell instanceof CalendarDate || values.add(cellToText(cell)).size > PROPOSED_CHOICES_MAX) return undefined;
  }
  const isWord = (value: string): boolean =>
    value.length <= CHOICE_CHARS_MAX && value === value.trim() && /\p{L}/u.test(value) && !value.includes('\n');
  const choices = [...values];
  return choices.length > 1 && cells.length >= REPEATS_MIN * choices.length && choices.every(isWord)
    ? choices
    : undefined;
}
