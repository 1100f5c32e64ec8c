/** Extracts the links, aliases and tags of a note, and the links in a record's fields. */
import type { SyntaxNode, Tree } from '@lezer/common';
import { parser } from '@lezer/markdown';
import type { WrittenTarget } from '../../contract/index.ts';
import { languageOf } from '../content-type.ts';
import { readRecord, type RecordField } from '../fields/record.ts';
import { BODY_FIELD } from '../merge/body-field.ts';
import { parseSource } from '../merge/json-source.ts';
import { linksIn } from './field-links.ts';
import { aliasesOf, frontMatterFields, tagsOf } from './front-matter-fields.ts';
import { frontMatterEnd } from './front-matter.ts';
import { addressIn, bare } from './link-at.ts';
import { normalizeLabel } from './markdown-definitions.ts';
import { MARKDOWN_EXTENSIONS } from './markdown.ts';
import { isExternal } from './targets.ts';

export interface Link extends WrittenTarget {
  readonly embed: boolean;
}

export interface Scanned {
  /** Each once, without web and mail addresses. */
  readonly links: readonly Link[];
  readonly aliases: readonly string[];
  /** Without `#`. Of several spellings, the first is kept. */
  readonly tags: readonly string[];
}

export interface Place {
  readonly from: number;
  readonly to: number;
}

/** The range is that of the target. For a reference link it lies in the definition. */
export interface PlacedLink extends Link, Place {
  /** The whole `[[link]]` and its words. */
  readonly whole?: Place & { readonly words: string };
}

export interface Text {
  readonly text: string;
  readonly contentType: string;
}

/** The parser's time grows with the square of the links in one paragraph, so long paragraphs and lines are divided. */
const PARAGRAPH_CHARS_MAX = 4_000;
const LINE_BRACKETS_MAX = 400;
/** A record without one of these has no link and no tag. */
const RECORD_SIGNS = new RegExp(String.raw`\][(:]|\[\[|${BODY_FIELD}`);

const markdown = parser.configure([
  MARKDOWN_EXTENSIONS,
  { parseBlock: [{ name: 'LongParagraph', endLeaf: (_, __, { content }) => content.length > PARAGRAPH_CHARS_MAX }] },
]);

/** The links of a record's field, read as a plain text and as the row's body. */
interface FieldScan {
  readonly name: string;
  readonly plain: readonly Link[];
  readonly markdown: readonly Link[];
}

/**
 * @param versions The siblings of one key.
 * @param body The field that a record's table declares as its body.
 */
export function scanLinks(versions: readonly Text[], body?: string): Scanned {
  const { fields, ...rest } = scanFields(versions);
  return { links: linksWithBody(fields, body), ...rest };
}

export function linksWithBody(fields: readonly FieldScan[], body: string | undefined): readonly Link[] {
  return internalLinks(fields.flatMap((field) => (isBody(field.name, body) ? field.markdown : field.plain)));
}

/** The product's own field is a body even before its column has arrived. */
export function isBody(field: string, declared: string | undefined): boolean {
  return field === BODY_FIELD || field === declared;
}

function internalLinks(links: readonly Link[]): readonly Link[] {
  return distinct(
    links.filter((link) => !isExternal(link)),
    ({ kind, embed, target }) => `${kind} ${embed} ${target}`,
  ).map(({ kind, target, embed }) => ({ kind, target, embed }));
}

export type ScannedFields = Omit<Scanned, 'links'> & { readonly fields: readonly FieldScan[] };

/** Scans without knowing the table's columns. A note counts as one body. */
export function scanFields(versions: readonly Text[]): ScannedFields {
  const all = versions.map(scanVersion);
  return {
    fields: all.flatMap(({ fields }) => fields).filter((field) => field.plain.length + field.markdown.length > 0),
    aliases: [...new Set(all.flatMap(({ aliases }) => aliases))],
    tags: distinct(
      all.flatMap(({ tags }) => tags),
      tagKey,
    ),
  };
}

/** Normalizes a tag for comparison. */
export function tagKey(tag: string): string {
  return tag.replace(/^#/, '').normalize('NFC').toLowerCase();
}

/** False if scanning the text would find no link, alias or tag. */
export function mayHaveLinks(text: string, contentType: string): boolean {
  const language = languageOf(contentType);
  return language === 'markdown' || (language === 'json' && RECORD_SIGNS.test(text));
}

function scanVersion({ text, contentType }: Text): ScannedFields {
  const language = languageOf(contentType);
  if (language === 'markdown') {
    const { links, ...rest } = scanNote(text);
    return { fields: [{ name: BODY_FIELD, plain: [], markdown: internalLinks(links) }], ...rest };
  }
  let tags: Scanned['tags'] = [];
  const fields = (language === 'json' ? fieldsWithLinks(text) : []).map((field) => {
    const note = scanNote(stringOf(field));
    if (field.name === BODY_FIELD) ({ tags } = note);
    const plain = linksIn(field.text).map(({ target, isPicture }): Link => ({
      kind: 'address',
      target,
      embed: isPicture,
    }));
    return { name: field.name, plain: internalLinks(plain), markdown: internalLinks(note.links) };
  });
  return { fields, aliases: [], tags };
}

/** Unlike `field.text`, it includes a string that a form cannot show. */
export function stringOf({ written }: RecordField): string {
  return written.startsWith('"') ? (JSON.parse(written) as string) : '';
}

export function fieldsWithLinks(text: string): readonly RecordField[] {
  if (!RECORD_SIGNS.test(text)) return [];
  const parsed = parseSource(text);
  return 'root' in parsed ? (readRecord(text, parsed.root) ?? []) : [];
}

/** Lists every link of a note with its place, including repeated links and web addresses. */
export function scanNote(source: string): Omit<Scanned, 'links'> & { readonly links: readonly PlacedLink[] } {
  // These replacements keep the offsets.
  const text = withShortLines(source.replaceAll('\r\n', ' \n').replaceAll('\r', '\n'));
  const start = text.startsWith('\uFEFF') ? 1 : 0;
  const end = start + frontMatterEnd(text.slice(start));
  const front = text.slice(start, end);
  const fields = /tag|alias/i.test(front) ? frontMatterFields(source.slice(start, end).replaceAll(/\r\n?/g, '\n')) : [];
  const body = scanBody(text.slice(end), end);
  return {
    links: [...frontMatterLinks(front, start), ...body.links],
    aliases: fields.flatMap(aliasesOf),
    tags: [...fields.flatMap(tagsOf), ...body.tags],
  };
}

/** Parses a note with line feeds in linear time. Markup across a division of a long paragraph stays text. */
export function parseLongNote(text: string): Tree {
  return parse(withShortLines(text));
}

let lastParsed: { readonly text: string; readonly tree: Tree } | undefined;

/** The index reads a note's words and then its links, and a move rewrites the links and then checks them. */
function parse(text: string): Tree {
  if (lastParsed?.text !== text) lastParsed = { text, tree: markdown.parse(text) };
  return lastParsed.tree;
}

/** Replaces the space before a link with a line break. At twice the limit, any character before a bracket will do. */
function withShortLines(text: string): string {
  let brackets = 0;
  return text.replaceAll(/\n|.(?=!?\[)/g, (before) => {
    brackets += 1;
    const breaks = before === '\n' || brackets > LINE_BRACKETS_MAX * (before === ' ' ? 1 : 2);
    if (breaks) brackets = 0;
    return breaks ? '\n' : before;
  });
}

function frontMatterLinks(front: string, offset: number): readonly PlacedLink[] {
  return Array.from(front.matchAll(/\[\[([^[\]\n|]+)(?:\|([^[\]\n]+))?\]\]/g), (match) => {
    const [link, target = '', words = ''] = match;
    const at = offset + match.index;
    const whole = { from: at, to: at + link.length, words };
    return { kind: 'name', target, embed: false, from: at + 2, to: at + 2 + target.length, whole };
  });
}

function scanBody(text: string, offset: number): { readonly links: readonly PlacedLink[]; readonly tags: string[] } {
  const tags: string[] = [];
  if (!/\[|#[^\s#]/.test(text)) return { links: [], tags };
  const textOf = (part: Place | null): string => (part === null ? '' : text.slice(part.from, part.to));
  const placeOf = ({ from, to }: Place): Place => ({ from: from + offset, to: to + offset });
  const nodes: SyntaxNode[] = [];
  const definitions = new Map<string, SyntaxNode>();
  parse(text).iterate({
    enter(cursor) {
      const { name } = cursor;
      if (name === 'Tag') tags.push(textOf(cursor).slice(1));
      else if (['NoteLink', 'NotePicture', 'Link', 'Image'].includes(name)) nodes.push(cursor.node);
      else if (name === 'LinkReference') {
        const label = normalizeLabel(textOf(cursor.node.getChild('LinkLabel')).slice(1, -1));
        const url = cursor.node.getChild('URL');
        if (url !== null && !definitions.has(label)) definitions.set(label, url);
      }
    },
  });
  /** Looks up `[words][label]`, `[label][]` or `[label]`. */
  const definitionOf = (node: SyntaxNode): SyntaxNode | undefined => {
    const [opening, closing, parenthesis] = node.getChildren('LinkMark');
    if (opening === undefined || closing === undefined || parenthesis !== undefined) return undefined;
    const label = textOf(node.getChild('LinkLabel')).slice(1, -1) || text.slice(opening.to, closing.from);
    return definitions.get(normalizeLabel(label));
  };
  const links = nodes.flatMap((node): readonly PlacedLink[] => {
    const embed = node.name === 'Image' || node.name === 'NotePicture';
    const name = node.getChild('NoteLinkTarget');
    if (name !== null) {
      const whole = { ...placeOf(node), words: textOf(node.getChild('NoteLinkWords')) };
      return [{ kind: 'name', target: textOf(name), embed, ...placeOf(name), whole }];
    }
    const url = addressIn(node) ?? definitionOf(node);
    return url === undefined ? [] : [{ kind: 'address', target: bare(textOf(url)), embed, ...placeOf(url) }];
  });
  return { links, tags };
}

function distinct<T>(items: readonly T[], keyOf: (item: T) => string): readonly T[] {
  const first = new Map<string, T>();
  for (const item of items) if (!first.has(keyOf(item))) first.set(keyOf(item), item);
  return [...first.values()];
}
