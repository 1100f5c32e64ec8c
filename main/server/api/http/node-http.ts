/**
 * Loads `node:http` with `require`. An ES import also loads the `fetch` client, which takes a third as long as loading
 * the member's own code.
 */
import type * as Https from 'node:https';
import type * as Tls from 'node:tls';

export const { createServer } = process.getBuiltinModule('node:http');

// These load on first use.
export const loadHttps = (): typeof Https => process.getBuiltinModule('node:https');
export const loadTls = (): typeof Tls => process.getBuiltinModule('node:tls');
