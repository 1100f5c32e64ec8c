/** The files of Help, which the build writes and the window fetches. A page is named by its path in the project. */

export const GUIDE = 'docs/guide/';
/** The table of contents. */
export const CONTENTS = `${GUIDE}README.md`;
/** The folder of the files, beside `index.html`. */
export const HELP_DIR = 'help';
/** Holds a `HelpOutline` for each page that the palette searches. */
export const OUTLINES_FILE = 'outlines.json';

export interface HelpPage {
  readonly title: string;
  /** Markdown, without the title. */
  readonly body: string;
}

export interface HelpOutline {
  readonly page: string;
  /** The first heading is the page's title. */
  readonly headings: readonly string[];
}

export interface HelpPlace {
  readonly page: string;
  readonly anchor?: string | undefined;
}

/** The name of the file that holds a `HelpPage`. */
export function fileOfPage(page: string): string {
  return `${page.replaceAll(/\W/g, '-')}.json`;
}

/** Resolves a link such as `../limits.md#search` on the page `from`. Returns `null` for a web address. */
export function resolveHelpLink(target: string, from: string): HelpPlace | null {
  const { protocol, pathname, hash } = new URL(target, `file:///${from}`);
  if (protocol !== 'file:') return null;
  return { page: pathname.slice(1), anchor: hash === '' ? undefined : decodeURIComponent(hash.slice(1)) };
}

/** The anchors that GitHub generates for the headings of a page. A repeated heading is numbered. */
export function anchorsOf(headings: readonly string[]): readonly string[] {
  const counts = new Map<string, number>();
  return headings.map((heading) => {
    const anchor = heading
      .toLowerCase()
      .replaceAll(/[^\p{L}\p{N} _-]/gu, '')
      .replaceAll(' ', '-');
    const count = counts.get(anchor) ?? 0;
    counts.set(anchor, count + 1);
    return count === 0 ? anchor : `${anchor}-${count}`;
  });
}
