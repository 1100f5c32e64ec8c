/** The templates for a new key. */
import type { KeyKind } from '../../context/overlays.svelte.ts';

/** The initial text of each kind. */
export const FIRST_TEXTS: Readonly<Record<KeyKind, string>> = {
  note: '',
  checklist: '{\n  "items": []\n}',
  record: '{}',
  json: '{\n  \n}',
};

/** A `.json` name suggests JSON, and any other name a note. */
export function kindOfName(key: string): KeyKind {
  return /\.json$/i.test(key) ? 'json' : 'note';
}

/** The content type of a new key. A note keeps the type guessed from its name, unless that is JSON. */
export function newKeyContentType(kind: KeyKind, guessed: string): string {
  if (kind !== 'note') return 'application/json';
  return guessed === 'application/json' ? 'text/markdown' : guessed;
}
