/** This device's view mode for notes, and the formats at the cursor. */
import type { Formats } from './commands.ts';
import { windowStorage } from '../../client/window-storage.ts';

const NAME = 'ringleaf.notes-as';

export class NoteView {
  #isPage = $state(windowStorage.getItem(NAME) !== 'source');
  formats = $state.raw<Formats>({ spans: new Set(), line: 'text', isInCell: false });

  /** True for the formatted view, false for the Markdown source. */
  get isPage(): boolean {
    return this.#isPage;
  }

  /** Sets the view mode and remembers it for other notes. */
  show(isPage: boolean): void {
    this.#isPage = isPage;
    windowStorage.setItem(NAME, isPage ? 'page' : 'source');
  }
}
