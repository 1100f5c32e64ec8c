/** Reads Google Keep's folder in a Takeout archive: a JSON file and an HTML copy for each note, and the attachments. */
import { posix } from 'node:path';
import * as v from 'valibot';
import { parseJsonOrNull } from '../../../base/formats/parse.ts';
import { destinationOf, escaped, escapeLineStarts } from '../../../shared/html/escape.ts';
import { htmlToMarkdown } from '../../../shared/html/to-markdown.ts';
import { folderOf } from '../../../shared/links/resolve.ts';
import type { Item, Reader, Source, SourceFile } from '../reader.ts';
import { claimFile, compareCodeUnits, toFileValueItem, leftOut, noteItem, leftOutAsUnreadable } from './app-notes.ts';
import { formatRelativeLink, safeTag, peekSourceText, readSourceText, Titles } from './notes.ts';

const NOTE_BYTES_MAX = 8 * 1024 ** 2;
/** Recognition reads this many JSON files of each folder, so that a damaged note does not hide the export. */
const TRIED_NOTES = 3;
const TRIED_FOLDERS = 100;
const DERIVED_TITLE_CHARS = 60;
const ARCHIVE_FOLDER = 'Archive/';
const FORMATTING = /<h[1-6]\b|font-weight:\s*(?:700|bold)|font-style:\s*italic/;

const text = v.nullish(v.string(), '');
const flag = v.nullish(v.boolean(), false);
const microseconds = v.nullish(v.pipe(v.union([v.number(), v.string()]), v.transform(Number)), 0);
const listOf = <Entries extends v.ObjectEntries>(entries: Entries) => v.nullish(v.array(v.object(entries)), []);
const NOTE = v.object({
  isTrashed: v.boolean(),
  isArchived: v.boolean(),
  isPinned: flag,
  title: text,
  color: text,
  textContent: text,
  textContentHtml: text,
  listContent: listOf({ text, isChecked: flag }),
  labels: listOf({ name: text }),
  attachments: listOf({ filePath: text, mimetype: text }),
  annotations: listOf({ url: text, title: text }),
  sharees: listOf({ email: text }),
  tasks: listOf({}),
  createdTimestampUsec: microseconds,
  userEditedTimestampUsec: microseconds,
});
type Note = v.InferOutput<typeof NOTE>;

export const keepReader: Reader = {
  app: 'keep',
  recognizes: async (source) => (await findKeepFolder(source)) !== undefined,
  async *read(source) {
    const folder = await findKeepFolder(source);
    const files = source.files.filter(({ path }) => folderOf(path) === folder);
    const notes: { readonly note: Note; readonly name: string }[] = [];
    for (const file of files.filter(isJson)) {
      const name = posix.basename(file.path);
      try {
        const note = parseNote(await readSourceText(file, NOTE_BYTES_MAX));
        if (note === undefined) yield leftOut(name, 'damaged');
        else notes.push({ note, name: name.slice(0, -'.json'.length) });
      } catch (error) {
        yield leftOutAsUnreadable(name, error);
      }
    }
    // Older notes get their keys first, so a later export with new notes gives them the same keys.
    notes.sort((a, b) => a.note.createdTimestampUsec - b.note.createdTimestampUsec || compareCodeUnits(a.name, b.name));
    const conversion = new Conversion(files.filter((file) => !isJson(file)));
    for (const { note, name } of notes) if (!note.isTrashed) yield* conversion.note(note, name);
    for (const { note, name } of notes) if (note.isTrashed) yield* conversion.trashed(note, name);
    yield* conversion.rest(new Set(notes.map(({ name }) => `${name}.html`)));
    for (const { path } of source.files)
      if (folderOf(path) !== folder) yield leftOut(path, isOverview(path, folder ?? '') ? 'system' : 'unsupported');
  },
};

/** Takeout translates the folder's name, so the content identifies it. */
async function findKeepFolder({ files }: Source): Promise<string | undefined> {
  const tried = new Map<string, number>();
  for (const file of files.filter(isJson)) {
    const folder = folderOf(file.path);
    const count = tried.get(folder) ?? 0;
    if (count === TRIED_NOTES || folder.split('/').length > 4) continue;
    if (tried.set(folder, count + 1).size > TRIED_FOLDERS) break;
    const note = parseNote(await peekSourceText(file, NOTE_BYTES_MAX));
    if (note !== undefined && note.createdTimestampUsec + note.userEditedTimestampUsec > 0)
      return isTakeout(files, folder) ? folder : undefined;
  }
  return undefined;
}

/** Whether the folder is all there is, or one product of a Takeout archive. A copy of it in a vault is neither. */
function isTakeout(files: readonly SourceFile[], folder: string): boolean {
  const parent = folderOf(folder.slice(0, -1));
  const paths = files.map(({ path }) => path);
  if (paths.some((path) => !path.startsWith(parent) || (path.startsWith(folder) && /\.md$/i.test(path)))) return false;
  return (
    /(?:^|\/)Takeout\/$/.test(parent) ||
    paths.includes(`${parent}archive_browser.html`) ||
    paths.every((path) => folderOf(path) === folder || isOverview(path, folder))
  );
}

/** Takeout puts a page with a translated name beside the folders of its products. */
function isOverview(path: string, folder: string): boolean {
  return path.endsWith('.html') && folderOf(path) === folderOf(folder.slice(0, -1));
}

function isJson({ path }: SourceFile): boolean {
  return /\.json$/i.test(path);
}

function parseNote(json: string): Note | undefined {
  return parseJsonOrNull(NOTE, json) ?? undefined;
}

class Conversion {
  readonly #titles = new Titles();
  readonly #files: ReadonlyMap<string, SourceFile>;
  /** The key of each file that was imported, or `undefined` if it was left out. */
  readonly #keys = new Map<SourceFile, string | undefined>();

  constructor(files: readonly SourceFile[]) {
    this.#files = new Map(files.map((file) => [posix.basename(file.path), file]));
  }

  *note(note: Note, name: string): Iterable<Item> {
    const folder = note.isArchived ? ARCHIVE_FOLDER : '';
    const key = this.#titles.claim(folder, titleOf(note, name), '.md');
    const attached: string[] = [];
    for (const { filePath, mimetype } of note.attachments) {
      const file = this.#find(filePath);
      if (file === undefined) {
        yield leftOut(`${titleOf(note, name)}: ${filePath}`, 'missing');
        continue;
      }
      const item = toFileValueItem(
        this.#keys.get(file) ?? claimFile(this.#titles, folder, posix.basename(file.path)),
        file,
        mimetype,
      );
      if (!this.#keys.has(file)) yield item;
      this.#keys.set(file, item.key);
      attached.push(formatRelativeLink(key, item.key, '', { embed: item.contentType.startsWith('image/') }));
    }
    // A reminder is a task in Google Tasks, of which the note has only the id.
    if (note.tasks.length > 0) yield leftOut(`${titleOf(note, name)}: Google Tasks`, 'unsupported');
    const parts = [bodyOf(note), checklistOf(note), ...attached, webLinksOf(note)];
    yield noteItem(key, note.title, propertiesOf(note), parts.filter((part) => part !== '').join('\n\n'));
  }

  *trashed(note: Note, name: string): Iterable<Item> {
    yield leftOut(titleOf(note, name), 'deleted');
    for (const { filePath } of note.attachments) {
      const file = this.#find(filePath);
      if (file === undefined || this.#keys.has(file)) continue;
      this.#keys.set(file, undefined);
      yield leftOut(posix.basename(file.path), 'deleted');
    }
  }

  /** Imports the files that no note names. The only text file is the list of labels, whose name is translated. */
  *rest(copies: ReadonlySet<string>): Iterable<Item> {
    for (const [name, file] of this.#files) {
      if (this.#keys.has(file)) continue;
      if (copies.has(name) || name.endsWith('.txt')) yield leftOut(name, 'system');
      else yield toFileValueItem(claimFile(this.#titles, '', name), file);
    }
  }

  /** A note may say `.jpeg` where the file has `.jpg`, and `.3gp` where it has `.3gpp`, or the reverse. */
  #find(filePath: string): SourceFile | undefined {
    const name = posix.basename(filePath).normalize('NFC');
    const spellings = /\.jpe?g$/i.test(name) ? ['.jpg', '.jpeg'] : /\.3gpp?$/i.test(name) ? ['.3gp', '.3gpp'] : [];
    const names = [name, ...spellings.map((extension) => name.replace(/\.\w+$/, extension))];
    return names.map((one) => this.#files.get(one)).find((file) => file !== undefined);
  }
}

/** Most notes in Keep have no title. They are named after their first words, or else after their file. */
function titleOf({ title, textContent, listContent }: Note, name: string): string {
  if (title.trim() !== '') return title;
  const [line = ''] = (textContent.trim() || (listContent[0]?.text.trim() ?? '')).split('\n', 1);
  if (line.length <= DERIVED_TITLE_CHARS) return line || name;
  return `${line.slice(0, DERIVED_TITLE_CHARS).replace(/\s+\S*$/, '')}…`;
}

function propertiesOf(note: Note): Parameters<typeof noteItem>[2] {
  const dateOf = (time: number): Date | undefined => (time > 0 ? new Date(time / 1000) : undefined);
  return {
    tags: note.labels.map(({ name }) => safeTag(name)).filter((tag) => tag !== ''),
    created: dateOf(note.createdTimestampUsec),
    updated: dateOf(note.userEditedTimestampUsec),
    pinned: note.isPinned || undefined,
    color: note.color === 'DEFAULT' ? undefined : note.color.toLowerCase(),
    shared: note.sharees.map(({ email }) => email).filter((email) => email !== ''),
  };
}

function bodyOf({ textContent, textContentHtml }: Note): string {
  // Keep writes each line as a paragraph.
  if (FORMATTING.test(textContentHtml)) return htmlToMarkdown(textContentHtml.replaceAll(/<\/p><p\b[^<>]*>/g, '<br>'));
  return textContent
    .split(/\r\n?|\n/)
    .map(markdownOfLine)
    .join('\n');
}

/** Escapes plain text. Typed list markers and web addresses mean the same in Markdown. */
function markdownOfLine(line: string): string {
  const [marker = ''] = /^\s*(?:[-*+]|\d{1,9}[.)]) (?=\S)/.exec(line) ?? [];
  const parts = line.slice(marker.length).split(/(https?:\/\/\S+)/);
  return marker + escapeLineStarts(parts.map((part, at) => (at % 2 === 0 ? escaped(part) : part)).join(''));
}

function checklistOf({ listContent }: Note): string {
  return listContent
    .map(({ text: words, isChecked }) => {
      const lines = words.split(/\r\n?|\n/).map(markdownOfLine);
      return `- [${isChecked ? 'x' : ' '}] ${lines.join('\n  ')}`;
    })
    .join('\n');
}

/** Keep shows a preview of each web address. Those that are not in the text would be lost. */
function webLinksOf({ annotations, textContent, listContent }: Note): string {
  const written = [textContent, ...listContent.map((item) => item.text)].join('\n');
  return annotations
    .filter(({ url }) => URL.canParse(url) && !written.includes(url))
    .map(({ url, title }) => `[${escaped(title.replaceAll(/\s+/g, ' ').trim() || url)}](${destinationOf(url)})`)
    .join('\n');
}
