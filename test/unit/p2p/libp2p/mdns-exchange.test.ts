/** Known-answer suppression among devices that exchange real messages on virtual time. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { generateKeyPairFromSeed } from '@libp2p/crypto/keys';
import { decode, encode } from 'dns-packet';
import { MdnsExchange } from '../../../../p2p/libp2p/discovery/mdns-exchange.ts';
import { encodeMdnsAnswer } from '../../../../p2p/libp2p/discovery/mdns-message.ts';

const SERVICE = '_rl0123456789ab._udp.local';
const MEMBERS = await Promise.all(
  Array.from({ length: 50 }, async (_, seed) =>
    (await generateKeyPairFromSeed('Ed25519', new Uint8Array(32).fill(seed))).publicKey.toString(),
  ),
);

class Device {
  readonly member: string;
  readonly name: string;
  readonly exchange: MdnsExchange;
  readonly found = new Map<string, readonly string[]>();
  readonly heard: string[] = [];
  readonly unconnected = new Set<string>();
  host = '10.0.0.1';

  constructor(index: number, nowMs: () => number, isMember: boolean) {
    this.member = MEMBERS[index]!;
    this.name = index.toString(16).padStart(16, '0');
    const peers = {
      isConnected: (member: string) => !this.unconnected.has(member),
      onHeard: (member: string) => void this.heard.push(member),
    };
    const init = {
      service: SERVICE,
      addresses: () => this.addresses,
      onFound: (member: string, addresses: readonly string[]) => void this.found.set(member, addresses),
    };
    this.exchange = new MdnsExchange(isMember ? { ...init, peers } : init, this.name, nowMs);
  }

  get addresses(): readonly string[] {
    return [`/ip4/${this.host}/tcp/4001/p2p/${this.member}`];
  }
}

class Lan {
  readonly devices: Device[] = [];
  nowMs = 0;

  /** Starts with devices that have all found each other. */
  constructor(size: number) {
    for (const device of Array.from({ length: size }, () => this.add()).slice(0, 2)) this.ask(device);
  }

  add(isMember = true): Device {
    const device = new Device(this.devices.length, () => this.nowMs, isMember);
    this.devices.push(device);
    return device;
  }

  ask(device: Device): readonly string[] {
    return this.send(device.exchange.query());
  }

  /** @returns the members that responded. */
  send(message: Uint8Array): readonly string[] {
    const asked = this.devices.filter(({ exchange }) => exchange.receive(message) === 'respond');
    for (const { exchange } of asked) this.send(exchange.respond()!);
    return asked.map(({ member }) => member);
  }
}

function trio(): readonly [Lan, Device, Device] {
  const lan = new Lan(3);
  return [lan, lan.devices[0]!, lan.devices[1]!];
}

test('MB-192 ten idle members each respond once a minute', () => {
  const lan = new Lan(10);
  const responses = Array.from({ length: 200 }, (_, second) => {
    lan.nowMs += 1_000;
    return lan.ask(lan.devices[second % 10]!);
  });
  assert.equal(responses.flat().length, 3 * 10);
});

test('MB-192 a new device finds and is found by one query', () => {
  const [lan, ada] = trio();
  const newcomer = lan.add();
  assert.equal(lan.ask(newcomer).length, 3);
  assert.deepEqual(lan.ask(ada), [newcomer.member]);
});

test('MB-192 a moved device responds although it is known', () => {
  const [lan, ada, ben] = trio();
  ben.host = '10.0.0.2';
  lan.ask(ada);
  assert.deepEqual(ada.found.get(ben.member), ben.addresses);
  assert.deepEqual(lan.ask(ada), []);
});

test('MB-192 an unconnected member repeats a lost response', () => {
  const [lan, ada, ben] = trio();
  ben.host = '10.0.0.2';
  ben.exchange.respond();
  ada.unconnected.add(ben.member);
  assert.deepEqual([lan.ask(ada), lan.ask(ada)], [[ben.member], [ben.member]]);
  assert.deepEqual(ada.found.get(ben.member), ben.addresses);
});

test('MB-192 everyone responds after the cache is flushed', () => {
  const [lan, ada] = trio();
  ada.exchange.flush();
  assert.equal(lan.ask(ada).length, 2);
});

test('MB-192 a query shows that multicast from its sender arrives', () => {
  const [lan, ada, ben] = trio();
  assert.deepEqual(lan.ask(ada), []);
  assert.deepEqual(ben.heard, [ada.member]);
  assert.equal(ada.exchange.receive(ada.exchange.query()), 'own');
});

test('MB-197 a response waits for a second after the last one, and for a random 20 to 120 ms', () => {
  const lan = new Lan(0);
  const { exchange } = lan.add();
  const delays = (): readonly number[] => [0, 0.5, 1].map((random) => exchange.responseDelayMs(random));
  assert.deepEqual(delays(), [20, 70, 120]);
  exchange.respond();
  lan.nowMs += 400;
  assert.deepEqual(delays(), [620, 670, 720]);
  lan.nowMs += 5_000;
  assert.deepEqual(delays(), [20, 70, 120]);
});

test('MB-160 a search for nearby devices always gets responses', () => {
  const lan = new Lan(2);
  const guest = lan.add(false);
  assert.deepEqual([lan.ask(guest).length, lan.ask(guest).length], [2, 2]);
});

test('MB-153 queries of 0.7 and half-expired answers suppress nothing', () => {
  const [lan, ada] = trio();
  const sender = { name: SERVICE, type: 'PTR', ttl: 120, data: `old.${SERVICE}` } as const;
  for (const answers of [[sender], [sender, { ...sender, ttl: 59, data: `${ada.name}.${SERVICE}` }]])
    assert.equal(lan.send(encode({ type: 'query', questions: [{ name: SERVICE, type: 'PTR' }], answers })).length, 3);
});

test('MB-153 a query names its sender first and fits one datagram', () => {
  const lan = new Lan(0);
  const others = MEMBERS.slice(1).map(() => lan.add());
  const { exchange, name } = lan.add();
  for (const other of others) exchange.receive(other.exchange.respond()!);
  exchange.receive(encodeMdnsAnswer(SERVICE, '0.ö', others[0]!.addresses));
  const query = Buffer.from(exchange.query());
  assert.ok(query.byteLength <= 1_400);
  assert.deepEqual(
    decode(query).answers?.map((answer) => answer.type === 'PTR' && answer.data),
    [name, ...others.slice(1, 41).map((other) => other.name)].map((label) => `${label}.${SERVICE}`),
  );
});
