/**
 * Node's HTTP server, by `require`: imported as a module, `node:http` also loads the client for the web
 * that is behind `fetch`, which takes as long as a third of a member's own code.
 */
import type * as Http from 'node:http';
import { createRequire } from 'node:module';

export const { createServer } = createRequire(import.meta.url)('node:http') as typeof Http;
