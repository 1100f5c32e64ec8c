/** A get without options has every put without options, or is marked or fails, while members differ about the ring. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { EarlierRings } from '../../../p2p/handoff/earlier-rings.ts';
import { RingConfirmations } from '../../../p2p/handoff/ring-confirmations.ts';
import { Placement } from '../../../p2p/ring/placement.ts';
import type { RingMember } from '../../../p2p/ring/ring-member.ts';
import { keyRef } from '../../../p2p/ring/position.ts';
import type { Message } from '../../../p2p/wire/message.ts';
import { Lab } from '../world/lab.ts';

const TEAM = ['ada', 'ben', 'cleo', 'dan', 'eve'];
const BUCKET = 'notes';

/** Eve changes her weight, and thereby displaces one of a key's three owners. */
class WeightChange extends Lab {
  /** While set, the members ignore gossip. */
  readonly gossip: { isLost: boolean };
  readonly key: string;
  readonly stays: readonly [string, string];
  readonly goes: string;

  constructor() {
    const gossip = { isLost: false };
    const message = (one: Message): Message | undefined =>
      gossip.isLost && ['gossip-delta', 'heartbeat'].includes(one.kind) ? undefined : one;
    super({
      up: TEAM,
      buckets: {},
      partitions: 16,
      tampers: Object.fromEntries(TEAM.map((one) => [one, { message }])),
    });
    this.gossip = gossip;
    const before = this.core('ada').team.placement;
    const moved = (one: RingMember): RingMember => (one.member === 'eve' ? { ...one, weight: 4 } : one);
    const after = new Placement(before.members.map(moved), this.partitions);
    const ownersIn = (ring: Placement, key: string): readonly string[] =>
      ring.preferenceList(keyRef(BUCKET, key, this.partitions).partition, 3).primaries;
    const gaining = (key: string): string =>
      ownersIn(after, key)
        .filter((owner) => !ownersIn(before, key).includes(owner))
        .join();
    this.key = Array.from({ length: 100 }, (_, index) => `k${index}`).find((key) => gaining(key) === 'eve')!;
    this.stays = ownersIn(after, this.key).filter((owner) => owner !== 'eve') as [string, string];
    this.goes = ownersIn(before, this.key).find((owner) => !this.stays.includes(owner))!;
  }

  change(): void {
    this.member('eve').move({ weight: 4 });
  }

  /** Shuts all devices down, and then starts these. */
  only(...names: readonly string[]): void {
    for (const member of this.members.values()) member.stop();
    for (const name of names) this.member(name).start();
    this.run(10_000);
  }

  write(by: string): string | undefined {
    const content = { value: Uint8Array.of(1), contentType: 'text/plain' };
    return this.ask(by, { kind: 'put', bucket: BUCKET, key: this.key, ...content })?.kind;
  }

  read(by: string): string | undefined {
    const outcome = this.ask(by, { kind: 'get', bucket: BUCKET, key: this.key });
    if (outcome?.kind !== 'read') return outcome?.kind;
    return outcome.isMaybeStale ? 'marked' : outcome.siblings.length > 0 ? 'found' : 'missing';
  }
}

function writeBeforeConfirmation(): void {
  const lab = new WeightChange();
  const [first, second] = lab.stays;
  lab.only();
  lab.change();
  for (let day = 0; day < 2; day += 1) {
    lab.only(first, 'eve');
    for (const by of [first, 'eve']) assert.equal(lab.write(by), 'unreachable');
  }
  lab.only(lab.goes, 'eve');
  lab.only(first, lab.goes);
  lab.only(first, 'eve');
  assert.equal(lab.write('eve'), 'written');
  lab.only(second, lab.goes);
  assert.notEqual(lab.read(second), 'missing');
}

test('TR-47 a new weight counts once a majority of the former owners has confirmed it, also on different days', (t) => {
  writeBeforeConfirmation();
  t.mock.method(RingConfirmations.prototype, 'restore', () => undefined);
  assert.throws(writeBeforeConfirmation, { actual: 'written' }, 'a restart forgets the change');
});

test('TR-47 a write waits for the confirmations of former owners that are online', () => {
  const lab = new WeightChange();
  lab.only();
  lab.change();
  lab.only(lab.stays[0], 'eve');
  lab.member(lab.goes).start();
  const isConnected = (): boolean => lab.core('eve').team.liveness(lab.goes) === 'alive';
  for (let waitedMs = 0; waitedMs < 10_000 && !isConnected(); waitedMs += 1) lab.run(1);
  const { confirmations } = lab.member('eve').node!.handoff.partitionFetcher;
  assert.ok(confirmations.hasUninformedQuorum(keyRef(BUCKET, lab.key, lab.partitions)));
  assert.equal(lab.write('eve'), 'written');
});

test('TR-47 a write of one copy also needs the confirmations, since a read of all former owners would miss it', () => {
  const lab = new WeightChange();
  lab.only();
  lab.change();
  lab.only('eve');
  assert.equal(lab.put(BUCKET, lab.key, 'text', 'eve', { w: 1 })?.kind, 'unreachable');
});

test('TR-47 offline work needs no confirmation of a new weight', () => {
  const lab = new WeightChange();
  lab.only();
  lab.change();
  lab.only(lab.stays[0], 'eve');
  assert.equal(lab.put(BUCKET, lab.key, 'text', 'eve', { w: 'any' })?.kind, 'written');
});

/** The displaced owner has been off throughout. Its first requests come before gossip has corrected its ring. */
function withDisplacedOwnerAway(): WeightChange {
  const lab = new WeightChange();
  lab.only();
  lab.change();
  lab.only(...lab.stays, 'eve');
  lab.run(20_000);
  return lab;
}

function readInFormerRing(): void {
  const lab = withDisplacedOwnerAway();
  const [first, second] = lab.stays;
  lab.only(first, 'eve');
  assert.equal(lab.write('eve'), 'written');
  lab.gossip.isLost = true;
  lab.only(second, lab.goes);
  assert.equal(lab.read(lab.goes), 'marked');
}

test('TR-48 a read is marked if its coordinator has not heard of a new owner', (t) => {
  readInFormerRing();
  t.mock.method(RingConfirmations.prototype, 'mayOverlookOwner', () => false);
  assert.throws(readInFormerRing, { actual: 'missing' });
});

function writeInFormerRing(): void {
  const lab = withDisplacedOwnerAway();
  lab.gossip.isLost = true;
  lab.only(lab.stays[0], lab.goes);
  const outcome = lab.write(lab.goes);
  lab.only(lab.stays[1], 'eve');
  assert.notDeepEqual([outcome, lab.read('eve')], ['written', 'missing']);
}

test('TR-48 a displaced owner that has not heard of that gets no write quorum', (t) => {
  writeInFormerRing();
  t.mock.method(RingConfirmations.prototype, 'mayThinkItOwns', () => false);
  assert.throws(writeInFormerRing, { operator: 'notDeepStrictEqual' });
});

/** The displaced owner misses the change and its reversal, and so has no doubt of its own. */
function readAfterReversal(): void {
  const lab = withDisplacedOwnerAway();
  const [first, second] = lab.stays;
  const messenger = TEAM.find((name) => ![...lab.stays, lab.goes, 'eve'].includes(name))!;
  lab.only(first, 'eve');
  assert.equal(lab.write('eve'), 'written');
  lab.only();
  lab.member('eve').move({ weight: 1 });
  lab.only('eve', messenger);
  lab.only(second, messenger);
  lab.only(second, lab.goes);
  assert.equal(lab.read(lab.goes), 'marked');
}

test('TR-47 a read is marked if an owner has missed a weight that was undone', (t) => {
  readAfterReversal();
  t.mock.method(EarlierRings.prototype, 'afterMove', () => []);
  assert.throws(readAfterReversal, { actual: 'missing' });
});

test('TR-47 a removed device that is still running forms no read quorum past an acknowledged write', () => {
  const lab = new WeightChange();
  const [first, second] = lab.stays;
  const others = TEAM.filter((name) => name !== second && name !== lab.goes);
  lab.only(...others);
  assert.equal(lab.ask(first, { kind: 'remove-member', member: lab.goes })?.kind, 'removed');
  lab.run(10_000);
  const outcome = lab.write(first);
  lab.only(second, lab.goes);
  assert.notDeepEqual([outcome, lab.read(second)], ['written', 'missing']);
});
