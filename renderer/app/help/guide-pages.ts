/** Adapts the Markdown pages of `docs/guide` for display in the window. */

/** The table of contents. */
export const CONTENTS = 'README';

/** The page name in a link target such as `joining.md#invite-someone`, or `null` for a link out of the guide. */
export function guidePageNameOf(target: string): string | null {
  return /^([\w-]+)\.md(?:#.*)?$/.exec(target)?.[1] ?? null;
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
