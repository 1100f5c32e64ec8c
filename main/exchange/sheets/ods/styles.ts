/** The number formats of cell styles, and the styles that hide a sheet (OpenDocument 1.3, part 3, 16.29). */
import { currencyInLocale } from '../../../shared/fields/currencies.ts';
import type { Attributes, XmlVisitor } from '../workbook/package.ts';
import { formatOfCode, type NumberFormat } from '../xlsx/number-formats.ts';
import { dateCode, fractionCode, literal, numberCode, scientificCode } from './number-codes.ts';

/** A data style with all its sections. */
export interface DataFormat {
  /** The style as an XLSX format code. */
  readonly code: string;
  /** The reader's locale decides the order of day, month and year. */
  readonly hasLocalOrder: boolean;
  /** An integer with text between its digits, such as a phone number. LibreOffice may omit its leading zero. */
  readonly isMask: boolean;
  /** A date in the style's own language. Every reader sees the text that the file stores. */
  readonly hasOwnLanguage: boolean;
}

interface DataStyle {
  /** The name of its element. */
  readonly kind: string;
  /** Its own section. */
  code: string;
  /** The styles that apply instead, each under a condition such as `>=0`. */
  readonly maps: { readonly condition: string; readonly style: string }[];
  readonly hasLocalOrder: boolean;
  readonly hasOwnLanguage?: boolean;
  isColoured?: boolean;
  /** `code` tells the kind of its values, but not their text. */
  isInexact: boolean;
  /** The country of its currency symbol. */
  country?: string | undefined;
}

/** Stands for the currency of whoever saved the file, which only the text of a cell tells. */
export const SYSTEM_CURRENCY = '[$]';
const DATA_STYLES = new Set(
  ['number', 'currency', 'percentage', 'date', 'time', 'text'].map((kind) => `${kind}-style`),
);
/** The conditions that an XLSX format code implies. The last is that of a format for all numbers and for text. */
const USUAL_CONDITIONS = /^(?:>=0|>=?0,<0|>0,<0,=0|<=1\.79\d*E\+308)$/;
/** An XLSX format code has three sections for numbers. */
const MAPS_MAX = 3;
const QUOTED = /"[^"]*"/g;
const NO_STYLE: DataStyle = { kind: '', code: '', maps: [], hasLocalOrder: false, isInexact: true };
/** Bounds a chain of parent styles, which may be a cycle. */
const PARENTS_MAX = 32;

export class Styles implements XmlVisitor {
  readonly #data = new Map<string, DataStyle>();
  readonly #cells = new Map<string, { readonly data: string | undefined; readonly parent: string | undefined }>();
  readonly #hidden = new Set<string>();
  readonly #formats = new Map<string, NumberFormat>();
  readonly #dataFormats = new Map<string, DataFormat | undefined>();
  #name = '';
  #style: DataStyle = { ...NO_STYLE, maps: [] };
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
    else if (DATA_STYLES.has(name)) this.#openStyle(name, attributes);
    else if (DATA_STYLES.has(parent)) this.#openPart(name, attributes);
  }

  close(name: string, text: string, parent: string): void {
    const style = this.#style;
    if (name === 'embedded-text') {
      this.#embedded.set(this.#position, text);
      style.isInexact ||= this.#position < 0;
    }
    // In a format code, `m` by itself is the month.
    if (name === 'time-style') style.isInexact ||= !/[hs[]/.test(style.code.replaceAll(QUOTED, ''));
    if (!DATA_STYLES.has(parent)) return;
    const { country = '' } = style;
    if (name === 'currency-symbol' && currencyInLocale(text, country) !== undefined)
      style.code += `[$${text}-${country}]`;
    else if (name === 'currency-symbol' && text === '') style.code += SYSTEM_CURRENCY;
    else if (name === 'text' && parent === 'percentage-style') style.code += text.split('%').map(literal).join('%');
    else if (name === 'text' || name === 'currency-symbol') style.code += literal(text);
    else if (name === 'number') style.code += numberCode(this.#number, this.#embedded, parent === 'percentage-style');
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
      // Only the preview follows the maps of a text style. An import keeps the stored value, with its days and seconds.
      const sections = this.#dataOf(cellStyle)?.kind === 'text-style' ? [] : this.#sectionsOf(cellStyle);
      const format = formatOfCode(codeOf(sections) || 'General', true);
      this.#formats.set(id, /^[A-Z]{3}$/.test(currency) ? withCurrency(format, currency) : format);
    }
    return this.#formats.get(id);
  }

  /** Equal arguments give the same object. `undefined` if no format code shows what the style does. */
  dataFormatOf(cellStyle: string): DataFormat | undefined {
    if (!this.#dataFormats.has(cellStyle)) {
      const sections = this.#sectionsOf(cellStyle);
      const code = codeOf(sections);
      const bare = code.replaceAll(QUOTED, '"');
      const isMask = /[#0]"+[#0]/.test(bare) && !/[.,]/.test(bare);
      const { hasLocalOrder, hasOwnLanguage = false } = sections[0] ?? NO_STYLE;
      const format = { code, isMask, hasLocalOrder, hasOwnLanguage };
      // A condition on a date depends on the file's own day zero.
      const isExact =
        sections.length > 0 &&
        !sections.some(({ isInexact, kind }) => isInexact || (kind === 'date-style' && sections.length > 1));
      this.#dataFormats.set(cellStyle, isExact || hasOwnLanguage ? format : undefined);
    }
    return this.#dataFormats.get(cellStyle);
  }

  #openStyle(kind: string, attributes: Attributes): void {
    const hasLocalOrder = attributes['number:automatic-order'] === 'true';
    const isSystemDate = kind === 'date-style' && attributes['number:format-source'] === 'language';
    const hasOwnLanguage = kind === 'date-style' && 'number:language' in attributes && !isSystemDate;
    const hasOwnNumerals = Object.keys(attributes).some((name) => name.includes(':transliteration-'));
    this.#style = {
      kind,
      code: '',
      maps: [],
      hasLocalOrder,
      hasOwnLanguage,
      isInexact: hasOwnNumerals || isSystemDate,
    };
    this.#isDuration = attributes['number:truncate-on-overflow'] === 'false';
    this.#data.set(this.#name, this.#style);
  }

  #openPart(name: string, attributes: Attributes): void {
    const style = this.#style;
    if (name === 'map' && style.maps.length < MAPS_MAX) {
      const { 'style:condition': condition = '', 'style:apply-style-name': applied = '' } = attributes;
      style.maps.push({ condition: condition.replaceAll(/value\(\)|\s/g, '').replace('!=', '<>'), style: applied });
    } else if (name === 'currency-symbol') style.country = attributes['number:country'];
    else if (name === 'text-properties') style.isColoured = 'fo:color' in attributes;
    else if (name === 'number') {
      this.#number = attributes;
      this.#embedded = new Map<number, string>();
    } else if (name === 'scientific-number') style.code += scientificCode(attributes);
    else if (name === 'fraction') style.code += fractionCode(attributes);
    else {
      const code = dateCode(name, attributes, this.#isDuration);
      style.code += code ?? '';
      this.#isDuration &&= code === undefined;
      style.isInexact ||= name === 'map' || (attributes['number:calendar'] ?? 'gregorian') !== 'gregorian';
    }
  }

  #dataOf(cellStyle: string): DataStyle | undefined {
    let style = this.#cells.get(cellStyle);
    for (let step = 0; step < PARENTS_MAX && style?.data === undefined; step += 1)
      style = this.#cells.get(style?.parent ?? '');
    return this.#data.get(style?.data ?? '');
  }

  /** The sections for numbers. The code of each begins with its condition, unless a format code implies that. */
  #sectionsOf(cellStyle: string): readonly DataStyle[] {
    const data = this.#dataOf(cellStyle);
    if (data === undefined) return [];
    const isUsual = USUAL_CONDITIONS.test(data.maps.map(({ condition }) => condition).join());
    const mapped = data.maps.map(({ condition, style: name }) => {
      const section = this.#data.get(name) ?? NO_STYLE;
      return isUsual ? section : { ...section, code: `[${condition}]${section.code}` };
    });
    return data.kind === 'text-style' || mapped.length === MAPS_MAX ? mapped : [...mapped, data];
  }
}

/** The format that a cell's type implies, for a cell without a known style. */
export function formatOfType(attributes: Attributes): DataFormat | undefined {
  const { 'office:value-type': type, 'office:currency': currency = '' } = attributes;
  const format = { hasLocalOrder: false, isMask: false, hasOwnLanguage: false };
  if (type === 'percentage') return { ...format, code: `${numberCode({}, new Map(), true)}%` };
  return type === 'currency' ? { ...format, code: `General" "${literal(currency) || SYSTEM_CURRENCY}` } : undefined;
}

/** Any colour counts as red. It matters only for the sign of a later section. */
function codeOf(sections: readonly DataStyle[]): string {
  return sections.map(({ code, isColoured }, at) => (at > 0 && isColoured === true ? `[Red]${code}` : code)).join(';');
}

function withCurrency(format: NumberFormat, currency: string): NumberFormat {
  const { amount, unit } = format?.kind === 'amount' ? format : {};
  const shown = unit ?? { before: '', after: ` ${currency}`, isGrouped: false, decimals: amount?.decimals ?? 0 };
  return { kind: 'amount', amount: { ...amount, currency }, unit: { ...shown, currency } };
}
