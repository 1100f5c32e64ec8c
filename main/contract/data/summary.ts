/** A record as one line of a list. */
import type { Phrase } from '../phrase.ts';

export interface Summary {
  readonly key: string;
  /** Empty if there is no text to show, as for a picture or an empty note. */
  readonly line: string;
  /** The pieces of `line`, if some need translation. They are joined with ` · `. */
  readonly parts?: readonly (string | Phrase)[];
  /** The simple values of a record, shortened. */
  readonly values?: readonly {
    readonly field: string;
    readonly value: string | number | boolean | readonly string[];
  }[];
  /** Absent for a note, a record or a file. */
  readonly isChecklist?: true;
  /** The pictures embedded in the text. Absent if there are none. */
  readonly pictures?: readonly WrittenPicture[];
}

export interface WrittenPicture {
  readonly kind: 'name' | 'address';
  readonly target: string;
}
