/** The guide of the documentation, as the window shows it: the same pages, so there is one to keep right. */

/** The page that lists all others. */
export const CONTENTS = 'README';

/** Names of pages by what stands in a link, such as `joining.md#invite-somebody`; `null`: it leads out of the guide. */
export function pageOf(target: string): string | null {
  return /^([\w-]+)\.md(?:#.*)?$/.exec(target)?.[1] ?? null;
}

/** `../../../docs/guide/joining.md` → `joining` */
export function pagesByName(files: Readonly<Record<string, string>>): ReadonlyMap<string, string> {
  return new Map(
    Object.entries(files).map(([path, text]) => [path.slice(path.lastIndexOf('/') + 1, -'.md'.length), text]),
  );
}

/** The heading, and what stands below it. Pictures of the window are left out: it is there itself. */
export function titled(text: string): { readonly title: string; readonly body: string } {
  const [first = '', ...lines] = text.split('\n');
  return { title: first.replace(/^# /, ''), body: lines.filter((line) => !line.startsWith('![')).join('\n') };
}
