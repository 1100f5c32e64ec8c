/** Reads the fields of a note's front matter as YAML. Nothing is written back, so the note keeps its bytes. */
import { type Document, isAlias, isMap, isNode, isScalar, isSeq, parseDocument } from 'yaml';
import { FRONT_MATTER_CHARS_MAX } from './front-matter.ts';

export interface FrontMatterField {
  readonly name: string;
  /** The offset of the name in the front matter. */
  readonly from: number;
  /** The offset at which the value begins, or would begin. */
  readonly valueFrom: number;
  readonly isList: boolean;
  /** The value, or the items of a list. Nulls and nested collections are left out. */
  readonly items: readonly FrontMatterItem[];
}

export interface FrontMatterItem {
  /** Without quotes and escapes. A number keeps its spelling. */
  readonly text: string;
  readonly isQuoted: boolean;
  readonly from: number;
  readonly to: number;
}

/** A field with its indented lines, list items and comments. */
const FIELD_LINES = /^[^\s#-].*(?:\n(?![^\s#-]).*)*/gm;

/**
 * @param frontMatter Includes the two `---` lines. If it is not valid YAML, each field is parsed alone, so that one
 * mistake does not hide the other fields.
 */
export function frontMatterFields(frontMatter: string): readonly FrontMatterField[] {
  const yaml = frontMatter.slice(0, Math.min(frontMatter.lastIndexOf('---'), FRONT_MATTER_CHARS_MAX));
  const whole = parse(yaml);
  if (whole.errors.length === 0) return fieldsOf(whole, 0);
  return [...yaml.matchAll(FIELD_LINES)].flatMap(({ 0: lines, index }) => fieldsOf(parse(lines), index).slice(0, 1));
}

/** Returns the tags among a field's items, without `#`. Digits alone are not a tag. */
export function tagsOf({ name, items }: Pick<FrontMatterField, 'name' | 'items'>): readonly string[] {
  if (!/^tags?$/i.test(name)) return [];
  return items
    .flatMap(({ text }) => text.split(/[\s,]+/))
    .map((tag) => tag.replace(/^#/, ''))
    .filter((tag) => /\P{N}/u.test(tag));
}

/** Outside a list and quotes, commas separate aliases. */
export function aliasesOf({ name, items, isList }: FrontMatterField): readonly string[] {
  if (!/^alias(?:es)?$/i.test(name)) return [];
  return items
    .flatMap(({ text, isQuoted }) => (isList || isQuoted ? text : text.split(',')))
    .map((alias) => alias.trim())
    .filter((alias) => alias !== '');
}

function parse(yaml: string): Document {
  return parseDocument(yaml, { uniqueKeys: false, prettyErrors: false });
}

function fieldsOf(document: Document, offset: number): readonly FrontMatterField[] {
  const resolved = (node: unknown): unknown => (isAlias(node) ? node.resolve(document) : node);
  const itemOf = (written: unknown): readonly FrontMatterItem[] => {
    const node = resolved(written);
    if (!isScalar(node) || node.value === null || !node.range) return [];
    const [from, to] = node.range;
    const isQuoted = node.type === 'QUOTE_DOUBLE' || node.type === 'QUOTE_SINGLE';
    return [{ text: node.source ?? '', isQuoted, from: offset + from, to: offset + to }];
  };
  return (isMap(document.contents) ? document.contents.items : []).flatMap(({ key, value }) => {
    const [name] = itemOf(key);
    if (name === undefined || !isNode(value) || !value.range) return [];
    const node = resolved(value);
    const items = (isSeq(node) ? node.items : [node]).flatMap(itemOf);
    return [{ name: name.text, from: name.from, valueFrom: offset + value.range[0], isList: isSeq(node), items }];
  });
}
