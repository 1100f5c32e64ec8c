/** Two members, which receive files as the command line sends them: over HTTP on `ringleaf.sock`. */
import { createReadStream } from 'node:fs';
import { stat } from 'node:fs/promises';
import { request, type IncomingMessage, type OutgoingHttpHeaders } from 'node:http';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import {
  ask,
  samePlace,
  startMember,
  startTeam,
  until,
  type RunningMember,
} from '../../cluster/harness/member-harness.ts';
import type { Pair } from './pair.ts';

export interface RingleafPair extends Pair {
  members(): readonly RunningMember[];
}

export async function startRingleafPair(dir: string, launcher: string): Promise<RingleafPair> {
  const [first, started] = await startTeam(dir, 2, 'Bench', () => [], launcher);
  if (first === undefined || started === undefined) throw new Error('two members are needed');
  let second = started;
  const contexts = new Map<string, string>();
  return {
    name: 'Ringleaf',
    copiesWritten: 2,
    folders: [first.dataDir, second.dataDir],
    members: () => [first, second],
    pids: () => [first, second].flatMap(({ child }) => child.pid ?? []),
    save: (name, source) =>
      Promise.resolve(async () => void contexts.set(name, await put(first, name, source, contexts.get(name)))),
    read: (name) => {
      const { sent, answered } = send(second, 'GET', name, {});
      sent.end();
      return answered;
    },
    async crash() {
      await second.kill();
      second = await startMember(second.dataDir, 'm2', samePlace(second), launcher);
      await until('the members are connected', async () => {
        const known: { liveness: string }[] = (await ask(socketOf(second), 'GET', '/v1/members')).json();
        return known.every(({ liveness }) => liveness === 'alive');
      });
    },
    stop: async () => void (await Promise.all([first.stop(), second.stop()])),
  };
}

/** A team of two acknowledges a write when both members have synced it. @returns the new context. */
async function put(member: RunningMember, name: string, source: string, context: string | undefined): Promise<string> {
  const { size } = await stat(source);
  const headers = { 'content-length': size, ...(context !== undefined && { 'x-causal-context': context }) };
  const { sent, answered } = send(member, 'PUT', name, headers);
  // Ignore upload errors: a refusal arrives before the upload ends and explains more than the closed connection.
  const [answer] = await Promise.all([answered, pipeline(createReadStream(source), sent).catch(() => undefined)]);
  const body = await text(answer);
  const written: { readonly context: string; readonly acks?: number } = JSON.parse(body);
  if (answer.statusCode !== 200 || written.acks !== 2) throw new Error(`the file is not on both members: ${body}`);
  return written.context;
}

function send(
  member: RunningMember,
  method: string,
  name: string,
  headers: OutgoingHttpHeaders,
): { readonly sent: ReturnType<typeof request>; readonly answered: Promise<IncomingMessage> } {
  const path = `/v1/buckets/bench/keys/${name}`;
  const sent = request({ socketPath: socketOf(member), method, path, headers, agent: false });
  return { sent, answered: new Promise((resolve, reject) => sent.on('response', resolve).on('error', reject)) };
}

function socketOf({ dataDir }: RunningMember): string {
  return join(dataDir, 'ringleaf.sock');
}
