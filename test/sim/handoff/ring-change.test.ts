// @tier full: a long simulation; the random seeds check the same invariants
/** TR: after any change to the ring or the replication factor, each key ends up on its owners and nowhere else. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Placement } from '../../../p2p/ring/placement.ts';
import { keyRef } from '../../../p2p/ring/position.ts';
import type { BucketSettings } from '../../../p2p/types.ts';
import type { Message } from '../../../p2p/wire/message.ts';
import { Lab, PARTITIONS } from '../world/lab.ts';

const KEYS = 60;
const NOTES = 'notes';

function settled(lab: Lab): void {
  lab.until(`all primaries have their keys: ${lab.difference() ?? ''}`, () => lab.difference() === undefined);
  lab.until(`no surplus copy remains: ${lab.stray() ?? ''}`, () => lab.stray() === undefined, 120_000);
}

function owes(lab: Lab, name: string): number {
  return lab.member(name).node?.handoff.partitionFetcher.pendingCount ?? 0;
}

test('TR-1 a joiner fetches first, then others drop their copies', () => {
  const lab = new Lab({ up: ['ada', 'ben', 'cleo', 'dan'] });
  lab.fill(NOTES, KEYS);
  lab.join('eve');
  lab.until('eve is up', () => lab.status('eve') === 'up');
  assert.equal(lab.difference(), undefined, 'the new owners must have all keys when ownership changes');
  settled(lab);
  assert.ok([...lab.keys.values()].some((ref) => lab.holders(ref).includes('eve')));
});

// @tier ci
test('TR-2 a joining member receives new writes immediately', () => {
  const lab = new Lab({ up: ['ada', 'ben', 'cleo'] });
  lab.fill(NOTES, KEYS);
  lab.join('dan');
  const received = new Set<string>();
  lab.onMessage = (_from, to, message) => {
    if (to === 'dan' && message.kind === 'replicate') received.add(message.key);
  };
  let checked = 0;
  for (let round = 0; lab.status('dan') !== 'up'; round += 1) {
    const { key, partition } = keyRef(NOTES, `new${round}`, PARTITIONS);
    const coordinator = round % 2 === 0 ? 'ben' : 'cleo';
    const { team } = lab.core(coordinator);
    const isPendingOwner =
      team.liveness('dan') === 'alive' &&
      team.pendingPlacement.isPrimary('dan', partition, 3) &&
      !team.placement.isPrimary('dan', partition, 3);
    assert.equal(lab.put(NOTES, key, 'x', coordinator)?.kind, 'written');
    if (isPendingOwner) {
      lab.run(50);
      assert.ok(received.has(key), `dan must receive ${key} from its coordinator, not by a later transfer`);
      checked += 1;
    }
    assert.ok(round < 2_000, 'dan must finish joining during writes');
  }
  assert.ok(checked > 0, 'dan must be a pending owner during some writes');
  settled(lab);
});

test('TR-2 a joining member that misses a write gets a hint', () => {
  const lab = new Lab({ up: ['ada', 'ben', 'cleo'] });
  // With two of the three sources down, no fetch can complete, and dan stays in `joining`.
  lab.join('dan');
  lab.member('ben').crash();
  lab.member('cleo').crash();
  lab.run(10_000);
  assert.equal(lab.status('dan'), 'joining');
  const core = lab.core('ada');
  const refs = Array.from({ length: 40 }, (_, index) => keyRef(NOTES, `k${index}`, PARTITIONS));
  const [first, second] = refs.filter(({ partition }) => core.team.pendingPlacement.isPrimary('dan', partition, 3));
  assert.ok(first !== undefined && second !== undefined);
  const put = (key: string): void => {
    lab.ask('ada', { kind: 'put', bucket: NOTES, key, value: new Uint8Array([1]), contentType: 'text/plain', w: 1 });
  };
  put(first.key);
  lab.run(50);
  assert.ok(lab.member('dan').disk.objects.has(first.id), 'dan must receive the write directly, not by anti-entropy');
  lab.member('dan').crash();
  put(second.key);
  lab.until('ada keeps a hint for dan', () => lab.member('ada').disk.hints.get('dan')?.has(second.id) === true, 10_000);
});

test('TR-3 a member leaves only when its successors have all its data', () => {
  const lab = new Lab({ up: ['ada', 'ben', 'cleo', 'dan', 'eve'] });
  lab.fill(NOTES, KEYS);
  lab.leave('eve');
  lab.until('eve has left', () => lab.status('eve') === 'left');
  lab.member('eve').crash();
  assert.equal(lab.difference(), undefined, 'the new owners must have all keys when ownership changes');
  settled(lab);
});

test('TR-3 a member does not leave while two of three successors are away', () => {
  const lab = new Lab({ up: ['ada', 'ben', 'cleo', 'dan'] });
  lab.fill(NOTES, KEYS);
  for (const name of ['ben', 'cleo']) lab.member(name).crash();
  lab.leave('dan');
  lab.run(30_000);
  assert.equal(lab.status('dan'), 'leaving');
  for (const name of ['ben', 'cleo']) lab.member(name).start();
  lab.until('dan has left', () => lab.status('dan') === 'left');
  assert.equal(lab.difference(), undefined);
});

test('TR-4 a changed n changes only its own bucket', () => {
  const lab = new Lab({ up: ['ada', 'ben', 'cleo', 'dan', 'eve'], buckets: { notes: 2, other: 3 } });
  lab.fill(NOTES, 20);
  lab.fill('other', 20);
  for (const n of [3, 'all', 2] as readonly BucketSettings['n'][]) {
    assert.equal(lab.ask('ben', { kind: 'set-bucket', bucket: NOTES, settings: { n } })?.kind, 'settings');
    lab.until('all members know of the change', () =>
      [...lab.members.keys()].every((name) => lab.core(name).team.buckets.settings(NOTES).n === n),
    );
    settled(lab);
    for (const ref of lab.keys.values()) {
      const copies = ref.bucket === NOTES ? (n === 'all' ? 5 : n) : 3;
      assert.equal(lab.holders(ref).length, copies, `wrong number of copies in ${ref.bucket} at n=${n}`);
    }
  }
});

test('TR-15 new transfers are pending as soon as a change is known', () => {
  const lab = new Lab({ up: ['ada', 'ben', 'cleo', 'dan'] });
  lab.fill(NOTES, KEYS);
  lab.ask('ada', { kind: 'set-bucket', bucket: NOTES, settings: { n: 'all' } });
  lab.until('dan knows of the change', () => lab.core('dan').team.buckets.settings(NOTES).n === 'all');
  assert.ok(owes(lab, 'dan') > 0);
  lab.until('dan has fetched the bucket', () => owes(lab, 'dan') === 0);
  assert.ok([...lab.keys.values()].every((ref) => lab.holders(ref).includes('dan')));
});

test('TR-5 an emptied member refuses reads until it is refilled', () => {
  const lab = new Lab({ up: ['ada', 'ben', 'cleo'] });
  lab.fill(NOTES, KEYS);
  lab.wipe('ben');
  lab.member('ben').start();
  assert.ok(owes(lab, 'ben') > 0);
  let reads = 0;
  lab.until('ben is up', () => {
    const outcome = lab.ask('cleo', {
      kind: 'get',
      bucket: NOTES,
      key: `k${reads % KEYS}`,
      r: 'quorum',
      timeoutMs: 400,
    });
    reads += 1;
    if (outcome?.kind === 'read') assert.equal(outcome.siblings.length, 1, `k${(reads - 1) % KEYS}`);
    return lab.status('ben') === 'up' && owes(lab, 'ben') === 0;
  });
  assert.equal(lab.difference(), undefined);
});

test('TR-5 a restored store is refilled before it answers', () => {
  const lab = new Lab({ up: ['ada', 'ben', 'cleo'] });
  lab.fill(NOTES, KEYS);
  lab.restoreOldest('ben', true);
  assert.equal(owes(lab, 'ben'), PARTITIONS);
  const here = lab.ask('ben', { kind: 'get', bucket: NOTES, key: 'k0', r: 'one', sloppy: false, timeoutMs: 300 });
  assert.equal(here?.kind, 'unreachable', 'a restored store must refuse the read, not report "not found"');
  lab.until('ben has no pending transfer', () => owes(lab, 'ben') === 0);
  assert.equal(lab.difference(), undefined);
});

test('TR-5 an incomplete store refuses reads and takes writes', () => {
  const lab = new Lab({ up: ['ada', 'ben', 'cleo'] });
  lab.fill(NOTES, 5);
  // Without cleo the fetch cannot complete, because ada alone is not a majority.
  lab.member('cleo').crash();
  lab.restoreOldest('ben', true);
  lab.run(10_000);
  assert.equal(lab.core('ada').team.liveness('ben'), 'alive');
  const read = lab.ask('ada', { kind: 'get', bucket: NOTES, key: 'k0', r: 2, sloppy: false, timeoutMs: 1_000 });
  assert.equal(read?.kind, 'unreachable');
  const written = lab.put(NOTES, 'k9', 'x');
  assert.ok(
    written?.kind === 'written' && written.copies.some(({ member }) => member === 'ben'),
    JSON.stringify(written),
  );
  lab.member('cleo').start();
  lab.until('ben has no pending transfer', () => owes(lab, 'ben') === 0);
  const again = lab.ask('ada', { kind: 'get', bucket: NOTES, key: 'k0', r: 'all', sloppy: false });
  assert.ok(again?.kind === 'read' && again.siblings.length === 1);
});

test('TR-5 a member learns from its peers that its store is stale', () => {
  const lab = new Lab({ up: ['ada', 'ben', 'cleo'] });
  for (let boot = 0; boot < 3; boot += 1) {
    lab.member('ben').stop();
    lab.member('ben').start();
    lab.run(3_000);
  }
  lab.fill(NOTES, KEYS);
  lab.restoreOldest('ben', false);
  assert.equal(owes(lab, 'ben'), 0);
  lab.until('ben learns that his store is stale', () => owes(lab, 'ben') === PARTITIONS);
  lab.until('ben has no pending transfer', () => owes(lab, 'ben') === 0);
  assert.equal(lab.difference(), undefined);
});

test('TR-6 a fetch survives crashes', () => {
  for (const seed of [1, 2, 3, 4, 5]) {
    const lab = new Lab({ seed, up: ['ada', 'ben', 'cleo'] });
    lab.fill(NOTES, KEYS);
    lab.join('dan');
    for (const [turn, name] of ['dan', 'ben', 'dan', 'cleo', 'dan'].entries()) {
      lab.run(20 + turn * 60 * seed);
      lab.member(name).crash();
      lab.run(300);
      lab.member(name).start();
    }
    lab.until('dan is up', () => lab.status('dan') === 'up');
    settled(lab);
  }
});

test('TR-6 a source that is gone does not block the fetch', () => {
  const lab = new Lab({ up: ['ada', 'ben', 'cleo', 'dan'] });
  lab.fill(NOTES, KEYS);
  lab.member('cleo').crash();
  lab.join('eve');
  lab.until('eve is up', () => lab.status('eve') === 'up');
  lab.member('cleo').start();
  settled(lab);
});

test('TR-6 wiped stores do not count as complete sources for each other', () => {
  const lab = new Lab({ up: ['ada', 'ben', 'cleo', 'dan', 'eve'], buckets: { notes: 5 } });
  lab.fill(NOTES, 10);
  lab.until('all replicas have all keys', () => lab.difference() === undefined);
  const lost = ['ada', 'ben', 'cleo', 'dan'];
  lab.member('eve').crash();
  for (const name of lost) lab.restoreOldest(name, true);
  lab.run(30_000);
  for (const name of lost) assert.ok(owes(lab, name) > 0, `${name} must wait for eve, the only complete source`);
  lab.member('eve').start();
  lab.until('no transfer is pending', () => lost.every((name) => owes(lab, name) === 0));
  assert.equal(lab.difference(), undefined);
});

test('TR-6 a wiped store that came up alone refetches everything from returning peers', () => {
  const lab = new Lab({ up: ['ada', 'ben', 'cleo'] });
  lab.fill(NOTES, 10);
  lab.wipe('ben');
  lab.join('dan');
  lab.until('dan is up', () => lab.status('dan') === 'up');
  const reunite = lab.network.block([['ben', 'dan']]);
  for (const name of ['ada', 'cleo']) lab.member(name).node?.membership.members.departures.leave(true);
  lab.member('ben').start();
  lab.until('ben is up without a source', () => lab.core('ben').team.roster.get('ben')?.status === 'up');
  reunite();
  lab.until('ben learns of dan', () => lab.core('ben').team.roster.get('dan') !== undefined);
  assert.equal(owes(lab, 'ben'), PARTITIONS);
  lab.until('ben has no pending transfer', () => owes(lab, 'ben') === 0);
});

test('TR-6 two emptied joiners do not wait for each other', () => {
  const lab = new Lab({ up: ['ada', 'ben'] });
  lab.fill(NOTES, 10);
  lab.wipe('ben');
  lab.wipe('ada');
  for (const name of ['ada', 'ben']) lab.member(name).start();
  lab.until(
    'both members are up again',
    () =>
      ['ada', 'ben'].every(
        (name) =>
          lab.core('ada').team.roster.get(name)?.status === 'up' &&
          lab.core('ben').team.roster.get(name)?.status === 'up',
      ),
    30_000,
  );
  assert.equal(lab.put(NOTES, 'after', 'x')?.kind, 'written');
  for (const name of ['ada', 'ben'])
    assert.equal(lab.ask(name, { kind: 'get', bucket: NOTES, key: 'after', r: 'all' })?.kind, 'read');
});

test('TR-8 nothing is dropped while an owner is away', () => {
  const lab = new Lab({ up: ['ada', 'ben', 'cleo', 'dan', 'eve'], buckets: { notes: 'all' } });
  lab.fill(NOTES, 20);
  lab.until('all replicas have all keys', () => lab.difference() === undefined);
  lab.member('ben').crash();
  lab.ask('ada', { kind: 'set-bucket', bucket: NOTES, settings: { n: 2 } });
  lab.run(60_000);
  for (const ref of lab.keys.values()) {
    const isBens = lab.primaries(ref).includes('ben');
    assert.equal(
      lab.holders(ref).length,
      isBens ? 5 : 3,
      `${ref.key} must keep its surplus copies only if ben owns it`,
    );
  }
  lab.member('ben').start();
  settled(lab);
});

test('TR-8 a fallback keeps a copy that the owners could not store', () => {
  const lab = new Lab({ up: ['ada', 'ben', 'cleo', 'dan', 'eve'] });
  const ref = keyRef(NOTES, 'only here', PARTITIONS);
  const outside = [...lab.members.keys()].find((name) => !lab.primaries(ref).includes(name)) ?? '';
  const others = [...lab.members.keys()].filter((name) => name !== outside);
  const reconnect = lab.isolate(outside);
  lab.run(5_000);
  lab.keys.set(ref.id, ref);
  lab.ask(outside, {
    kind: 'put',
    bucket: NOTES,
    key: ref.key,
    value: new Uint8Array([1]),
    contentType: 'text/plain',
    w: 'any',
  });
  for (const name of others) lab.member(name).disk.isFull = true;
  reconnect();
  lab.run(60_000);
  assert.deepEqual(lab.holders(ref), [outside]);
  for (const name of others) lab.member(name).disk.isFull = false;
  settled(lab);
  assert.ok(!lab.holders(ref).includes(outside));
});

test('TR-9 a member wrongly addressed as primary refuses and sends its view', () => {
  const lab = new Lab({ up: ['ada', 'ben', 'cleo', 'dan', 'eve'] });
  lab.fill(NOTES, 20);
  const ref = [...lab.keys.values()].find((one) => !lab.primaries(one).includes('ben'));
  assert.ok(ref !== undefined);
  const { bucket, key } = ref;
  const heard: Message[] = [];
  lab.onMessage = (from, to, message) => {
    if (from === 'ben' && to === 'ada') heard.push(message);
  };
  lab
    .member('ben')
    .feed({
      kind: 'message',
      from: 'ada',
      message: { kind: 'read', id: 77, bucket, key, digest: false, asPrimary: true },
    });
  lab.run(40);
  const reply = heard.find((message) => message.kind === 'read-reply' && message.id === 77);
  assert.ok(reply?.kind === 'read-reply' && reply.refused && reply.hash === undefined);
  assert.ok(
    heard.some((message) => message.kind === 'gossip-beat'),
    'the refusal must trigger gossip',
  );
  const object = lab.member(lab.primaries(ref)[0] ?? '').disk.objects.get(ref.id)?.bytes;
  assert.ok(object !== undefined);
  const write = {
    kind: 'replicate',
    id: 78,
    bucket,
    key,
    object,
    standsFor: undefined,
    asPrimary: true,
    readEpoch: 0,
  } as const;
  lab.member('ben').feed({ kind: 'message', from: 'ada', message: write });
  lab.run(100);
  const kept = heard.find((message) => message.kind === 'replicate-reply' && message.id === 78);
  assert.ok(
    kept?.kind === 'replicate-reply' && kept.durable && kept.notOwner,
    'a non-owner must store the write and reply with notOwner',
  );
});

test('TR-9 a request with an old view is tried again', () => {
  const lab = new Lab({ up: ['ada', 'ben', 'cleo', 'dan', 'eve'] });
  const ref = Array.from({ length: 50 }, (_, index) => keyRef(NOTES, `k${index}`, PARTITIONS)).find((one) =>
    lab.primaries(one).includes('ben'),
  );
  assert.ok(ref !== undefined);
  const others = lab.primaries(ref).filter((name) => name !== 'ben');
  lab.put(NOTES, ref.key, 'x', 'ben');
  const core = lab.core('ben');
  const [placement, pending] = [core.team.placement, core.team.pendingPlacement];
  for (const strict of [
    { kind: 'get', bucket: NOTES, key: ref.key, r: 'all', sloppy: false } as const,
    {
      kind: 'put',
      bucket: NOTES,
      key: ref.key,
      value: new Uint8Array([1]),
      contentType: 'text/plain',
      w: 'all',
      sloppy: false,
    } as const,
  ]) {
    core.team.placement = core.team.pendingPlacement = new Placement(
      placement.members.filter(({ member }) => !others.includes(member)),
      PARTITIONS,
    );
    lab.queue.after(60, () => {
      core.team.placement = placement;
      core.team.pendingPlacement = pending;
    });
    const outcome = lab.ask('ben', strict);
    assert.ok(outcome?.kind === 'read' || outcome?.kind === 'written', JSON.stringify(outcome));
  }
});

test('TR-9 a copy at a non-owner is not counted', () => {
  const lab = new Lab({ up: ['ada', 'ben', 'cleo', 'dan', 'eve'] });
  const ref = Array.from({ length: 50 }, (_, index) => keyRef(NOTES, `k${index}`, PARTITIONS)).find(
    (one) => !lab.primaries(one).includes('cleo'),
  );
  assert.ok(ref !== undefined);
  const core = lab.core('ada');
  core.team.placement = core.team.pendingPlacement = new Placement(
    core.team.placement.members.filter(({ member }) => ['ada', 'ben', 'cleo'].includes(member)),
    PARTITIONS,
  );
  const put = {
    kind: 'put',
    bucket: NOTES,
    key: ref.key,
    value: new Uint8Array([1]),
    contentType: 'text/plain',
    w: 'all',
    sloppy: false,
  } as const;
  assert.equal(lab.ask('ada', put)?.kind, 'unreachable');
  assert.ok(lab.holders(ref).includes('cleo'), 'the non-owner must still store the write');
});

test('TR-7 two members join at once', () => {
  const lab = new Lab({ up: ['ada', 'ben', 'cleo'] });
  lab.fill(NOTES, KEYS);
  lab.join('dan');
  lab.join('eve');
  lab.until('both members are up', () => lab.status('dan') === 'up' && lab.status('eve') === 'up');
  settled(lab);
});

test('TR-9 a member with an old view is corrected and served', () => {
  const lab = new Lab({ up: ['ada', 'ben', 'cleo', 'dan'] });
  lab.fill(NOTES, KEYS);
  lab.join('eve');
  lab.join('fay');
  const reconnect = lab.isolate('dan');
  lab.until('both members are up', () => lab.status('eve') === 'up' && lab.status('fay') === 'up', 120_000);
  settledWithout(lab, 'dan');
  const old = lab.core('dan').team.placement.version;
  reconnect();
  lab.until('dan has reconnected', () => lab.network.isWhole);
  for (let index = 0; index < KEYS; index += 1) {
    const outcome = lab.ask('dan', { kind: 'get', bucket: NOTES, key: `k${index}`, r: 'all' });
    if (outcome?.kind === 'read') assert.equal(outcome.siblings.length, 1, `k${index}`);
  }
  assert.notEqual(lab.core('dan').team.placement.version, old);
  settled(lab);
});

function settledWithout(lab: Lab, away: string): void {
  lab.until('the other members have their keys', () =>
    [...lab.members.keys()].every((name) => name === away || owes(lab, name) === 0),
  );
}

test('AE-7 one repair refills a wiped replica', () => {
  const lab = new Lab({ up: ['ada', 'ben', 'cleo'], buckets: { notes: 3, all: 'all' } });
  lab.fill(NOTES, 30);
  lab.fill('all', 10);
  lab.wipe('cleo');
  lab.member('cleo').start();
  const views = (): Set<string> =>
    new Set(['ada', 'ben', 'cleo'].map((name) => JSON.stringify(lab.core(name).team.placementHash())));
  lab.until(
    'all members agree on the membership',
    () => lab.core('cleo').team.alivePeers().length === 2 && views().size === 1,
  );
  const outcome = lab.ask('cleo', { kind: 'repair' });
  assert.ok(
    outcome?.kind === 'repaired' && outcome.partitions > 0 && outcome.repaired === outcome.differing,
    JSON.stringify(outcome),
  );
  assert.equal(lab.difference(), undefined);
  lab.until('all members see cleo as up', () => lab.status('cleo') === 'up' && views().size === 1);
  const again = lab.ask('cleo', { kind: 'repair', bucket: NOTES });
  assert.deepEqual(again, {
    kind: 'repaired',
    partitions: PARTITIONS,
    exchanged: 2 * PARTITIONS,
    differing: 0,
    repaired: 0,
  });
});

test('AE-8 a damaged record is refused and replaced by others', () => {
  const lab = new Lab({ up: ['ada', 'ben', 'cleo'] });
  lab.fill(NOTES, 10);
  const { objects } = lab.member('ben').disk;
  const [id, record] = [...objects][3] ?? [];
  assert.ok(id !== undefined && record !== undefined);
  objects.set(id, { ...record, bytes: new Uint8Array([9, 9, 9]) });
  const read = lab.ask('ben', { kind: 'get', bucket: NOTES, key: record.ref.key, r: 'quorum' });
  assert.ok(read?.kind === 'read' && read.siblings.length === 1);
  assert.ok(!read.replies.some(({ member }) => member === 'ben'), 'a damaged record must not count as a reply');
  lab.until('the record is repaired', () => lab.difference() === undefined, 2_000);
  let isDeep = false;
  lab.onMessage = (_from, _to, { kind }) => {
    isDeep ||= kind === 'tree-leaves';
  };
  lab.ask('ada', { kind: 'repair' });
  assert.ok(!isDeep, 'the Merkle leaf must be repaired too');
});

test('AE-8 a damaged record that a peer reads is repaired too', () => {
  const lab = new Lab({ up: ['ada', 'ben', 'cleo'] });
  lab.fill(NOTES, 10);
  const { objects } = lab.member('ben').disk;
  const [id, record] = [...objects][5] ?? [];
  assert.ok(id !== undefined && record !== undefined);
  objects.set(id, { ...record, bytes: new Uint8Array([9, 9, 9]) });
  lab.ask('ada', { kind: 'get', bucket: NOTES, key: record.ref.key, r: 'all' });
  lab.until('the record is repaired', () => lab.difference() === undefined, 2_000);
});
