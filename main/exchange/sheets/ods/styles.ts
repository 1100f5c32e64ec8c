/** The number formats of cell styles, and the styles that hide a sheet (OpenDocument 1.3, part 3, 16.29). */
import { currencyInLocale } from '../../../shared/fields/currencies.ts';
import type { Attributes, XmlVisitor } from '../workbook/package.ts';
import { formatOfCode, type NumberFormat } from '../xlsx/number-formats.ts';

interface DataStyle {
  /** The style as an XLSX format code. */
  code: string;
  /** The style of the first condition, which formats positive numbers. */
  first?: string | undefined;
  /** The style that formats negative numbers. */
  negative?: string | undefined;
  /** The country of its currency symbol. */
  country?: string | undefined;
}

const DATA_STYLES = new Set(['number-style', 'currency-style', 'percentage-style', 'date-style', 'time-style']);
const DIGITS_MAX = 30;
/** Bounds a chain of parent styles, which may be a cycle. */
const PARENTS_MAX = 32;

export class Styles implements XmlVisitor {
  readonly #data = new Map<string, DataStyle>();
  readonly #cells = new Map<string, { readonly data: string | undefined; readonly parent: string | undefined }>();
  readonly #hidden = new Set<string>();
  readonly #formats = new Map<string, NumberFormat>();
  #name = '';
  #style: DataStyle = { code: '' };
  #isDuration = false;
  #number: Attributes = {};
  /** Literal text inside the current number, by the count of digits to its right. */
  #embedded = new Map<number, string>();
  #position = 0;

  open(name: string, attributes: Attributes, parent: string): void {
    if (name === 'style' || DATA_STYLES.has(name)) this.#name = attributes['style:name'] ?? '';
    if (name === 'style' && attributes['style:family'] === 'table-cell')
      this.#cells.set(this.#name, {
        data: attributes['style:data-style-name'],
        parent: attributes['style:parent-style-name'],
      });
    else if (name === 'table-properties' && attributes['table:display'] === 'false') this.#hidden.add(this.#name);
    else if (name === 'embedded-text') this.#position = Number(attributes['number:position']);
    else if (DATA_STYLES.has(name)) {
      this.#style = { code: name === 'percentage-style' ? '%' : '' };
      this.#isDuration = attributes['number:truncate-on-overflow'] === 'false';
      this.#data.set(this.#name, this.#style);
    } else if (DATA_STYLES.has(parent)) this.#openPart(name, attributes);
  }

  close(name: string, text: string, parent: string): void {
    if (name === 'embedded-text') this.#embedded.set(this.#position, text);
    if (!DATA_STYLES.has(parent)) return;
    const { country = '' } = this.#style;
    if (name === 'currency-symbol' && currencyInLocale(text, country) !== undefined)
      this.#style.code += `[$${text}-${country}]`;
    else if (name === 'text' || name === 'currency-symbol') this.#style.code += literal(text);
    else if (name === 'number') this.#style.code += numberCode(this.#number, this.#embedded);
  }

  hides(tableStyle: string | undefined): boolean {
    return tableStyle !== undefined && this.#hidden.has(tableStyle);
  }

  /**
   * Equal arguments give the same object, by which a column counts its formats.
   * @param currency The ISO 4217 code that the cell declares. It is more exact than the style's symbol.
   */
  formatOf(cellStyle: string, currency = ''): NumberFormat {
    const id = `${currency} ${cellStyle}`;
    if (!this.#formats.has(id)) {
      const format = formatOfCode(this.#codeOf(cellStyle) || 'General', true);
      this.#formats.set(id, /^[A-Z]{3}$/.test(currency) ? withCurrency(format, currency) : format);
    }
    return this.#formats.get(id);
  }

  #openPart(name: string, attributes: Attributes): void {
    const style = this.#style;
    if (name === 'map') {
      const { 'style:condition': condition, 'style:apply-style-name': applied } = attributes;
      if (condition === 'value()>=0') style.negative = this.#name;
      if (condition === 'value()<0' && style.first !== undefined) style.negative = applied;
      style.first ??= applied;
    } else if (name === 'currency-symbol') style.country = attributes['number:country'];
    else if (name === 'number') {
      this.#number = attributes;
      this.#embedded = new Map<number, string>();
    } else if (name === 'scientific-number') style.code += '0E+0';
    else if (name === 'fraction') style.code += '?/?';
    else if (name === 'hours' || name === 'minutes' || name === 'seconds') {
      const letter = name.charAt(0);
      style.code += this.#isDuration ? `[${letter}]` : letter;
      this.#isDuration = false;
      if (digitsOf(attributes['number:decimal-places']) > 0) style.code += '.0';
    } else if (/^(?:day|month|year|quarter|week)/.test(name)) style.code += 'd';
  }

  #codeOf(cellStyle: string): string {
    let style = this.#cells.get(cellStyle);
    for (let step = 0; step < PARENTS_MAX && style?.data === undefined; step += 1)
      style = this.#cells.get(style?.parent ?? '');
    const data = this.#data.get(style?.data ?? '');
    const sections = [this.#data.get(data?.first ?? '') ?? data, this.#data.get(data?.negative ?? '')];
    return sections.flatMap((section) => section?.code ?? []).join(';');
  }
}

function withCurrency(format: NumberFormat, currency: string): NumberFormat {
  const { amount, unit } = format?.kind === 'amount' ? format : {};
  const shown = unit ?? { before: '', after: ` ${currency}`, isGrouped: false, decimals: amount?.decimals ?? 0 };
  return { kind: 'amount', amount: { ...amount, currency }, unit: { ...shown, currency } };
}

function numberCode(attributes: Attributes, embedded: ReadonlyMap<number, string>): string {
  const places = digitsOf(attributes['number:decimal-places']);
  const isReplaced = attributes['number:decimal-replacement'] === '';
  const fixed = Math.min(places, digitsOf(attributes['number:min-decimal-places'] ?? (isReplaced ? '0' : `${places}`)));
  const zeros = digitsOf(attributes['number:min-integer-digits']);
  const digits = Array.from({ length: zeros }, (_, at) => `0${literal(embedded.get(zeros - at - 1) ?? '')}`).join('');
  return (
    (attributes['number:grouping'] === 'true' ? '#,##' : zeros === 0 ? '#' : '') +
    digits +
    (places === 0 ? '' : `.${'0'.repeat(fixed).padEnd(places, '#')}`) +
    ','.repeat(digitsOf(Math.ceil(Math.log10(Number(attributes['number:display-factor'])) / 3)))
  );
}

function digitsOf(attribute: string | number | undefined): number {
  return Math.min(DIGITS_MAX, Math.max(0, Math.trunc(Number(attribute)) || 0));
}

function literal(text: string): string {
  return text === '' ? '' : `"${text.replaceAll('"', '"\\""')}"`;
}
