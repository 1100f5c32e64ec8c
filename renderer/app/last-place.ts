import { PLACE } from '../client/preconnect.ts';

/** A window opens where it was closed: at the note, the folder or the screen that was open. */
/** A merge is done once, and a welcome too: nobody wants to be there again. */
const LASTING = /^#\/(?!welcome\b|conflicts\/).+/;

type Page = Pick<Window, 'location' | 'history' | 'localStorage' | 'addEventListener'>;

/** Call it before anything reads the address. One that leads somewhere is left as it is. */
export function followPlace(page: Page): void {
  const { location, history, localStorage } = page;
  const last = localStorage.getItem(PLACE) ?? '';
  if (location.hash === '' && LASTING.test(last)) history.replaceState(history.state, '', last);
  const remember = (): void => {
    if (LASTING.test(location.hash)) localStorage.setItem(PLACE, location.hash);
  };
  page.addEventListener('hashchange', remember);
  // Some steps change the address without a word.
  page.addEventListener('pagehide', remember);
}
