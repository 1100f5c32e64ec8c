/** One Ringleaf member of a built checkout, with a bucket without search. */
import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { BatchResult } from '../../../main/contract/data/records.ts';
import { type RunningMember, startMember } from '../../cluster/harness/member-harness.ts';
import { countIn, KeptConnections } from '../kept-connections.ts';
import { configure } from '../ringleaf.ts';
import { keyAt } from '../workloads.ts';
import { adoptStore } from './adopt-store.ts';
import { valueAt } from './keys.ts';
import { type Database, END_WITH_PARENT, type Server, type Stored } from './server.ts';

export const BUCKET = 'growth';
const CONTENT_TYPE = 'application/octet-stream';
const HEAD_END = '\r\n\r\n';
const NOT_FOUND = 404;
/** The longest that a member allows. LevelDB stalls writes while its compactions lag. */
const TIMEOUT_MS = 60_000;

export interface Build {
  readonly checkout: string;
  /** `NAME=VALUE` for the member's process only. */
  readonly env: readonly string[];
}

interface Launch {
  readonly machine?: string;
  readonly args?: readonly string[];
  /** The launcher's path within the checkout. */
  readonly script?: string;
}

export interface MemberServer extends Server {
  readonly member: RunningMember;
}

export function ringleafOf(build: Build): Database {
  return {
    name: 'ringleaf',
    async start(folder) {
      if (existsSync(join(folder, 'team.charter'))) return launchMember(build, folder);
      const server = await launchMember(build, folder, { args: ['--create-team', 'Growth'] });
      await configure([server.member], BUCKET, { search: false });
      return server;
    },
    adopt: (folder) => adoptStore(join(folder, 'store')),
  };
}

export async function launchMember(
  { checkout, env }: Build,
  folder: string,
  { machine = 'm1', args = [], script = 'dist/main/cli.js' }: Launch = {},
): Promise<MemberServer> {
  const node = [...END_WITH_PARENT, 'env', ...env, process.execPath];
  return serverOf(await startMember(folder, machine, args, join(checkout, script), node));
}

function serverOf(member: RunningMember): MemberServer {
  const connections = new KeptConnections(member.port);
  const common = `Host: 127.0.0.1:${member.port}\r\nAuthorization: Bearer ${member.token}`;
  const traffic = { received: 0, sent: 0 };
  const call = async (method: string, path: string, body?: Buffer, headers: readonly string[] = []) => {
    const type = method === 'POST' ? 'application/json' : CONTENT_TYPE;
    const content = body === undefined ? [] : [`Content-Type: ${type}`, `Content-Length: ${body.length}`];
    const lines = [
      `${method} /v1/buckets/${BUCKET}/${path}?timeoutMs=${TIMEOUT_MS} HTTP/1.1`,
      common,
      ...content,
      ...headers,
    ];
    const head = Buffer.from(lines.join('\r\n') + HEAD_END);
    const request = body === undefined ? head : Buffer.concat([head, body]);
    const answer = await connections.call(request);
    traffic.received += request.length;
    traffic.sent += answer.head.length + HEAD_END.length + answer.body.length;
    if (answer.status !== 200) throw new Error(`${method} ${path}: ${answer.status} ${String(answer.body)}`);
    return answer.body;
  };
  const batch = (request: object): Promise<Buffer> => call('POST', 'batch', Buffer.from(JSON.stringify(request)));
  return {
    member,
    pid: member.child.pid ?? assert.fail('the member has no process'),
    traffic: () => ({ ...traffic }),
    compactedBytes() {
      const log = readFileSync(join(member.dataDir, 'store', 'LOG'), 'latin1');
      return [...log.matchAll(/Generated table .* (\d+) bytes/g)].reduce((sum, [, bytes]) => sum + Number(bytes), 0);
    },
    async putBatch(indexes) {
      const puts = indexes.map((index) => ({
        key: keyAt(index),
        value: valueAt(index).toString('base64'),
        encoding: 'base64',
        contentType: CONTENT_TYPE,
      }));
      const body = await batch({ puts });
      if (countIn(body, '"status":200') < puts.length)
        throw new Error(`a key of a batch failed: ${/"code":[^}]*/.exec(String(body))?.[0]}`);
    },
    put: async (index) => void (await call('PUT', `keys/${keyAt(index)}`, valueAt(index))),
    overwrite: async (index, context) =>
      void (await call('PUT', `keys/${keyAt(index)}`, valueAt(index, 1), [`X-Causal-Context: ${context}`])),
    get: async (index) => void (await call('GET', `keys/${keyAt(index)}`)),
    async read(indexes) {
      const { gets } = JSON.parse(String(await batch({ gets: indexes.map(keyAt) }))) as BatchResult;
      return gets.map(storedOf);
    },
    async stop() {
      connections.close();
      assert.equal(await member.stop(), 0, member.log());
    },
    async kill() {
      await member.kill();
      connections.close();
    },
  };
}

function storedOf(result: BatchResult['gets'][number]): Stored | undefined {
  if (result.status === NOT_FOUND) return undefined;
  if ('code' in result) throw new Error(`a get failed: ${JSON.stringify(result)}`);
  const values = result.siblings.map(({ value, encoding }) => Buffer.from(value ?? '', encoding));
  return { values, context: result.context };
}
