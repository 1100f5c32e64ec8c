/** Reads a Joplin export: the RAW folder, or a `.jex`, which is a tar of it. */
import type { LeftOutReason } from '../../../../contract/index.ts';
import { extensionOfType, splitExtension, typeOfName } from '../../../../base/formats/name-type.ts';
import { escaped } from '../../../../shared/html/escape.ts';
import { folderOf } from '../../../../shared/links/resolve.ts';
import type { Item, Reader, Source, SourceFile } from '../../reader.ts';
import { compareCodeUnits, toFileValueItem, leftOut, noteItem, leftOutAsUnreadable } from '../app-notes.ts';
import { addressFrom, safeTag, readSourceText, Titles } from '../notes.ts';
import { convertJoplinHtml, fromMarkdown, idsIn } from './bodies.ts';
import { isSet, parseItem, joplinTimeOf, TYPE, type Parsed } from './items.ts';

const ITEM = /(?:^|\/)([0-9a-f]{32})\.md$/;
/** A synchronization folder has the same items, with `.resource` for `resources`. */
const RESOURCE = /^(?:resources|\.resource)\/([0-9a-f]{32})[^/]*$/;
const BOOKKEEPING = /^(?:info\.json$|(?:\.sync|\.lock|locks|temp)\/)/;
/** Recognition reads this many items, so that a damaged one does not hide the export. */
const TRIED_ITEMS = 3;
const DEPTH_MAX = 100;
const HTML = '2';

/** An item without its body, which is read again when the keys are known. */
interface Entry extends Omit<Parsed, 'body'> {
  readonly id: string;
  readonly file: SourceFile;
  readonly linked: readonly string[];
}

export const joplinReader: Reader = {
  app: 'joplin',
  async recognizes(source) {
    const { items, others } = layoutOf(source);
    if (others.some(({ path }) => /\.md$/i.test(path))) return false;
    for (const [id, file] of [...items].slice(0, TRIED_ITEMS))
      if (parseItem(await readSourceText(file).catch(() => ''))?.properties.get('id') === id) return true;
    return false;
  },
  async *read(source) {
    const { root, items, resources, others } = layoutOf(source);
    const entries: Entry[] = [];
    for (const [id, file] of items) {
      try {
        const item = parseItem(await readSourceText(file));
        if (item === undefined) yield leftOut(file.path, 'damaged');
        else entries.push({ id, file, title: item.title, properties: item.properties, linked: idsIn(item.body) });
      } catch (error) {
        yield leftOutAsUnreadable(file.path, error);
      }
    }
    yield* new Conversion(entries, resources).items();
    for (const { path } of others)
      yield leftOut(path, BOOKKEEPING.test(path.slice(root.length)) ? 'system' : 'unsupported');
  },
};

function layoutOf({ files }: Source) {
  const root = folderOf(
    files.find(({ path }) => ITEM.test(path) && !/(?:^|\/)resources\/[^/]+$/.test(path))?.path ?? '',
  );
  const items = new Map<string, SourceFile>();
  const resources = new Map<string, SourceFile>();
  const others: SourceFile[] = [];
  for (const file of files) {
    const item = folderOf(file.path) === root ? ITEM.exec(file.path)?.[1] : undefined;
    const resource = file.path.startsWith(root) ? RESOURCE.exec(file.path.slice(root.length))?.[1] : undefined;
    if (item !== undefined) items.set(item, file);
    else if (resource === undefined || resources.has(resource)) others.push(file);
    else resources.set(resource, file);
  }
  return { root, items, resources, others };
}

class Conversion {
  readonly #entries: ReadonlyMap<string, Entry>;
  readonly #contents: ReadonlyMap<string, SourceFile>;
  readonly #titles = new Titles();
  /** By id: the key of a note or resource, and the folder of a notebook. */
  readonly #keys = new Map<string, string>();
  readonly #folders = new Map<string, string>();

  constructor(entries: readonly Entry[], contents: ReadonlyMap<string, SourceFile>) {
    // Older items get their keys first, so a later export with new notes gives them the same keys.
    const age = ({ id, properties }: Entry): string => `${properties.get('created_time') ?? ''} ${id}`;
    this.#entries = new Map(
      entries.toSorted((a, b) => compareCodeUnits(age(a), age(b))).map((entry) => [entry.id, entry]),
    );
    this.#contents = contents;
  }

  async *items(): AsyncIterable<Item> {
    for (const { id } of this.#kept(TYPE.notebook)) this.#folderOf(id, 0);
    const notes = this.#kept(TYPE.note);
    for (const note of notes)
      this.#keys.set(note.id, this.#titles.claim(this.#folderOf(parentOf(note), 0), note.title, '.md'));
    yield* this.#resources(notes);
    const tags = this.#tagsByNote();
    for (const note of notes) yield* await this.#note(note, tags.get(note.id) ?? []);
    for (const entry of this.#entries.values()) {
      const reason = this.#reasonOf(entry);
      if (reason !== undefined) yield leftOut(entry.title || entry.file.path, reason);
    }
    // Folders exist only as parts of keys.
    const filled = new Set(notes.flatMap((note) => this.#notebooksAbove(note)));
    for (const notebook of this.#kept(TYPE.notebook))
      if (!filled.has(notebook)) yield leftOut(this.#folderOf(notebook.id, 0), 'unsupported');
  }

  #kept(type: string): readonly Entry[] {
    return [...this.#entries.values()].filter(
      (entry) => entry.properties.get('type_') === type && this.#reasonOf(entry) === undefined,
    );
  }

  #reasonOf(entry: Entry): LeftOutReason | undefined {
    if (isSet(entry, 'encryption_applied') || isSet(entry, 'encryption_blob_encrypted')) return 'encrypted';
    if ([entry, ...this.#notebooksAbove(entry)].some((one) => isSet(one, 'deleted_time'))) return 'deleted';
    // The other types are revisions, keys and settings.
    return Object.values<string>(TYPE).includes(entry.properties.get('type_') ?? '') ? undefined : 'system';
  }

  #notebooksAbove(entry: Entry): readonly Entry[] {
    const found: Entry[] = [];
    for (
      let at = this.#entries.get(parentOf(entry));
      at && found.length < DEPTH_MAX;
      at = this.#entries.get(parentOf(at))
    )
      found.push(at);
    return found;
  }

  /** The export of one notebook lacks its parent. The depth is bounded, because damaged notebooks can form a cycle. */
  #folderOf(id: string, depth: number): string {
    const notebook = this.#entries.get(id);
    if (notebook === undefined || depth === DEPTH_MAX || isSet(notebook, 'encryption_applied')) return '';
    const known = this.#folders.get(id);
    if (known !== undefined) return known;
    this.#folders.set(id, '');
    const folder = `${this.#titles.claim(this.#folderOf(parentOf(notebook), depth + 1), notebook.title, '')}/`;
    this.#folders.set(id, folder);
    return folder;
  }

  /** A resource goes into the folder of the oldest note that uses it. */
  *#resources(notes: readonly Entry[]): Iterable<Item> {
    const folders = new Map<string, string>();
    for (const { id, linked } of notes.toReversed())
      for (const other of linked) folders.set(other, folderOf(this.#keys.get(id) ?? ''));
    const used = new Set([...this.#entries.values()].flatMap(({ linked }) => linked));
    for (const resource of this.#kept(TYPE.resource)) {
      const { id, title, properties } = resource;
      const content = this.#contents.get(id);
      if (used.has(id) && !folders.has(id)) yield leftOut(title || id, 'deleted');
      else if (content === undefined) yield leftOut(title || id, 'missing');
      else {
        const key = this.#titles.claim(folders.get(id) ?? '', ...nameOf(resource, content));
        this.#keys.set(id, key);
        yield toFileValueItem(key, content, properties.get('mime'));
      }
    }
    for (const [id, content] of this.#contents) {
      if (this.#entries.has(id)) continue;
      const key = this.#titles.claim(folders.get(id) ?? '', id, splitExtension(content.path)[1]);
      this.#keys.set(id, key);
      yield toFileValueItem(key, content);
    }
  }

  #tagsByNote(): ReadonlyMap<string, readonly string[]> {
    const tags = new Map<string, string[]>();
    for (const { properties } of this.#kept(TYPE.noteTag)) {
      const note = properties.get('note_id') ?? '';
      const tag = safeTag(this.#entries.get(properties.get('tag_id') ?? '')?.title ?? '');
      if (tag !== '') tags.getOrInsert(note, []).push(tag);
    }
    return tags;
  }

  async #note(note: Entry, tags: readonly string[]): Promise<readonly Item[]> {
    const { id, title, file, properties } = note;
    const key = this.#keys.get(id) ?? '';
    const missing = new Set<string>();
    const addressOf = (target: string): string | undefined => {
      const targetKey = this.#keys.get(target);
      // An item that the export has is reported under its own name.
      if (targetKey === undefined && !this.#entries.has(target)) missing.add(target);
      return targetKey && addressFrom(key, targetKey);
    };
    const convert = properties.get('markup_language') === HTML ? convertJoplinHtml : fromMarkdown;
    const body = convert(parseItem(await readSourceText(file))?.body ?? '', addressOf);
    const task = isSet(note, 'is_todo') ? `- [${isSet(note, 'todo_completed') ? 'x' : ' '}] ${escaped(title)}\n\n` : '';
    const hasPlace = isSet(note, 'latitude') || isSet(note, 'longitude');
    const front = {
      tags: tags.toSorted(compareCodeUnits),
      created: joplinTimeOf(note, 'user_created_time') ?? joplinTimeOf(note, 'created_time'),
      updated: joplinTimeOf(note, 'user_updated_time') ?? joplinTimeOf(note, 'updated_time'),
      due: joplinTimeOf(note, 'todo_due'),
      completed: joplinTimeOf(note, 'todo_completed'),
      author: properties.get('author'),
      source: properties.get('source_url'),
      latitude: hasPlace ? Number(properties.get('latitude')) : undefined,
      longitude: hasPlace ? Number(properties.get('longitude')) : undefined,
    };
    return [
      noteItem(key, title, front, task + body),
      ...Array.from(missing, (target) => leftOut(`${title}: :/${target}`, 'missing')),
    ];
  }
}

function parentOf({ properties }: Entry): string {
  return properties.get('parent_id') ?? '';
}

/** A resource's title is free text, so it may lack the extension. */
function nameOf({ id, title, properties }: Entry, content: SourceFile): readonly [stem: string, extension: string] {
  const name = title || properties.get('filename') || id;
  const own = splitExtension(name);
  const extension =
    splitExtension(content.path)[1] ||
    splitExtension(`${id}.${properties.get('file_extension') ?? ''}`)[1] ||
    extensionOfType(properties.get('mime') ?? '');
  const type = typeOfName(extension, undefined);
  const isSame = own[1].toLowerCase() === extension.toLowerCase() || (type && type === typeOfName(name, undefined));
  return extension === '' || isSame ? own : [name, extension];
}
