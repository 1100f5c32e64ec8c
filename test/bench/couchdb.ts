/**
 * CouchDB 3 nodes on loopback, with three copies, quorums of two and fsync. The setup favours CouchDB: it has no
 * TLS, authentication or compaction, and a refused update counts as done.
 */
import assert from 'node:assert/strict';
import { type ChildProcess, spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { mkdir, readFile, realpath, writeFile } from 'node:fs/promises';
import { availableParallelism } from 'node:os';
import { join, resolve } from 'node:path';
import { ask, freePort, until } from '../cluster/harness/member-harness.ts';
import { findProgram } from '../provide/programs.ts';
import { countIn, type HttpAnswer, KeptConnections } from './kept-connections.ts';
import { type Cluster, MEMBERS, type PeerClient } from './peer-system.ts';
import { startPortMapper } from './port-mapper.ts';
import { killProcess } from './processes.ts';

/** 202 is not among them, because it means that the write missed its quorum. */
const SUCCESS = [200, 201];
const CONFLICT = 409;
/** The nodes share the cores, so their schedulers must not spin. */
const NO_SPINNING = ['+sbwt none', '+sbwtdcpu none', '+sbwtdio none'];

export async function startCouchdb(parent: string, size = MEMBERS): Promise<Cluster> {
  const program = await realpath(findProgram('couchdb') ?? 'couchdb');
  const [root, dir] = [resolve(program, '../..'), join(parent, `couchdb${size}`)];
  const secret = `s${randomBytes(12).toString('hex')}`;
  const ports = await Promise.all(Array.from({ length: size }, freePort));
  const mapperPort = await freePort();
  const env = { ...process.env, HOME: dir, ERL_EPMD_PORT: `${mapperPort}` };
  const portMapper = await startPortMapper(mapperPort);
  const nodes: ChildProcess[] = [];
  const pools = ports.map((port) => new KeptConnections(port));
  const admin = async <T>(member: number, method: string, path: string, body?: object): Promise<T> => {
    const headers = { authorization: `Basic ${btoa(`admin:${secret}`)}`, 'content-type': 'application/json' };
    const answer = await ask(ports[member] ?? 0, method, path, { headers, body: body ? JSON.stringify(body) : '' });
    assert.ok(answer.status < 300, `${method} ${path}: ${answer.text}`);
    return answer.json() as T;
  };
  const start = async (member: number): Promise<void> => {
    const files = await configure({
      root,
      dir: join(dir, `${member}`),
      member,
      port: ports[member] ?? 0,
      secret,
      size,
    });
    nodes[member] = spawn(program, { env: { ...env, ...files }, stdio: 'ignore' });
    await until('CouchDB has started', () => admin(member, 'GET', '/_up').then(Boolean, () => false));
  };
  const stop = async (): Promise<void> => {
    for (const pool of pools) pool.close();
    await Promise.all(nodes.map((child) => killProcess(child)));
    portMapper.close();
  };
  try {
    await Promise.all([...ports.keys()].map(start));
    // A database gets its copies on the nodes that are known when it is created.
    for (let member = 1; member < size; member += 1)
      await admin(0, 'PUT', `/_node/_local/_nodes/n${member}@127.0.0.1`, {});
    for (const member of ports.keys())
      await until('the nodes of CouchDB know each other', async () => {
        const lists = await admin<Record<string, string[]>>(member, 'GET', '/_membership');
        return Object.values(lists).every(({ length }) => length === size);
      });
    for (const name of ['_users', '_replicator']) await admin(0, 'PUT', `/${name}?n=${MEMBERS}&q=1`);
    // A larger cluster needs a shard for each node, so that all nodes store equally many keys.
    await admin(0, 'PUT', `/bench?n=${MEMBERS}&q=${size === MEMBERS ? 1 : size}`);
    await admin(0, 'PUT', '/bench/_security', { admins: {}, members: {} });
    const shards = await Promise.all(
      ports.map((_, member) => admin<string[]>(member, 'GET', '/_node/_local/_all_dbs')),
    );
    return {
      get pids() {
        return nodes.flatMap(({ pid }) => pid ?? []);
      },
      client: clientOf(pools),
      restart: start,
      async countKeys(member) {
        let keys = 0;
        for (const shard of shards[member]?.filter((name) => name.includes('/bench.')) ?? [])
          keys += (await admin<{ doc_count: number }>(member, 'GET', `/_node/_local/${encodeURIComponent(shard)}`))
            .doc_count;
        return keys;
      },
      stop,
    };
  } catch (error) {
    await stop();
    throw error;
  }
}

interface NodeSettings {
  /** The folder of the installation. */
  readonly root: string;
  readonly dir: string;
  readonly member: number;
  readonly port: number;
  readonly secret: string;
  /** The number of nodes. */
  readonly size: number;
}

/** @returns the environment variables that name the node's configuration files. */
async function configure({ root, dir, member, port, secret, size }: NodeSettings): Promise<NodeJS.ProcessEnv> {
  const [argsFile, iniFile] = [join(dir, 'vm.args'), join(dir, 'local.ini')];
  const defaults = await readFile(join(root, 'etc/vm.args'), 'utf8');
  const args = [
    defaults.replaceAll(/^-(?:name|setcookie|kernel inet_dist_use_interface) .*/gm, ''),
    `-name n${member}@127.0.0.1`,
    '-kernel inet_dist_use_interface {127,0,0,1}',
    `-setcookie ${secret}`,
    '-start_epmd false',
    `+S ${Math.ceil(availableParallelism() / size)}`,
    ...NO_SPINNING,
  ];
  const sections = [
    ['[couchdb]', 'uuid = bench', `database_dir = ${dir}`, `view_index_dir = ${dir}`],
    ['[smoosh]', `state_dir = ${dir}`, 'db_channels = upgrade_dbs'],
    ['[chttpd]', `port = ${port}`, 'bind_address = 127.0.0.1', 'buffer_response = true'],
    ['[log]', 'level = critical'],
    ['[admins]', `admin = ${secret}`],
  ];
  await mkdir(dir, { recursive: true });
  await writeFile(argsFile, `${args.join('\n')}\n`);
  await writeFile(iniFile, `${sections.flat().join('\n')}\n`);
  return { COUCHDB_ARGS_FILE: argsFile, COUCHDB_INI_FILES: `${join(root, 'etc/default.ini')} ${iniFile}` };
}

function clientOf(pools: readonly KeptConnections[]): PeerClient {
  const call = async (member: number, target: string, body?: object, accepted = SUCCESS): Promise<HttpAnswer> => {
    const text = body === undefined ? '' : JSON.stringify(body);
    const headers = `Accept: application/json\r\nContent-Type: application/json\r\nContent-Length: ${text.length}`;
    const request = Buffer.from(`${target} HTTP/1.1\r\nHost: 127.0.0.1\r\n${headers}\r\n\r\n${text}`);
    const answer = await (pools[member] ?? assert.fail('no such member')).call(request);
    if (accepted.includes(answer.status)) return answer;
    throw new Error(`${target}: ${answer.status} ${String(answer.body).slice(0, 200)}`);
  };
  const batch = async (member: number, target: string, docs: readonly object[]): Promise<number> => {
    const { body } = await call(member, target, { docs });
    assert.equal(countIn(body, '"ok":'), docs.length, 'keys of a batch failed');
    return body.length;
  };
  const read = (member: number, key: string): Promise<HttpAnswer> => call(member, `GET /bench/${key}?r=2`);
  const client: PeerClient = {
    put: async (member, key, value) => void (await call(member, `PUT /bench/${key}?w=2`, documentOf(value))),
    get: async (member, key) => (await read(member, key)).body.length,
    async update(member, key, value) {
      const revision = /^etag: "(.*)"/im.exec((await read(member, key)).head)?.[1];
      // Racing updates get 409, or 202 if only one node has accepted them.
      await call(member, `PUT /bench/${key}?w=2&rev=${revision}`, documentOf(value), [...SUCCESS, 202, CONFLICT]);
    },
    batches: {
      async put(member, entries) {
        const docs = entries.map(({ key, value }) => ({ _id: key, ...documentOf(value) }));
        await batch(member, 'POST /bench/_bulk_docs?w=2', docs);
      },
      get(member, keys) {
        const docs = keys.map((id) => ({ id }));
        return batch(member, 'POST /bench/_bulk_get?r=2', docs);
      },
    },
  };
  return { ...client, readFirst: client };
}

/** The document's text has as many characters as the value has bytes. */
function documentOf(value: Buffer): { readonly value: string } {
  return { value: value.toString('base64', 0, (value.length * 3) / 4) };
}
