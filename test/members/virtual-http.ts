/** Serves a virtual member's HTTP routes over streams in memory. Virtual time would pass while bytes are in a socket. */
import { once } from 'node:events';
import { createServer, type IncomingMessage, request } from 'node:http';
import { duplexPair } from 'node:stream';
import { parseTarget, sendError } from '../../main/server/api/http/exchange.ts';
import { route } from '../../main/server/api/http/router.ts';
import { routeTables } from '../../main/server/api/http/routes/index.ts';
import { createWatchers } from '../../main/server/api/http/watch.ts';
import type { Device } from './virtual-team.ts';

/** Sends a GET, or a POST if there is a body. Await the response and its content through the team's `run`. */
export type Send = (path: string, body?: object) => Promise<IncomingMessage>;

/** The routes end with the device's current run. */
export function serveHttp({ member: { dispatch, backend } }: Device): Send {
  const watchers = createWatchers(dispatch);
  backend.scope.onStop(() => watchers.stop());
  const routes = routeTables(dispatch, backend, watchers)();
  const server = createServer((incoming, response) => {
    const exchange = { request: incoming, response, method: incoming.method!, ...parseTarget(incoming.url!) };
    route(routes, exchange).catch((error: unknown) => sendError(response, error));
  });
  return async (path, body) => {
    const [near, far] = duplexPair();
    near.on('close', () => far.destroy());
    far.on('close', () => near.push(null));
    server.emit('connection', far);
    const outgoing = request({ path, method: body === undefined ? 'GET' : 'POST', createConnection: () => near });
    if (body !== undefined) outgoing.setHeader('Content-Type', 'application/json');
    outgoing.end(JSON.stringify(body));
    const [response] = (await once(outgoing, 'response')) as [IncomingMessage];
    return response;
  };
}
