/** A message as an id and its values, so that a client can show it in another language than the member's English. */
export interface Phrase {
  readonly catalog: string;
  readonly id: string;
  readonly values: Readonly<Record<string, PhraseValue>>;
  /** The English sentence. */
  readonly text: string;
}

export type PhraseValue = string | number | Phrase;
