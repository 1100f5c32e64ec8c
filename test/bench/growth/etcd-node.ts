/** One etcd node on loopback, with its largest recommended quota. */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { ask, freePort, until } from '../../cluster/harness/member-harness.ts';
import { connected, grpcClient } from '../etcd.ts';
import { killProcess } from '../processes.ts';
import { keyAt } from '../workloads.ts';
import { BATCH_KEYS, valueAt } from './keys.ts';
import { type Database, END_WITH_PARENT, type Server } from './server.ts';

const QUOTA_BYTES = 8 * 1024 ** 3;
const POLL_MS = 10;

interface RangeAnswers {
  readonly responses: readonly { readonly response_range: { readonly kvs?: readonly { readonly value: string }[] } }[];
}

export const ETCD_NODE: Database = { name: 'etcd', start };

async function start(folder: string): Promise<Server> {
  const port = await freePort();
  const [url, peerUrl] = [`http://127.0.0.1:${port}`, `http://127.0.0.1:${await freePort()}`];
  const flags = Object.entries({
    'data-dir': folder,
    logger: 'zap',
    'log-level': 'error',
    'listen-client-urls': url,
    'advertise-client-urls': url,
    'listen-peer-urls': peerUrl,
    'initial-advertise-peer-urls': peerUrl,
    'initial-cluster': `default=${peerUrl}`,
    'quota-backend-bytes': QUOTA_BYTES,
    'max-txn-ops': BATCH_KEYS,
  }).map(([name, value]) => `--${name}=${value}`);
  const [command, ...args] = [...END_WITH_PARENT, 'etcd', ...flags];
  const child = spawn(command, args, { stdio: ['ignore', 'ignore', 'inherit'] });
  const session = await connected(port);
  const { socket } = session;
  const client = grpcClient(() => session);
  // etcd listens before it has replayed its log.
  await until('etcd answers', () => client.get(0, 'ready').then(Boolean, () => false), POLL_MS);
  const end = async (signal: NodeJS.Signals): Promise<void> => {
    const ended = killProcess(child, signal);
    session.destroy();
    await ended;
  };
  return {
    pid: child.pid ?? assert.fail('etcd has no process'),
    traffic: () => ({ received: socket.bytesWritten, sent: socket.bytesRead }),
    compactedBytes: () => 0,
    putBatch: (indexes) =>
      client.batches.put(
        0,
        indexes.map((index) => ({ key: keyAt(index), value: valueAt(index) })),
      ),
    put: (index) => client.put(0, keyAt(index), valueAt(index)),
    overwrite: (index) => client.update(0, keyAt(index), valueAt(index, 1)),
    get: async (index) => void (await client.get(0, keyAt(index))),
    // The minimal gRPC client decodes no values, so this uses the JSON gateway.
    async read(indexes) {
      const success = indexes.map((index) => ({ request_range: { key: btoa(keyAt(index)) } }));
      const answer = await ask(port, 'POST', '/v3/kv/txn', { body: JSON.stringify({ success }) });
      assert.equal(answer.status, 200, answer.text);
      return (answer.json() as RangeAnswers).responses.map(
        ({ response_range: { kvs } }) =>
          kvs && { values: kvs.map(({ value }) => Buffer.from(value, 'base64')), context: '' },
      );
    },
    stop: () => end('SIGTERM'),
    kill: () => end('SIGKILL'),
  };
}
