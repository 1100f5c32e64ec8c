/** Converts the body of a Joplin note, in which `:/id` names another note or a resource. */
import { htmlToMarkdown, type HtmlHooks } from '../../../../shared/html/to-markdown.ts';
import { mapProse } from '../app-notes.ts';

/** Returns the address of the item's key, or `undefined` if the import does not have the item. */
type AddressOf = (id: string) => string | undefined;

const REFERENCE = String.raw`(?::/|joplin://x-callback-url/openNote\?id=)([0-9a-f]{32})\b`;
const ANYWHERE = new RegExp(REFERENCE, 'g');
const WHOLE = new RegExp(`^${REFERENCE}(#\\S*)?`);
/** The editor writes HTML for a picture with a size. Notes show HTML as text, so those elements are converted too. */
const IN_MARKDOWN = new RegExp(
  String.raw`<img\b[^<>]*>|<a\b[^<>]*>(?:[^<>]|<img\b[^<>]*>)*</a>|(\]\( ?<?|\]: {0,8}<?)${REFERENCE}`,
  'g',
);

export function idsIn(body: string): readonly string[] {
  return Array.from(body.matchAll(ANYWHERE), ([, id = '']) => id);
}

export function fromMarkdown(body: string, addressOf: AddressOf): string {
  return mapProse(body, (line, isCode) =>
    line.replaceAll(IN_MARKDOWN, (found, before: string | undefined, id: string, at: number) => {
      if (isCode(at)) return found;
      if (before !== undefined) return before + (addressOf(id) ?? found.slice(before.length));
      if (idsIn(found).length === 0) return found;
      const markdown = convertJoplinHtml(found, addressOf);
      return line.trimStart().startsWith('|') ? markdown.replaceAll('|', '\\|') : markdown;
    }),
  );
}

export function convertJoplinHtml(body: string, addressOf: AddressOf): string {
  const targetOf = (url: string): string | undefined => {
    const [whole, id, fragment = ''] = WHOLE.exec(url) ?? [];
    const address = id === undefined ? undefined : addressOf(id);
    return address === undefined ? whole : address + fragment;
  };
  const hooks: HtmlHooks = {
    picture({ src = '', width = '' }, words) {
      const target = targetOf(src);
      return target && `![${words}${/^\d+$/.test(width) ? `|${width}` : ''}](${target})`;
    },
    link(href, words) {
      const target = targetOf(href);
      return target === undefined || words === '' ? undefined : `[${words}](${target})`;
    },
  };
  return htmlToMarkdown(body, hooks);
}
