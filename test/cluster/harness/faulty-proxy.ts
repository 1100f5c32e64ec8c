/** A loopback proxy in front of a member's HTTP port, which loses or replaces chosen answers. */
import { once } from 'node:events';
import { createServer, request as forward } from 'node:http';
import type { AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';

/**
 * `drop` and `cut` let the member finish, and lose all or half of its answer. `hang` and a status never reach the member.
 * A function rewrites the member's JSON.
 */
export type Fault =
  | 'drop'
  | 'cut'
  | 'hang'
  | { readonly status: number; readonly code?: string; readonly retryAfter?: string }
  // eslint-disable-next-line @typescript-eslint/no-explicit-any
  | ((answer: any) => unknown);

export interface Passed {
  readonly body: Buffer;
  readonly atMs: number;
}

export interface FaultyProxy {
  readonly url: string;
  /** The requests since the last call of `inject`. */
  readonly requests: readonly Passed[];
  /** Applies one fault to each of the next requests. */
  inject(...faults: readonly Fault[]): void;
  stop(): void;
}

export async function startProxy(port: number): Promise<FaultyProxy> {
  const requests: Passed[] = [];
  let faults: Fault[] = [];
  const server = createServer((request, response) => {
    const pass = async (): Promise<unknown> => {
      const [fault, body] = [faults.shift(), await buffer(request)];
      requests.push({ body, atMs: performance.now() });
      if (fault === 'hang') return undefined;
      if (typeof fault === 'object')
        return response
          .writeHead(fault.status, fault.retryAfter === undefined ? {} : { 'retry-after': fault.retryAfter })
          .end(fault.code === undefined ? '<html>' : JSON.stringify({ code: fault.code, message: 'Injected.' }));
      const headers = { ...request.headers, host: `127.0.0.1:${port}` };
      const target = { host: '127.0.0.1', port, method: request.method, path: request.url, headers, agent: false };
      const [answer] = await once(forward(target).end(body), 'response');
      const bytes = await buffer(answer);
      if (fault === 'drop') return response.destroy();
      if (typeof fault === 'function') return response.end(JSON.stringify(fault(JSON.parse(String(bytes)))));
      response.writeHead(answer.statusCode, answer.headers);
      return fault === 'cut' ? response.write(bytes.subarray(0, 10), () => response.destroy()) : response.end(bytes);
    };
    pass().catch(() => response.destroy());
  });
  // Faults apply to HTTP, so the client must not move to its WebSocket.
  server.on('upgrade', (_, socket) => socket.destroy());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    requests,
    inject(...next) {
      faults = [...next];
      requests.length = 0;
    },
    stop: () => server.close().closeAllConnections(),
  };
}
