/**
 * A JSON parser that records the source range of every value. Forms edit the text at these ranges, which preserves the
 * order, number notation and whitespace of everything else.
 *
 *   { "a" : 1.0 }        member a: key 2–5, value 8–11, written `1.0`
 *     └key┘ └value┘
 *
 * It accepts the same texts as `JSON.parse`, up to a maximum depth. It also accepts a leading byte order mark, which
 * Windows programs add. Source: RFC 8259.
 *
 * `jsonc-parser` 3 does not fit: it reports errors at other positions, and does not bound its recursion.
 */
import type { Phrase } from '../../contract/phrase.ts';
import { translate } from '../i18n/translator.ts';
import { t } from '../messages.ts';
import type { Span } from '../span.ts';

export interface SourceMember extends Span {
  readonly name: string;
  /** Offset after the quoted name, which starts at `from`. */
  readonly nameTo: number;
  readonly value: SourceNode;
}

export type SourceNode =
  | (Span & { readonly kind: 'object'; readonly parts: readonly SourceMember[] })
  | (Span & { readonly kind: 'array'; readonly parts: readonly SourceNode[] })
  | (Span & { readonly kind: 'string'; readonly text: string })
  | (Span & { readonly kind: 'number'; readonly value: number })
  | (Span & { readonly kind: 'boolean'; readonly flag: boolean })
  | (Span & { readonly kind: 'null' });

export type SourceObject = Extract<SourceNode, { kind: 'object' }>;
export type SourceArray = Extract<SourceNode, { kind: 'array' }>;

export interface JsonSyntaxError {
  readonly at: number;
  /** The error message, in the current language. */
  readonly why: string;
}

export type Parsed = { readonly root: SourceNode } | { readonly fault: JsonSyntaxError };

/** Some programs start a text with this invisible character to mark its encoding. */
export const BYTE_ORDER_MARK = '\uFEFF';
/** Bounds the recursion. Deeper JSON is treated as plain text. */
const DEPTH_MAX = 200;
const NUMBER = /-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?/y;
const WORD = /[\p{L}\p{N}_$'“”‘’+.-]+/uy;
const ESCAPE = /\\(?:["\\/bfnrt]|u[0-9a-fA-F]{4})/y;

/** Caches the last result: a form parses a text to show it, and again to edit it on the next keystroke. */
let last: { readonly text: string; readonly parsed: Parsed } | undefined;

export function parseSource(text: string): Parsed {
  if (last?.text !== text) last = { text, parsed: parse(text) };
  return last.parsed;
}

function parse(text: string): Parsed {
  const reader = new Reader(text);
  try {
    return { root: reader.document() };
  } catch (error) {
    if (error instanceof ParseError) return { fault: error };
    throw error;
  }
}

/** The line and column of an offset, both counted from 1. */
export function lineAndColumn(text: string, at: number): { readonly line: number; readonly column: number } {
  const before = text.slice(text.startsWith(BYTE_ORDER_MARK) ? BYTE_ORDER_MARK.length : 0, at).split(/\r\n|\r|\n/);
  return { line: before.length, column: (before.at(-1)?.length ?? 0) + 1 };
}

/** Formats an error with its position: "Line 3, column 5: a value is missing here." */
export function formatJsonError(text: string, { at, why }: JsonSyntaxError): string {
  const { line, column } = lineAndColumn(text, at);
  return t('jsonError', { line: String(line), column: String(column), why });
}

/** Finds a member by name. Returns `undefined` if the name is missing or repeated. */
export function memberNamed(object: SourceObject, name: string): SourceMember | undefined {
  const isNamed = (part: SourceMember): boolean => part.name === name;
  const first = object.parts.findIndex(isNamed);
  return first === object.parts.findLastIndex(isNamed) ? object.parts[first] : undefined;
}

export function hasRepeatedNames(object: SourceObject): boolean {
  const names = new Set<string>();
  return object.parts.some(({ name }) => names.size === names.add(name).size);
}

class ParseError extends Error implements JsonSyntaxError {
  readonly at: number;
  readonly #phrase: Phrase;

  constructor(at: number, phrase: Phrase) {
    super(phrase.text);
    this.at = at;
    this.#phrase = phrase;
  }

  /** Translated on access, because the cached result may outlive a change of language. */
  get why(): string {
    return translate(this.#phrase);
  }
}

class Reader {
  readonly #text: string;
  #at = 0;
  #depth = 0;

  constructor(text: string) {
    this.#text = text;
  }

  document(): SourceNode {
    if (this.#text.startsWith(BYTE_ORDER_MARK)) this.#at = BYTE_ORDER_MARK.length;
    this.#blank();
    if (this.#at === this.#text.length) throw new ParseError(this.#at, t.phrase('jsonEmpty'));
    const root = this.#value();
    this.#blank();
    if (this.#at < this.#text.length) throw new ParseError(this.#at, t.phrase('jsonTrailingText'));
    return root;
  }

  #value(): SourceNode {
    const from = this.#at;
    switch (this.#text[from]) {
      case '{':
        return this.#nested(() => ({
          kind: 'object',
          parts: this.#list('}', () => this.#member()),
          from,
          to: this.#at,
        }));
      case '[':
        return this.#nested(() => ({ kind: 'array', parts: this.#list(']', () => this.#value()), from, to: this.#at }));
      case '"':
        return { kind: 'string', text: this.#string(), from, to: this.#at };
      default:
        return this.#word(from);
    }
  }

  #nested(read: () => SourceNode): SourceNode {
    if ((this.#depth += 1) > DEPTH_MAX) throw new ParseError(this.#at, t.phrase('jsonTooDeep', { depth: DEPTH_MAX }));
    const node = read();
    this.#depth -= 1;
    return node;
  }

  #list<T>(end: '}' | ']', read: () => T): readonly T[] {
    this.#at += 1;
    this.#blank();
    const parts: T[] = [];
    while (this.#text[this.#at] !== end) {
      if (parts.length > 0) this.#comma(end);
      parts.push(read());
      this.#blank();
    }
    this.#at += 1;
    return parts;
  }

  #comma(end: string): void {
    const at = this.#at;
    if (this.#text[at] !== ',')
      throw new ParseError(at, t.phrase(at === this.#text.length ? 'jsonUnclosed' : 'jsonCommaMissing', { end }));
    this.#at += 1;
    this.#blank();
    if (this.#text[this.#at] === end) throw new ParseError(at, t.phrase('jsonTrailingComma'));
  }

  #member(): SourceMember {
    const from = this.#at;
    if (this.#text[from] !== '"')
      throw new ParseError(
        from,
        from === this.#text.length ? t.phrase('jsonUnclosed', { end: '}' }) : t.phrase('jsonNameMissing'),
      );
    const name = this.#string();
    const nameTo = this.#at;
    this.#blank();
    if (this.#text[this.#at] !== ':') throw new ParseError(this.#at, t.phrase('jsonColonMissing', { name }));
    this.#at += 1;
    this.#blank();
    const value = this.#value();
    return { name, nameTo, value, from, to: value.to };
  }

  #string(): string {
    const from = this.#at;
    let isPlain = true;
    for (let at = from + 1; ; at += 1) {
      const code = this.#text.charCodeAt(at);
      if (Number.isNaN(code)) throw new ParseError(from, t.phrase('jsonQuoteMissing'));
      if (code === 0x22) {
        this.#at = at + 1;
        return isPlain ? this.#text.slice(from + 1, at) : (JSON.parse(this.#text.slice(from, this.#at)) as string);
      }
      if (code === 0x0a || code === 0x0d) throw new ParseError(from, t.phrase('jsonLineBreak'));
      if (code < 0x20) throw new ParseError(at, t.phrase('jsonControlCharacter'));
      if (code !== 0x5c) continue;
      isPlain = false;
      at = this.#escape(at) - 1;
    }
  }

  /** Returns the offset after the escape sequence. */
  #escape(at: number): number {
    ESCAPE.lastIndex = at;
    if (!ESCAPE.test(this.#text)) throw new ParseError(at, t.phrase('jsonUnknownEscape'));
    return ESCAPE.lastIndex;
  }

  #word(from: number): SourceNode {
    const to = this.#match(NUMBER, from);
    const word = this.#text.slice(from, Math.max(to, this.#match(WORD, from)));
    this.#at = from + word.length;
    if (word === 'true' || word === 'false') return { kind: 'boolean', flag: word === 'true', from, to: this.#at };
    if (word === 'null') return { kind: 'null', from, to: this.#at };
    if (to > from && to === this.#at) return { kind: 'number', value: Number(word), from, to };
    throw new ParseError(from, this.#noValue(from, word));
  }

  #noValue(from: number, word: string): Phrase {
    if (from === this.#text.length) return t.phrase('jsonLastValueMissing');
    if (word === '') return t.phrase('jsonValueMissing');
    return t.phrase(/^[-+.]?\d/.test(word) ? 'jsonBadNumber' : 'jsonBadValue', { word });
  }

  #match(pattern: RegExp, at: number): number {
    pattern.lastIndex = at;
    return pattern.test(this.#text) ? pattern.lastIndex : at;
  }

  #blank(): void {
    for (; ; this.#at += 1) {
      const code = this.#text.charCodeAt(this.#at);
      if (code !== 0x20 && code !== 0x0a && code !== 0x0d && code !== 0x09) return;
    }
  }
}
