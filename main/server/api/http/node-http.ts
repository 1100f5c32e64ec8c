/**
 * Loads `node:http` with `require`. An ES import also loads the `fetch` client, which takes a third as long as loading
 * the member's own code.
 */
import type * as Http from 'node:http';
import { createRequire } from 'node:module';

export const { createServer } = createRequire(import.meta.url)('node:http') as typeof Http;
