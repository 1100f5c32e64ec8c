import * as v from 'valibot';
import { FIRST_TEAM, isTeamId } from '../base/device/team-list.ts';
import { replaceFileSync } from '../base/disk/durable.ts';
import { readTextOrEmpty } from '../base/disk/local-file.ts';
import { parseJsonOrNull } from '../base/formats/parse.ts';
import { isLanguageChoice, type LanguageChoice } from '../shared/i18n/languages.ts';

/** The desktop app's settings, stored in `desktop.json` in the data folder. */
export interface DesktopSettings {
  readonly notifications: boolean;
  /** Whether notifications show key names. Other people may see the screen. */
  readonly keyNames: boolean;
  /** The user has turned `keyNames` on although a team is encrypted. The system stores notifications unencrypted. */
  readonly keyNamesIfEncrypted: boolean;
  /** Whether closing the window keeps Ringleaf in the tray. `null` until the user has been asked. */
  readonly closeToTray: boolean | null;
  /** Spell checking is opt-in except on macOS, because on other systems Chromium downloads a dictionary. */
  readonly spelling: boolean;
  /** A copy of the window's choice, for the menus and pages that appear before the window loads. */
  readonly language: LanguageChoice;
  /** The id of the team that the window showed last. */
  readonly team: string;
}

export const SETTINGS_DEFAULT: DesktopSettings = {
  notifications: true,
  keyNames: true,
  keyNamesIfEncrypted: false,
  closeToTray: null,
  spelling: process.platform === 'darwin',
  language: 'system',
  team: FIRST_TEAM,
};

const settingsSchema = v.object({
  notifications: v.fallback(v.boolean(), SETTINGS_DEFAULT.notifications),
  keyNames: v.fallback(v.boolean(), SETTINGS_DEFAULT.keyNames),
  keyNamesIfEncrypted: v.fallback(v.boolean(), SETTINGS_DEFAULT.keyNamesIfEncrypted),
  closeToTray: v.fallback(v.nullable(v.boolean()), SETTINGS_DEFAULT.closeToTray),
  spelling: v.fallback(v.boolean(), SETTINGS_DEFAULT.spelling),
  language: v.fallback(v.custom<LanguageChoice>(isLanguageChoice), SETTINGS_DEFAULT.language),
  team: v.fallback(v.custom<string>(isTeamId), SETTINGS_DEFAULT.team),
});

/** An invalid file or field falls back to the defaults. */
export function settingsOf(text: string): DesktopSettings {
  return parseJsonOrNull(settingsSchema, text) ?? SETTINGS_DEFAULT;
}

/** @param isEncrypted Whether any team is encrypted, or `undefined` if that is unknown. */
export function showsNames(settings: DesktopSettings, isEncrypted: boolean | undefined): boolean {
  return settings.keyNames && (isEncrypted === false || settings.keyNamesIfEncrypted);
}

/** The settings after the user has turned names in notifications on or off. */
export function namesChange(
  isOn: boolean,
  isEncrypted: boolean | undefined,
): Pick<DesktopSettings, 'keyNames' | 'keyNamesIfEncrypted'> {
  return { keyNames: isOn, keyNamesIfEncrypted: isOn && isEncrypted !== false };
}

export class SettingsFile {
  readonly #file: string;
  #now: DesktopSettings;

  constructor(file: string) {
    this.#file = file;
    this.#now = settingsOf(readTextOrEmpty(file));
  }

  get now(): DesktopSettings {
    return this.#now;
  }

  /** @throws if the file cannot be written. The change still applies until the app exits. */
  change(change: Partial<DesktopSettings>): void {
    this.#now = { ...this.#now, ...change };
    replaceFileSync(this.#file, `${JSON.stringify(this.#now, null, 1)}\n`);
  }
}
