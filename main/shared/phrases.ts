/** Builds the phrases that the member sends, and formats them at the receiver. */
import type { Closing } from '../contract/device/closing.ts';
import type { DialOutcome } from '../contract/status/doctor-facts.ts';
import type { Phrase } from '../contract/phrase.ts';
import { translate } from './i18n/translator.ts';
import { t } from './messages/common.ts';
import { t as dial } from './messages/dial.ts';

/** A plain string is a name, an address or a system message, and is the same in every language. */
export type Text = Phrase | string;

const NAMES_MAX = 4;

export function english(text: Text): string {
  return typeof text === 'string' ? text : text.text;
}

export function translated(text: Text): string {
  return typeof text === 'string' ? text : translate(text);
}

/** The badge text and the explanation of "Safe to close?" in the current language. */
export function closingText({
  words,
  detail,
  phrases,
}: Pick<Closing, 'words' | 'detail' | 'phrases'>): Pick<Closing, 'words' | 'detail'> {
  return { words: translated(phrases?.words ?? words), detail: translated(phrases?.detail ?? detail) };
}

export function sentences(first: Phrase, ...rest: readonly Phrase[]): Phrase {
  return rest.reduce((start, second) => t.phrase('twoSentences', { first: start, second }), first);
}

/** "Ada", "Ada and Ben", "Ada, Ben, Cleo, Dan and 3 more". */
export function nameList(names: readonly string[], max = NAMES_MAX): Text {
  if (names.length > max)
    return t.phrase('listMore', { names: names.slice(0, max).join(', '), count: names.length - max });
  const last = names.at(-1) ?? '';
  return names.length < 2 ? last : t.phrase('listEnd', { names: names.slice(0, -1).join(', '), last });
}

/** "4 s", "3 min". The sign is ignored. */
export function duration(ms: number): Phrase {
  const seconds = Math.abs(ms) / 1_000;
  if (seconds < 60) return t.phrase('seconds', { count: Math.round(seconds) });
  if (seconds < 3_600) return t.phrase('minutes', { count: Math.round(seconds / 60) });
  if (seconds < 86_400) return t.phrase('hours', { count: Math.round(seconds / 3_600) });
  return t.phrase('days', { count: String(Math.round(seconds / 86_400)) });
}

/** `count` selects the plural form. `digits` has no separators, so that HTTP answers do not depend on the locale. */
export function plainCount(count: number): { readonly count: number; readonly digits: string } {
  return { count, digits: String(count) };
}

/** The result of dialling an address that the user entered. */
export function dialAnswer(outcome: DialOutcome, platform: string): Phrase {
  return sentences(dial.phrase(outcome), ...permissionAdvice(outcome, platform));
}

/** Without the Local Network permission, macOS reports that there is no route, or the connection hangs. */
export function permissionAdvice(outcome: DialOutcome, platform: string): readonly Phrase[] {
  const mayBeBlocked = platform === 'darwin' && (outcome === 'timed-out' || outcome === 'unreachable');
  return mayBeBlocked ? [dial.phrase('allowOnMac')] : [];
}
