/**
 * Loads `node:http` with `require`. An ES import also loads the `fetch` client, which takes a third as long as loading
 * the member's own code.
 */
import type * as Http from 'node:http';
import type * as Https from 'node:https';
import { createRequire } from 'node:module';
import type * as Tls from 'node:tls';

const http = createRequire(import.meta.url)('node:http') as typeof Http;
export const { createServer } = http;

/**
 * Server options that upgrade only to WebSocket. Java's client offers HTTP/2 with its first request, which must be
 * served normally.
 */
export const ONLY_WEBSOCKET_UPGRADES: Http.ServerOptions =
  'shouldUpgradeCallback' in createServer()
    ? { shouldUpgradeCallback: asksForWebSocket }
    : { IncomingMessage: requestClassWithoutOtherUpgrades() };

function asksForWebSocket({ headers }: Http.IncomingMessage): boolean {
  return headers.upgrade?.toLowerCase() === 'websocket';
}

/** Before 22.21 and 24.9, Node has no such callback, and decides by the request's `upgrade` property. */
function requestClassWithoutOtherUpgrades(): typeof Http.IncomingMessage {
  return class extends http.IncomingMessage {
    // The base constructor calls the setter before a field would exist.
    declare isUpgradeOffered: boolean;

    get upgrade(): boolean {
      return this.isUpgradeOffered && (this.method === 'CONNECT' || asksForWebSocket(this));
    }

    set upgrade(isOffered: boolean) {
      this.isUpgradeOffered = isOffered;
    }
  };
}

// These load on first use. Node 20.11 lacks `process.getBuiltinModule`.
export const loadHttps = (): typeof Https => createRequire(import.meta.url)('node:https') as typeof Https;
export const loadTls = (): typeof Tls => createRequire(import.meta.url)('node:tls') as typeof Tls;
