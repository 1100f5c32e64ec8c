/** Three ordinary members, and an HTTP client with keep-alive connections to them. */
import { LAUNCHER, startTeam } from '../cluster/harness/member-harness.ts';
import { KeptConnections } from './kept-connections.ts';
import type { Batches, PeerSystem } from './peer-system.ts';

const MEMBERS = 3;
const BUCKET = '/v1/buckets/bench/';
const SUCCEEDED = Buffer.from('"status":200');

export async function startRingleaf(dir: string, launcher = LAUNCHER): Promise<PeerSystem> {
  const members = await startTeam(dir, MEMBERS, 'Test', () => [], launcher);
  const doors = members.map(({ port, token }) => ({
    connections: new KeptConnections(port),
    headers: `Host: 127.0.0.1:${port}\r\nAuthorization: Bearer ${token}\r\n`,
  }));
  const call = async (index: number, method: string, path: string, body?: Uint8Array): Promise<Buffer> => {
    const door = doors[index % MEMBERS];
    if (door === undefined) throw new Error('there are no members');
    const type = method === 'POST' ? 'application/json' : 'application/octet-stream';
    const stored = body === undefined ? '' : `Content-Type: ${type}\r\nContent-Length: ${body.length}\r\n`;
    const head = Buffer.from(`${method} ${BUCKET}${path} HTTP/1.1\r\n${door.headers}${stored}\r\n`, 'latin1');
    const answer = await door.connections.call(body === undefined ? head : Buffer.concat([head, body]));
    if (answer.status !== 200) throw new Error(`${method} ${path}: ${answer.status}`);
    return answer.body;
  };
  /** Counts the statuses instead of parsing the answer, as the client of etcd does not decode its answers either. */
  const batch = async (index: number, json: string, keys: number): Promise<number> => {
    const answer = await call(index, 'POST', 'batch', Buffer.from(json));
    let succeeded = 0;
    for (let at = answer.indexOf(SUCCEEDED); at >= 0; at = answer.indexOf(SUCCEEDED, at + 1)) succeeded += 1;
    if (succeeded === keys) return answer.length;
    throw new Error(`${keys - succeeded} keys of a batch failed: ${/"code":[^}]*/.exec(String(answer))?.[0]}`);
  };
  const batches: Batches = {
    async put(index, keys, value) {
      const text = JSON.stringify(value.toString());
      await batch(index, `{"puts":[${keys.map((key) => `{"key":"${key}","value":${text}}`).join()}]}`, keys.length);
    },
    get: (index, keys) => batch(index, JSON.stringify({ gets: keys }), keys.length),
  };
  return {
    pids: members.flatMap(({ child }) => child.pid ?? []),
    put: async (index, key, value) => void (await call(index, 'PUT', `keys/${key}`, value)),
    get: async (index, key) => (await call(index, 'GET', `keys/${key}`)).length,
    batches,
    async stop() {
      for (const { connections } of doors) connections.close();
      await Promise.all(members.map((member) => member.stop()));
    },
  };
}
