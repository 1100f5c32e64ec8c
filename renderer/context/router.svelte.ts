/** Hash routes: the screen's address followed by its parameters, as in `#/conflicts/<bucket>/<key>`. */
import type { Access } from '../../main/contract/team.ts';
import type { GoMenuEntry } from '../../main/contract/desktop.ts';
import { isAllowed } from './access.ts';
import { ALL_SCREENS, MENU, routeTo, SCREENS, type Route } from './screens.ts';

export class Router {
  route = $state.raw<Route>(parseRoute(window.location.hash));
  /** The invitation from a followed link. It is used only after the user confirms. */
  invite = $state<string | null>(null);

  constructor() {
    this.#takeInvite();
    window.addEventListener('hashchange', () => {
      if (!this.#takeInvite()) this.route = parseRoute(window.location.hash);
    });
  }

  dropInvite(): void {
    this.invite = null;
  }

  go(route: Route): void {
    window.location.hash = hrefOf(route);
  }

  /** Removes the invitation from the URL, so that a reload does not prompt again. The screen does not change. */
  #takeInvite(): boolean {
    const invite = inviteIn(window.location.hash);
    if (invite === null) return false;
    this.invite = invite;
    history.replaceState(history.state, '', hrefOf(this.route));
    return true;
  }

  /** Navigates without adding a history entry. */
  replace(route: Route): void {
    history.replaceState(history.state, '', hrefOf(route));
    this.route = route;
  }
}

/** The invitation in `#/welcome?invite=…`, or `null` if it is missing or malformed. */
export function inviteIn(hash: string): string | null {
  const invite = /^#\/welcome\?invite=([A-Za-z0-9_.~-]{1,2048})$/.exec(hash)?.[1];
  return invite ?? null;
}

export function hrefOf(route: Route): string {
  const { screen, bucket, key, tag }: Pick<Route, 'screen'> & Partial<Record<'bucket' | 'key' | 'tag', string>> = route;
  const names = [bucket, key, tag].filter((name) => name !== undefined && name !== '');
  return `#/${[SCREENS[screen].address, ...names].map((name) => encodeURIComponent(name ?? '')).join('/')}`;
}

/** The sidebar's permanent screens for the desktop app's Go menu. Settings has its conventional place in another menu. */
export function goMenuEntries(access: Access = 'admin'): readonly GoMenuEntry[] {
  const lines = MENU.filter(({ line, needs }) => line !== 'settings' && line !== 'due' && isAllowed(access, { needs }));
  return lines.map(({ line, label }) => ({ label: label(), route: hrefOf({ screen: line }) }));
}

/** An unknown address opens the notes screen. */
export function parseRoute(hash: string): Route {
  const [address, bucket, key] = hash.replace(/^#\//, '').split('/').map(decode);
  for (const { screen } of ALL_SCREENS.filter((entry) => entry.address === address)) {
    const route = routeTo(screen, bucket, key);
    if (route !== null) return route;
  }
  return routeTo('keys', bucket, key) ?? { screen: 'keys' };
}

/** A hand-written URL may contain a broken escape; that part is then used literally. */
function decode(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}
