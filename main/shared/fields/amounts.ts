/**
 * Amounts that stand in records as texts, because people's spreadsheets spell them so: `1.516,17 €`,
 * `99.50`. They stay as they are written, and are sorted, filtered and added up by their value.
 */
import { decimalMarkIn, readAmount, type DecimalMark } from '../merge/amounts.ts';

/** Of a code, not of an amount. */
const LEADING_ZERO = /^0\d/;
const SYMBOL = /[€$£¥]/;
const CODE = /[A-Z]{3}/;
/** Money has fewer, but for a few currencies such as the dinar of Kuwait. */
const THOUSAND_DIGITS = 3;

/**
 * The mark before the decimals, if these texts are amounts. All have as many decimals then: `1.9` and
 * `1.10` are versions or sections. Without decimals they are amounts if all are money.
 * @returns `undefined` where some text is no amount.
 */
export function decimalMarkOf(texts: readonly string[]): DecimalMark | undefined {
  const isWhole = (mark: DecimalMark): boolean =>
    texts.every((text) => isMoney(text) && readAmount(text, mark)?.decimals === 0);
  const mark = decimalMarkIn(texts) ?? (['.', ','] as const).find(isWhole);
  if (mark === undefined) return undefined;
  const decimals = new Set<number>();
  for (const text of texts) {
    const amount = LEADING_ZERO.test(text) ? undefined : readAmount(text, mark);
    if (amount === undefined) return undefined;
    if (amount.decimals > 0) decimals.add(amount.decimals);
  }
  return decimals.size === 1 || (decimals.size === 0 && isWhole(mark)) ? mark : undefined;
}

/**
 * A text that makes sense with the other mark alone has that one: somebody typed it as on another keyboard.
 * @param decimalMark Of a column whose texts are amounts. @returns `undefined` for what is no number.
 */
export function amountOf(value: unknown, decimalMark: DecimalMark | undefined): number | undefined {
  if (typeof value === 'number') return value;
  if (typeof value !== 'string' || decimalMark === undefined) return undefined;
  const amount = readAmount(value, decimalMark);
  const isOther = amount === undefined || (amount.decimals === THOUSAND_DIGITS && isMoney(value));
  return ((isOther ? readAmount(value, decimalMark === '.' ? ',' : '.') : undefined) ?? amount)?.shown;
}

/** So `1.500 €` is 1500, whatever mark others have. */
function isMoney(text: string): boolean {
  const [code] = CODE.exec(text) ?? [];
  return code === undefined ? SYMBOL.test(text) : isCurrency(code);
}

const currencies = new Map<string, boolean>();

/** `KWH` is none, and `1.500 KWD` may have three decimals. */
function isCurrency(code: string): boolean {
  const known = currencies.get(code);
  if (known !== undefined) return known;
  const { maximumFractionDigits = 0 } = new Intl.NumberFormat('en', {
    style: 'currency',
    currency: code,
  }).resolvedOptions();
  const isOne = Intl.supportedValuesOf('currency').includes(code) && maximumFractionDigits < THOUSAND_DIGITS;
  currencies.set(code, isOne);
  return isOne;
}
