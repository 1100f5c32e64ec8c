/** The language of the window: the stored choice, resolved against the system's languages. */
import { createContext } from 'svelte';
import {
  isLanguageChoice,
  PSEUDO,
  resolveLanguage,
  type LanguageChoice,
  type LanguageTag,
} from '../../main/shared/i18n/languages.ts';
import { ENGLISH, useLanguage, type Language, type Translations } from '../../main/shared/i18n/translator.ts';

export const [getLanguage, setLanguage] = createContext<WindowLanguage>();

/** Imports the catalogues of each language other than English. */
export type TranslationLoaders = Readonly<
  Record<Exclude<LanguageTag, 'en'>, () => Promise<{ readonly default: Translations }>>
>;

const STORAGE_KEY = 'ringleaf.language';

/** Greek has the plural forms of English, and `Intl` writes its dates and lists without ASCII letters. */
const PSEUDO_WITH_DATES: Language = { ...PSEUDO, tag: 'el' };

export class WindowLanguage {
  readonly #loaders: TranslationLoaders;
  #choice = $state<LanguageChoice>(storedChoice());
  #current = $state.raw(ENGLISH);
  /** Resolves when the language that was stored at startup is in use. Never rejects. */
  readonly ready: Promise<void>;

  constructor(loaders: TranslationLoaders) {
    this.#loaders = loaders;
    useLanguage(() => this.#current);
    window.addEventListener('languagechange', () => void this.#apply());
    this.ready = this.#apply();
  }

  get choice(): LanguageChoice {
    return this.#choice;
  }

  async set(choice: LanguageChoice): Promise<void> {
    this.#choice = choice;
    localStorage.setItem(STORAGE_KEY, choice);
    await this.#apply();
  }

  async #apply(): Promise<void> {
    const wanted = this.#resolve();
    const language = await this.#load(wanted).catch(() => ENGLISH);
    // The choice may have changed while the catalogues were loading.
    if (wanted !== this.#resolve()) return;
    this.#current = language;
    document.documentElement.lang = wanted === 'pseudo' ? 'en-XA' : language.tag;
  }

  #resolve(): LanguageTag | 'pseudo' {
    return resolveLanguage(this.#choice, navigator.languages);
  }

  async #load(tag: LanguageTag | 'pseudo'): Promise<Language> {
    if (tag === 'en') return ENGLISH;
    if (tag === 'pseudo') return PSEUDO_WITH_DATES;
    return { tag, translations: (await this.#loaders[tag]()).default };
  }
}

function storedChoice(): LanguageChoice {
  const stored = localStorage.getItem(STORAGE_KEY);
  return isLanguageChoice(stored) ? stored : 'system';
}
