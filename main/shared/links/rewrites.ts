/** Applies planned changes to the links of a note or record. All other text stays byte for byte. */
import type { WrittenTarget } from '../../contract/index.ts';
import { languageOf } from '../content-type.ts';
import { setField } from '../fields/record.ts';
import { withTargets } from './field-links.ts';
import { splitsOf } from './resolve.ts';
import { fieldsWithLinks, isBody, scanNote, stringOf, type Place, type PlacedLink } from './scan.ts';
import { encodedPart, isExternal } from './targets.ts';

/** Replaces the path of a link. The `#fragment` and the words stay. */
export interface Rewrite {
  readonly kind: WrittenTarget['kind'];
  readonly from: string;
  readonly to: string;
  /** Set if a `[[link]]` cannot name the new key. The link becomes `[label](to)`, or keeps its own words. */
  readonly label?: string;
  /** The field that the record's table declares as its body. All rewrites of one key agree on it. */
  readonly body?: string;
}

/** The text may be newer than the plan. Applying the same rewrites again changes nothing. */
export function relinked(text: string, contentType: string, rewrites: readonly Rewrite[]): string {
  const language = languageOf(contentType);
  if (language === 'text') return text;
  const rewriteOf = finder(rewrites);
  return language === 'json' ? relinkedRecord(text, rewriteOf, rewrites[0]?.body) : relinkedNote(text, rewriteOf);
}

/** The text without the targets of its links, and without the words that a rewrite may give to a link. */
export function withoutTargets(text: string, contentType: string): string {
  const blank: Finder = ({ kind, target }) => ({ kind, from: target, to: '', label: '' });
  const inNote = (note: string): string =>
    relinkedNote(note, blank)
      .replaceAll(/\]\([^\s()]+\)/g, ']()')
      .replaceAll(/\[(?:[^\\[\]]|\\.)*\]\(\)/g, '[]()');
  const language = languageOf(contentType);
  if (language !== 'json') return language === 'text' ? text : inNote(text);
  return fieldsWithLinks(text).reduce(
    (now, field) => (stringOf(field) === '' ? now : setField(now, field.name, JSON.stringify(inNote(stringOf(field))))),
    text,
  );
}

type Finder = (link: WrittenTarget) => Rewrite | undefined;

function finder(rewrites: readonly Rewrite[]): Finder {
  const byPath = new Map<string, Rewrite | null>([
    // A new path may contain `#`, and so begin with an old path.
    ...rewrites.map(({ kind, to }) => [`${kind} ${to}`, null] as const),
    ...rewrites.map((one) => [`${one.kind} ${one.from}`, one.from === one.to ? null : one] as const),
  ]);
  return (link) =>
    (isExternal(link) ? [] : splitsOf(link))
      .map(({ written }) => byPath.get(`${link.kind} ${written}`))
      .find((one) => one !== undefined) ?? undefined;
}

function relinkedRecord(text: string, rewriteOf: Finder, body: string | undefined): string {
  return fieldsWithLinks(text).reduce((now, field) => {
    const [before, relink] = isBody(field.name, body) ? [stringOf(field), relinkedNote] : [field.text, relinkedField];
    const after = relink(before, rewriteOf);
    return after === before ? now : setField(now, field.name, JSON.stringify(after));
  }, text);
}

function relinkedField(text: string, rewriteOf: Finder): string {
  return withTargets(text, ({ target }) => {
    const rewrite = rewriteOf({ kind: 'address', target });
    return rewrite === undefined ? target : rewrite.to + fragmentOf(target, rewrite);
  });
}

function relinkedNote(text: string, rewriteOf: Finder): string {
  // Several reference links may share one definition.
  const links = new Map(scanNote(text).links.map((link) => [link.from, link]));
  let result = '';
  let at = 0;
  for (const link of [...links.values()].sort((a, b) => a.from - b.from)) {
    const rewrite = rewriteOf(link);
    if (rewrite === undefined) continue;
    const { from, to, insert } = spliceOf(text, link, rewrite);
    result += text.slice(at, from) + insert;
    at = to;
  }
  return result + text.slice(at);
}

/** The edit of the text that applies a rewrite to one link. */
export function spliceOf(text: string, link: PlacedLink, rewrite: Rewrite): Place & { readonly insert: string } {
  const { from, to, whole, embed } = link;
  const written = text.slice(from, to);
  if (whole !== undefined && rewrite.label !== undefined) {
    const words = whole.words || rewrite.label.replaceAll(/[\\[\]|]/g, '\\$&');
    const fragment = fragmentOf(written, rewrite).split('#').map(encodedPart).join('#');
    return { ...whole, insert: `${embed ? '!' : ''}[${words}](${rewrite.to}${fragment})` };
  }
  const isBracketed = link.kind === 'address' && written.startsWith('<');
  const target = rewrite.to + fragmentOf(isBracketed ? written.slice(1, -1) : written, rewrite);
  return { from, to, insert: isBracketed ? `<${target}>` : target };
}

/** The rest of a target after the rewritten path, with its `#`. The `#` of a numeric entity does not count. */
function fragmentOf(target: string, { from }: Rewrite): string {
  return ['', ...target.split(/#(?!x?[\da-f]+;)|(?<!&)#/i).slice(from.split('#').length)].join('#');
}
