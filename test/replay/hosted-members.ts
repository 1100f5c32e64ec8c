/** Starts and stops members in the process of `member-host.ts`. */
import assert from 'node:assert/strict';
import { fork, type ChildProcess } from 'node:child_process';
import { on, once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { ask, type RunningMember } from '../cluster/harness/member-harness.ts';
import { PATIENCE_MS } from '../patience.ts';
import type { HostReply, HostRequest, Surroundings } from './member-host.ts';

/** What a hosted member and a member in its own process have in common. */
export type ServedMember = Pick<RunningMember, 'memberId' | 'dataDir' | 'url' | 'port' | 'token' | 'ask'> & {
  stop(): Promise<unknown>;
};

/** These decide code pages, currencies and local times. */
export const LOCALE = { TZ: 'UTC', LC_ALL: 'en_US.UTF-8' };
const LOOPBACK = '--no-mdns --no-dht --http 127.0.0.1:0 --phones 127.0.0.1:0 --listen /ip4/127.0.0.1/tcp/0'.split(' ');

export class HostedMembers {
  readonly #host: ChildProcess = fork(join(import.meta.dirname, 'member-host.ts'), {
    env: { ...process.env, ...LOCALE },
    serialization: 'advanced',
    // The members allocate many short-lived objects.
    execArgv: ['--max-semi-space-size=64'],
  }).setMaxListeners(0);

  /** @param args Further options of `ringleaf start`. */
  async start(
    dataDir: string,
    machine: string,
    args: readonly string[] = [],
    surroundings: Surroundings = {},
  ): Promise<ServedMember> {
    const argv = ['--data-dir', dataDir, '--machine', machine, '--name', machine, ...LOOPBACK, ...args];
    const { ready } = await this.#send({ kind: 'start', dataDir, argv, surroundings });
    const url = ready?.http ?? assert.fail('the member serves no HTTP');
    const port = Number(new URL(url).port);
    const token = (await readFile(join(dataDir, 'http-token'), 'utf8')).trim();
    return {
      memberId: ready!.memberId,
      dataDir,
      url,
      port,
      token,
      ask: (method, path, { headers = {}, ...options } = {}) =>
        ask(port, method, path, { headers: { authorization: `Bearer ${token}`, ...headers }, ...options }),
      stop: () => this.#send({ kind: 'stop', dataDir }),
    };
  }

  async close(): Promise<void> {
    if (!this.#host.connected) return;
    const exited = once(this.#host, 'exit');
    this.#host.disconnect();
    await exited;
  }

  async #send(request: HostRequest): Promise<HostReply> {
    const replies = on(this.#host, 'message', { close: ['exit'], signal: AbortSignal.timeout(PATIENCE_MS) });
    this.#host.send(request);
    for await (const [reply] of replies as AsyncIterable<[HostReply]>) {
      if (reply.dataDir !== request.dataDir) continue;
      if ('error' in reply) throw new Error(`${request.dataDir} did not ${request.kind}`, { cause: reply.error });
      return reply;
    }
    throw new Error('the process of the members has ended');
  }
}
