/**
 * A three-member etcd cluster on loopback, with peer TLS and fsync. Includes a minimal gRPC client for the three calls
 * that the benchmark needs (api/etcdserverpb/rpc.proto).
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { type ClientHttp2Session, connect } from 'node:http2';
import { join } from 'node:path';
import { ask, freePort, until } from '../cluster/harness/member-harness.ts';
import { type Cluster, MEMBERS, type PeerClient } from './peer-system.ts';
import { killProcess } from './processes.ts';

/** Protobuf tags of the `PutRequest` and `RangeRequest` fields: field number and wire type 2 (length-delimited). */
const KEY = 0x0a;
const VALUE = 0x12;
/** The tags of `TxnRequest.success`, and of the two kinds of `RequestOp`. */
const SUCCESS = 0x12;
const RANGE = 0x0a;
const PUT = 0x12;
const GRPC_PREFIX_BYTES = 5;
const SEVEN_BITS = 0x7f;

interface Status {
  readonly header: { readonly member_id: string };
  readonly leader?: string;
}

export async function startEtcd(dir: string): Promise<Cluster> {
  const ports = await Promise.all(
    Array.from({ length: MEMBERS }, async () => ({ client: await freePort(), peer: await freePort() })),
  );
  const cluster = ports.map(({ peer }, index) => `m${index}=https://127.0.0.1:${peer}`).join(',');
  const start = (index: number): ChildProcess => {
    const { client, peer } = ports[index] ?? missing();
    const urls = { client: `http://127.0.0.1:${client}`, peer: `https://127.0.0.1:${peer}` };
    return spawn(
      'etcd',
      [
        '--name',
        `m${index}`,
        '--data-dir',
        join(dir, `etcd${index}`),
        '--peer-auto-tls',
        '--logger',
        'zap',
        '--log-level',
        'error',
        '--listen-client-urls',
        urls.client,
        '--advertise-client-urls',
        urls.client,
        '--listen-peer-urls',
        urls.peer,
        '--initial-advertise-peer-urls',
        urls.peer,
        '--initial-cluster',
        cluster,
        '--initial-cluster-state',
        'new',
      ],
      { stdio: ['ignore', 'ignore', 'inherit'] },
    );
  };
  const portOf = (index: number): number => ports[index]?.client ?? missing();
  const post = async <T>(index: number, path: string, body: object): Promise<T> =>
    (await ask(portOf(index), 'POST', `/v3/${path}`, { body: JSON.stringify(body) })).json() as T;
  const children = [...ports.keys()].map(start);
  const sessions = await Promise.all(ports.map(({ client }) => connected(client)));
  const session = (index: number): ClientHttp2Session => sessions[index] ?? missing();
  await until('etcd has a leader', async () => {
    try {
      await Promise.all(sessions.map((one) => call(one, 'Put', message(KEY, 'ready'))));
      return true;
    } catch {
      return false;
    }
  });
  return {
    get pids() {
      return children.flatMap(({ pid }) => pid ?? []);
    },
    async restart(index) {
      children[index] = start(index);
      sessions[index] = await connected(portOf(index));
      // etcd listens before it has replayed its log.
      await post(index, 'maintenance/status', {});
    },
    async countKeys(index) {
      const all = { key: btoa('\0'), range_end: btoa('\0'), count_only: true, serializable: true };
      return Number((await post<{ count?: string }>(index, 'kv/range', all)).count ?? 0);
    },
    async leader() {
      const statuses = await Promise.all(ports.map((_, index) => post<Status>(index, 'maintenance/status', {})));
      const index = statuses.findIndex(({ header, leader }) => header.member_id === leader);
      if (index < 0) throw new Error('etcd has no leader');
      return index;
    },
    client: grpcClient(session),
    async stop() {
      for (const one of sessions) one.destroy();
      // After SIGTERM, the leader would wait to hand over to members that are stopping too.
      await Promise.all(children.map((child) => killProcess(child)));
    },
  };
}

export function grpcClient(session: (index: number) => ClientHttp2Session): Required<PeerClient> {
  const transact = (index: number, kind: number, requests: readonly Buffer[]): Promise<number> =>
    call(session(index), 'Txn', Buffer.concat(requests.map((request) => message(SUCCESS, message(kind, request)))));
  const put = async (index: number, key: string, value: Buffer): Promise<void> =>
    void (await call(session(index), 'Put', putRequest(key, value)));
  const get = (index: number, key: string): Promise<number> => call(session(index), 'Range', message(KEY, key));
  return {
    put,
    update: put,
    get,
    readFirst: { get, update: (index, key, value) => get(index, key).then(() => put(index, key, value)) },
    blind: { get, update: put },
    batches: {
      async put(index, entries) {
        const requests = entries.map(({ key, value }) => putRequest(key, value));
        await transact(index, PUT, requests);
      },
      get(index, keys) {
        const requests = keys.map((key) => message(KEY, key));
        return transact(index, RANGE, requests);
      },
    },
  };
}

/** Retries until connected: etcd accepts clients only once the cluster has formed. */
export async function connected(port: number): Promise<ClientHttp2Session> {
  const url = `http://127.0.0.1:${port}`;
  let found: ClientHttp2Session | undefined;
  await until(`etcd listens at ${url}`, async () => {
    const session = connect(url);
    try {
      await once(session, 'connect');
      // A killed member resets the connection. Its open calls fail by themselves.
      found = session.on('error', () => undefined);
    } catch {
      session.destroy();
    }
    return found !== undefined;
  });
  return found ?? missing();
}

function missing(): never {
  throw new Error('etcd has no members');
}

/**
 * Makes one unary call.
 * @returns the response size in bytes.
 * @throws if the gRPC status is not 0.
 */
function call(session: ClientHttp2Session, method: 'Put' | 'Range' | 'Txn', body: Buffer): Promise<number> {
  return new Promise((resolve, reject) => {
    const stream = session.request({
      ':method': 'POST',
      ':path': `/etcdserverpb.KV/${method}`,
      'content-type': 'application/grpc',
      te: 'trailers',
    });
    let bytes = 0;
    let status = 'none';
    stream.on('response', (headers) => (status = String(headers['grpc-status'] ?? status)));
    stream.on('trailers', (headers) => (status = String(headers['grpc-status'] ?? status)));
    stream.on('data', (chunk: Buffer) => (bytes += chunk.length));
    stream.on('end', () =>
      status === '0' ? resolve(bytes) : reject(new Error(`etcd answered ${method} with status ${status}`)),
    );
    stream.on('error', reject);
    const prefix = Buffer.alloc(GRPC_PREFIX_BYTES);
    prefix.writeUInt32BE(body.length, 1);
    stream.end(Buffer.concat([prefix, body]));
  });
}

function putRequest(key: string, value: Buffer): Buffer {
  return Buffer.concat([message(KEY, key), message(VALUE, value)]);
}

function message(field: number, value: string | Uint8Array): Buffer {
  const bytes = typeof value === 'string' ? Buffer.from(value) : value;
  const length: number[] = [];
  for (let rest = bytes.length; length.length === 0 || rest > 0; rest >>>= 7)
    length.push((rest & SEVEN_BITS) | (rest > SEVEN_BITS ? SEVEN_BITS + 1 : 0));
  return Buffer.concat([Buffer.from([field, ...length]), bytes]);
}
