/**
 * The baseline for `peers.ts`: three processes using Node's HTTP server, raw TCP and classic-level, without ring,
 * causality or encryption.
 */
import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { KeptConnections } from './kept-connections.ts';
import { MEMBERS, type PeerSystem } from './peer-system.ts';

interface Ports {
  readonly http: number;
  readonly peer: number;
}

export async function startFloor(dir: string): Promise<PeerSystem> {
  const script = join(import.meta.dirname, 'floor-over-http-member.ts');
  const children = Array.from({ length: MEMBERS }, (_, index) => fork(script, [join(dir, `floor${index}`)]));
  const ports = await Promise.all(children.map(async (child) => (await once(child, 'message'))[0] as Ports));
  await Promise.all(
    children.map(async (child, index) => {
      const ready = once(child, 'message');
      child.send(ports.filter((_, other) => other !== index).map(({ peer }) => peer));
      await ready;
    }),
  );
  const doors = ports.map(({ http }) => new KeptConnections(http));
  const call = async (index: number, method: string, key: string, body: Uint8Array): Promise<number> => {
    const head = Buffer.from(
      `${method} /${key} HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Length: ${body.length}\r\n\r\n`,
      'latin1',
    );
    const answer = await doors[index]?.call(Buffer.concat([head, body]));
    return answer?.body.length ?? 0;
  };
  const put = async (index: number, key: string, value: Buffer): Promise<void> =>
    void (await call(index, 'PUT', key, value));
  return {
    pids: children.flatMap(({ pid }) => pid ?? []),
    client: { put, update: put, get: (index, key) => call(index, 'GET', key, new Uint8Array()) },
    async stop() {
      for (const door of doors) door.close();
      await Promise.all(children.map(stopped));
    },
  };
}

async function stopped(child: ChildProcess): Promise<void> {
  const exited = once(child, 'exit');
  child.kill('SIGTERM');
  await exited;
}
