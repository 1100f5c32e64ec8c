/** Collects the window's Help: the guide, and every page that its links reach. */
import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import {
  CONTENTS,
  fileOfPage,
  OUTLINES_FILE,
  resolveHelpLink,
  type HelpOutline,
  type HelpPage,
} from '../shared/help-pages.ts';

const FENCED = /^```[^]*?^```$/gm;
/** Also matches code, so that a link inside code is skipped. */
const LINK = /(?<!`)(`+)(?!`)[^]*?(?<!`)\1(?!`)|\[([^[\]]*)\]\(([^\s)]+)( "[^"]*")?\)/g;
/** Screenshots are dropped, since the reader is looking at the window itself. */
const PICTURE_OR_COMMENT = /^(?:!\[.*\)|<!--.*-->)$/gm;
/** The pages for users. Those for contributors can be reached by links, but would clutter the palette. */
const FOR_USERS = /^(?:docs\/(?:guide\/|reference\/|start\/|limits|releases)|SECURITY)/;

/** The pages by their paths, nearest to the contents first. A link to a missing file does not fail the build. */
export function helpPages(root: string): ReadonlyMap<string, HelpPage> {
  const pages = new Map<string, HelpPage>();
  const reached = new Set([CONTENTS]);
  for (const path of reached) {
    if (statSync(join(root, path), { throwIfNoEntry: false })?.isFile() !== true) continue;
    const text = readFileSync(join(root, path), 'utf8').replaceAll('\r\n', '\n');
    pages.set(
      path,
      path.endsWith('.md') ? markdownPage(path, text, reached) : { title: path, body: `~~~~\n${text}~~~~` },
    );
  }
  return pages;
}

/** The content of each file, by its name. */
export function helpFiles(root: string): ReadonlyMap<string, string> {
  const pages = [...helpPages(root)];
  const outlines = pages.filter(([path]) => FOR_USERS.test(path)).map(([path, page]) => outlineOf(path, page));
  const files = new Map(pages.map(([path, page]) => [fileOfPage(path), JSON.stringify(page)]));
  return files.set(OUTLINES_FILE, JSON.stringify(outlines));
}

/**
 * Adds the targets of the page's links to `reached`. Users are sent to some files to read them, such as the alert
 * rules. Any other link to a source file only cites it, as a limit cites its constant in a title, and becomes text.
 */
function markdownPage(path: string, text: string, reached: Set<string>): HelpPage {
  const [first = '', ...lines] = text.replaceAll(PICTURE_OR_COMMENT, '').split('\n');
  const body = lines.join('\n').replaceAll(LINK, (match, ...groups: (string | undefined)[]) => {
    const [, label = '', target, title] = groups;
    const to = target === undefined ? null : resolveHelpLink(target, path);
    if (to === null) return match;
    if (!to.page.endsWith('.md') && (title !== undefined || !FOR_USERS.test(path))) return label;
    reached.add(to.page);
    return match;
  });
  return { title: textOfHeading(first), body };
}

function outlineOf(page: string, { title, body }: HelpPage): HelpOutline {
  const lines = body.replaceAll(FENCED, '').match(/^#+ .+$/gm) ?? [];
  return { page, headings: [title, ...lines.map(textOfHeading)] };
}

function textOfHeading(line: string): string {
  return line.replaceAll(/^#+ |`/g, '');
}
