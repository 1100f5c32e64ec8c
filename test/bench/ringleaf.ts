/** Ordinary members of a built checkout, with a plain HTTP client and that checkout's typed client. */
import assert from 'node:assert/strict';
import { isUtf8 } from 'node:buffer';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import type { Client, connect, ReadOptions } from '../../main/client/index.ts';
import type { Liveness } from '../../p2p/types.ts';
import {
  samePlace,
  startMember,
  startTeam,
  until,
  type Answer,
  type RunningMember,
} from '../cluster/harness/member-harness.ts';
import { countIn, KeptConnections, type HttpAnswer } from './kept-connections.ts';
import { type Cluster, MEMBERS, type PeerClient, type PeerSystem } from './peer-system.ts';
import { cpuMicros } from './processes.ts';

export interface Ringleaf extends Cluster {
  readonly members: readonly RunningMember[];
  /** @param putTimeoutMs The timeout of a single `put`, instead of the default. */
  connectTyped(hasSearch: boolean, putTimeoutMs?: number): Promise<PeerClient>;
  connectHttp(hasSearch: boolean, putTimeoutMs?: number): Promise<PeerClient>;
  /** Searches once, so that the members keep their indexes at any size. */
  useIndexes(): Promise<void>;
}

interface Buckets {
  readonly siblings: string;
  readonly lww: string;
}

const BASE_CLIENTS = [
  { name: 'client', title: 'typed client', method: 'connectTyped' },
  { name: 'http', title: 'plain HTTP', method: 'connectHttp' },
] as const;

/** A client that `isSearched` affects the other clients of its team. */
const VARIANTS = [
  { name: '', title: '', hasSearch: true, isSearched: false },
  { name: '-nosearch', title: ', without search', hasSearch: false, isSearched: false },
  { name: '-searched', title: ', searched', hasSearch: true, isSearched: true },
];

export const RINGLEAF_CLIENTS = VARIANTS.flatMap(({ name, title, hasSearch, isSearched }) =>
  BASE_CLIENTS.map((base) => ({
    name: base.name + name,
    title: base.title + title,
    base,
    hasSearch,
    isSearched,
    async open(team: Ringleaf) {
      if (isSearched) await team.useIndexes();
      return team[base.method](hasSearch);
    },
  })),
);

const WITH_SEARCH: Buckets = { siblings: 'bench', lww: 'bench-lww' };
const WITHOUT_SEARCH: Buckets = { siblings: 'plain', lww: 'plain-lww' };
/** The product's default. The harness gives teams fewer. */
const PARTITIONS = ['--partitions', '1024'];
const HAS_SIBLINGS = 300;
/** Indexing begins within this pause, and then takes more CPU time than this. */
const PAUSE = { ms: 700, microsPerMember: 40_000 };

export async function startRingleaf(
  dir: string,
  checkout: string,
  contentType = 'application/octet-stream',
  size = MEMBERS,
): Promise<Ringleaf> {
  const launcher = join(checkout, 'dist/main/cli.js');
  const members = await startTeam(dir, size, 'Test', (index) => (index === 0 ? PARTITIONS : []), launcher);
  const memberAt = (index: number): RunningMember => members[index] ?? assert.fail('no such member');
  const running = (): RunningMember[] => members.filter(({ child }) => child.signalCode === null);
  await configure(members, WITH_SEARCH.lww, { resolution: 'lww' });
  let withoutSearch: Promise<Buckets> | undefined;
  const bucketsOf = async (hasSearch: boolean): Promise<Buckets> =>
    hasSearch ? WITH_SEARCH : (withoutSearch ??= createWithoutSearch(members));
  const endpoints = members.map(({ port, token }) => ({
    connections: new KeptConnections(port),
    headers: `Host: 127.0.0.1:${port}\r\nAuthorization: Bearer ${token}\r\n`,
  }));
  const clients: Client[] = [];
  let isSearched = false;
  return {
    members,
    warmUpMs: 4_000,
    get pids() {
      return members.flatMap(({ child }) => child.pid ?? []);
    },
    client: httpClient(endpoints, WITH_SEARCH, contentType),
    connectHttp: async (hasSearch, putTimeoutMs) =>
      httpClient(endpoints, await bucketsOf(hasSearch), contentType, putTimeoutMs),
    async connectTyped(hasSearch, putTimeoutMs) {
      const source = pathToFileURL(join(checkout, 'dist/client/index.js'));
      const library = (await import(source.href)) as { connect: typeof connect };
      const opened = await Promise.all(members.map(({ url, token }) => library.connect({ url, token })));
      clients.push(...opened);
      return typedClient(opened, await bucketsOf(hasSearch), contentType, putTimeoutMs);
    },
    async useIndexes() {
      isSearched = true;
      await Promise.all(running().map(isIndexed));
    },
    async isIndexed() {
      if (isSearched) return (await Promise.all(running().map(isIndexed))).every(Boolean);
      return !members.some(({ dataDir }) => existsSync(join(dataDir, 'search'))) || staysIdle(running());
    },
    async restart(index) {
      const killed = memberAt(index);
      const args = [...samePlace(killed), '--http', `127.0.0.1:${killed.port}`];
      members[index] = await startMember(killed.dataDir, `m${index + 1}`, args, launcher);
    },
    countKeys: async (index) => (await memberAt(index).ask('GET', '/v1/status')).json().counts.keys,
    async stop() {
      for (const client of clients) client.close();
      for (const { connections } of endpoints) connections.close();
      await Promise.all(members.map((member) => member.stop()));
    },
  };
}

export function isRingleaf(system: PeerSystem): system is Ringleaf {
  return 'members' in system;
}

/** Waits until all other members report that liveness for the member with the index. */
export async function untilSeenAs({ members }: Ringleaf, index: number, liveness: Liveness): Promise<void> {
  for (const other of members.toSpliced(index, 1))
    await until(`a member is ${liveness}`, async () => {
      const known: { memberId: string; liveness: Liveness }[] = (await other.ask('GET', '/v1/members')).json();
      return known.find(({ memberId }) => memberId === members[index]?.memberId)?.liveness === liveness;
    });
}

async function createWithoutSearch(members: readonly RunningMember[]): Promise<Buckets> {
  await configure(members, WITHOUT_SEARCH.siblings, { search: false });
  await configure(members, WITHOUT_SEARCH.lww, { search: false, resolution: 'lww' });
  return WITHOUT_SEARCH;
}

export async function configure(members: readonly RunningMember[], bucket: string, settings: object): Promise<void> {
  const path = `/v1/buckets/${bucket}`;
  const isShownIn = (answer: Answer): boolean =>
    Object.entries(settings).every(([name, value]) => answer.json()[name] === value);
  const answer = await members[0]?.ask('PUT', path, {
    body: JSON.stringify(settings),
    headers: { 'content-type': 'application/json' },
  });
  assert.equal(answer?.status, 200, answer?.text);
  assert.ok(isShownIn(answer), `this checkout ignores ${JSON.stringify(settings)}`);
  for (const member of members)
    await until('the settings have spread', async () => isShownIn(await member.ask('GET', path)));
}

/** A search makes the member index its pending changes at once. */
async function isIndexed(member: RunningMember): Promise<boolean> {
  const answer = await member.ask('GET', '/v1/search?q=matchesnothing');
  assert.equal(answer.status, 200, answer.text);
  return answer.json().complete === true;
}

/** A small store and 0.10 index unasked, once the writes pause. A search would make a member keep its index. */
async function staysIdle(members: readonly RunningMember[]): Promise<boolean> {
  const pids = members.flatMap(({ child }) => child.pid ?? []);
  const before = cpuMicros(pids);
  await sleep(PAUSE.ms);
  return cpuMicros(pids) - before < PAUSE.microsPerMember * pids.length;
}

function typedClient(clients: readonly Client[], names: Buckets, contentType: string, timeoutMs?: number): PeerClient {
  const putOptions = timeoutMs === undefined ? undefined : { timeoutMs };
  const open = (name: string, options: Pick<ReadOptions, 'base'> = {}): PeerClient => {
    const buckets = clients.map((client) =>
      client.bucket(name, { as: 'bytes', contentType, resolve: ([first]) => first, ...options }),
    );
    const at = (member: number) => buckets[member] ?? assert.fail('no such member');
    return {
      put: async (member, key, value) => void (await at(member).put(key, value, putOptions)),
      async update(member, key, value) {
        const context = name === names.lww ? '' : (await at(member).read(key)).context;
        await at(member).put(key, value, { context });
      },
      get: async (member, key) => (await at(member).get(key))?.length ?? 0,
    };
  };
  return { ...open(names.siblings), readFirst: open(names.siblings, { base: false }), blind: open(names.lww) };
}

function httpClient(
  endpoints: readonly { connections: KeptConnections; headers: string }[],
  names: Buckets,
  contentType: string,
  timeoutMs?: number,
): PeerClient {
  const putQuery = timeoutMs === undefined ? '' : `?timeoutMs=${timeoutMs}`;
  const call = async (member: number, method: string, path: string, body?: Buffer, extra = ''): Promise<HttpAnswer> => {
    const { connections, headers } = endpoints[member] ?? assert.fail('no such member');
    const type = method === 'POST' ? 'application/json' : contentType;
    const content = body === undefined ? '' : `Content-Type: ${type}\r\nContent-Length: ${body.length}\r\n`;
    const head = Buffer.from(`${method} /v1/buckets/${path} HTTP/1.1\r\n${headers}${content}${extra}\r\n`);
    const answer = await connections.call(body === undefined ? head : Buffer.concat([head, body]));
    if (answer.status === 200 || answer.status === HAS_SIBLINGS) return answer;
    throw new Error(`${method} ${path}: ${answer.status} ${String(answer.body)}`);
  };
  const batch = async (member: number, request: object, keys: number): Promise<number> => {
    const { body } = await call(member, 'POST', `${names.siblings}/batch`, Buffer.from(JSON.stringify(request)));
    const succeeded = countIn(body, '"status":200');
    if (succeeded === keys) return body.length;
    throw new Error(`${keys - succeeded} keys of a batch failed: ${/"code":[^}]*/.exec(String(body))?.[0]}`);
  };
  const open = (bucket: string, query = ''): PeerClient => {
    const read = (member: number, key: string) => call(member, 'GET', `${bucket}/keys/${key}${query}`);
    return {
      put: async (member, key, value) => void (await call(member, 'PUT', `${bucket}/keys/${key}${putQuery}`, value)),
      async update(member, key, value) {
        const { head } = await read(member, key);
        const context = /^x-causal-context:.*/im.exec(head)?.[0] ?? assert.fail('a read has no context');
        await call(member, 'PUT', `${bucket}/keys/${key}`, value, `${context}\r\n`);
      },
      get: async (member, key) => (await read(member, key)).body.length,
    };
  };
  const lww = open(names.lww);
  return {
    ...open(names.siblings),
    readFirst: open(names.siblings, '?base=false'),
    blind: { get: lww.get, update: lww.put },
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
