/**
 * Serves HTTP on one listener, either TCP or the data folder's socket. Requests pass limits, then the guard, then
 * routing.
 */
import type { IncomingMessage, ServerResponse } from 'node:http';
import { ApiError } from '../../contract/api-error.ts';
import type { Backend, Dispatch } from '../dispatch.ts';
import { parseTarget, sendBytes, sendJson, type Exchange } from './exchange.ts';
import type { Guard } from './guard.ts';
import { bracketed, openListener, type ListenerInit } from './listener.ts';
import { LINKS_DIR } from '../../files/file-links.ts';
import { linkServer, type ServeLink } from './download-links.ts';
import { filesToSpare } from './open-files.ts';
import { route, type RouteTable, tableOf } from './router.ts';
import { keyRoutes } from './routes/keys.ts';
import { callRoutes } from './routes/calls.ts';
import { sheetRoutes } from './routes/sheets.ts';
import { transferRoutes } from './routes/transfer.ts';
import { createSocketEndpoint } from '../socket/socket.ts';
import type { ServeFile } from './static-files.ts';
import { createWatchers } from './watch.ts';

export interface HttpServer {
  /** A URL for TCP, or the path of the socket. */
  readonly address: string;
  readonly port: number;
  stop(): Promise<void>;
}

export interface HttpInit extends Pick<ListenerInit, 'listen' | 'onUnexpected' | 'idleTimeoutMs'> {
  readonly dispatch: Dispatch;
  readonly backend: Pick<Backend, 'metrics' | 'engine' | 'membership'>;
  readonly serveFile: ServeFile;
  /** Called once the port is known. */
  readonly guard: (port: number) => Guard;
}

/** Large enough for a causal context. */
const HEADER_BYTES_MAX = 80 * 1024;
/**
 * Each connection uses about 30 KB. The limit exceeds the engine's request limit, so that excess requests get an error
 * response instead of a reset.
 */
const CONNECTIONS_MAX = 16_384;

/** @throws the listener's error, such as `EADDRINUSE`. */
export async function startHttp({
  dispatch,
  backend,
  serveFile,
  guard: guardAt,
  ...init
}: HttpInit): Promise<HttpServer> {
  const listener = await openListener({
    ...init,
    connectionsMax: Math.min(CONNECTIONS_MAX, filesToSpare()),
    headerBytesMax: HEADER_BYTES_MAX,
    serve(port) {
      const guard = guardAt(port);
      const watchers = createWatchers(dispatch);
      const door = createSocketEndpoint({
        admit(request, query) {
          guard.checkSource(request);
          guard.checkGivenToken(query.get('token') ?? undefined);
          return { dispatch };
        },
        onUnexpected: init.onUnexpected,
      });
      const routes = tableOf([
        ...keyRoutes(dispatch),
        ...callRoutes(dispatch),
        ...transferRoutes(dispatch, watchers),
        ...sheetRoutes(dispatch),
        { method: 'GET', path: '/metrics', handle: ({ response }) => sendMetrics(response, backend) },
      ]);
      const serveLink = linkServer(dispatch);
      return {
        request: (request, response) => serve(request, response, { routes, guard, serveFile, serveLink, backend }),
        upgrade: door.upgrade,
        stop() {
          watchers.stop();
          door.stop();
        },
      };
    },
  });
  return {
    ...listener,
    address: 'path' in init.listen ? init.listen.path : `http://${bracketed(init.listen.host)}:${listener.port}`,
  };
}

interface Parts {
  readonly backend: HttpInit['backend'];
  readonly routes: RouteTable;
  readonly guard: Guard;
  readonly serveFile: ServeFile;
  readonly serveLink: ServeLink;
}

async function serve(
  request: IncomingMessage,
  response: ServerResponse,
  { routes, guard, serveFile, serveLink, backend }: Parts,
): Promise<void> {
  guard.checkSource(request);
  const method = request.method ?? '';
  const exchange: Exchange = { request, response, method, ...parseTarget(request.url ?? '') };
  const [first = ''] = exchange.segments;
  if (first !== 'v1' && first !== 'metrics') {
    if (method !== 'GET' && method !== 'HEAD') throw new ApiError('METHOD_NOT_ALLOWED', 'This address takes GET.');
    if (first === 'healthz') return sendHealth(response, backend);
    if (first === LINKS_DIR) return serveLink(exchange);
    return serveFile(exchange.segments, response);
  }
  guard.checkToken(request);
  return route(routes, exchange);
}

/**
 * Reveals only whether the member is serving, because this route needs no token. A removed member counts as not
 * serving.
 */
function sendHealth(response: ServerResponse, backend: HttpInit['backend']): void {
  const membership = backend.membership();
  if (membership?.status === 'removed') {
    const by = membership.removed?.byName ?? '';
    sendJson(response, 503, { status: 'removed', message: `removed from the team${by === '' ? '' : ` by ${by}`}` });
  } else if (backend.engine()?.condition().quarantine === undefined) sendJson(response, 200, { status: 'serving' });
  else sendJson(response, 503, { status: 'quarantined' });
}

async function sendMetrics(response: ServerResponse, { metrics }: HttpInit['backend']): Promise<void> {
  sendBytes(response, 200, metrics.contentType, Buffer.from(await metrics.text()));
}
