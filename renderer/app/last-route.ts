import { LAST_ROUTE_KEY, perTeam } from '../client/preconnect.ts';

/** Routes worth restoring: all except the welcome page and a single merge, which are visited only once. */
const RESTORABLE = /^#\/(?!welcome\b|conflicts\/).+/;

type Page = Pick<Window, 'location' | 'history' | 'localStorage' | 'addEventListener'>;

/** Reopens the last route if the URL has none, and stores each new route. Call it before anything reads the URL. */
export function restoreLastRoute(page: Page): void {
  const { location, history, localStorage } = page;
  const last = localStorage.getItem(perTeam(LAST_ROUTE_KEY)) ?? '';
  if (location.hash === '' && RESTORABLE.test(last)) history.replaceState(history.state, '', last);
  const remember = (): void => {
    if (RESTORABLE.test(location.hash)) localStorage.setItem(perTeam(LAST_ROUTE_KEY), location.hash);
  };
  page.addEventListener('hashchange', remember);
  // `history.replaceState` fires no `hashchange`.
  page.addEventListener('pagehide', remember);
}
