/**
 * Loads `node:http` with `require`. An ES import also loads the `fetch` client, which takes a third as long as loading
 * the member's own code.
 */
import type * as Http from 'node:http';
import type * as Https from 'node:https';
import { createRequire } from 'node:module';
import type * as Tls from 'node:tls';

export const { createServer } = createRequire(import.meta.url)('node:http') as typeof Http;

// These load on first use. Node 20.11 lacks `process.getBuiltinModule`.
export const loadHttps = (): typeof Https => createRequire(import.meta.url)('node:https') as typeof Https;
export const loadTls = (): typeof Tls => createRequire(import.meta.url)('node:tls') as typeof Tls;
