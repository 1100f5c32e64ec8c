/** Links and pictures in a record's text field. They use Markdown syntax, so other programs can read them. */

export interface FieldLink {
  readonly isPicture: boolean;
  readonly words: string;
  readonly target: string;
}

/** No group can run past the start of the next link, which keeps matching linear on hostile input. */
const LINK = /(!?)\[((?:[^\\[\]]|\\.)*)\]\(([^\s()]+)\)/g;

export function linksIn(text: string): readonly FieldLink[] {
  return Array.from(text.matchAll(LINK), ([, sign, words = '', target = '']) => ({
    isPicture: sign === '!',
    words: words.replace(/\\(.)/g, '$1'),
    target,
  }));
}

/** Splits a text into its links, as they are written, and the trimmed text between them. */
export function splitAtLinks(text: string): readonly string[] {
  const cuts = Array.from(text.matchAll(LINK), ({ 0: link, index }) => [index, index + link.length]).flat();
  return [0, ...cuts].flatMap((from, at) => text.slice(from, cuts[at]).trim() || []);
}

export function withTargets(text: string, next: (link: Pick<FieldLink, 'isPicture' | 'target'>) => string): string {
  return text.replace(
    LINK,
    (_link, sign: string, words: string, target: string) =>
      `${sign}[${words}](${next({ isPicture: sign === '!', target })})`,
  );
}
