// @tier full: unusual networks, load or rare administration
// @serial: measures or causes load
/**
 * A malicious team member sends endless requests without reading the replies, opens many streams, and sends a frame one
 * byte at a time. It has a real member's key and records but runs its own code; its victim is a real process.
 */
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import type { Connection, Stream } from '@libp2p/interface';
import { noise } from '@libp2p/noise';
import { tcp } from '@libp2p/tcp';
import { yamux } from '@libp2p/yamux';
import { multiaddr } from '@multiformats/multiaddr';
import { createLibp2p } from 'libp2p';
import { decodeCredentials } from '../../../main/base/device/team-credentials.ts';
import { EMPTY_CONTEXT } from '../../../p2p/causality/causal-context.ts';
import { EMPTY_OBJECT, applyWrite } from '../../../p2p/causality/key-object.ts';
import { encodeObject } from '../../../p2p/causality/object-codec.ts';
import { frameHeader } from '../../../p2p/libp2p/framing/frame-reader.ts';
import { encodeHello, HELLO_VERSION } from '../../../p2p/libp2p/connections/hello.ts';
import { DeviceKey } from '../../../p2p/libp2p/keys/device-key.ts';
import { FRAME_BYTES } from '../../../p2p/wire/limits.ts';
import { LANE_PROTOCOLS } from '../../../p2p/libp2p/connections/links.ts';
import { silentLogger } from '../../../p2p/libp2p/log.ts';
import { teamSecret } from '../../../p2p/libp2p/connections/team-proof.ts';
import type { Lane } from '../../../p2p/ports.ts';
import { encodeRecords } from '../../../p2p/membership/roster.ts';
import { encodeMessage } from '../../../p2p/wire/codec.ts';
import type { Message } from '../../../p2p/wire/message.ts';
import type { RawLane } from '../../unit/p2p/libp2p/raw-lane.ts';
import { openRawLane } from '../../unit/p2p/libp2p/raw-lane.ts';
import { answering } from '../../unit/p2p/libp2p/openers.ts';
import { TIMEOUT } from '../../patience.ts';
import {
  removeDir,
  soon,
  startTeam,
  temporaryDir,
  type Answer,
  type RunningMember,
} from '../harness/member-harness.ts';

const KEYS = '/v1/buckets/b/keys';
const REQUESTS = 100_000;
const REQUESTS_A_SEND = 500;
const STREAMS = 1_000;
const CRUMBS = 20_000;
/** `resident` grows by 160 to 210 MiB, much of it in LevelDB and the allocator, and `retained` by about 60 MiB. */
const GROWTH_MAX_BYTES: Memory = { resident: 256 * 1024 * 1024, retained: 112 * 1024 * 1024 };

/** Neither counts V8's young generation, which grows to its own bound of 128 MiB on some machines only. */
interface Memory {
  readonly resident: number;
  /** The rest of the JavaScript heap, and buffers. Queued requests and replies would be here. */
  readonly retained: number;
}

/** A bare libp2p node that is admitted to both lanes and then never reads from them. */
class Hostile {
  readonly #node: Awaited<ReturnType<typeof createLibp2p>>;
  readonly #connection: Connection;
  readonly #lanes: Readonly<Record<Lane, Stream>>;

  private constructor(
    node: Awaited<ReturnType<typeof createLibp2p>>,
    connection: Connection,
    lanes: Record<Lane, Stream>,
  ) {
    this.#node = node;
    this.#connection = connection;
    this.#lanes = lanes;
  }

  /** Connects with the identity stored in `dataDir`. */
  static async enter(dataDir: string, address: string): Promise<Hostile> {
    const { identity } = await DeviceKey.open(dataDir, answering());
    const { team, introduced } = decodeCredentials(await readFile(join(dataDir, 'team.charter')));
    const node = await createLibp2p({
      privateKey: identity.privateKey,
      addresses: { listen: [] },
      transports: [tcp()],
      connectionEncrypters: [noise()],
      streamMuxers: [yamux({ maxOutboundStreams: 10 * STREAMS })],
      connectionMonitor: { enabled: false },
      logger: silentLogger(),
    });
    const connection = await node.dial(multiaddr(address));
    const hello = encodeHello({ version: HELLO_VERSION, bootNonce: 'hostile', credentials: encodeRecords(introduced) });
    const open = async (lane: Lane): Promise<Stream> =>
      openLane(await openRawLane(connection, lane, identity.peerId, teamSecret(team)), hello);
    return new Hostile(node, connection, { quorum: await open('quorum'), bulk: await open('bulk') });
  }

  /**
   * Sends requests.
   * @returns how many were sent before the victim disconnected.
   */
  async ask(requests: number): Promise<number> {
    const stream = this.#lanes.quorum;
    let sent = 0;
    for (; sent < requests && stream.status === 'open'; sent += REQUESTS_A_SEND) {
      const from = sent;
      const frames = Array.from({ length: REQUESTS_A_SEND }, (_, index) =>
        framed(encodeMessage(requestOf(from + index + 1))),
      );
      if (!stream.send(Buffer.concat(frames))) await drainedOrOver(stream);
    }
    return sent;
  }

  async openStreams(count: number): Promise<void> {
    const open = async (index: number): Promise<void> => {
      const protocol =
        [LANE_PROTOCOLS.quorum, LANE_PROTOCOLS.bulk, '/ipfs/ping/1.0.0', '/nobody/speaks/this'][index % 4] ?? '';
      await this.#connection.newStream(protocol, { signal: AbortSignal.timeout(5_000) }).catch(() => undefined);
    };
    for (let from = 0; from < count; from += 50)
      await Promise.all(Array.from({ length: 50 }, (_, index) => open(from + index)));
  }

  /** Sends the start of a maximum-size frame, one byte at a time. */
  async crumble(count: number): Promise<void> {
    const stream = this.#lanes.bulk;
    stream.send(frameHeader(FRAME_BYTES));
    for (let sent = 0; sent < count && stream.status === 'open'; sent += 1) {
      if (!stream.send(new Uint8Array(1))) await drainedOrOver(stream);
    }
  }

  async leave(): Promise<void> {
    await this.#node.stop();
  }
}

async function drainedOrOver(stream: Stream): Promise<void> {
  await new Promise((resolve) => {
    for (const event of ['drain', 'close'] as const) stream.addEventListener(event, resolve, { once: true });
  });
}

async function openLane(lane: RawLane, hello: Uint8Array): Promise<Stream> {
  lane.say(hello);
  await lane.next();
  lane.say(new Uint8Array(0));
  lane.stream.pause();
  return lane.stream;
}

function framed(payload: Uint8Array): Uint8Array {
  return Buffer.concat([frameHeader(payload.byteLength), payload]);
}

/** A mix of reads of existing keys, writes and maximum-size listings. */
function requestOf(id: number): Message {
  if (id % 4 === 0)
    return { kind: 'list', id, bucket: 'b', prefix: '', after: undefined, limit: 10_000, view: new Uint8Array(8) };
  if (id % 4 === 1)
    return {
      kind: 'replicate',
      id,
      bucket: 'flood',
      key: `k${id % 1_000}`,
      object: objectOf(id),
      standsFor: undefined,
      asPrimary: true,
      readEpoch: 0,
    };
  return { kind: 'read', id, bucket: 'b', key: `k${id % 24}`, digest: false, asPrimary: true };
}

function objectOf(id: number): Uint8Array {
  const value = new Uint8Array(256).fill(id % 251);
  const sibling = {
    dot: { actor: 'hostile', counter: id },
    value,
    contentType: 'text/plain',
    writtenBy: 'hostile',
    writtenAt: id,
    writeId: `w${id}`,
  };
  return encodeObject(applyWrite(EMPTY_OBJECT, EMPTY_CONTEXT, sibling).object);
}

/** Retries on 503, since a busy machine may miss a deadline. */
async function answered(ask: () => Promise<Answer>): Promise<Answer> {
  let answer = await ask();
  for (let tries = 1; tries < 5 && answer.status === 503; tries += 1) answer = await ask();
  return answer;
}

/** Reconnects until all requests are sent: the victim drops an unresponsive peer after a few seconds. */
async function flood(dataDir: string, victim: RunningMember): Promise<void> {
  for (let left = REQUESTS; left > 0;) {
    const hostile = await Hostile.enter(dataDir, victim.listen[0] ?? '');
    const [sent] = await Promise.all([hostile.ask(left), hostile.openStreams(STREAMS), hostile.crumble(CRUMBS)]);
    left -= sent;
    await hostile.leave();
  }
}

async function scrape(member: RunningMember): Promise<(name: string) => number> {
  const lines = (await member.ask('GET', '/metrics')).text.split('\n');
  return (name) =>
    Number(
      lines.find((one) => one.startsWith(`${name} `))?.slice(name.length + 1) ??
        assert.fail(`the metric ${name} is missing`),
    );
}

async function measureMemory(member: RunningMember): Promise<Memory> {
  const metric = await scrape(member);
  const young = metric('nodejs_heap_space_size_total_bytes{space="new"}');
  return {
    resident: metric('process_resident_memory_bytes') - young,
    retained: metric('nodejs_heap_size_total_bytes') - young + metric('nodejs_external_memory_bytes'),
  };
}

test('a flooding member exhausts only its own budget', TIMEOUT, async () => {
  const dir = await temporaryDir();
  const members: RunningMember[] = [];
  try {
    members.push(...(await startTeam(dir, 3)));
    const [victim, other, third] = members as [RunningMember, RunningMember, RunningMember];
    for (let number = 0; number < 24; number += 1)
      assert.equal((await victim.ask('PUT', `${KEYS}/k${number}`, { body: `${number}` })).status, 200);
    await third.stop();
    const before = await measureMemory(victim);
    const samples: Memory[] = [];
    let isFlooding = true;
    const floods = flood(join(dir, 'm3'), victim).finally(() => (isFlooding = false));
    let served = 0;
    for (; isFlooding || served < 20; served += 1) {
      for (const member of [victim, other]) {
        const put = await answered(() => member.ask('PUT', `${KEYS}/served${served}`, { body: `${served}` }));
        const got = await answered(() => member.ask('GET', `${KEYS}/k${served % 24}`));
        assert.deepEqual([put.status, got.status, got.text], [200, 200, `${served % 24}`]);
      }
      samples.push(await measureMemory(victim));
    }
    await floods;
    const refused = 'ringleaf_events_total{kind="overloaded"}';
    await soon(async () => assert.ok((await scrape(victim))(refused) > 0, 'expected refused requests'));
    for (const kind of ['resident', 'retained'] as const) {
      const most = Math.max(...samples.map((sample) => sample[kind]));
      assert.ok(most - before[kind] < GROWTH_MAX_BYTES[kind], `${kind} grew from ${before[kind]} to ${most} bytes`);
    }
  } finally {
    await Promise.all(members.map((member) => member.kill()));
    await removeDir(dir);
  }
});
