/** Serves the "Start here" page on loopback, behind the same Host, Origin and token checks as a member. */
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { createServer, type IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import * as v from 'valibot';
import { transformWithOxc } from 'vite';
import { ApiError, statusOf } from '../../contract/api-error.ts';
import { contentSecurityPolicy } from '../../server/api/http/csp.ts';
import { tcpGuard } from '../../server/api/http/guard.ts';
import { messageOf } from '../../shared/message-of.ts';
import { COMMAND, type Tour } from './tour.ts';

interface Reply {
  readonly status?: number;
  readonly type: string;
  readonly body: string;
}

const HOST = '127.0.0.1';
const CONNECTIONS_MAX = 64;
const STYLES = ['../../../renderer/ui/styles/tokens.css', '../../../renderer/ui/styles/base.css', 'page/page.css'];

/** @returns The page's URL. The token is its fragment, so that programs do not mistake it for a member's URL. */
export async function serveTour(tour: Pick<Tour, 'state' | 'run'>): Promise<string> {
  const files = await loadFiles();
  const server = createServer().listen(0, HOST);
  server.maxConnections = CONNECTIONS_MAX;
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  const token = randomBytes(32).toString('hex');
  const guard = tcpGuard({ host: HOST, port, token });

  const answer = async (request: IncomingMessage): Promise<Reply> => {
    guard.checkSource(request);
    const { method, url = '' } = request;
    const file = files.get(url);
    if (method === 'GET' && file !== undefined) return file;
    guard.checkToken(request);
    if (method === 'GET' && url === '/state') return json(await tour.state());
    const [, action, member] = /^\/(\w+)(?:\/(\d))?$/.exec(url) ?? [];
    const command = v.safeParse(COMMAND, { action, member: Number(member) });
    if (method !== 'POST' || !command.success) throw new ApiError('NOT_FOUND', 'Unknown command.');
    await tour.run(command.output);
    return json({});
  };

  server.on('request', (request, response) => {
    void answer(request)
      .catch(failure)
      .then(({ status = 200, type, body }) => {
        response.writeHead(status, {
          'content-type': `${type}; charset=utf-8`,
          'content-security-policy': contentSecurityPolicy(randomBytes(16).toString('base64')),
          'cache-control': 'no-store',
          'x-content-type-options': 'nosniff',
        });
        response.end(body);
      });
  });
  return `http://${HOST}:${port}/#${token}`;
}

/** The page is compiled here, not by the build, so no package can contain it. */
async function loadFiles(): Promise<ReadonlyMap<string, Reply>> {
  const read = (path: string): Promise<string> => readFile(new URL(path, import.meta.url), 'utf8');
  const { code } = await transformWithOxc(await read('page/page.ts'), 'page.ts');
  return new Map([
    ['/', { type: 'text/html', body: await read('page/index.html') }],
    ['/page.css', { type: 'text/css', body: (await Promise.all(STYLES.map(read))).join('\n') }],
    ['/page.js', { type: 'text/javascript', body: code }],
  ]);
}

function json(value: object): Reply {
  return { type: 'application/json', body: JSON.stringify(value) };
}

function failure(error: unknown): Reply {
  return { ...json({ message: messageOf(error) }), status: error instanceof ApiError ? statusOf(error.code) : 500 };
}
