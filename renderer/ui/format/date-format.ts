/**
 * Date formats. Names of days and months follow the window's language, so that they match the sentence around them.
 * The hour cycle is the system's, and so is the field order if the system uses the same language.
 */
import { languageTag } from '../../../main/shared/i18n/translator.ts';

export interface DateLocale {
  readonly locale: string;
  readonly hourCycle: Intl.DateTimeFormatOptions['hourCycle'];
}

/** @param systemLocale A BCP 47 tag. */
export function dateLocale(systemLocale: string): DateLocale {
  const { hourCycle } = new Intl.DateTimeFormat(systemLocale, { hour: 'numeric' }).resolvedOptions();
  const language = languageTag();
  if (new Intl.Locale(systemLocale).language === language) return { locale: systemLocale, hourCycle };
  // Plain `en` would put the month first, which few non-English systems do.
  return { locale: language === 'en' ? 'en-GB' : language, hourCycle };
}

/** Cached, because constructing a format takes as long as rendering a whole list. */
const formats = new Map<string, Intl.DateTimeFormat>();

/** Returns a cached format for the current language. Do not keep it: the language can change. */
export function dateFormat(options: Intl.DateTimeFormatOptions, writing?: DateLocale): Intl.DateTimeFormat {
  const id = JSON.stringify([writing ?? languageTag(), options]);
  const cached = formats.get(id);
  if (cached !== undefined) return cached;
  const { locale, hourCycle } = writing ?? dateLocale(new Intl.DateTimeFormat().resolvedOptions().locale);
  const format = new Intl.DateTimeFormat(locale, { ...options, hourCycle });
  formats.set(id, format);
  return format;
}
