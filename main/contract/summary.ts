/** A record as one line of a list. */
import type { Phrase } from './phrase.ts';

export interface Summary {
  readonly key: string;
  /** Empty where nothing can be said: a picture, an empty note. */
  readonly line: string;
  /** The pieces of `line`, if some need translation. They are joined with ` · `. */
  readonly parts?: readonly (string | Phrase)[];
  /** Absent: it is a note, a record or a file. */
  readonly isChecklist?: true;
  /** That its text shows; absent: none. */
  readonly pictures?: readonly WrittenPicture[];
}

export interface WrittenPicture {
  readonly kind: 'name' | 'address';
  readonly target: string;
}
