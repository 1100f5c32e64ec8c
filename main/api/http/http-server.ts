/** HTTP over one listener (TCP or the data dir's socket): limits first, then guard, then routes. */
import type { IncomingMessage, ServerResponse } from 'node:http';
import { ApiError } from '../../contract/api-error.ts';
import type { Backend, Dispatch } from '../dispatch.ts';
import { parseTarget, sendJson, type Exchange } from './exchange.ts';
import type { Guard } from './guard.ts';
import { bracketed, openListener, type ListenerInit } from './listener.ts';
import { LINKS_DIR } from '../../files/file-links.ts';
import { linkServer, type ServeLink } from '../socket/socket-server.ts';
import { filesToSpare } from '../socket/open-files.ts';
import { route, type RouteTable, tableOf } from './router.ts';
import { keyRoutes } from './routes/keys.ts';
import { metricsRoutes } from './routes/metrics.ts';
import { callRoutes } from './routes/calls.ts';
import { sheetRoutes } from './routes/sheets.ts';
import { transferRoutes } from './routes/transfer.ts';
import { createSocketDoor } from '../socket/socket.ts';
import type { ServeFile } from './static-files.ts';
import { createWatchers } from './watch.ts';

export interface HttpServer {
  /** Where it listens: a URL for TCP, the path for a socket. */
  readonly address: string;
  readonly port: number;
  stop(): Promise<void>;
}

export interface HttpInit extends Pick<ListenerInit, 'listen' | 'onUnexpected' | 'idleTimeoutMs'> {
  readonly dispatch: Dispatch;
  readonly backend: Pick<Backend, 'metrics' | 'engine' | 'membership'>;
  readonly serveFile: ServeFile;
  /** Made once the port is known. */
  readonly guard: (port: number) => Guard;
}

/** A context stands in a header. */
const HEADER_BYTES_MAX = 80 * 1024;
/** Each costs some 30 KB. More than the engine takes requests at once, so that one too many is answered, not cut off. */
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
      const door = createSocketDoor({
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
        ...metricsRoutes(backend),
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

/** No more than whether it serves: whoever asks has shown no token. A removed member serves only its own owner. */
function sendHealth(response: ServerResponse, backend: HttpInit['backend']): void {
  const membership = backend.membership();
  if (membership?.status === 'removed') {
    const by = membership.removed?.byName ?? '';
    sendJson(response, 503, { status: 'removed', message: `removed from the team${by === '' ? '' : ` by ${by}`}` });
  } else if (backend.engine()?.condition().quarantine === undefined) sendJson(response, 200, { status: 'serving' });
  else sendJson(response, 503, { status: 'quarantined' });
}
