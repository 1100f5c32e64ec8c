/** Extracts the searchable text of a value: the lines of a text, or the fields of a record. A note has no markup. */
import { languageOf } from '../../shared/content-type.ts';
import { shownTextOf } from '../../shared/links/shown-text.ts';
import { BODY_FIELD } from '../../shared/merge/body-field.ts';
import { parseSource, type SourceNode } from '../../shared/merge/json-source.ts';
import { readText } from '../../base/formats/charset.ts';
import { isJsonType } from '../../shared/type-essence.ts';
import { looseMatchesIn, spellingInLine, type LooseQuery } from '../../shared/search/loose.ts';
import { begunWords, foldingsOf, placeIn, type QueryWord } from '../../shared/search/words.ts';

export interface Value {
  readonly bytes: Uint8Array;
  readonly contentType: string;
  /** The extracted text of a document such as a PDF. */
  readonly text?: string | undefined;
  /** The value has no text, and `bytes` may be empty. */
  readonly isBinary?: boolean;
}

/** A value with its text, which is `undefined` if the value is binary. */
export interface Decoded {
  readonly text: string | undefined;
  readonly contentType: string;
}

interface Passage {
  readonly text: string;
  /** The field that contains the text. */
  readonly field?: string | undefined;
}

export interface Found {
  readonly where: 'name' | 'text' | 'field';
  readonly field?: string;
  readonly snippet: string;
  /** Present for a loose match: the matching words of the name or snippet, as they are written. */
  readonly matched?: readonly string[];
}

/** JSON nested deeper than this is not indexed. */
const DEPTH_MAX = 32;
const SNIPPET_CHARS = 160;
/** Characters of context before the match. */
const SNIPPET_LEAD = 40;

/** A shorter note is parsed within a millisecond. */
const LONG_NOTE_CHARS = 4_096;
const CACHED_CHARS_MAX = 4 * 1024 * 1024;

/** The shown texts of long notes, least recently used first. Each keystroke of a query quotes the same hits. */
const shownNotes = new Map<string, string>();
let cachedChars = 0;

export function decodeValueText({ bytes, contentType, text, isBinary = false }: Value): Decoded {
  return { text: isBinary ? undefined : (text ?? readText(bytes, contentType)?.value), contentType };
}

/** Returns nothing for binary values. */
function passagesOf({ text, contentType }: Decoded): readonly Passage[] {
  if (text === undefined) return [];
  if (languageOf(contentType) === 'markdown') return [{ text: shownNote(text) }];
  return (isJsonType(contentType) ? fieldsOf(text) : undefined) ?? [{ text }];
}

function shownNote(note: string): string {
  if (note.length < LONG_NOTE_CHARS) return shownTextOf(note);
  const shown = shownNotes.get(note) ?? shownTextOf(note);
  if (!shownNotes.delete(note)) cachedChars += note.length;
  shownNotes.set(note, shown);
  for (const oldest of shownNotes.keys()) {
    if (cachedChars <= CACHED_CHARS_MAX) break;
    shownNotes.delete(oldest);
    cachedChars -= oldest.length;
  }
  return shown;
}

/** Keeps numbers as written. `JSON.parse` would turn 12.50 into 12.5 and round long numbers. */
function fieldsOf(text: string): readonly Passage[] | undefined {
  const parsed = parseSource(text);
  if (!('root' in parsed)) return undefined;
  const found: Passage[] = [];
  const collect = (node: SourceNode, field: string | undefined, depth: number): void => {
    if (node.kind === 'string')
      found.push({ text: field?.startsWith(BODY_FIELD) ? shownNote(node.text) : node.text, field });
    else if (node.kind === 'number') found.push({ text: text.slice(node.from, node.to), field });
    else if (node.kind === 'array' && depth < DEPTH_MAX) for (const part of node.parts) collect(part, field, depth + 1);
    else if (node.kind === 'object' && depth < DEPTH_MAX)
      for (const { name, value } of node.parts) collect(value, name, depth + 1);
  };
  collect(parsed.root, undefined, 0);
  return found;
}

/** The searchable text of a key's values, with a line for each field. */
export function searchableTextOf(values: readonly Decoded[]): string {
  let all = '';
  for (const value of values) for (const { text } of passagesOf(value)) all += `${text}\n`;
  return all;
}

/** Locates the best match; `undefined` unless all words occur. */
export function findIn(name: string, values: readonly Value[], sought: readonly QueryWord[]): Found | undefined {
  return locate(name, values, sought, begunWords);
}

/** Finds the words that match the query loosely, and locates those. */
export function findLooselyIn(name: string, values: readonly Value[], query: LooseQuery): Found | undefined {
  const words =
    looseMatchesIn(name, query) ?? looseMatchesIn(`${name}\n${searchableTextOf(values.map(decodeValueText))}`, query);
  if (words === undefined) return undefined;
  const sought = words.map((word): QueryWord => [word]);
  const found = locate(name, values, sought, (line) => {
    const foldings = foldingsOf(line);
    return sought.filter(([word]) => foldings.some((letters) => letters.includes(word)));
  });
  if (found === undefined) return undefined;
  const shown = found.where === 'name' ? name : found.snippet;
  return { ...found, matched: words.flatMap((word) => spellingInLine(shown, word) ?? []) };
}

function locate(
  name: string,
  values: readonly Value[],
  sought: readonly QueryWord[],
  wordsIn: typeof begunWords,
): Found | undefined {
  // The words may be spread over several lines. The line with the most matches is shown.
  const missing = new Set(sought);
  const begunIn = (text: string): number => {
    const begun = wordsIn(text, sought);
    for (const word of begun) missing.delete(word);
    return begun.length;
  };
  if (begunIn(name) === sought.length) return { where: 'name', snippet: firstLine(values) };
  let best: Passage | undefined;
  let most = 0;
  for (const { text, ...place } of values.map(decodeValueText).flatMap(passagesOf)) {
    for (const line of text.split('\n')) {
      const count = begunIn(line);
      if (count > most) {
        best = { text: line, ...place };
        most = count;
      }
      if (most === sought.length) break;
    }
    if (most === sought.length) break;
  }
  if (missing.size > 0 || best === undefined) return undefined;
  const snippet = around(best.text, sought);
  return best.field === undefined ? { where: 'text', snippet } : { where: 'field', field: best.field, snippet };
}

/** Cuts a snippet around a match. */
function around(line: string, sought: readonly QueryWord[]): string {
  const text = line.replace(/\s+/g, ' ').trim();
  if (text.length <= SNIPPET_CHARS) return text;
  const at = Math.max(0, ...sought.map((word) => placeIn(text, word)));
  const atWord = at < SNIPPET_CHARS - SNIPPET_LEAD ? 0 : text.lastIndexOf(' ', at - SNIPPET_LEAD) + 1;
  // A script without spaces may have none near the match.
  const from = at - atWord < SNIPPET_CHARS - SNIPPET_LEAD ? atWord : at - SNIPPET_LEAD;
  const piece = text.slice(from, from + SNIPPET_CHARS).toWellFormed();
  return `${from > 0 ? '…' : ''}${piece}${from + SNIPPET_CHARS < text.length ? '…' : ''}`;
}

function firstLine(values: readonly Value[]): string {
  for (const value of values) {
    const passages = passagesOf(decodeValueText(value));
    const line = passages.flatMap(({ text }) => text.split('\n')).find((one) => /[\p{L}\p{N}]/u.test(one));
    if (line !== undefined) return around(line, []);
  }
  return '';
}
