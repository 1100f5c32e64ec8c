/** Hash routes: the screen's address followed by its parameters, as in `#/conflicts/<bucket>/<key>`. */
import { untrack } from 'svelte';
import type { GoMenuEntry } from '../../main/contract/device/desktop.ts';
import type { KeyName } from '../../main/contract/index.ts';
import { ALL_SCREENS, routeTo, SCREENS, type Route } from './screens.ts';

/** A subfolder or a saved view of a bucket. An absent part is left to the list or table. */
export interface Place {
  readonly bucket: string;
  /** Ends in a slash. Empty for the top level. */
  readonly path?: string;
  /** The view's id. Empty for all rows. */
  readonly view?: string;
}

type CommentPlace = KeyName & { readonly id: string };

const COMMENT_QUERY = /\?comment=(\w+)$/;
const PLACE_QUERY = /\?(path|view)=(.*)$/;

export class Router {
  route = $state.raw<Route>(parseRoute(window.location.hash));
  /** The place that the notes screen shows. It stays while keys of its bucket are opened and closed. */
  place = $state.raw<Place | null>(parsePlace(window.location.hash));
  /** The invitation from a followed link. It is used only after the user confirms. */
  invite = $state<string | null>(null);
  /** The comment from a followed link, until its thread has shown it. */
  comment = $state.raw<CommentPlace | null>(null);
  /** The hash that `route` was last set from. The URL is ahead of it until `hashchange` fires. */
  #hash = window.location.hash;

  constructor() {
    this.#takeComment();
    this.#takeInvite();
    window.addEventListener('hashchange', () => {
      this.#hash = window.location.hash;
      if (!this.#takeInvite()) this.#follow(this.#hash);
    });
  }

  dropInvite(): void {
    this.invite = null;
  }

  go(route: Route): void {
    window.location.hash = hrefOf(route);
  }

  /** Opens a place, and closes the open key. */
  enter(place: Place): void {
    this.place = { path: '', view: '', ...place };
    window.location.hash = hrefOfPlace(place);
  }

  /** Records the place that is shown. The URL names it while no key is open. */
  setPlace(place: Place | null): void {
    this.place = place;
    // Replacing the URL of a pending navigation would lose the place that it names.
    if (window.location.hash !== this.#hash) return;
    const route = parseRoute(this.#hash);
    if (place === null || route.screen !== 'keys' || route.key !== undefined) return;
    if (route.bucket === undefined ? place.path || place.view : route.bucket === place.bucket)
      this.#replaceHash(hrefOfPlace(place));
  }

  #follow(hash: string): void {
    const route = parseRoute(hash);
    const kept = this.#placeIn(route);
    const opensOrClosesKey = 'key' in route || 'key' in this.route;
    this.route = route;
    this.#takeComment();
    this.setPlace(parsePlace(hash) ?? (opensOrClosesKey ? kept : kept && { ...kept, path: '', view: '' }));
  }

  #placeIn(route: Route): Place | null {
    return route.screen === 'keys' && route.bucket === this.place?.bucket ? this.place : null;
  }

  /** Removes the comment from the URL, so that the page has one address and the same link works again. */
  #takeComment(): void {
    const id = COMMENT_QUERY.exec(window.location.hash)?.[1];
    const { bucket, key }: Pick<Route, 'screen'> & Partial<KeyName> = this.route;
    this.comment = id && bucket && key ? { bucket, key, id } : null;
    if (this.comment !== null) this.#replaceHash(hrefOf(this.route));
  }

  /** Removes the invitation from the URL, so that a reload does not prompt again. The screen does not change. */
  #takeInvite(): boolean {
    const invite = inviteIn(window.location.hash);
    if (invite === null) return false;
    this.invite = invite;
    this.#replaceHash(hrefOf(this.route));
    return true;
  }

  /** Navigates without adding a history entry. */
  replace(route: Route): void {
    this.#replaceHash(hrefOf(route));
    this.route = route;
    untrack(() => this.setPlace(this.#placeIn(route)));
  }

  #replaceHash(hash: string): void {
    history.replaceState(history.state, '', hash);
    this.#hash = window.location.hash;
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

export function hrefOfPlace({ bucket, path, view }: Place): string {
  const href = hrefOf({ screen: 'keys', bucket });
  if (view) return `${href}?view=${encodeURIComponent(view)}`;
  return path ? `${href}?path=${encodeURIComponent(path)}` : href;
}

export function hrefOfComment({ bucket, key, id }: CommentPlace): string {
  return `${hrefOf({ screen: 'keys', bucket, key })}?comment=${id}`;
}

function parsePlace(hash: string): Place | null {
  const route = parseRoute(hash);
  const [, part, value] = PLACE_QUERY.exec(hash) ?? [];
  if (route.screen !== 'keys' || route.bucket === undefined || !value) return null;
  const { bucket } = route;
  if (part === 'view') return { bucket, view: decode(value) };
  return { bucket, path: decode(value).normalize('NFC').replace(/\/?$/, '/') };
}

/** The desktop app's Go menu, whose order gives each screen its digit. Settings is in another menu. */
export function goMenuEntries(): readonly GoMenuEntry[] {
  const screens = ['keys', 'inbox', 'home', 'team', 'trash'] as const;
  return screens.map((screen) => ({ label: SCREENS[screen].label(), route: hrefOf({ screen }) }));
}

/** An unknown address opens the notes screen. */
export function parseRoute(hash: string): Route {
  const [address = '', bucket, key] = hash
    .replace(PLACE_QUERY, '')
    .replace(COMMENT_QUERY, '')
    .replace(/^#\//, '')
    .split('/')
    .map(decode);
  for (const { screen } of ALL_SCREENS.filter(
    (entry) => entry.address === address || entry.former?.addresses.includes(address),
  )) {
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
