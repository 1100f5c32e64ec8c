/** Three ordinary members, and an HTTP client with keep-alive connections to them. */
import { startTeam } from '../cluster/member-harness.ts';
import { KeptConnections } from './kept-connections.ts';
import type { PeerSystem } from './peer-system.ts';

const MEMBERS = 3;
const BUCKET = '/v1/buckets/bench/keys/';

export async function startRingleaf(dir: string): Promise<PeerSystem> {
  const members = await startTeam(dir, MEMBERS);
  const doors = members.map(({ port, token }) => ({
    connections: new KeptConnections(port),
    headers: `Host: 127.0.0.1:${port}\r\nAuthorization: Bearer ${token}\r\n`,
  }));
  const call = async (index: number, method: string, key: string, body?: Uint8Array): Promise<number> => {
    const door = doors[index % MEMBERS];
    if (door === undefined) throw new Error('there are no members');
    const stored =
      body === undefined ? '' : `Content-Type: application/octet-stream\r\nContent-Length: ${body.length}\r\n`;
    const head = Buffer.from(`${method} ${BUCKET}${key} HTTP/1.1\r\n${door.headers}${stored}\r\n`, 'latin1');
    const { status, bodyBytes } = await door.connections.call(body === undefined ? head : Buffer.concat([head, body]));
    if (status !== 200) throw new Error(`${method} ${key}: ${status}`);
    return bodyBytes;
  };
  return {
    pids: members.flatMap(({ child }) => child.pid ?? []),
    put: async (index, key, value) => void (await call(index, 'PUT', key, value)),
    get: (index, key) => call(index, 'GET', key),
    async stop() {
      for (const { connections } of doors) connections.close();
      await Promise.all(members.map((member) => member.stop()));
    },
  };
}
