import * as v from 'valibot';
import { textOf, writeWhole } from './whole-file.ts';
import { isLanguageChoice, type LanguageChoice } from '../shared/i18n/languages.ts';

/** A person's choices for the desktop on this device; kept in `desktop.json` of the data folder. */
export interface DesktopSettings {
  readonly notifications: boolean;
  /** Notifications name the keys, or only count them: others may see the screen. */
  readonly keyNames: boolean;
  /** Closing the window leaves Ringleaf in the tray, where there is one; `null` = nobody was asked yet. */
  readonly closeToTray: boolean | null;
  /** Whether words are checked. On macOS the system does it; elsewhere Chromium fetches a dictionary first, so somebody has to ask for it. */
  readonly spelling: boolean;
  /** A copy of the window's choice, for the menus and pages that appear before the window loads. */
  readonly language: LanguageChoice;
}

export const SETTINGS_DEFAULT: DesktopSettings = {
  notifications: true,
  keyNames: true,
  closeToTray: null,
  spelling: process.platform === 'darwin',
  language: 'system',
};

const settingsSchema = v.object({
  notifications: v.fallback(v.boolean(), SETTINGS_DEFAULT.notifications),
  keyNames: v.fallback(v.boolean(), SETTINGS_DEFAULT.keyNames),
  closeToTray: v.fallback(v.nullable(v.boolean()), SETTINGS_DEFAULT.closeToTray),
  spelling: v.fallback(v.boolean(), SETTINGS_DEFAULT.spelling),
  language: v.fallback(v.custom<LanguageChoice>(isLanguageChoice), SETTINGS_DEFAULT.language),
});

/** A broken file is the defaults; a broken field is its default. */
export function settingsOf(text: string): DesktopSettings {
  const parsed = v.safeParse(v.pipe(v.string(), v.parseJson(), settingsSchema), text);
  return parsed.success ? parsed.output : SETTINGS_DEFAULT;
}

/** The settings, as remembered in a file. */
export class SettingsFile {
  readonly #file: string;
  #now: DesktopSettings;

  constructor(file: string) {
    this.#file = file;
    this.#now = settingsOf(textOf(file));
  }

  get now(): DesktopSettings {
    return this.#now;
  }

  /** Holds until the end of this run even when it cannot be written. @throws when it could not. */
  change(change: Partial<DesktopSettings>): void {
    this.#now = { ...this.#now, ...change };
    writeWhole(this.#file, `${JSON.stringify(this.#now, null, 1)}\n`);
  }
}
