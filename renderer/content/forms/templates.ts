/** The templates for a new key. */
import type { KeyKind } from '../../context/overlays.svelte.ts';
import { t } from './messages.ts';

export interface Template {
  readonly kind: KeyKind;
  readonly label: string;
  readonly description: string;
  /** The initial text. It is not stored until the user saves. */
  readonly text: string;
}

const FIRST_TEXTS: Readonly<Record<KeyKind, string>> = {
  note: '',
  checklist: '{\n  "items": []\n}',
  record: '{}',
  json: '{\n  \n}',
};

export const TEMPLATES: readonly Template[] = (['note', 'checklist', 'record', 'json'] as const).map(templateOf);

export function templateOf(kind: KeyKind): Template {
  return {
    kind,
    get label() {
      return t(kind);
    },
    get description() {
      return t(`${kind}Description`);
    },
    text: FIRST_TEXTS[kind],
  };
}

/** A `.json` name suggests JSON, and any other name a note. */
export function kindOfName(key: string): KeyKind {
  return /\.json$/i.test(key) ? 'json' : 'note';
}

/** The content type of a new key. A note keeps the type guessed from its name, unless that is JSON. */
export function newKeyContentType(kind: KeyKind, guessed: string): string {
  if (kind !== 'note') return 'application/json';
  return guessed === 'application/json' ? 'text/markdown' : guessed;
}
