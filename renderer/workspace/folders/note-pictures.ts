/**
 * Finds the pictures that a note or record in the same folder embeds, so that lists can hide them and counts can omit
 * them. This is derived from the notes' contents, so a picture is listed again once it is removed from its note.
 */
import type { Api, KeyRow, WrittenTarget } from '../../../main/contract/index.ts';
import { isPicture } from '../../content/files/kinds.ts';
import { catalogueOf, resolveWrittenTarget } from '../../../main/shared/links/resolve.ts';
import { recordKindOf } from '../../../main/shared/content-type.ts';
import { oneAtATime } from '../../ui/one-at-a-time.ts';
import { folderTitles } from '../../client/folder-names.ts';

type Row = Pick<KeyRow, 'key' | 'contentType' | 'writtenAt'>;
type Targets = readonly WrittenTarget[];

const AT_ONCE_MAX = 64;
/** In a larger folder, only the first notes are checked. */
const NOTES_MAX = 1_000;
/** Unchecked pictures stay hidden for at most this long. */
const HIDE_UNCHECKED_MS = 1_000;
/** A new picture stays hidden for this long, because its note is saved shortly after it. */
const NEW_PICTURE_MS = 3_000;

interface SummaryPorts {
  readonly api: Pick<Api, 'summaries'>;
  readonly bucket: string;
}

export interface NotePicturesInit extends SummaryPorts {
  /** Called when the results of `has` may have changed. */
  readonly onChange: () => void;
}

/** Counts the pictures among a folder's rows that a note or record among them embeds. */
export async function countNotePictures(init: SummaryPorts, rows: readonly Row[]): Promise<number> {
  const pictures = rows.filter(({ contentType }) => isPicture(contentType)).map(({ key }) => key);
  const notes = pictures.length === 0 ? [] : rows.filter(mayEmbed);
  const targets: (readonly [string, Targets])[] = [];
  for (let from = 0; from < notes.length; from += AT_ONCE_MAX)
    targets.push(...(await fetchTargets(init, notes.slice(from, from + AT_ONCE_MAX))));
  return findEmbedded(init.bucket, pictures, targets).size;
}

export class NotePictures {
  readonly #init: NotePicturesInit;
  /** The pictures that each note embeds. A changed note keeps its old entry until the new one is loaded. */
  readonly #shown = new Map<string, { readonly writtenAt: string; readonly targets: Targets }>();
  /** Recently added pictures, which may belong to a note that is not saved yet. */
  readonly #new = new Set<string>();
  readonly #timers = new Set<ReturnType<typeof setTimeout>>();
  #pictures: ReadonlySet<string> = new Set();
  #notes: readonly Row[] = [];
  #inNotes: ReadonlySet<string> = new Set();
  /** The pictures that existed when all notes were last checked. */
  #known: ReadonlySet<string> = new Set();
  #hidesUnchecked = true;

  constructor(init: NotePicturesInit) {
    this.#init = init;
  }

  close(): void {
    for (const timer of this.#timers) clearTimeout(timer);
    this.#notes = [];
  }

  /** True if the picture is embedded in a note, or if that is still being checked. */
  has(key: string): boolean {
    if (!this.isAny || !this.#pictures.has(key)) return false;
    return this.#inNotes.has(key) || this.#new.has(key) || (this.#hidesUnchecked && !this.#known.has(key));
  }

  get isAny(): boolean {
    return this.#pictures.size > 0 && this.#notes.length > 0;
  }

  /** The number of pictures known to be embedded. */
  get count(): number {
    return [...this.#pictures].filter((key) => this.#inNotes.has(key)).length;
  }

  /** Call it when a row was just written. A new picture is hidden briefly. */
  onRowWritten({ key, contentType }: Row): void {
    if (!isPicture(contentType) || this.#pictures.has(key)) return;
    this.#new.add(key);
    this.#after(NEW_PICTURE_MS, () => this.#new.delete(key));
  }

  /** Call it for each write, because rewriting a note's links leaves the time in its row unchanged. */
  invalidate(key: string): void {
    const shown = this.#shown.get(key);
    if (shown !== undefined) this.#shown.set(key, { ...shown, writtenAt: '' });
  }

  /** Updates the state from the rows directly in the folder. A folder without pictures causes no requests. */
  update(rows: readonly Row[]): void {
    const pictures = new Set(rows.filter(({ contentType }) => isPicture(contentType)).map(({ key }) => key));
    if (this.#pictures.size === 0 && pictures.size > 0)
      this.#after(HIDE_UNCHECKED_MS, () => (this.#hidesUnchecked = false));
    this.#pictures = pictures;
    this.#notes = this.#pictures.size === 0 ? [] : rows.filter(mayEmbed).slice(0, NOTES_MAX);
    this.#settle();
    if (this.#pictures.size > 0) void this.#fetch();
  }

  readonly #fetch = oneAtATime(async () => {
    const unasked = (): readonly Row[] =>
      this.#notes.filter(({ key, writtenAt }) => this.#shown.get(key)?.writtenAt !== writtenAt).slice(0, AT_ONCE_MAX);
    for (let asked = unasked(); asked.length > 0; asked = unasked()) {
      const found = await fetchTargets(this.#init, asked);
      for (const { key, writtenAt } of asked)
        this.#shown.set(key, { writtenAt, targets: found.get(key) ?? this.#shown.get(key)?.targets ?? [] });
    }
    this.#known = this.#pictures;
    this.#settle();
    this.#init.onChange();
  });

  #settle(): void {
    const targets = this.#notes.map(({ key }) => [key, this.#shown.get(key)?.targets ?? []] as const);
    this.#inNotes = findEmbedded(this.#init.bucket, [...this.#pictures], targets);
  }

  #after(ms: number, change: () => void): void {
    const timer = setTimeout(() => {
      this.#timers.delete(timer);
      change();
      this.#init.onChange();
    }, ms);
    this.#timers.add(timer);
  }
}

function mayEmbed({ contentType }: Row): boolean {
  return ['Note', 'Record'].includes(recordKindOf(contentType));
}

/** The files that each note embeds, by the note's key. Omits notes that cannot be read. */
async function fetchTargets({ api, bucket }: SummaryPorts, notes: readonly Row[]): Promise<Map<string, Targets>> {
  const { summaries } = await api
    .summaries({ bucket, keys: notes.map(({ key }) => key) })
    .catch(() => ({ summaries: [] }));
  return new Map(summaries.map(({ key, pictures = [] }) => [key, pictures]));
}

function findEmbedded(
  bucket: string,
  pictures: readonly string[],
  notes: readonly (readonly [key: string, targets: Targets])[],
): ReadonlySet<string> {
  const catalogue = { ...catalogueOf(pictures.map((key) => ({ bucket, key }))), folders: folderTitles() };
  const embedded = notes.flatMap(([key, targets]) =>
    targets.flatMap((target) => resolveWrittenTarget(target, { bucket, key }, catalogue) ?? []),
  );
  return new Set(embedded.filter((name) => name.bucket === bucket).map(({ key }) => key));
}
