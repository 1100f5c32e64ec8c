import { type LanguageChoice, type LanguageTag, PSEUDO, resolveLanguage } from '../shared/i18n/languages.ts';
import { ENGLISH, type Language, useLanguage } from '../shared/i18n/translator.ts';
import closing from '../shared/messages/closing.de.ts';
import common from '../shared/messages/common.de.ts';
import due from '../shared/messages/due.de.ts';
import mirror from '../shared/messages/mirror.de.ts';
import desktop from './messages.de.ts';

/** Each language holds the desktop app's catalogue and those of the member's phrases that the app shows. */
const LANGUAGES: Readonly<Record<LanguageTag | 'pseudo', Language>> = {
  en: ENGLISH,
  de: { tag: 'de', translations: { ...desktop, ...closing, ...common, ...due, ...mirror } },
  pseudo: PSEUDO,
};

/** Sets the language of this process. @param preferred The system's languages, most preferred first. */
export function applyLanguage(choice: LanguageChoice, preferred: readonly string[]): void {
  const language = LANGUAGES[resolveLanguage(choice, preferred)];
  useLanguage(() => language);
}
