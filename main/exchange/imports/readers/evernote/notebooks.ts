/** The first pass over ENEX files. It gives every note its key, so that a link can lead to a later note. */
import { posix } from 'node:path';
import type { SourceFile } from '../../reader.ts';
import { safeTitle, type Titles } from '../notes.ts';
import { beginsAsEnex, parseEnexDate, readEnexParts } from './enex.ts';
import { Truncated } from './xml-scanner.ts';

export interface Notebook {
  readonly file: SourceFile;
  /** The keys of the whole notes, in the order of the file. */
  readonly keys: readonly string[];
  readonly defect: 'damaged' | 'truncated' | undefined;
}

/** The addresses that Evernote's apps give a note. */
const NOTE_ADDRESS =
  /^(?:evernote:\/+view\/[^/]+\/[^/]+|https?:\/\/(?:[\w-]+\.)?(?:evernote|yinxiang)\.com\/(?:shard\/[^/]+\/nl\/[^/]+|note))\/([\w-]+)/i;

export class NoteIndex {
  readonly #titles: Titles;
  /** `undefined` stands for a title that several notes have. */
  readonly #byTitle = new Map<string, string | undefined>();
  /** Evernote exports no ids, but backup tools do. */
  readonly #byId = new Map<string, string>();

  constructor(titles: Titles) {
    this.#titles = titles;
  }

  /** @param hasFolder Puts the notes into a folder with the name of the file. */
  async add(file: SourceFile, hasFolder: boolean): Promise<Notebook> {
    if (!(await beginsAsEnex(file))) return { file, keys: [], defect: 'damaged' };
    const notes: { readonly title: string; readonly id: string; readonly createdMs: number; key: string }[] = [];
    let defect: Notebook['defect'];
    try {
      for await (const part of readEnexParts(file)) {
        if (part.kind !== 'note') continue;
        const { title = '', guid = '', created } = Object.fromEntries(part.note.fields);
        notes.push({ title, id: guid.toLowerCase(), createdMs: parseEnexDate(created)?.getTime() ?? 0, key: '' });
      }
    } catch (error) {
      if (!(error instanceof Truncated)) throw error;
      defect = 'truncated';
    }
    const folder = hasFolder
      ? posix.join(
          ...file.path
            .replace(/\.enex$/i, '')
            .split('/')
            .map(safeTitle),
        )
      : '';
    // The oldest of equal titles gets the plain key, so a later export with more notes keeps the keys.
    for (const note of notes.toSorted((a, b) => a.createdMs - b.createdMs)) {
      note.key = this.#titles.claim(folder, note.title, '.md');
      const title = comparable(note.title);
      if (title !== '') this.#byTitle.set(title, this.#byTitle.has(title) ? undefined : note.key);
      if (note.id !== '') this.#byId.set(note.id, note.key);
    }
    return { file, keys: notes.map(({ key }) => key), defect };
  }

  /** Returns the key of a linked note if its id is known, or if the link's text is the title of exactly one note. */
  keyOf(address: string, text: string): string | undefined {
    const id = NOTE_ADDRESS.exec(address)?.[1]?.toLowerCase();
    return id === undefined ? undefined : (this.#byId.get(id) ?? this.#byTitle.get(comparable(text)));
  }
}

function comparable(title: string): string {
  return title.normalize('NFC').replaceAll(/\s+/g, ' ').trim();
}
