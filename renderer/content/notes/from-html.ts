/** Converts pasted HTML to Markdown, and collects its pictures. */
import { addressOf, PICTURE, convertSupOrSub, words } from '../../../main/shared/html/inline.ts';
import { markdownOf, prepared } from '../../../main/shared/html/to-markdown.ts';
import { parseHtml, type HtmlNode, HEADINGS } from '../../../main/shared/html/tree.ts';
import { PictureCollector, stripPlaceholderDelimiters, type PastedPicture } from './pasted-pictures.ts';

/** Elements that carry formatting. HTML without any of them is pasted as plain text. */
const FORMATTED = new Set([
  'strong',
  'em',
  'del',
  'a',
  'code',
  'ul',
  'ol',
  'blockquote',
  'pre',
  'hr',
  'table',
  ...HEADINGS,
]);

export interface Pasted {
  readonly markdown: string;
  /** Pictures whose bytes were on the clipboard, with their offsets in the Markdown. */
  readonly pictures: readonly (PastedPicture & { readonly at: number })[];
  /** The number of pictures that became links to the web. */
  readonly linked: number;
  /** The number of pictures that could not be pasted. */
  readonly missing: number;
}

/**
 * @param rtf The clipboard's RTF, in which word processors embed the pictures.
 * @returns `null` if the HTML has no formatting, so the plain text should be used.
 */
export function convertPastedHtml(html: string, rtf = ''): Pasted | null {
  const shelf = new PictureCollector(rtf);
  const root = prepared(parseHtml(stripPlaceholderDelimiters(html)), {
    picture: (attributes, alt) => shelf.take(attributes, alt),
  });
  if (!hasFormat(root)) return null;
  const { markdown, pictures } = shelf.place(markdownOf(root));
  const { linked, missing } = shelf;
  return markdown === '' && pictures.length === 0 && missing === 0 ? null : { markdown, pictures, linked, missing };
}

function hasFormat({ name, attributes, children }: HtmlNode): boolean {
  const isLink = name !== 'a' || addressOf(attributes) !== '';
  if (
    (FORMATTED.has(name) && isLink) ||
    name === 'word-item' ||
    name === PICTURE ||
    (name === 'input' && attributes['type'] === 'checkbox')
  )
    return true;
  if (name === 'math' || ((name === 'sup' || name === 'sub') && convertSupOrSub(name, children) !== words(children)))
    return true;
  return children.some((child) => typeof child !== 'string' && hasFormat(child));
}
