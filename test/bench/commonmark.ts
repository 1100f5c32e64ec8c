/**
 * Counts the examples of the CommonMark specification that the note page shows correctly. It compares the text and
 * structure that the page's decorations produce, with the cursor outside, to the example's HTML.
 *
 *   npm run bench -- commonmark SPEC.txt [--failures]
 */
import { readFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { Parser } from 'htmlparser2';
import { glyphsOf, type Glyph } from '../unit/renderer/content/notes/page-glyphs.ts';

interface Example {
  readonly number: number;
  readonly section: string;
  readonly markdown: string;
  readonly html: string;
}

function examplesIn(spec: string): readonly Example[] {
  const examples: Example[] = [];
  let section = '';
  for (const [, markdown = '', html = '', heading] of spec
    .replaceAll('→', '\t')
    .matchAll(/^`{32} example\n([^]*?)^\.\n([^]*?)^`{32}$|^#{1,6} *(.*)$/gm)) {
    if (heading === undefined) examples.push({ number: examples.length + 1, section, markdown, html });
    else section = heading;
  }
  return examples;
}

/**
 * Raw HTML is the subject of two sections. Elsewhere it is a tag that passes from the input to the output unchanged.
 */
function hasRawHtml({ section, markdown, html }: Example): boolean {
  if (section === 'HTML blocks' || section === 'Raw HTML') return true;
  return (html.match(/<[^>]*>/g) ?? []).some((tag) => markdown.includes(tag));
}

const BLOCKS = /^(?:p|h[1-6]|pre|hr|ul|ol|li|blockquote|br)$/;

/** The characters that a browser shows for the HTML. A line feed is a required line break. */
function expectedGlyphs(html: string): readonly Glyph[] {
  const glyphs: Glyph[] = [];
  const open: { readonly tag: string; readonly href: string | undefined; next: number }[] = [];
  const count = (name: string): number => open.filter(({ tag }) => tag === name).length;
  const add = (text: string, more: Partial<Glyph> = {}): void =>
    void glyphs.push({
      text,
      block: count('pre') > 0 ? 'code' : (open.find(({ tag }) => /^h\d$/.test(tag))?.tag ?? 'text'),
      lists: count('li'),
      quotes: count('blockquote'),
      styles: ['code', 'em', 'strong'].filter((style) => count(style) > 0 && count('pre') === 0),
      target: open.findLast(({ tag }) => tag === 'a')?.href,
      ...more,
    });
  const parser = new Parser({
    onopentag(tag, { href, src, alt, start }) {
      if (BLOCKS.test(tag)) add('\n');
      const list = open.at(-1);
      open.push({ tag, href, next: Number(start ?? 1) });
      if (tag === 'li' && list !== undefined) add(list.tag === 'ol' ? `${list.next++}` : '•', { isMarker: true });
      if (tag === 'hr') add('―', { block: 'rule' });
      if (tag === 'img') add(`▢${alt}`, { target: src });
    },
    ontext(text) {
      for (const sign of text) add(sign === '\n' && count('pre') === 0 ? ' ' : sign);
    },
    onclosetag(tag) {
      open.pop();
      if (BLOCKS.test(tag)) add('\n');
    },
  });
  parser.end(html);
  return glyphs;
}

interface Token {
  /** The whitespace before the character. */
  readonly gap: '' | ' ' | '\n';
  readonly look: string;
}

/** Collapses whitespace outside code blocks, and describes every other character with its format. */
function tokensOf(glyphs: readonly Glyph[]): readonly Token[] {
  const tokens: Token[] = [];
  let gap: Token['gap'] = '\n';
  for (const { text, block, lists, quotes, styles, target, isMarker } of glyphs) {
    if (text === '\n') gap = '\n';
    else if (block !== 'code' && /^[ \t]$/.test(text)) gap ||= ' ';
    else {
      const address =
        target === undefined
          ? []
          : [`→${decodeURI(encodeURI(target).replaceAll(/%25(?=[\da-f]{2})/gi, '%')).replace(/^mailto:/, '')}`];
      const format = isMarker ? ['marker'] : [block, `list ${lists}`, `quote ${quotes}`, ...styles, ...address];
      tokens.push({ gap, look: `${JSON.stringify(text)} ${format.join(', ')}` });
      gap = isMarker ? '\n' : '';
    }
  }
  return tokens;
}

/** The first difference, or `null`. Notes keep the line breaks of the source, so a line break may stand for a space. */
function differenceOf({ markdown, html }: Example): string | null {
  const [expected, shown] = [tokensOf(expectedGlyphs(html)), tokensOf(glyphsOf(markdown))];
  for (let at = 0; at < Math.max(expected.length, shown.length); at += 1) {
    const [one, other] = [expected[at], shown[at]];
    const isSameGap = one?.gap === other?.gap || (one?.gap === ' ' && other?.gap === '\n');
    if (one?.look !== other?.look || !isSameGap) return `expected ${describe(one)}; shown ${describe(other)}`;
  }
  return null;
}

function describe(token: Token | undefined): string {
  return token === undefined ? 'nothing' : `${JSON.stringify(token.gap)} ${token.look}`;
}

const { values, positionals } = parseArgs({ options: { failures: { type: 'boolean' } }, allowPositionals: true });
const [path] = positionals;
if (path === undefined) throw new Error('Pass the path of spec.txt from the package commonmark-spec.');
const examples = examplesIn(readFileSync(path, 'utf8')).filter((example) => !hasRawHtml(example));
const failures = examples.flatMap((example) => {
  const difference = differenceOf(example);
  return difference === null ? [] : [{ ...example, difference }];
});
for (const section of new Set(failures.map((failure) => failure.section))) {
  const failed = failures.filter((failure) => failure.section === section);
  console.log(`${section}: ${failed.map(({ number }) => number).join(', ')}`);
  if (values.failures)
    for (const { number, markdown, difference } of failed)
      console.log(`  ${number} ${JSON.stringify(markdown)}\n    ${difference}`);
}
const right = examples.length - failures.length;
console.log(`${right} of ${examples.length} examples (${((100 * right) / examples.length).toFixed(1)} %)`);
