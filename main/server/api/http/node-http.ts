/**
 * Loads `node:http` with `require`. An ES import also loads the `fetch` client, which takes a third as long as loading
 * the member's own code.
 */
import type * as Http from 'node:http';
import type * as Https from 'node:https';
import type * as Tls from 'node:tls';

const http = process.getBuiltinModule('node:http');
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

// These load on first use.
export const loadHttps = (): typeof Https => process.getBuiltinModule('node:https');
export const loadTls = (): typeof Tls => process.getBuiltinModule('node:tls');
