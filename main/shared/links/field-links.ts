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

export function withTargets(text: string, next: (link: Pick<FieldLink, 'isPicture' | 'target'>) => string): string {
  return text.replace(
    LINK,
    (_link, sign: string, words: string, target: string) =>
      `${sign}[${words}](${next({ isPicture: sign === '!', target })})`,
  );
}
