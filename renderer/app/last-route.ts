import { LAST_ROUTE_KEY, perTeam } from '../client/preconnect.ts';

/** Routes worth restoring: all except the welcome page and a single merge, which are visited only once. */
const RESTORABLE = /^#\/(?!welcome\b|conflicts\/).+/;

type Page = Pick<Window, 'location' | 'history' | 'addEventListener'>;

/** Puts the last route into a URL that has none, without an event. Returns whether the URL changed. */
export function restoreLastRoute({ location, history }: Page, storage: Pick<Storage, 'getItem'>): boolean {
  const last = storage.getItem(perTeam(LAST_ROUTE_KEY)) ?? '';
  const isRestored = location.hash === '' && RESTORABLE.test(last);
  if (isRestored) history.replaceState(history.state, '', last);
  return isRestored;
}

export function rememberRoutes(page: Page, storage: Pick<Storage, 'setItem'>): void {
  const remember = (): void => {
    try {
      if (RESTORABLE.test(page.location.hash)) storage.setItem(perTeam(LAST_ROUTE_KEY), page.location.hash);
    } catch {
      // The storage is full or still locked.
    }
  };
  page.addEventListener('hashchange', remember);
  // `history.replaceState` fires no `hashchange`.
  page.addEventListener('pagehide', remember);
}
