/**
 * One-line summaries for the visible rows of a list: the start of a text, the fields of a record, or the open items of
 * a checklist. They spare the window from fetching values of up to 1 MiB each.
 */
import { expectWithRetry } from '../../base/engine/backoff.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { unlessRefused } from '../../base/engine/outcomes.ts';
import { readText } from '../../base/formats/charset.ts';
import { essenceOf } from '../../shared/content-type.ts';
import { parseJson } from '../../base/formats/parse.ts';
import { FRONT_MATTER_CHARS_MAX, frontMatterEnd } from '../../shared/links/front-matter.ts';
import { withoutKeyMarks } from '../../shared/meaning/rows.ts';
import { picturesIn } from '../../shared/links/pictures-in.ts';
import { BODY_FIELD } from '../../shared/merge/body-field.ts';
import type { Summary } from '../../contract/data/summary.ts';
import type { Phrase } from '../../contract/index.ts';
import { t } from '../../shared/messages/summaries.ts';
import { inBatches } from '../../base/engine/batches.ts';
import { summaryValues } from './summary-values.ts';

const LINE_CHARS = 140;
const FIELD_CHARS = 40;
const FIELDS_MAX = 5;
/** Only this many characters are searched for the first line of text. */
const TEXT_CHARS_MAX = 20_000;

/** Returns summaries in the order of `keys`, omitting keys that cannot be read. */
export async function readSummaries(
  engine: Engine,
  bucket: string,
  keys: readonly string[],
): Promise<readonly Summary[]> {
  const batched = inBatches(engine);
  const read = await Promise.all(keys.map((key) => unlessRefused(readSummary(batched, bucket, key))));
  return read.filter((summary) => summary !== undefined);
}

async function readSummary(engine: Engine, bucket: string, key: string): Promise<Summary | undefined> {
  const get = { kind: 'get', bucket, key, r: 'one', policy: 'default-prompt', base: false } as const;
  const { siblings } = await expectWithRetry(engine, get, 'read');
  const [newest] = siblings.filter(({ value }) => value !== undefined).toSorted((a, b) => b.writtenAt - a.writtenAt);
  return newest?.value === undefined ? undefined : { key, ...summarizeValue(key, newest.value, newest.contentType) };
}

/** @param key Text that merely repeats the key's title is skipped. */
export function summarizeValue(key: string, bytes: Uint8Array, contentType: string): Omit<Summary, 'key'> {
  const text = readText(bytes, contentType)?.value;
  if (text === undefined) return { line: '' };
  const pictures = picturesIn(text);
  return { ...lineOf(text, contentType, plain(titleOf(key))), ...(pictures.length > 0 && { pictures }) };
}

function lineOf(text: string, contentType: string, title: string): Omit<Summary, 'key'> {
  const value = /[/+]json$/.test(essenceOf(contentType)) ? parseJson(text) : undefined;
  if (typeof value !== 'object' || value === null) return { line: firstWords(text, title) };
  const items = checklistItemsIn(value);
  const parts = items === undefined ? recordParts(value, title) : checklistParts(items);
  return {
    line: cut(parts.map((part) => (typeof part === 'string' ? part : part.text)).join(' · '), LINE_CHARS),
    ...(parts.some((part) => typeof part !== 'string') && { parts }),
    ...(items !== undefined && { isChecklist: true }),
    ...(items === undefined && !Array.isArray(value) && { values: summaryValues(value) }),
  };
}

/** `meetings/monday.md` → `monday`. */
function titleOf(key: string): string {
  return key.slice(key.lastIndexOf('/') + 1).replace(/\.[\p{L}\p{N}]{1,5}$/u, '');
}

type Part = string | Phrase;

export interface ChecklistItem {
  readonly text: string;
  readonly done: boolean;
}

/**
 * Returns the items of a checklist, written as `{"items": [{"text", "done"}]}` or as the bare array; otherwise
 * `undefined`.
 */
export function checklistItemsIn(value: object): readonly ChecklistItem[] | undefined {
  const list: unknown = Array.isArray(value) ? value : (value as { readonly items?: unknown }).items;
  const isItem = (one: unknown): one is ChecklistItem =>
    typeof one === 'object' &&
    one !== null &&
    'text' in one &&
    typeof one.text === 'string' &&
    'done' in one &&
    typeof one.done === 'boolean';
  return Array.isArray(list) && list.every(isItem) ? list : undefined;
}

function checklistParts(items: readonly ChecklistItem[]): readonly Part[] {
  if (items.length === 0) return [];
  const left = items.filter(({ done, text }) => !done && text.trim() !== '');
  if (left.length === 0) return [t.phrase('allDone', { count: items.length })];
  const texts = left.slice(0, FIELDS_MAX).map(({ text }) => oneLine(text));
  return [t.phrase('itemsLeft', { count: left.length, items: cut(texts.join(', '), LINE_CHARS) })];
}

/** Shows the first fields, which are usually the most important. */
function recordParts(record: object, title: string): readonly Part[] {
  if (Array.isArray(record)) return [t.phrase('entries', { count: record.length })];
  const parts = Object.entries(record).flatMap(([field, value]: [string, unknown]): readonly Part[] => {
    if (field.startsWith(BODY_FIELD) && typeof value === 'string') return [firstWords(value, title)].filter(Boolean);
    const name = oneLine(field);
    if (typeof value === 'boolean') return [t.phrase(value ? 'fieldYes' : 'fieldNo', { name })];
    const text = typeof value === 'number' || typeof value === 'string' ? oneLine(String(value)) : '';
    return text === '' || plain(text) === title ? [] : [`${name}: ${cut(text, FIELD_CHARS)}`];
  });
  return parts.slice(0, FIELDS_MAX);
}

function firstWords(stored: string, title: string): string {
  const text = stored.slice(0, FRONT_MATTER_CHARS_MAX + TEXT_CHARS_MAX).replaceAll(/\r\n?/g, '\n');
  for (const line of text.slice(frontMatterEnd(text)).slice(0, TEXT_CHARS_MAX).split('\n')) {
    const words = oneLine(withoutKeyMarks(withoutMarks(line)));
    if (/[\p{L}\p{N}]/u.test(words) && plain(words) !== title) return cut(words, LINE_CHARS);
  }
  return '';
}

/** Strips Markdown syntax from a line. */
function withoutMarks(line: string): string {
  return line
    .replace(/^\s*(?:#{1,6}\s+|>\s?|(?:[-*+]|\d+[.)])\s+)*(?:\[[ xX]\]\s+|\[![\w-]+\][+-]?\s+)?/, '')
    .replace(/!\[\[[^[\]]*\]\]/g, '')
    .replace(/\[\[(?:[^[\]|]*\|)?([^[\]]*)\]\]/g, '$1')
    .replace(/!?\[([^\]]*)\]\([^)]*\)/g, '$1')
    .replace(/\\([!-/:-@[-`{-~])|`([^`]+)`|==(\S(?:[^=]*\S)?)==|\*\*|__|~~|`/g, '$1$2$3');
}

function oneLine(text: string): string {
  return text
    .slice(0, LINE_CHARS * 4)
    .replace(/\s+/g, ' ')
    .trim();
}

function plain(text: string): string {
  return oneLine(text).toLowerCase();
}

function cut(text: string, most: number): string {
  return text.length <= most
    ? text
    : `${text
        .slice(0, most - 1)
        .trimEnd()
        .toWellFormed()}…`;
}
