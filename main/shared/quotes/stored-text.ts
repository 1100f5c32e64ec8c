/** Finds the context of a quote in a stored value, without an editor. */
import { parser } from '@lezer/markdown';
import type { QuoteContext } from '../../contract/index.ts';
import { languageOf } from '../content-type.ts';
import { MARKDOWN_EXTENSIONS } from '../links/markdown.ts';
import { parseSource } from '../merge/json-source.ts';
import { ReadableText } from './passages.ts';

/** The parser's time grows with the square of the links in one paragraph. */
const PARAGRAPH_CHARS_MAX = 4_000;
const LINE_BRACKETS_MAX = 400;

const markdown = parser.configure([
  MARKDOWN_EXTENSIONS,
  { parseBlock: [{ name: 'LongParagraph', endLeaf: (_, __, { content }) => content.length > PARAGRAPH_CHARS_MAX }] },
]);

export class StoredText {
  readonly #texts: readonly ReadableText[];

  /** Any text field of a row may be its body, so each is read as a note. */
  constructor(text: string, contentType: string) {
    const language = languageOf(contentType);
    const fields = language === 'json' ? textFieldsOf(text) : undefined;
    this.#texts = fields?.map((field) => readable(field, true)) ?? [readable(text, language === 'markdown')];
  }

  /** `context` is present if the quote occurs once. */
  search(quote: string): { readonly count: number; readonly context?: QuoteContext } {
    const found = this.#texts.flatMap((text) => text.find(quote).map((passage) => ({ text, passage })));
    const [only] = found;
    return {
      count: found.length,
      ...(found.length === 1 && only && { context: only.text.contextAt(quote, only.passage) }),
    };
  }
}

function textFieldsOf(json: string): readonly string[] | undefined {
  const parsed = parseSource(json);
  if (!('root' in parsed) || parsed.root.kind !== 'object') return undefined;
  return parsed.root.parts.flatMap(({ value }) => (value.kind === 'string' ? value.text : []));
}

function readable(source: string, isMarkdown: boolean): ReadableText {
  const lines = source.split(/\r\n?|\n/);
  const text = lines.join('\n');
  const doc = { length: text.length, sliceString: (from: number, to: number) => text.slice(from, to) };
  const isParsed = isMarkdown && lines.every((line) => line.split('[').length <= LINE_BRACKETS_MAX);
  return new ReadableText(doc, isParsed ? markdown.parse(text) : undefined);
}
