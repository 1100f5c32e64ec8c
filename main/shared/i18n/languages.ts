/** The languages of the window and the desktop app, and how one is chosen. */
import type { Language } from './translator.ts';

/** Each language by its own name. */
export const LANGUAGE_NAMES = { en: 'English', de: 'Deutsch' } as const;

export type LanguageTag = keyof typeof LANGUAGE_NAMES;

/** Settings does not offer `pseudo`; tests and developers store it directly. */
export type LanguageChoice = LanguageTag | 'system' | 'pseudo';

export function isLanguageChoice(value: unknown): value is LanguageChoice {
  return value === 'system' || value === 'pseudo' || isLanguageTag(value);
}

/** Resolves `system` to the first of the system's preferred languages that is available, or to English. */
export function resolveLanguage(choice: LanguageChoice, preferred: readonly string[]): LanguageTag | 'pseudo' {
  if (choice !== 'system') return choice;
  return preferred.map((tag) => tag.split(/[-_]/)[0]?.toLowerCase()).find(isLanguageTag) ?? 'en';
}

function isLanguageTag(value: unknown): value is LanguageTag {
  return typeof value === 'string' && Object.hasOwn(LANGUAGE_NAMES, value);
}

const PLAIN = 'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ';
const ACCENTED = 'áƀçðéƒĝĥíĵķĺɱñóþɋŕšţúʋŵẋýžÁƁÇÐÉƑĜĤÍĴĶĹṀÑÓÞɊŔŠŢÚƲŴẊÝŽ';
const GROWTH = 0.4;

/** English without ASCII letters and with words 40 % longer. It reveals untranslated text and layouts that overflow. */
export const PSEUDO: Language = {
  tag: 'en',
  translations: {},
  transform: (text) =>
    text.replaceAll(/([A-Za-z]+)([^A-Za-z]*)/g, (all, word: string, after: string) => {
      const accented = [...word].map((letter) => ACCENTED.charAt(PLAIN.indexOf(letter))).join('');
      return accented + 'é'.repeat(Math.round(all.length * GROWTH)) + after;
    }),
};
