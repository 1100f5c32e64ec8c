/**
 * Serves the window's files from `dist/renderer`. They contain no data and need no token. Each page response has a
 * fresh style nonce.
 */
import { randomBytes } from 'node:crypto';
import type { ServerResponse } from 'node:http';
import { extname, join, resolve, sep } from 'node:path';
import { contentSecurityPolicy, SCRIPT_POLICY, withNonce } from './csp.ts';
import { readResource } from '../../../base/disk/app-resources.ts';
import { ApiError } from '../../../contract/api-error.ts';
import { sendBytes } from './exchange.ts';

/** Only files with these extensions are served. */
export const WINDOW_FILE_TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.json': 'application/json; charset=utf-8',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
  '.ico': 'image/x-icon',
  '.woff2': 'font/woff2',
  '.pfb': 'application/octet-stream',
  '.bcmap': 'application/octet-stream',
};

/**
 * Content-hashed assets are cached forever, with their compiled code. The window opens faster, and a phone refetches
 * nothing.
 */
const HASHED = /^assets\/[\w.-]+-[\w-]{8}\.\w+$/;

/** @param isForPhone Marks the page with `data-phone`, which tells it to connect with a phone's key. */
export type ServeFile = (segments: readonly string[], response: ServerResponse, isForPhone?: boolean) => Promise<void>;

/** Serves files under `root`. Any path without an extension returns `index.html`. */
export function serveFiles(root: string): ServeFile {
  return async (segments, response, isForPhone = false) => {
    const name = segments.at(-1) ?? '';
    if (extname(name) === '') return servePage(root, response, isForPhone);
    const type = WINDOW_FILE_TYPES[extname(name)];
    const path = within(root, segments);
    const bytes =
      type === undefined || path === undefined ? undefined : await readResource(path).catch(() => undefined);
    if (type === undefined || bytes === undefined) throw new ApiError('NOT_FOUND', 'There is no such file.');
    if (HASHED.test(segments.join('/'))) response.setHeader('Cache-Control', 'private, max-age=31536000, immutable');
    if (extname(name) === '.js') response.setHeader('Content-Security-Policy', SCRIPT_POLICY);
    sendBytes(response, 200, type, bytes);
  };
}

async function servePage(root: string, response: ServerResponse, isForPhone: boolean): Promise<void> {
  const page = await readResource(join(root, 'index.html'), 'utf8').catch(() => undefined);
  if (page === undefined) {
    const hint = 'The interface is not built here: run "npm run build" in the checkout, then reload.\n';
    return sendBytes(response, 404, 'text/plain; charset=utf-8', Buffer.from(hint));
  }
  const nonce = randomBytes(16).toString('base64');
  response.setHeader('Content-Security-Policy', contentSecurityPolicy(nonce));
  const marked = isForPhone ? page.replace('<html', '<html data-phone') : page;
  sendBytes(response, 200, 'text/html; charset=utf-8', Buffer.from(withNonce(marked, nonce)));
}

/** Resolves a path under `root`; `undefined` if a segment is unusual or the path escapes. */
function within(root: string, segments: readonly string[]): string | undefined {
  const plain = segments.every((segment) => /^[A-Za-z0-9_][A-Za-z0-9._-]*$/.test(segment));
  const path = resolve(root, ...segments);
  return plain && path.startsWith(resolve(root) + sep) ? path : undefined;
}
