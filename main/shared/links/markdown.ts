/**
 * The Markdown dialect of notes: GFM plus `[[links]]`, `#tags`, `==highlights==`, footnotes and `^block-ids`. The
 * formatted view, the source view, printing and the link index all use it.
 */
import { GFM, type InlineContext, type Line, type MarkdownConfig } from '@lezer/markdown';
import { definedLabels, isDefined } from './markdown-definitions.ts';

const [EXCLAMATION, OPENING, CLOSING, HASH, EQUALS, CARET] = ['!', '[', ']', '#', '=', '^'].map((sign) =>
  sign.charCodeAt(0),
);
/** Enough for the longest key, a bucket name and a label. */
const LINK_CHARS_MAX = 2_300;

/**
 * Parses `[[target]]`, `[[target|label]]` and `![[picture]]`, each within one line. A table cell needs `\|` for the bar,
 * so a backslash before the bar belongs to the marker.
 */
const noteLinks: MarkdownConfig = {
  defineNodes: ['NoteLink', 'NotePicture', 'NoteLinkMark', 'NoteLinkTarget', 'NoteLinkWords'],
  parseInline: [
    {
      name: 'NoteLink',
      before: 'Link',
      parse: (context, next, from) => (next === OPENING ? noteLink(context, from, 'NoteLink') : -1),
    },
    {
      name: 'NotePicture',
      before: 'Image',
      parse: (context, next, from) => (next === EXCLAMATION ? noteLink(context, from, 'NotePicture') : -1),
    },
  ],
};

function noteLink(context: InlineContext, start: number, kind: 'NoteLink' | 'NotePicture'): number {
  const from = kind === 'NotePicture' ? start + 1 : start;
  if (context.char(from) !== OPENING || context.char(from + 1) !== OPENING) return -1;
  const text = context.slice(from + 2, Math.min(context.end, from + LINK_CHARS_MAX));
  const length = /^[^[\]\n|]+(?:\|[^[\]\n]+)?(?=\]\])/.exec(text)?.[0].length;
  if (length === undefined || context.char(from + 2 + length) !== CLOSING) return -1;
  const bar = text.slice(0, length).indexOf('|');
  const end = from + 2 + length;
  const wordsFrom = from + 2 + bar + 1;
  const targetEnd = bar < 0 ? end : wordsFrom - (text[bar - 1] === '\\' ? 2 : 1);
  if (targetEnd === from + 2) return -1;
  return context.addElement(
    context.elt(kind, start, end + 2, [
      context.elt('NoteLinkMark', start, from + 2),
      context.elt('NoteLinkTarget', from + 2, targetEnd),
      ...(bar < 0
        ? []
        : [context.elt('NoteLinkMark', targetEnd, wordsFrom), context.elt('NoteLinkWords', wordsFrom, end)]),
      context.elt('NoteLinkMark', end, end + 2),
    ]),
  );
}

/** Matches a sticky pattern at a document offset, and returns the end of the match or -1. */
function matchEnd(context: InlineContext, pattern: RegExp, from: number): number {
  pattern.lastIndex = from - context.offset;
  return pattern.test(context.text) ? pattern.lastIndex + context.offset : -1;
}

/** Defines a node without children. Its text starts with `sign` and matches the sticky `pattern`. */
function token(
  name: string,
  sign: number | undefined,
  pattern: RegExp,
  accepts = (_text: string) => true,
): MarkdownConfig {
  return {
    defineNodes: [name],
    parseInline: [
      {
        name,
        before: 'Link',
        parse(context, next, from) {
          const to = next === sign ? matchEnd(context, pattern, from) : -1;
          return to >= 0 && accepts(context.slice(from, to)) ? context.addElement(context.elt(name, from, to)) : -1;
        },
      },
    ],
  };
}

/** `#tag` or `#nested/tag`, after whitespace or at the start of a line. Digits alone are not a tag. */
const tags = token('Tag', HASH, /(?<!\S)#\p{N}*[\p{L}_/-][\p{L}\p{M}\p{N}_/-]*/uy);

/** `^id` at the end of a block, which `[[note#^id]]` links to. */
const blockIds = token('BlockId', CARET, /(?<=^|\s|\]\])\^[a-z\d-]+(?=[ \t]*$)/iy);

/** `[^label]`, if the note has that footnote and no address follows. */
const footnoteReferences = token('FootnoteReference', OPENING, /\[\^[^\s[\]]{1,100}\](?!\()/y, (text) =>
  isDefined(text.slice(1, -1)),
);

/** Later blocks of a footnote are indented by this many columns. */
const FOOTNOTE_INDENT = 4;

/** The length of the `[^label]:` that starts the line, or 0. */
function footnoteMarkLength({ next, text, pos }: Line): number {
  return next === OPENING ? (/^\[\^[^\s[\]]{1,100}\]:/.exec(text.slice(pos))?.[0].length ?? 0) : 0;
}

/** Parses `[^label]: text` as a `Footnote` that contains its `FootnoteMark` and other blocks. */
const footnotes: MarkdownConfig = {
  defineNodes: [
    'FootnoteMark',
    {
      name: 'Footnote',
      block: true,
      composite(_, line) {
        if (line.next >= 0 && line.indent < line.baseIndent + FOOTNOTE_INDENT) return false;
        line.moveBaseColumn(line.baseIndent + FOOTNOTE_INDENT);
        return true;
      },
    },
  ],
  parseBlock: [
    {
      name: 'Footnote',
      after: 'IndentedCode',
      parse(context, line) {
        const length = footnoteMarkLength(line);
        if (length === 0) return false;
        const from = context.lineStart + line.pos;
        context.startComposite('Footnote', line.pos);
        context.addElement(context.elt('FootnoteMark', from, from + length));
        line.moveBase(line.skipSpace(line.pos + length));
        return null;
      },
      endLeaf: (_, line) => footnoteMarkLength(line) > 0,
    },
  ],
};

const HIGHLIGHT = { resolve: 'Highlight', mark: 'HighlightMark' };

/** Parses `==text==`. The opening marker must touch the text after it, and the closing marker the text before it. */
const highlights: MarkdownConfig = {
  defineNodes: ['Highlight', 'HighlightMark'],
  parseInline: [
    {
      name: 'Highlight',
      after: 'Emphasis',
      parse(context, next, from) {
        const to = next === EQUALS ? matchEnd(context, /(?<!(?<!\\)=)==(?!=)/y, from) : -1;
        if (to < 0) return -1;
        const opens = matchEnd(context, /\S/y, to) >= 0;
        const closes = matchEnd(context, /(?<=\S)/y, from) >= 0;
        return context.addDelimiter(HIGHLIGHT, from, to, opens, closes);
      },
    },
  ],
};

export const MARKDOWN_EXTENSIONS = [
  GFM,
  definedLabels,
  noteLinks,
  tags,
  blockIds,
  footnoteReferences,
  footnotes,
  highlights,
];
