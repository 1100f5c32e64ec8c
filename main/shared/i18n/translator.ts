/**
 * Message catalogues. A feature keeps its English messages in `messages.ts` and their translations in
 * `messages.de.ts`. Each message is a Fluent pattern (https://projectfluent.org/fluent/guide/), parsed on first use.
 *
 * The window and the desktop app choose a language with `useLanguage()`. The member and the command line never do, so
 * they write English.
 */
import { FluentBundle, FluentNumber, FluentResource, type FluentVariable } from '@fluent/bundle';
import type { Phrase, PhraseValue } from '../../contract/phrase.ts';

type Messages = Readonly<Record<string, string>>;
type Values = Readonly<Record<string, PhraseValue>>;

/** Translated messages by catalogue name. */
export type Translations = Readonly<Record<string, Messages>>;

export interface Language {
  /** BCP 47 tag. It selects the plural rules. */
  readonly tag: string;
  /** A message that is missing here is shown in English. */
  readonly translations: Translations;
  /** Rewrites the literal text of every message. The pseudo-language uses it. */
  readonly transform?: (text: string) => string;
}

/** A piece of a message with markup: `<link>text</link>` has the tag `link`, plain text has none. */
export interface MessagePart {
  readonly tag?: string;
  readonly text: string;
}

/** The names of the `$variables` in a pattern. Each must be followed by a space, as in `{ $name }`. */
type VariablesOf<Pattern, Found = never> = Pattern extends `${string}{ $${infer Name} ${infer Rest}`
  ? VariablesOf<Rest, Found | Name>
  : Found;

export type Arguments<Pattern> = [VariablesOf<Pattern>] extends [never]
  ? []
  : [values: Readonly<Record<VariablesOf<Pattern>, PhraseValue>>];

export interface Translator<Name extends string, English extends Messages> {
  <Id extends keyof English>(id: Id, ...values: Arguments<English[Id]>): string;
  /** Splits a message at its tags, for `Message.svelte`. Tags inside values stay text. */
  rich<Id extends keyof English>(id: Id, ...values: Arguments<English[Id]>): readonly MessagePart[];
  /** Describes a message that another process shows with `translate()`. */
  phrase<Id extends keyof English>(id: Id, ...values: Arguments<English[Id]>): Phrase;
  readonly catalog: Name;
  readonly english: English;
}

/** The type of a translated catalogue. It demands every id of the English one. */
export type Translation<T extends { readonly catalog: string; readonly english: Messages }> = Readonly<
  Record<T['catalog'], Readonly<Record<keyof T['english'], string>>>
>;

export const ENGLISH: Language = { tag: 'en', translations: {} };

let currentLanguage = (): Language => ENGLISH;

/** Sets the source of the current language. It is read for every message, so it may be reactive state. */
export function useLanguage(source: () => Language): void {
  currentLanguage = source;
}

/** Runs `format` with English as the current language, for text that is stored. */
export function inEnglish<T>(format: () => T): T {
  const source = currentLanguage;
  currentLanguage = () => ENGLISH;
  try {
    return format();
  } finally {
    currentLanguage = source;
  }
}

/** False for translations and for the pseudo-language. */
export function isEnglish(): boolean {
  return currentLanguage() === ENGLISH;
}

/** The BCP 47 tag of the current language. */
export function languageTag(): string {
  return currentLanguage().tag;
}

/** Creates the `t` function of a catalogue. `catalog` must be unique. */
export function translator<Name extends string, const English extends Messages>(
  catalog: Name,
  english: English,
): Translator<Name, English> {
  const patternOf = (id: string): string => currentLanguage().translations[catalog]?.[id] ?? english[id] ?? id;
  const t = (id: string, values: Values = {}): string => format(currentLanguage(), patternOf(id), values);
  const rich = (id: string, values: Values = {}): readonly MessagePart[] => formatRich(patternOf(id), values);
  const phrase = (id: string, values: Values = {}): Phrase => {
    return { catalog, id, values, text: format(ENGLISH, english[id] ?? id, values) };
  };
  return Object.assign(t, { rich, phrase, catalog, english }) as unknown as Translator<Name, English>;
}

/** Formats a phrase in the current language. */
export function translate(phrase: Phrase): string {
  return formatPhrase(currentLanguage(), phrase);
}

function formatPhrase(language: Language, { catalog, id, values, text }: Phrase): string {
  const pattern = language.translations[catalog]?.[id];
  return pattern === undefined ? (language.transform?.(text) ?? text) : format(language, pattern, values);
}

/** Selects plural forms by the language of the message, but is written in the number format of the system. */
class SystemNumber extends FluentNumber {
  override toString(): string {
    return this.value.toLocaleString();
  }
}

const bundles = new WeakMap<Language, FluentBundle>();
const parsedPatterns = new Map<string, Parameters<FluentBundle['formatPattern']>[0]>();

function format(language: Language, pattern: string, values: Values): string {
  if (!pattern.includes('{')) return language.transform?.(pattern) ?? pattern;
  let bundle = bundles.get(language);
  if (bundle === undefined) {
    bundle = new FluentBundle(language.tag, { useIsolating: false, transform: language.transform ?? String });
    bundles.set(language, bundle);
  }
  const variables = Object.entries(values).map(([name, value]): [string, FluentVariable] => {
    if (typeof value === 'object') return [name, formatPhrase(language, value)];
    return [name, typeof value === 'number' ? new SystemNumber(value) : value];
  });
  // With a list for errors, Fluent prints `{$name}` for a missing value instead of throwing.
  return bundle.formatPattern(parse(pattern), Object.fromEntries(variables), []);
}

/** @throws SyntaxError if `pattern` is not valid Fluent. */
export function parse(pattern: string): Parameters<FluentBundle['formatPattern']>[0] {
  const known = parsedPatterns.get(pattern);
  if (known !== undefined) return known;
  const parsed = new FluentResource(`m = ${pattern.replaceAll(/\n */g, '\n ')}`).body[0]?.value;
  if (parsed === undefined || parsed === null) throw new SyntaxError(`Invalid message: ${pattern}`);
  parsedPatterns.set(pattern, parsed);
  return parsed;
}

/** Unicode noncharacters stand in for the tags while values are inserted, so that a value cannot open a tag. */
const TAG_MARK = '\uFDD0';
const FIRST_TAG = 0xfdd1;
const NONCHARACTERS = /[\uFDD0-\uFDEF]/g;

function formatRich(pattern: string, values: Values): readonly MessagePart[] {
  const tags: string[] = [];
  const marked = pattern
    .replaceAll(/<(\w+)\s*\/>/g, '<$1></$1>')
    .replaceAll(/<(\w+)>/g, (_, tag: string) => TAG_MARK + String.fromCharCode(FIRST_TAG + tags.push(tag) - 1))
    .replaceAll(/<\/\w+>/g, TAG_MARK);
  const clean = Object.entries(values).map(([name, value]): [string, PhraseValue] => {
    const plain = typeof value === 'object' ? translate(value) : value;
    return [name, typeof plain === 'string' ? plain.replaceAll(NONCHARACTERS, '\uFFFD') : plain];
  });
  return format(currentLanguage(), marked, Object.fromEntries(clean))
    .split(TAG_MARK)
    .flatMap((text): MessagePart[] => {
      const tag = tags[text.charCodeAt(0) - FIRST_TAG];
      if (tag !== undefined) return [{ tag, text: text.slice(1) }];
      return text === '' ? [] : [{ text }];
    });
}
