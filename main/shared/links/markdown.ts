/** The Markdown dialect of notes: GFM plus `[[links]]`. The formatted view, the source view and printing all use it. */
import { GFM, type InlineContext, type MarkdownConfig } from '@lezer/markdown';

const [EXCLAMATION, OPENING, CLOSING] = ['!', '[', ']'].map((sign) => sign.charCodeAt(0));
/** Enough for the longest key, a bucket name and a label. */
const LINK_CHARS_MAX = 2_300;

/** Parses `[[target]]`, `[[target|label]]` and `![[picture]]`, each within one line. */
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
  const targetEnd = bar < 0 ? end : from + 2 + bar;
  return context.addElement(
    context.elt(kind, start, end + 2, [
      context.elt('NoteLinkMark', start, from + 2),
      context.elt('NoteLinkTarget', from + 2, targetEnd),
      ...(bar < 0
        ? []
        : [context.elt('NoteLinkMark', targetEnd, targetEnd + 1), context.elt('NoteLinkWords', targetEnd + 1, end)]),
      context.elt('NoteLinkMark', end, end + 2),
    ]),
  );
}

export const MARKDOWN_EXTENSIONS = [GFM, noteLinks];

/** The end offset of the front matter, or 0 if there is none. The Markdown parser would read it as a heading. */
export function frontMatterEnd(text: string): number {
  return /^---[ \t]*\n(?:.*\n){0,100}?---[ \t]*(?:\n|$)/.exec(text)?.[0].length ?? 0;
}
