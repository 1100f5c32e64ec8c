/**
 * Pictures that a note or record of the same folder shows: they belong to it, and would fill the list with rows of
 * their own. What is written there says so, so a picture that is taken out of its note is listed again.
 */
import type { Api, KeyRow } from '../../../main/contract/index.ts';
import { isPicture } from '../files/kinds.ts';
import { destinationOf } from '../../../main/shared/links/targets.ts';
import { thingOf } from '../../../main/shared/content-type.ts';
import { oneAtATime } from '../../ui/one-at-a-time.ts';

type Row = Pick<KeyRow, 'key' | 'contentType' | 'writtenAt'>;

const AT_ONCE_MAX = 64;
/** Of a larger folder the first are looked through. */
const NOTES_MAX = 1_000;
/** A list waits no longer until it is known which pictures are in notes. */
const PATIENCE_MS = 1_000;
/** A note is saved a moment after the picture in it. */
const NEW_PICTURE_MS = 3_000;

export interface NotePicturesInit {
  readonly api: Pick<Api, 'summaries'>;
  readonly bucket: string;
  /** What `has` says may be otherwise now. */
  readonly onChange: () => void;
}

export class NotePictures {
  readonly #init: NotePicturesInit;
  /** What each note shows. One that was written again may show others: until that is known, it shows what it did. */
  readonly #shown = new Map<string, { readonly writtenAt: string; readonly keys: readonly string[] }>();
  /** Pictures that have just come, and may belong to a note that is not saved yet. */
  readonly #new = new Set<string>();
  readonly #timers = new Set<ReturnType<typeof setTimeout>>();
  #pictures: ReadonlySet<string> = new Set();
  #notes: readonly Row[] = [];
  #inNotes: ReadonlySet<string> = new Set();
  /** Pictures that were there when all notes had been asked about last. */
  #known: ReadonlySet<string> = new Set();
  #isPatient = true;

  constructor(init: NotePicturesInit) {
    this.#init = init;
  }

  close(): void {
    for (const timer of this.#timers) clearTimeout(timer);
    this.#notes = [];
  }

  /** It is in a note, or perhaps: that is about to be known. */
  has(key: string): boolean {
    if (!this.isAny || !this.#pictures.has(key)) return false;
    return this.#inNotes.has(key) || this.#new.has(key) || (this.#isPatient && !this.#known.has(key));
  }

  get isAny(): boolean {
    return this.#pictures.size > 0 && this.#notes.length > 0;
  }

  /** Those that are known to be in notes. */
  get count(): number {
    return [...this.#pictures].filter((key) => this.#inNotes.has(key)).length;
  }

  /** Somebody has just added it. */
  came({ key, contentType }: Row): void {
    if (!isPicture(contentType) || this.#pictures.has(key)) return;
    this.#new.add(key);
    this.#after(NEW_PICTURE_MS, () => this.#new.delete(key));
  }

  /** @param rows All that is known to stand in the folder itself. One without pictures costs nothing. */
  look(rows: readonly Row[]): void {
    const pictures = new Set(rows.filter(({ contentType }) => isPicture(contentType)).map(({ key }) => key));
    if (this.#pictures.size === 0 && pictures.size > 0) this.#after(PATIENCE_MS, () => (this.#isPatient = false));
    this.#pictures = pictures;
    const hasPictures = ({ contentType }: Row): boolean => ['Note', 'Record'].includes(thingOf(contentType));
    this.#notes = this.#pictures.size === 0 ? [] : rows.filter(hasPictures).slice(0, NOTES_MAX);
    this.#settle();
    if (this.#pictures.size > 0) void this.#ask();
  }

  readonly #ask = oneAtATime(async () => {
    const { api, bucket, onChange } = this.#init;
    const unasked = (): readonly Row[] =>
      this.#notes.filter(({ key, writtenAt }) => this.#shown.get(key)?.writtenAt !== writtenAt).slice(0, AT_ONCE_MAX);
    for (let asked = unasked(); asked.length > 0; asked = unasked()) {
      const { summaries } = await api
        .summaries({ bucket, keys: asked.map(({ key }) => key) })
        .catch(() => ({ summaries: [] }));
      const found = new Map(
        summaries.map(({ key, pictures = [] }) => [key, pictures.flatMap((target) => keysAt(target, { bucket, key }))]),
      );
      for (const { key, writtenAt } of asked)
        this.#shown.set(key, { writtenAt, keys: found.get(key) ?? this.#shown.get(key)?.keys ?? [] });
    }
    this.#known = this.#pictures;
    this.#settle();
    onChange();
  });

  #settle(): void {
    this.#inNotes = new Set(this.#notes.flatMap(({ key }) => this.#shown.get(key)?.keys ?? []));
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

function keysAt(
  target: Parameters<typeof destinationOf>[0],
  note: Parameters<typeof destinationOf>[1],
): readonly string[] {
  const destination = destinationOf(target, note);
  return destination?.to === 'note'
    ? destination.names.filter(({ bucket }) => bucket === note.bucket).map(({ key }) => key)
    : [];
}
