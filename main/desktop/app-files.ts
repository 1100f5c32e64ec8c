import { posix } from 'node:path';
import { FIRST_TEAM, isTeamId } from '../base/device/team-list.ts';
import { WINDOW_FILE_TYPES } from '../server/api/http/static-files.ts';

/** The window's only origin. */
export const APP_SCHEME = 'app';
export const APP_HOST = 'ringleaf';
export const APP_ORIGIN = `${APP_SCHEME}://${APP_HOST}`;

const REQUEST_CHARS_MAX = 2_048;
const OUTSIDE_CHARS_MAX = 4_096;

/** Only files with these extensions are served. */
const CONTENT_TYPES: Readonly<Record<string, string>> = {
  ...WINDOW_FILE_TYPES,
  '.svg': 'image/svg+xml; charset=utf-8',
  '.txt': 'text/plain; charset=utf-8',
};

export interface AppFile {
  /** A `/`-separated path inside the renderer's folder. */
  readonly path: string;
  readonly contentType: string;
}

/**
 * Maps a request URL to a file, or to `null` if it must not be served. The URL is untrusted. It is decoded exactly once
 * and each segment is checked afterwards, because decoding turns `%2f` and `%5c` into separators.
 */
export function appFileOf(requestUrl: string): AppFile | null {
  if (requestUrl.length > REQUEST_CHARS_MAX || !isAppUrl(requestUrl)) return null;
  const decoded = decodeOnce(new URL(requestUrl).pathname);
  if (decoded === null) return null;
  const path = decoded === '/' ? 'index.html' : decoded.slice(1);
  if (!path.split('/').every(isPlainSegment)) return null;
  const contentType = CONTENT_TYPES[posix.extname(path)];
  return contentType === undefined ? null : { path, contentType };
}

/** Compares the parts of the URL, because `URL.origin` is `null` for custom schemes. */
export function isAppUrl(text: string): boolean {
  const url = URL.canParse(text) ? new URL(text) : null;
  if (url === null) return false;
  const anonymous = url.username === '' && url.password === '' && url.port === '';
  return anonymous && url.protocol === `${APP_SCHEME}:` && url.hostname === APP_HOST;
}

/** Only web and mail URLs may be passed to the system. Other schemes could launch a program. */
export function isExternalUrl(text: string): boolean {
  return (
    text.length <= OUTSIDE_CHARS_MAX &&
    URL.canParse(text) &&
    ['http:', 'https:', 'mailto:'].includes(new URL(text).protocol)
  );
}

/** True for the app's main page, with any team and any `#/route`. */
export function isHomeUrl(text: string): boolean {
  if (!isAppUrl(text)) return false;
  const { pathname, search } = new URL(text);
  return (search === '' || search === `?team=${teamIn(text)}`) && (pathname === '/' || pathname === '/index.html');
}

/** The team that the URL of a page or a file names. */
export function teamIn(url: string): string {
  const team = URL.canParse(url) ? new URL(url).searchParams.get('team') : null;
  return isTeamId(team) ? team : FIRST_TEAM;
}

export function homeUrl(team: string, route: string): string {
  return `${APP_ORIGIN}/${team === FIRST_TEAM ? '' : `?team=${team}`}${route}`;
}

function decodeOnce(text: string): string | null {
  try {
    return decodeURIComponent(text);
  } catch {
    return null;
  }
}

/** Allows only the characters that a bundler uses. This excludes separators, drive letters and NTFS stream names. */
function isPlainSegment(segment: string): boolean {
  return /^[A-Za-z0-9_@~-][A-Za-z0-9._@~-]*$/.test(segment);
}
