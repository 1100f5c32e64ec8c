/**
 * Only the page can read its drafts. This marker file tells the next start that a team has none, so that the tray can
 * report "Safe to close" without loading the page. A missing marker means that there may be drafts.
 */
import { existsSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { readTextOrEmpty } from '../base/disk/local-file.ts';

export class DraftMarker {
  readonly #file: string;
  readonly #onError: (error: unknown) => void;

  /** Create this before Electron's session, which creates its storage in `profileDir`. */
  constructor(profileDir: string, team: string, onError: (error: unknown) => void) {
    this.#file = join(profileDir, 'no-drafts');
    this.#onError = onError;
    // eslint-disable-next-line ringleaf/no-bare-text -- a folder of Chromium
    if (!existsSync(join(profileDir, 'Local Storage'))) this.set(team, false);
  }

  mayHaveDrafts(team: string): boolean {
    return readTextOrEmpty(this.#file) !== `${team}\n`;
  }

  set(team: string, hasDrafts: boolean): void {
    try {
      if (hasDrafts) rmSync(this.#file, { force: true });
      else writeFileSync(this.#file, `${team}\n`, { mode: 0o600 });
    } catch (error) {
      this.#onError(error);
    }
  }
}
