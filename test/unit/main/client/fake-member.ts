/** A scripted member on loopback. */
import { once } from 'node:events';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { TestContext } from 'node:test';
import { connect } from '../../../../main/client/index.ts';

/** Lists the requests for keys. @param answer Gets the number of these requests so far. */
export async function connectToFake(t: TestContext, answer: (response: ServerResponse, count: number) => void) {
  const requests: string[] = [];
  const server = createServer(({ method, url, headers }, response) => {
    const query = method === 'GET' ? '' : url!.split('?')[1];
    if (url!.includes('/keys/')) requests.push([method, headers['x-causal-context'], query].join(' ').trim());
    answer(response, requests.length);
  }).listen(0, '127.0.0.1');
  t.after(() => server.close());
  await once(server, 'listening');
  const client = await connect({ url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, token: 't' });
  t.after(() => client.close());
  return { client, requests };
}

/** Answers a read or a write. */
export const accept = (response: ServerResponse, count: number) =>
  response.end(JSON.stringify({ context: `after-${count}`, siblings: [{ value: `${count}`, encoding: 'utf8' }] }));

/** Refuses a write with `widen`. */
export const widen = (response: ServerResponse, count: number) =>
  response.writeHead(412).end(JSON.stringify({ code: 'PRECONDITION_FAILED', message: '', context: `wider-${count}` }));
