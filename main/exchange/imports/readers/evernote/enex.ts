/** The elements of an ENEX file, which holds the notes of one notebook with their attachments in base64. */
import { Parser } from 'htmlparser2';
import type { SourceFile } from '../../reader.ts';
import { streamed } from '../../sources/entry.ts';
import { Truncated, XmlScanner, type Tag } from './xml-scanner.ts';
import { peekSourceText } from '../notes.ts';

/** The texts of an element's descendants by their names. */
export type Fields = Map<string, string>;

export interface Note {
  readonly fields: Fields;
  readonly tags: string[];
  readonly tasks: Fields[];
  /** The ENML, or `undefined` if it is too large. */
  content: string | undefined;
}

/** The resources of a note precede the note. */
type EnexPart<Data> =
  | { readonly kind: 'resource'; readonly fields: Fields; readonly data: Data | undefined }
  | { readonly kind: 'note'; readonly note: Note };

/** Consumes the decoded bytes of a resource to their end. */
type Keep<Data> = (bytes: AsyncIterable<Buffer>) => Promise<Data>;

const ROOT = 'en-export';
const HEAD_BYTES = 4_096;
const FIELD_BYTES_MAX = 16_384;
/** Evernote allows 5 MiB. */
const CONTENT_BYTES_MAX = 32 * 1024 ** 2;
const FIELDS = new Set([
  ...['title', 'guid', 'created', 'updated', 'author', 'source-url', 'reminder-time', 'reminder-done-time'],
  ...['mime', 'file-name'],
  ...['taskStatus', 'taskGroupNoteLevelID', 'sortWeight', 'dueDate', 'timeZone'],
]);
const CDATA = { open: '<![CDATA[', close: ']]>' } as const;
/** Markup that some programs write inside base64. */
const MARKUP = /&#?\w{1,8};|<!\[CDATA\[/g;
const MARKUP_START = /(?:&#?\w{0,8}|<[![A-Z]{0,7})$/;

/** True if the root element is that of an ENEX file. */
export async function beginsAsEnex(file: SourceFile): Promise<boolean> {
  const head = Buffer.from(await peekSourceText(file, HEAD_BYTES));
  try {
    return (await new XmlScanner({ ...file, chunks: () => streamed([head]) }).nextTag()).name === ROOT;
  } catch (error) {
    if (error instanceof Truncated) return false;
    throw error;
  }
}

/**
 * @param keep Without it, resources and contents are skipped.
 * @throws Truncated after the last whole part, if the file ends before its root element does.
 */
export async function* readEnexParts<Data>(file: SourceFile, keep?: Keep<Data>): AsyncGenerator<EnexPart<Data>, void> {
  const scanner = new XmlScanner(file);
  try {
    for (let tag = await scanner.nextTag(); tag.name !== ROOT || tag.kind === 'open'; tag = await scanner.nextTag())
      if (tag.name === 'note' && tag.kind === 'open') yield* noteParts(scanner, keep);
  } finally {
    await scanner.close();
  }
}

async function* noteParts<Data>(scanner: XmlScanner, keep?: Keep<Data>): AsyncGenerator<EnexPart<Data>, void> {
  const note: Note = { fields: new Map(), tags: [], tasks: [], content: '' };
  for await (const { name } of readChildTags(scanner, 'note')) {
    if (name === 'content' && keep !== undefined) note.content = await readContent(scanner);
    else if (name === 'tag') note.tags.push(await readText(scanner, name));
    else if (name === 'task') note.tasks.push((await readGroup(scanner, name)).fields);
    else if (name === 'resource' && keep !== undefined)
      yield { kind: 'resource', ...(await readGroup(scanner, name, keep)) };
    else await readField(scanner, name, note.fields);
  }
  yield { kind: 'note', note };
}

/** Yields the opening tags up to the end of `parent`. The caller consumes each element. Attribute groups are flattened. */
async function* readChildTags(scanner: XmlScanner, parent: string): AsyncGenerator<Tag, void> {
  for (let tag = await scanner.nextTag(); tag.kind !== 'close' || tag.name !== parent; tag = await scanner.nextTag())
    if (tag.kind === 'open' && !tag.name.endsWith('-attributes')) yield tag;
}

async function readGroup<Data>(
  scanner: XmlScanner,
  group: string,
  keep?: Keep<Data>,
): Promise<{ readonly fields: Fields; readonly data: Data | undefined }> {
  const fields: Fields = new Map();
  let data: Data | undefined;
  for await (const { name } of readChildTags(scanner, group)) {
    if (name === 'data' && keep !== undefined) data = await keep(fromBase64(scanner.content(name)));
    else await readField(scanner, name, fields);
  }
  return { fields, data };
}

async function readField(scanner: XmlScanner, name: string, fields: Fields): Promise<void> {
  if (FIELDS.has(name)) fields.set(name, await readText(scanner, name));
  else await scanner.read(name, 0);
}

async function readText(scanner: XmlScanner, name: string): Promise<string> {
  return decoded((await scanner.read(name, FIELD_BYTES_MAX)) ?? '').trim();
}

/** Evernote does not escape a CDATA section inside the content's own, so the outer section ends with the element. */
async function readContent(scanner: XmlScanner): Promise<string | undefined> {
  const raw = (await scanner.read('content', CONTENT_BYTES_MAX))?.trim();
  if (raw === undefined) return undefined;
  return raw.startsWith(CDATA.open) && raw.endsWith(CDATA.close)
    ? raw.slice(CDATA.open.length, -CDATA.close.length).replaceAll(CDATA.close + CDATA.open, '')
    : decoded(raw);
}

/** Resolves references and CDATA sections. */
function decoded(xml: string): string {
  if (!/[&<]/.test(xml)) return xml;
  let text = '';
  new Parser({ ontext: (piece) => void (text += piece) }, { xmlMode: true }).end(xml);
  return text;
}

async function* fromBase64(chunks: AsyncIterable<Buffer>): AsyncGenerator<Buffer, void> {
  let digits = '';
  let markup = '';
  for await (const chunk of chunks) {
    const text = markup + chunk.toString('latin1');
    markup = MARKUP_START.exec(text.slice(-CDATA.open.length - 1))?.[0] ?? '';
    digits += text
      .slice(0, text.length - markup.length)
      .replaceAll(MARKUP, '')
      .replaceAll(/[^A-Za-z\d+/]+/g, '');
    const whole = digits.length - (digits.length % 4);
    if (whole > 0) yield Buffer.from(digits.slice(0, whole), 'base64');
    digits = digits.slice(whole);
  }
  if (digits !== '') yield Buffer.from(digits, 'base64');
}

/** Parses `20260302T091500Z`, or the same with separators and an offset. */
export function parseEnexDate(text = ''): Date | undefined {
  const iso = text.replace(/^(\d{4})(\d\d)(\d\d)T(\d\d)(\d\d)(\d\d)Z$/, '$1-$2-$3T$4:$5:$6Z');
  const date = /^\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[+-]\d\d:\d\d)$/.test(iso) ? new Date(iso) : undefined;
  return date === undefined || Number.isNaN(date.getTime()) ? undefined : date;
}
