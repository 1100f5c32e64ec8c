/** Links and pictures in a text field of a record: written as Markdown, so other programs read them, too. */

export interface FieldLink {
  readonly isPicture: boolean;
  readonly words: string;
  readonly target: string;
}

/** Each part ends where the next link could begin, so that a hostile text is read once. */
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
