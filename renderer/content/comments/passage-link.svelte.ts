/** Connects the comments of an open key with its text editor. Either may load first, or not exist. */
import type { QuoteContext } from '../../../main/contract/index.ts';
import type { Quote } from './quoted-passages.ts';

export interface PassageEditor {
  /** The quote for the editor's selection; empty if nothing is selected. */
  selectedQuote(): string;
  /** The text around the selection's quote, or around its beginning if that was cut. */
  selectedContext(quote: string): QuoteContext;
  /** The id of the thread whose passage contains the cursor. */
  threadAtCursor(): string | undefined;
  /** Scrolls to a thread's passage. */
  reveal(id: string): void;
  /** Moves the cursor and the focus to a thread's passage. */
  enter(id: string): void;
}

export class PassageLink {
  /** The quotes of the open threads. */
  quotes = $state.raw<readonly Quote[]>([]);
  /** The thread that is emphasized, together with its passage. */
  activeId = $state<string>();
  /** The ids of the quotes that the editor has marked, and of those that it found more than once. */
  found = $state.raw<{ readonly marked: readonly string[]; readonly ambiguous: readonly string[] }>({
    marked: [],
    ambiguous: [],
  });
  /** The height of the comments while they cover the bottom of a row's page. */
  coveredPx = $state(0);
  editor: PassageEditor | undefined;
  showThread: ((id: string, takesFocus: boolean) => void) | undefined;
}

const links = new WeakMap<object, PassageLink>();

export function passageLinkOf(entry: object): PassageLink {
  const link = links.get(entry) ?? new PassageLink();
  links.set(entry, link);
  return link;
}
