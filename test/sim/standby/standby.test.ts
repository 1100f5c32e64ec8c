/** Standbys restore the copies of members that stay away. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { KeyRef } from '../../../p2p/types.ts';
import { DAY_MS, FIVE, Office, ROUND_MS } from './office.ts';

const GIB = 1024 ** 3;
const WHOLE = [{ n: 3, wanted: 3, short: 0, fewest: 3 }];

/** Replaces one device a year, and removes none. */
function replaceAll(afterYear: (office: Office) => void = () => undefined): Office {
  const office = new Office();
  office.ask('ada', { kind: 'set-bucket', bucket: 'notes', settings: { historyDays: 3_650 } });
  office.run(2_000);
  for (const name of FIVE) {
    office.kill(name);
    office.hire(`${name}2`);
    office.pass(365);
    afterYear(office);
  }
  return office;
}

function withoutEve(): Office {
  const office = new Office();
  office.kill('eve');
  office.pass(8);
  return office;
}

/** A key of eve, its other owners, and its standby. */
function keyOfEve(office: Office): { ref: KeyRef; owners: readonly string[]; standby: string } {
  const ref = [...office.keys.values()].find((one) => office.primaries(one).includes('eve'))!;
  const owners = office.primaries(ref).filter((name) => name !== 'eve');
  return { ref, owners, standby: office.livingCopies(ref).find((name) => !owners.includes(name))! };
}

function overwrite(office: Office, { bucket, key }: KeyRef, by: string, text: string | undefined): void {
  const read = office.ask(by, { kind: 'get', bucket, key });
  assert.ok(read?.kind === 'read');
  const value = text === undefined ? undefined : new TextEncoder().encode(text);
  const put = {
    kind: 'put',
    bucket,
    key,
    value,
    contentType: 'text/plain',
    context: read.context,
    sloppy: false,
  } as const;
  assert.equal(office.ask(by, put)?.kind, 'written');
}

// @tier ci, portable
test('SB-3 SB-7 SB-8 keys and their history outlive all five devices', () => {
  const office = replaceAll((team) => {
    for (const ref of team.keys.values()) {
      const whole = team.livingCopies(ref).filter((name) => team.member(name).disk.versionsOf(ref.id).length > 0);
      assert.ok(whole.length >= 3, `${ref.key} is on ${whole.join()} of ${team.living.join()}`);
    }
    for (const name of team.living) assert.deepEqual(team.snapshot(name).classes, WHOLE, name);
  });
  office.kill('ada2');
  office.pass(8);
  for (const name of office.living) {
    for (const ref of office.keys.values())
      for (const sloppy of [true, false]) assert.equal(office.read(name, ref, { sloppy }), 'second');
    assert.partialDeepStrictEqual(office.ask(name, { kind: 'get', bucket: 'notes', key: 'k0' }), {
      isMaybeStale: true,
    });
    assert.equal(office.ask(name, { kind: 'get', bucket: 'notes', key: 'unknown' })?.kind, 'unreachable');
    const page = office.ask(name, { kind: 'list', bucket: 'notes', prefix: '', limit: 100 });
    assert.equal(page?.kind === 'listed' && page.entries.length, office.keys.size);
    const history = office.ask(name, { kind: 'history', bucket: 'notes', key: 'k0' });
    assert.equal(history?.kind === 'history' && new TextDecoder().decode(history.versions.at(-1)?.value), 'first');
  }
  const { waitsFor } = office.snapshot('eve2');
  assert.ok(waitsFor.length > 0 && waitsFor.every((name) => !office.living.includes(name)));
});

for (const batches of [FIVE.map((name) => [name]), [FIVE]])
  // @tier ci, portable
  test(`SB-6 no key is missing while the dead are removed ${batches.length > 1 ? 'singly' : 'together'}`, () => {
    const office = replaceAll();
    for (const batch of batches) {
      for (const member of batch) office.ask('ada2', { kind: 'remove-member', member });
      for (const name of office.living)
        for (const ref of office.keys.values()) assert.equal(office.read(name, ref), 'second');
    }
    const { roster } = office.core('ada2').team;
    office.until('all members are up', () => office.living.every((name) => roster.get(name)?.status === 'up'));
    office.until('each key has three copies', () => office.counts().join() === '3');
    assert.deepEqual(office.absent('ada2'), []);
  });

// @tier ci, portable
test('SB-6 a transfer whose sources were removed searches the online peers', () => {
  const office = new Office({ partitions: 64, buckets: { notes: 1 }, config: { exchangeIntervalMs: DAY_MS } });
  office.fill('notes', 200);
  // Only ada has what eve owns, and she hands nothing off.
  const refs = [...office.keys.values()].filter((ref) => office.primaries(ref).includes('eve'));
  const { replica } = office.member('ada').node!.local;
  const { core } = office.member('ada').node!;
  for (const ref of refs)
    replica.merge(
      ref,
      office.member('eve').disk.objects.get(ref.id)!.bytes,
      { readEpoch: core.fencing.epoch.readEpoch },
      () => undefined,
    );
  office.kill('eve');
  office.ask('ada', { kind: 'remove-member', member: 'eve' });
  assert.ok(refs.some((ref) => !office.primaries(ref).includes('ada')));
  office.until('the new owners have the keys', () => office.difference() === undefined);
});

test('SB-1 SB-5 copies are added after seven days, and dropped once when the owner returns', () => {
  const office = new Office();
  const view = office.core('ada').team.placementHash();
  const kinds = new Set<string>();
  office.kill('eve');
  office.onMessage = (_from, _to, { kind }) => kinds.add(kind);
  office.pass(6);
  assert.deepEqual([office.counts(), kinds.has('roll-call'), kinds.has('tree-roots')], [[2, 3], false, false]);
  office.pass(1);
  assert.deepEqual(
    [office.counts(), office.absent('ada'), office.member('ada').node?.membership.absences.long],
    [[3], ['eve'], []],
  );
  assert.deepEqual(office.core('ada').team.placementHash(), view);
  kinds.clear();
  office.member('eve').start();
  office.until('the surplus copies are gone', () => office.stray() === undefined);
  office.pass(0);
  assert.ok(!kinds.has('fetch-keys'));
  office.kill('eve');
  office.pass(7);
  assert.deepEqual(office.counts(), [3]);
});

// @tier ci, portable
test('SB-5 halves that are apart only add copies, and agree afterwards', () => {
  const office = new Office();
  const halves = [FIVE.slice(0, 2), FIVE.slice(2)] as const;
  const heal = office.network.block(halves[0].flatMap((a) => halves[1].map((b) => [a, b] as const)));
  office.run(35_000);
  office.pass(10);
  assert.deepEqual([office.absent('eve'), office.absent('ada')], halves);
  for (const ref of office.keys.values())
    for (const half of halves.filter((names) => names.some((name) => office.primaries(ref).includes(name))))
      assert.ok(half.every((name) => office.holders(ref).includes(name)));
  for (const by of ['ada', 'eve']) office.put('notes', 'apart', by, by);
  heal();
  office.until('only the owners have copies', () => (office.difference() ?? office.stray()) === undefined);
  assert.equal(office.read('ben', [...office.keys.values()].at(-1)!), 'ada,eve');
});

// @tier ci, portable
test('SB-1 an office that was closed for a month copies nothing on its first morning', () => {
  const office = new Office({ config: { dateFollowsBy: 24 } });
  // The calendar is saved every five minutes.
  office.run(300_000);
  office.kill(...FIVE);
  office.pass(30);
  for (const name of FIVE) {
    office.member(name).start();
    office.pass(0);
    assert.deepEqual([office.absent('ada'), office.stray()], [[], undefined]);
  }
});

for (const days of [365, -365])
  // @tier ci, portable
  test(`SB-1 a clock that is off by ${days} days hides no absence and invents none`, () => {
    const office = new Office();
    office.member('ben').jump(days * DAY_MS);
    office.pass(0);
    office.kill('eve');
    office.pass(1);
    for (const name of office.living) office.ask(name, { kind: 'roll-call' });
    assert.deepEqual(
      office.living.flatMap((name) => office.absent(name)),
      [],
    );
    office.pass(7);
    for (const name of office.living) assert.deepEqual(office.absent(name), ['eve'], name);
    assert.deepEqual(office.counts(), [3]);
  });

for (const fault of ['low', 'full'])
  // @tier ci, portable
  test(`SB-4 SB-8 a standby with a ${fault} disk counts only once it has pulled`, () => {
    const office = new Office();
    const ben = office.member('ben');
    const keys = ben.disk.objects.size;
    if (fault === 'low') ben.feed({ kind: 'free-space', bytes: 2 * GIB - 1 });
    else ben.disk.isFull = true;
    office.kill('eve');
    office.pass(8);
    assert.equal(ben.disk.objects.size, keys);
    assert.equal(office.snapshot('ben').paused, fault === 'low' ? 'low-disk' : undefined);
    for (const name of office.living) assert.equal(office.snapshot(name).classes[0]?.fewest, 2);
    ben.feed({ kind: 'free-space', bytes: 3 * GIB });
    ben.disk.isFull = false;
    office.until('the standbys count as copies', () => office.snapshot('ada').classes[0]?.short === 0);
    assert.deepEqual(office.counts(), [3]);
  });

// @tier ci, portable
test('SB-8 a standby that never reached a whole copy does not count', () => {
  const office = new Office({ buckets: { notes: 1 } });
  office.kill('eve');
  office.fill('notes', 20);
  office.pass(8);
  for (const name of office.living)
    assert.partialDeepStrictEqual(office.snapshot(name).classes[0], { n: 1, fewest: 0 });
});

// @tier ci, portable
test('SB-8 the last owner of a partition stays so while its successors are empty', () => {
  const office = new Office({ buckets: { notes: 2 } });
  const { standby } = office.member('ada').node!.handoff;
  const dead = [...office.keys.values()].map((ref) => office.primaries(ref)).find((owners) => !owners.includes('ada'))!;
  const shared = standby.lastOwned(dead);
  assert.deepEqual([shared > 0, standby.lastOwned(dead.slice(1))], [true, 0]);
  office.kill(...dead);
  office.pass(8);
  office.ask('ada', { kind: 'remove-member', member: dead[0]! });
  assert.ok(standby.lastOwned(dead.slice(1)) >= shared);
  office.pass(0);
  assert.equal(standby.lastOwned(dead.slice(1)), shared);
});

test('SB-8 the last source of a transfer is a last owner before it is long absent', () => {
  const office = new Office();
  const { standby } = office.member('ada').node!.handoff;
  const dead = [...office.keys.values()].map((ref) => office.primaries(ref)).find((owners) => !owners.includes('ada'))!;
  const shared = standby.lastOwned(dead);
  office.kill(...dead);
  for (const member of dead.slice(0, 2)) office.ask('ada', { kind: 'remove-member', member });
  office.pass(0);
  assert.ok(shared > 0 && standby.lastOwned(dead.slice(2)) >= shared);
});

// @tier ci, portable
test('SB-8 a paused standby stops counting once it misses a write', () => {
  const office = withoutEve();
  const { ref, owners, standby } = keyOfEve(office);
  const shortWith = (bytes: number): number | undefined => {
    office.member(standby).feed({ kind: 'free-space', bytes });
    office.pass(0);
    return office.snapshot(owners[0]!).classes[0]?.short;
  };
  assert.equal(shortWith(2 * GIB - 1), 0);
  overwrite(office, ref, owners[0]!, 'third');
  assert.deepEqual([shortWith(2 * GIB - 1), shortWith(3 * GIB)], [1, 0]);
});

test('SB-8 the count survives a restart while all peers are offline', () => {
  const office = withoutEve();
  office.kill(...FIVE);
  office.member('ada').start();
  office.pass(8);
  assert.deepEqual([office.absent('ada'), office.snapshot('ada').classes], [['eve'], WHOLE]);
});

// @tier ci, portable
test('SB-3 idle standbys scan nothing, even beside peers that have less', () => {
  const office = new Office({ up: [...FIVE, 'fay', 'gus', 'hal'] });
  for (const name of FIVE.slice(1)) {
    office.kill(name);
    office.pass(8);
  }
  const rows = office.rowsRead('leaf-entries', 'list', 'version-dots');
  office.onMessage = (_from, _to, { kind }) => assert.notEqual(kind, 'tree-leaves');
  office.run(3 * ROUND_MS);
  assert.equal(office.rowsRead('leaf-entries', 'list', 'version-dots'), rows);
});

test('SB-7 a lagging standby does not answer r=one ahead of a live owner', () => {
  const office = withoutEve();
  const { ref, owners, standby } = keyOfEve(office);
  overwrite(office, ref, owners[0]!, 'third');
  assert.equal(office.member(standby).disk.versionsOf(ref.id).length, 1);
  assert.equal(office.read(standby, ref, { r: 'one' }), 'third');
});

// @tier ci, portable
test('SB-3 a standby copies deletions, and repairs a damaged owner', () => {
  const office = withoutEve();
  const {
    ref,
    owners: [first = '', second = ''],
    standby,
  } = keyOfEve(office);
  const bytesAt = (name: string): Uint8Array | undefined => office.member(name).disk.objects.get(ref.id)?.bytes;
  overwrite(office, ref, first, undefined);
  office.pass(0);
  assert.deepEqual(bytesAt(standby), bytesAt(first));
  office.kill(second);
  office.member(first).disk.flip(ref.id);
  office.read(first, ref);
  office.until('the record is repaired', () => office.member(first).disk.damaged.size === 0);
});

// @tier ci, portable
test('SB-3 a standby fetches the history of the keys that it stored as a fallback', () => {
  const office = new Office({ sloppy: true });
  office.kill('eve');
  office.fill('notes', office.keys.size);
  office.pass(8);
  for (const ref of office.keys.values())
    assert.equal(office.living.filter((name) => office.member(name).disk.versionsOf(ref.id).length > 0).length, 3);
});
