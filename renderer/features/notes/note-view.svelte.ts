/** How notes are shown on this device, and what the words at the cursor are. */
import type { Formats } from './commands.ts';

const NAME = 'ringleaf.notes-as';

export class NoteView {
  #isPage = $state(localStorage.getItem(NAME) !== 'source');
  formats = $state.raw<Formats>({ spans: new Set(), line: 'text' });

  /** Formatted; else as the Markdown that is kept. */
  get isPage(): boolean {
    return this.#isPage;
  }

  /** It stays so for the next note. */
  show(isPage: boolean): void {
    this.#isPage = isPage;
    localStorage.setItem(NAME, isPage ? 'page' : 'source');
  }
}
