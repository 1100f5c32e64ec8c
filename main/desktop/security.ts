/* eslint-disable ringleaf/no-bare-text -- HTTP status texts */
import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { app, protocol, shell, type Session, type WebContents, type WebFrameMain } from 'electron';
import { readResource } from '../base/disk/app-resources.ts';
import { APP_SCHEME, appFileOf, isAppUrl, isHomeUrl, isExternalUrl } from './app-files.ts';
import { contentSecurityPolicy, SCRIPT_POLICY, withNonce } from '../server/api/http/csp.ts';
import { QUIT_URL, SAFE_MODE_URL, passphraseIn, UNLOCK_BODY_BYTES_MAX, UNLOCK_URL } from './pages.ts';
import type { TeamFiles } from './team-files.ts';

const NONCE_BYTES = 18;

/**
 * Call before `ready`. Gives `app://` a real origin, which `'self'`, modules and `fetch` need, and enables the code
 * cache and video streaming.
 */
export function registerAppScheme(): void {
  const privileges = { standard: true, secure: true, supportFetchAPI: true, codeCache: true, stream: true };
  protocol.registerSchemesAsPrivileged([{ scheme: APP_SCHEME, privileges }]);
}

export interface AppPages {
  /** The folder of the built renderer. */
  readonly root: string;
  readonly safeModePage: (nonce: string) => string;
  readonly quitPage: (nonce: string) => string;
  readonly unlockPage: (nonce: string) => string;
  readonly onPassphrase: (passphrase: string) => void;
  readonly teamFiles: Pick<TeamFiles, 'answer'>;
}

export function serveApp(session: Session, pages: AppPages): void {
  session.protocol.handle(APP_SCHEME, async (request) => await answer(request, pages));
}

async function answer(request: Request, pages: AppPages): Promise<Response> {
  const nonce = randomBytes(NONCE_BYTES).toString('base64');
  if (request.method === 'POST' && request.url === UNLOCK_URL) return await unlock(request, pages, nonce);
  if (request.method !== 'GET') return plain(405, 'Method not allowed');
  if (request.url === SAFE_MODE_URL) return respond(pages.safeModePage(nonce), 'text/html; charset=utf-8', nonce);
  if (request.url === QUIT_URL) return respond(pages.quitPage(nonce), 'text/html; charset=utf-8', nonce);
  if (request.url === UNLOCK_URL) return respond(pages.unlockPage(nonce), 'text/html; charset=utf-8', nonce, 'forms');
  const teamFile = pages.teamFiles.answer(request);
  if (teamFile !== null) return teamFile;
  const file = appFileOf(request.url);
  if (file === null) return plain(404, 'Not found');
  try {
    const bytes = await readResource(join(pages.root, ...file.path.split('/')));
    const body = file.path.endsWith('.html') ? withNonce(bytes.toString('utf8'), nonce) : new Uint8Array(bytes);
    return respond(body, file.contentType, nonce);
  } catch {
    return plain(404, 'Not found');
  }
}

/** Handles the passphrase form, and responds with the page in its new phase. */
async function unlock(request: Request, pages: AppPages, nonce: string): Promise<Response> {
  const body = await request.arrayBuffer();
  const passphrase = body.byteLength > UNLOCK_BODY_BYTES_MAX ? null : passphraseIn(Buffer.from(body).toString('utf8'));
  if (passphrase !== null) pages.onPassphrase(passphrase);
  return respond(pages.unlockPage(nonce), 'text/html; charset=utf-8', nonce, 'forms');
}

function respond(
  body: string | Uint8Array<ArrayBuffer>,
  contentType: string,
  nonce: string,
  forms: 'forms' | 'no-forms' = 'no-forms',
): Response {
  return new Response(body, {
    headers: {
      'Content-Type': contentType,
      'Content-Security-Policy': contentType.startsWith('text/javascript')
        ? SCRIPT_POLICY
        : contentSecurityPolicy(nonce, forms),
      'X-Content-Type-Options': 'nosniff',
      'Cross-Origin-Opener-Policy': 'same-origin',
      'Referrer-Policy': 'no-referrer',
      'Cache-Control': 'no-store',
    },
  });
}

function plain(status: number, text: string): Response {
  return new Response(text, { status, headers: { 'Content-Type': 'text/plain; charset=utf-8' } });
}

/** Copy buttons write to the clipboard, and videos have a full-screen button. */
const PAGE_PERMISSIONS: readonly string[] = ['clipboard-sanitized-write', 'fullscreen'];

/** Denies the page all other permissions, device access and requests to other hosts. */
export function restrictSession(session: Session, { spelling }: { readonly spelling: boolean }): void {
  session.setPermissionRequestHandler((_contents, permission, decide, { requestingUrl, isMainFrame }) => {
    decide(PAGE_PERMISSIONS.includes(permission) && isMainFrame && isAppUrl(requestingUrl));
  });
  session.setPermissionCheckHandler((_contents, permission, _origin, { requestingUrl, isMainFrame }) => {
    return PAGE_PERMISSIONS.includes(permission) && isMainFrame && isAppUrl(requestingUrl ?? '');
  });
  session.setDevicePermissionHandler(() => false);
  // Chromium downloads a dictionary for each language, even for a disabled checker. Electron refills an empty list at each start.
  if (!spelling) session.setSpellCheckerLanguages([]);
  session.setSpellCheckerEnabled(spelling);
  session.webRequest.onBeforeRequest((details, decide) => decide({ cancel: !isLocal(details.url) }));
  session.on('will-download', (event, item) => {
    if (!isLocal(item.getURL())) event.preventDefault();
  });
}

function isLocal(url: string): boolean {
  if (isAppUrl(url)) return true;
  return ['blob:', 'data:', 'devtools:'].some((scheme) => url.startsWith(scheme));
}

export interface NavigationRules {
  /** Called when a link on a script-free page is clicked. */
  readonly onAction: (url: string) => void;
}

/** Restricts every WebContents, including those that this code does not create. */
export function hardenWebContents(rules: NavigationRules): void {
  app.on('web-contents-created', (_event, contents) => harden(contents, rules));
}

function harden(contents: WebContents, rules: NavigationRules): void {
  contents.setWindowOpenHandler(({ url }) => {
    // Links in notes open in the system's browser or mail program, never in a new window.
    if (isHomeUrl(contents.getURL()) && isExternalUrl(url)) void shell.openExternal(url);
    return { action: 'deny' };
  });
  contents.on('will-attach-webview', (event) => event.preventDefault());
  contents.on('will-frame-navigate', (event) => {
    const isPlainPage = [SAFE_MODE_URL, QUIT_URL, UNLOCK_URL].includes(contents.getURL());
    // The passphrase form posts to its own URL.
    if (event.isMainFrame && event.url === UNLOCK_URL && contents.getURL() === UNLOCK_URL) return;
    if (event.isMainFrame && isHomeUrl(event.url) && contents.getURL() !== QUIT_URL) return;
    event.preventDefault();
    if (event.isMainFrame && isPlainPage) rules.onAction(event.url);
  });
  contents.on('will-redirect', (event) => event.preventDefault());
}

/** IPC is accepted only from the main frame of the app's own page. */
export function isTrustedSender(sender: WebFrameMain | null, window: WebContents): boolean {
  return sender !== null && sender === window.mainFrame && isHomeUrl(sender.url);
}
