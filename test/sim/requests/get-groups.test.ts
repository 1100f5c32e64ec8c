/** Groups of gets, and their cache. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { clockHash, decodeObject } from '../../../p2p/causality/object-codec.ts';
import type { KeyCommand, Outcome } from '../../../p2p/kernel/commands.ts';
import { CACHE_BYTES_MAX, CopyCache, LIFETIME_MS } from '../../../p2p/reads/copy-cache.ts';
import { keyRef } from '../../../p2p/ring/position.ts';
import type { Message } from '../../../p2p/wire/message.ts';
import { runSeed } from '../sweep.ts';
import type { LabOptions } from '../world/lab.ts';
import { Lab, PARTITIONS } from '../world/lab.ts';

const NOTES = 'notes';
const KEYS = ['k0', 'k1', 'k2'];
const PEERS = ['ben', 'cleo'];

type Get = Extract<KeyCommand, { readonly kind: 'get' }>;

interface Result {
  readonly outcome: Outcome | undefined;
  readonly tookMs: number;
}

const refOf = (key: string) => keyRef(NOTES, key, PARTITIONS);
const idOf = (key: string): string => refOf(key).id;
const gets = (options: Partial<Get> = {}, keys = KEYS): readonly Get[] =>
  keys.map((key) => ({ kind: 'get', bucket: NOTES, key, ...options }));

function inOneTurn(lab: Lab, commands: readonly KeyCommand[]): readonly Result[] {
  const results: Result[] = [];
  const { nowMs } = lab.queue;
  lab
    .member('ada')
    .executeAll(
      commands.map((command, index) => ({
        command,
        answer: (outcome) => void (results[index] = { outcome, tookMs: lab.queue.nowMs - nowMs }),
      })),
    );
  lab.until('all requests are answered', () => Object.keys(results).length === commands.length);
  return results;
}

function valueOf({ outcome }: Result): string {
  if (outcome?.kind !== 'read') return String(outcome?.kind);
  return outcome.siblings
    .map(({ value }) => new TextDecoder().decode(value))
    .sort()
    .join();
}

/** A team in which ada has asked her peers whether they accept groups. Anti-entropy is off. */
function team(options: Partial<LabOptions> = {}): { readonly lab: Lab; readonly sent: string[] } {
  const lab = new Lab({ up: ['ada', ...PEERS], config: { exchangeIntervalMs: 3_600_000 }, ...options });
  for (const key of KEYS) lab.put(NOTES, key, key, 'ada', { w: 'all' });
  inOneTurn(lab, gets());
  lab.run(500);
  const sent: string[] = [];
  lab.onMessage = (from, to, { kind }) => {
    if (from === 'ada' && kind.startsWith('read')) sent.push(`${kind} ${to}`);
  };
  return { lab, sent };
}

test('SC-178 gets of one turn share a request, and report the peer that replied', () => {
  const { lab, sent } = team();
  const results = inOneTurn(lab, gets());
  assert.deepEqual(results.map(valueOf), KEYS);
  for (const { outcome } of results) {
    assert.ok(outcome?.kind === 'read');
    const [own, peer] = outcome.replies;
    assert.deepEqual([own?.member, outcome.acks, outcome.needed, outcome.isMaybeStale], ['ada', 2, 2, false]);
    assert.deepEqual(sent, [`read-group ${peer?.member}`]);
  }
});

test('SC-178 each get of a turn keeps its quorum', () => {
  const { lab, sent } = team();
  const results = inOneTurn(lab, [...gets({ r: 'one' }), ...gets({ r: 'all' })]);
  assert.deepEqual(
    results.map(({ outcome }) => outcome?.kind === 'read' && outcome.acks),
    [1, 1, 1, 3, 3, 3],
  );
  assert.deepEqual(sent.toSorted(), ['read-group ben', 'read-group cleo']);
});

for (const behind of ['ada', ...PEERS])
  test(`SC-179 groups return the latest write, and repair ${behind}'s outdated copy`, () => {
    const { lab } = team();
    const { objects } = lab.member(behind).disk;
    const old = objects.get(idOf('k1'));
    assert.ok(old !== undefined);
    lab.put(NOTES, 'k1', 'new', 'ada', { w: 'all' });
    const latest = objects.get(idOf('k1'))?.bytes;
    objects.set(idOf('k1'), old);
    // With r = 1, only every eighth group asks the peers, and their replies come after the answer.
    if (behind !== 'ada') for (let turn = 0; turn < 8; turn += 1) inOneTurn(lab, gets({ r: 'one' }));
    else assert.deepEqual(inOneTurn(lab, gets()).map(valueOf), ['k0', 'k1,new', 'k2']);
    lab.run(500);
    assert.deepEqual(objects.get(idOf('k1'))?.bytes, latest);
  });

test('SC-179 a group asks the third owner when the second is silent', () => {
  const { lab, sent } = team();
  lab.member('ben').freeze();
  const results = [...inOneTurn(lab, gets()), ...inOneTurn(lab, gets())];
  assert.ok(sent.includes('read-group ben'));
  for (const { outcome, tookMs } of results) {
    assert.deepEqual(outcome?.kind === 'read' && outcome.replies.map(({ member }) => member), ['ada', 'cleo']);
    assert.ok(tookMs < 100, `the read took ${tookMs} ms`);
  }
});

// @tier ci
test('SC-179 a get that needs four of five owners asks the fifth when the fourth disconnects', () => {
  const { lab } = team({ up: ['ada', ...PEERS, 'dan', 'eve'] });
  lab.ask('ada', { kind: 'set-bucket', bucket: 'wide', settings: { n: 'all', r: 'quorum', w: 2 } });
  lab.run(5_000);
  lab.put('wide', 'k0', 'k0', 'ada', { w: 'all' });
  const commands = gets({ bucket: 'wide' }, ['k0']);
  inOneTurn(lab, commands);
  lab.run(500);
  let queried = 0;
  lab.onMessage = (_, member, { kind }) => {
    if (kind !== 'read-group') return;
    queried += 1;
    if (queried > 1) return;
    lab.member(member).freeze();
    lab.queue.after(20, () => lab.member('ada').feed({ kind: 'peer', event: { kind: 'disconnected', member } }));
  };
  const outcome = inOneTurn(lab, commands)[0]?.outcome;
  assert.equal(queried, 3);
  assert.ok(outcome?.kind === 'read');
  assert.deepEqual([outcome.acks, outcome.isMaybeStale], [4, false]);
});

test('SC-179 each get of a group is refused at its own timeout', () => {
  const { lab } = team();
  for (const peer of PEERS) lab.member(peer).freeze();
  const timeouts = [20, 200, 700];
  const results = inOneTurn(
    lab,
    timeouts.flatMap((timeoutMs) => gets({ r: 2, timeoutMs }, ['k0'])),
  );
  assert.deepEqual(
    results.map((result) => [valueOf(result), Math.floor(result.tookMs)]),
    timeouts.map((timeoutMs) => ['unreachable', timeoutMs]),
  );
});

test('SC-179 hashes that were read before a tombstone collection do not count', () => {
  const { lab } = team();
  lab.core('ada').fencing.epoch.isBefore = () => true;
  assert.deepEqual(new Set(inOneTurn(lab, gets({ r: 2 })).map(valueOf)), new Set(['unreachable']));
});

test('SC-180 a key that waits for a write does not delay its group', () => {
  const { lab } = team();
  const { disk } = lab.member('ben');
  const commit = disk.commit.bind(disk);
  disk.commit = (batch, answer) => void lab.queue.after(1_000, () => commit(batch, answer));
  lab.put(NOTES, 'late', 'late');
  const results = inOneTurn(lab, gets({ r: 'all' }, ['late', 'k0']));
  assert.deepEqual(
    results.map((result) => [valueOf(result), result.tookMs < 100]),
    [
      ['late', false],
      ['k0', true],
    ],
  );
});

test('SC-180 a put does not overtake an earlier get of its key', () => {
  const { lab } = team({ up: ['ada'] });
  const put = { kind: 'put', bucket: NOTES, key: 'new', value: Uint8Array.of(65), contentType: 'text/plain' } as const;
  assert.deepEqual(inOneTurn(lab, [...gets({}, ['k0', 'new']), put]).map(valueOf), ['k0', '', 'written']);
});

/** Delays the results of ada's reads, which have the state of the disk at their start. */
function delayReads(lab: Lab, delayMs: number): () => void {
  const { disk } = lab.member('ada');
  const read = disk.read.bind(disk);
  disk.read = (ref, answer) => read(ref, (bytes) => void lab.queue.after(delayMs, () => answer(bytes)));
  return () => void (disk.read = read);
}

test('SC-179 a get fetches the object as soon as a slow disk reports no copy', () => {
  const { lab } = team();
  lab.member('ada').disk.objects.delete(idOf('k0'));
  delayReads(lab, 100);
  const results = inOneTurn(lab, gets({ r: 'all' }, ['k0']));
  assert.deepEqual(
    results.map((result) => [valueOf(result), result.tookMs < 150]),
    [['k0', true]],
  );
});

test('SC-190 a reply has the small objects that differ, and large ones are fetched once', () => {
  const { lab, sent } = team({ up: ['ada', 'ben'] });
  const large = 'x'.repeat(100_000);
  const { objects } = lab.member('ada').disk;
  for (const [key, text] of Object.entries({ k1: 'new', k2: large })) {
    const old = objects.get(idOf(key))!;
    lab.put(NOTES, key, text, 'ada', { w: 'all' });
    objects.set(idOf(key), old);
  }
  const hasObjects: boolean[] = [];
  lab.onFrame = (_, __, one) => {
    if (one.kind === 'read-group-reply') hasObjects.push(...one.copies.map(({ object }) => object !== undefined));
  };
  assert.deepEqual(inOneTurn(lab, gets({ r: 'all' })).map(valueOf), ['k0', 'k1,new', `k2,${large}`]);
  assert.deepEqual(hasObjects, [false, true, false]);
  assert.deepEqual(sent, ['read-group ben', 'read ben']);
});

test('SC-190 a member reads keys that it does not own in one round trip', () => {
  const { lab, sent } = team({ up: ['ada', ...PEERS, 'dan', 'eve', 'fay'] });
  const keys = Array.from({ length: 12 }, (_, at) => `far${at}`).filter(
    (key) => !lab.primaries(refOf(key)).includes('ada'),
  );
  for (const key of keys) lab.put(NOTES, key, key, 'ada', { w: 'all' });
  inOneTurn(lab, gets({}, keys));
  sent.length = 0;
  assert.deepEqual(inOneTurn(lab, gets({}, keys)).map(valueOf), keys);
  assert.deepEqual(new Set(sent.map((one) => one.split(' ')[0])), new Set(['read-group']));
});

test('SC-191 cached gets read no disk, and see each write, drop and loss', () => {
  const { lab } = team({ up: ['ada'] });
  const ada = lab.member('ada');
  assert.deepEqual(
    inOneTurn(lab, gets()).map(({ tookMs }) => tookMs),
    [0, 0, 0],
  );
  lab.put(NOTES, 'k0', 'new');
  const hash = clockHash(refOf('k1'), decodeObject(ada.disk.objects.get(idOf('k1'))!.bytes));
  ada.node?.local.replica.drop(refOf('k1'), { hash, isKept: () => false, alsoDamaged: false }, () => undefined);
  lab.until('k1 is dropped', () => !ada.disk.objects.has(idOf('k1')));
  assert.deepEqual(inOneTurn(lab, gets()).map(valueOf), ['k0,new', '', 'k2']);
  ada.disk.objects.delete(idOf('k2'));
  ada.feed({ kind: 'rows-lost' });
  assert.deepEqual(inOneTurn(lab, gets()).map(valueOf), ['k0,new', '', '']);
});

test('SC-191 a read that a write overtakes is not cached', () => {
  const { lab } = team({ up: ['ada'] });
  lab.put(NOTES, 'raced', 'a');
  const undo = delayReads(lab, 100);
  lab.member('ada').execute({ kind: 'get', bucket: NOTES, key: 'raced' }, () => undefined);
  undo();
  lab.put(NOTES, 'raced', 'b');
  lab.run(200);
  assert.deepEqual(inOneTurn(lab, gets({}, ['raced'])).map(valueOf), ['a,b']);
});

test('SC-191 gets see a refused write that the store recovers from its log', () => {
  const { lab } = team({ up: ['ada'] });
  const { objects } = lab.member('ada').disk;
  const old = objects.get(idOf('k0'))!;
  lab.put(NOTES, 'k0', 'new');
  const logged = objects.get(idOf('k0'))!;
  objects.set(idOf('k0'), old);
  lab.core('ada').kernel.readOnly = 'the disk refuses writes';
  assert.deepEqual(inOneTurn(lab, gets({}, ['k0'])).map(valueOf), ['k0']);
  objects.set(idOf('k0'), logged);
  lab.put(NOTES, 'other', 'a');
  assert.deepEqual(inOneTurn(lab, gets({}, ['k0'])).map(valueOf), ['k0,new']);
});

test('SC-191 the cache of a member with a full disk hides no write that the others have acknowledged', () => {
  for (const full of ['ada', PEERS[0]!]) {
    const { lab } = team();
    lab.member(full).disk.isFull = true;
    assert.equal(lab.put(NOTES, 'k0', 'new', PEERS[1], { w: 2 })?.kind, 'written');
    for (let turn = 0; turn < 4; turn += 1)
      assert.deepEqual(inOneTurn(lab, gets({ r: 2, sloppy: false }, ['k0', 'k1'])).map(valueOf), ['k0,new', 'k1']);
  }
});

test('SC-191 a cached key follows a change to last-writer-wins', () => {
  const { lab } = team({ up: ['ada'] });
  lab.put(NOTES, 'k0', 'new');
  assert.deepEqual(inOneTurn(lab, gets({}, ['k0'])).map(valueOf), ['k0,new']);
  lab.ask('ada', { kind: 'set-bucket', bucket: NOTES, settings: { resolution: 'lww' } });
  assert.deepEqual(inOneTurn(lab, gets({}, ['k0'])).map(valueOf), ['new']);
});

test('SC-192 checks find damage to a cached record at once, and gets within a minute', () => {
  const { lab } = team({ up: ['ada'] });
  const { damaged } = lab.member('ada').disk;
  damaged.add(idOf('k0'));
  lab.ask('ada', { kind: 'placement', bucket: NOTES, key: 'k0' });
  assert.deepEqual(inOneTurn(lab, gets()).map(valueOf), ['unreachable', 'k1', 'k2']);
  damaged.add(idOf('k1'));
  lab.run(LIFETIME_MS);
  assert.deepEqual(inOneTurn(lab, gets()).map(valueOf), ['unreachable', 'unreachable', 'k2']);
});

test('SC-192 the cache stays within its bound', () => {
  const { lab } = team({ up: ['ada'] });
  lab.put(NOTES, 'large', 'x'.repeat(50_000));
  const { bytes } = lab.member('ada').disk.objects.get(idOf('large'))!;
  const stored = { bytes, object: decodeObject(bytes) };
  const refs = Array.from({ length: 1_000 }, (_, at) => refOf(`${at}`));
  let hits = 2 * refs.length;
  const cache = new CopyCache(lab.core('ada').kernel, lab.core('ada').team, {
    replica: { isWriting: () => false },
    replicaServer: {
      readNow: (_, done) => {
        hits -= 1;
        done(stored);
      },
    },
  });
  for (const ref of [...refs, ...refs]) cache.read(ref, () => undefined);
  const share = (hits * bytes.length) / CACHE_BYTES_MAX;
  assert.ok(share > 0.8 && share <= 1, `the values take ${share} of the bound`);
});

// @tier ci
test('SC-178 seeded runs reach groups, with stored and missing keys', () => {
  const seen = new Set<boolean>();
  const message = (one: Message): Message => {
    if (one.kind === 'read-group-reply') for (const { hash } of one.copies) seen.add(hash === undefined);
    return one;
  };
  for (let seed = 1; seed <= 10 && seen.size < 2; seed += 1) runSeed(seed, {}, { message });
  assert.equal(seen.size, 2);
});
