/** Adapts the Markdown pages of `docs/guide` for display in the window. */

/** The table of contents. */
export const CONTENTS = 'README';

export interface GuidePlace {
  readonly page: string;
  readonly anchor?: string | undefined;
}

/** Resolves a link such as `joining.md#invite-someone` on the page `from`. Returns `null` if it leaves the guide. */
export function resolveGuideLink(target: string, from: string): GuidePlace | null {
  const match = /^(?:([\w-]+)\.md)?(?:#(.+))?$/.exec(target);
  return match === null ? null : { page: match[1] ?? from, anchor: match[2] };
}

/** The anchor that GitHub generates for a heading. */
export function anchorOf(heading: string): string {
  return heading
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N} _-]/gu, '')
    .replaceAll(' ', '-');
}

/** Indexes files by their base name: `docs/guide/joining.md` becomes `joining`. */
export function pagesByName(files: Readonly<Record<string, string>>): ReadonlyMap<string, string> {
  return new Map(
    Object.entries(files).map(([path, text]) => [path.slice(path.lastIndexOf('/') + 1, -'.md'.length), text]),
  );
}

/** Splits off the heading. Screenshots are dropped, since the reader is looking at the window itself. */
export function splitTitle(text: string): { readonly title: string; readonly body: string } {
  const [first = '', ...lines] = text.split('\n');
  return { title: first.replace(/^# /, ''), body: lines.filter((line) => !line.startsWith('![')).join('\n') };
}
