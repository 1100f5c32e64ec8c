/** The templates for a new key. */
import type { KeyKind } from '../../context/overlays.svelte.ts';
import { t } from './messages.ts';

export interface Template {
  readonly kind: KeyKind;
  readonly label: string;
  readonly words: string;
  /** The first text of the key; saved only when a person saves. */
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
    get words() {
      return t(`${kind}Description`);
    },
    text: FIRST_TEXTS[kind],
  };
}

/** The kind that a name suggests: `.json` is JSON, all else a note. */
export function kindOfName(key: string): KeyKind {
  return /\.json$/i.test(key) ? 'json' : 'note';
}

/** A note keeps the type that its name says; everything else is JSON. */
export function typeOf(kind: KeyKind, guessed: string): string {
  if (kind !== 'note') return 'application/json';
  return guessed === 'application/json' ? 'text/markdown' : guessed;
}
