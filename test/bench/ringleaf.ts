/** Three ordinary members of a built checkout, with a plain HTTP client and that checkout's typed client. */
import assert from 'node:assert/strict';
import { isUtf8 } from 'node:buffer';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Client, connect } from '../../main/client/index.ts';
import { startTeam, type RunningMember } from '../cluster/harness/member-harness.ts';
import { KeptConnections, type HttpAnswer } from './kept-connections.ts';
import { MEMBERS, type PeerClient, type PeerSystem } from './peer-system.ts';

export interface Ringleaf extends PeerSystem {
  readonly members: readonly RunningMember[];
  connectTyped(): Promise<PeerClient>;
}

export const RINGLEAF_CLIENTS = [
  { name: 'client', title: 'typed client', open: (team: Ringleaf) => team.connectTyped() },
  { name: 'http', title: 'plain HTTP', open: (team: Ringleaf) => Promise.resolve(team.client) },
];

const BUCKET = 'bench';
const SUCCEEDED = Buffer.from('"status":200');
const HAS_SIBLINGS = 300;

export async function startRingleaf(
  dir: string,
  checkout: string,
  contentType = 'application/octet-stream',
): Promise<Ringleaf> {
  const members = await startTeam(dir, MEMBERS, 'Test', () => [], join(checkout, 'dist/main/cli.js'));
  const endpoints = members.map(({ port, token }) => ({
    connections: new KeptConnections(port),
    headers: `Host: 127.0.0.1:${port}\r\nAuthorization: Bearer ${token}\r\n`,
  }));
  let clients: readonly Client[] = [];
  return {
    members,
    pids: members.flatMap(({ child }) => child.pid ?? []),
    client: httpClient(endpoints, contentType),
    async connectTyped() {
      const source = pathToFileURL(join(checkout, 'dist/client/index.js'));
      const library = (await import(source.href)) as { connect: typeof connect };
      clients = await Promise.all(members.map(({ url, token }) => library.connect({ url, token })));
      return typedClient(clients, contentType);
    },
    isIndexed: async () => (await Promise.all(members.map(isIndexed))).every(Boolean),
    async stop() {
      for (const client of clients) client.close();
      for (const { connections } of endpoints) connections.close();
      await Promise.all(members.map((member) => member.stop()));
    },
  };
}

/** A search makes the member index its pending changes at once. */
async function isIndexed(member: RunningMember): Promise<boolean> {
  const answer = await member.ask('GET', '/v1/search?q=matchesnothing');
  assert.equal(answer.status, 200, answer.text);
  return answer.json().complete === true;
}

function typedClient(clients: readonly Client[], contentType: string): PeerClient {
  const buckets = clients.map((client) =>
    client.bucket(BUCKET, { as: 'bytes', contentType, resolve: ([first]) => first }),
  );
  const at = (member: number) => buckets[member] ?? assert.fail('no such member');
  return {
    put: async (member, key, value) => void (await at(member).put(key, value)),
    async update(member, key, value) {
      const { context } = await at(member).read(key);
      await at(member).put(key, value, { context });
    },
    get: async (member, key) => (await at(member).get(key))?.length ?? 0,
  };
}

function httpClient(
  endpoints: readonly { connections: KeptConnections; headers: string }[],
  contentType: string,
): PeerClient {
  const call = async (member: number, method: string, path: string, body?: Buffer, extra = ''): Promise<HttpAnswer> => {
    const { connections, headers } = endpoints[member] ?? assert.fail('no such member');
    const type = method === 'POST' ? 'application/json' : contentType;
    const content = body === undefined ? '' : `Content-Type: ${type}\r\nContent-Length: ${body.length}\r\n`;
    const head = Buffer.from(`${method} /v1/buckets/${BUCKET}/${path} HTTP/1.1\r\n${headers}${content}${extra}\r\n`);
    const answer = await connections.call(body === undefined ? head : Buffer.concat([head, body]));
    if (answer.status === 200 || answer.status === HAS_SIBLINGS) return answer;
    throw new Error(`${method} ${path}: ${answer.status} ${String(answer.body)}`);
  };
  /** Counts the statuses instead of parsing the answer, as the client of etcd does not decode its answers either. */
  const batch = async (member: number, request: object, keys: number): Promise<number> => {
    const { body } = await call(member, 'POST', 'batch', Buffer.from(JSON.stringify(request)));
    let succeeded = 0;
    for (let at = body.indexOf(SUCCEEDED); at >= 0; at = body.indexOf(SUCCEEDED, at + 1)) succeeded += 1;
    if (succeeded === keys) return body.length;
    throw new Error(`${keys - succeeded} keys of a batch failed: ${/"code":[^}]*/.exec(String(body))?.[0]}`);
  };
  return {
    put: async (member, key, value) => void (await call(member, 'PUT', `keys/${key}`, value)),
    async update(member, key, value) {
      const { head } = await call(member, 'GET', `keys/${key}`);
      const context = /^x-causal-context:.*/im.exec(head)?.[0] ?? assert.fail('a read has no context');
      await call(member, 'PUT', `keys/${key}`, value, `${context}\r\n`);
    },
    get: async (member, key) => (await call(member, 'GET', `keys/${key}`)).body.length,
    batches: {
      async put(member, entries) {
        const puts = entries.map(({ key, value }) => {
          const encoding = isUtf8(value) ? 'utf8' : 'base64';
          return { key, value: value.toString(encoding), encoding, contentType };
        });
        await batch(member, { puts }, puts.length);
      },
      get: (member, keys) => batch(member, { gets: keys }, keys.length),
    },
  };
}
