/** SC-167 to SC-177, SC-195 to SC-197: the cost of a batch, and the independence of its keys. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { KeyCommand, Outcome } from '../../../p2p/kernel/commands.ts';
import { keyRef } from '../../../p2p/ring/position.ts';
import type { Message } from '../../../p2p/wire/message.ts';
import { isBatchable } from '../../../p2p/wire/message.ts';
import type { LabOptions } from '../world/lab.ts';
import { Lab, PARTITIONS } from '../world/lab.ts';

const NOTES = 'notes';
const TEAM = ['ada', 'ben', 'cleo'];
const KEYS = 64;

type Put = Extract<KeyCommand, { readonly kind: 'put' }>;

const keysOf = (prefix: string, length = KEYS): readonly string[] =>
  Array.from({ length }, (_, index) => `${prefix}${index}`);
const idOf = (key: string): string => keyRef(NOTES, key, PARTITIONS).id;
const get = (key: string) => ({ kind: 'get', bucket: NOTES, key }) as const;
const put = (key: string): Put => ({
  kind: 'put',
  bucket: NOTES,
  key,
  value: new TextEncoder().encode(key),
  contentType: 'text/plain',
});
const kindsOf = (outcomes: readonly Outcome[]): readonly string[] => outcomes.map(({ kind }) => kind);
const times = <T>(count: number, value: T): readonly T[] => Array.from({ length: count }, () => value);

function batch(lab: Lab, commands: readonly KeyCommand[]): readonly Outcome[] {
  const outcome = lab.ask('ada', { kind: 'batch', commands });
  assert.ok(outcome?.kind === 'batch', JSON.stringify(outcome));
  return outcome.outcomes;
}

function valuesOf(outcome: Outcome | undefined): string {
  if (outcome?.kind !== 'read') return String(outcome?.kind);
  return outcome.siblings.map(({ value }) => new TextDecoder().decode(value)).join();
}

/** A team in which ada has leased her dots. Anti-entropy is off. */
function team({ config, ...options }: Partial<LabOptions> = {}): Lab {
  const lab = new Lab({ up: TEAM, config: { exchangeIntervalMs: 3_600_000, ...config }, ...options });
  batch(lab, keysOf('first', 2).map(put));
  lab.run(1_000);
  return lab;
}

/** Records, for each receiver, how many messages of this kind each frame held. */
function watchFrames(lab: Lab, kind: Message['kind']): Readonly<Record<string, number[]>> {
  const frames: Record<string, number[]> = {};
  lab.onFrame = (_from, to, frame) => {
    const { length } = (frame.kind === 'batch' ? frame.messages : [frame]).filter((one) => one.kind === kind);
    if (length > 0) (frames[to] ??= []).push(length);
  };
  return frames;
}

/** Records, for each member, how many objects each commit held. */
function watchCommits(lab: Lab): Readonly<Record<string, number[]>> {
  const commits: Record<string, number[]> = {};
  for (const { name, disk } of lab.members.values()) {
    const commit = disk.commit.bind(disk);
    disk.commit = (mutations, answer) => {
      const { length } = mutations.filter(({ kind }) => kind === 'object');
      if (length > 0) (commits[name] ??= []).push(length);
      commit(mutations, answer);
    };
  }
  return commits;
}

/** Sends batches of new keys, each after the one before has had time to finish, until one is refused. */
function keysUntilRefused(lab: Lab, batchesMax: number): number {
  for (let index = 0; index < batchesMax; index += 1) {
    let outcome: Outcome | undefined;
    lab.member('ada').execute({ kind: 'batch', commands: keysOf(`b${index}-`).map(put) }, (given) => {
      outcome = given;
    });
    if (outcome?.kind === 'overloaded') return index * KEYS;
    lab.run(50);
  }
  return Infinity;
}

test('SC-167 64 puts in one batch cost each replica one message and one commit', () => {
  const lab = team();
  const [frames, commits] = [watchFrames(lab, 'replicate-group'), watchCommits(lab)];
  assert.deepEqual(kindsOf(batch(lab, keysOf('k').map(put))), times(KEYS, 'written'));
  lab.run(1_000);
  assert.deepEqual(frames, { ben: [1], cleo: [1] });
  assert.deepEqual(commits, { ada: [KEYS], ben: [KEYS], cleo: [KEYS] });
});

test('SC-167 each replica acknowledges 64 puts in one message', () => {
  const lab = team();
  const frames = watchFrames(lab, 'replicate-reply');
  batch(lab, keysOf('k').map(put));
  lab.run(1_000);
  assert.deepEqual(frames, { ada: [1, 1] });
});

test('SC-168 64 gets in one batch cost a replica at most one message, and each has its own value', () => {
  const lab = team();
  batch(lab, keysOf('k').map(put));
  lab.run(1_000);
  const frames = watchFrames(lab, 'read-group');
  const outcomes = batch(
    lab,
    keysOf('k').map((key) => ({ ...get(key), r: 'all' })),
  );
  assert.deepEqual(outcomes.map(valuesOf), keysOf('k'));
  assert.deepEqual(frames, { ben: [1], cleo: [1] });
});

test('SC-169 single requests of one turn share their messages and commits', () => {
  const lab = team();
  const [frames, commits] = [watchFrames(lab, 'replicate-group'), watchCommits(lab)];
  const kinds: unknown[] = [];
  lab
    .member('ada')
    .executeAll(keysOf('k').map((key) => ({ command: put(key), answer: (outcome) => void kinds.push(outcome?.kind) })));
  lab.run(1_000);
  assert.deepEqual(kinds, times(KEYS, 'written'));
  assert.deepEqual(frames, { ben: [1], cleo: [1] });
  assert.deepEqual(commits, { ada: [KEYS], ben: [KEYS], cleo: [KEYS] });
});

test('SC-171 a bad context, a large value or an impossible quorum fails only its key', () => {
  const lab = team({ config: { valueBytesMax: 100 } });
  const outcomes = batch(lab, [
    put('a'),
    { ...put('b'), context: 'no context' },
    { ...put('c'), value: new Uint8Array(101) },
    { ...put('d'), w: 4 },
    put('e'),
  ]);
  assert.deepEqual(kindsOf(outcomes), ['written', 'bad-request', 'too-large', 'bad-request', 'written']);
  assert.deepEqual(batch(lab, ['a', 'b', 'c', 'd', 'e'].map(get)).map(valuesOf), ['a', '', '', '', 'e']);
});

test('SC-171 a key whose only owner is away fails alone', () => {
  const lab = team({ buckets: { notes: 1 } });
  lab.isolate('cleo');
  const isAway = (key: string): boolean => lab.primaries(keyRef(NOTES, key, PARTITIONS)).includes('cleo');
  const outcomes = batch(
    lab,
    keysOf('k').map((key) => ({ ...put(key), sloppy: false })),
  );
  assert.deepEqual(
    kindsOf(outcomes),
    keysOf('k').map((key) => (isAway(key) ? 'unreachable' : 'written')),
  );
  assert.deepEqual(new Set(kindsOf(outcomes)), new Set(['unreachable', 'written']));
});

test('SC-172 a record that is damaged on every disk fails only its key', () => {
  const lab = team();
  batch(lab, ['a', 'b', 'c'].map(put));
  lab.run(1_000);
  for (const { disk } of lab.members.values()) disk.flip(idOf('b'));
  assert.deepEqual(batch(lab, ['a', 'b', 'c'].map(get)).map(valuesOf), ['a', 'unreachable', 'c']);
});

test('SC-172 a damaged record on one replica does not affect the other writes of its message', () => {
  const lab = team();
  batch(lab, ['a', 'b', 'c'].map(put));
  lab.run(1_000);
  lab.member('ben').disk.flip(idOf('b'));
  const outcomes = batch(
    lab,
    ['a', 'b', 'c'].map((key) => ({ ...put(key), w: 'all', sloppy: false })),
  );
  assert.deepEqual([outcomes[0]?.kind, outcomes[2]?.kind], ['written', 'written']);
});

test('SC-172 an undecodable object in a message fails only its key', () => {
  const spoilCopy = <Copy extends { readonly key: string }>(copy: Copy): Copy =>
    copy.key === 'b' ? { ...copy, object: Uint8Array.of(255) } : copy;
  const spoil = (message: Message): Message => {
    if (message.kind === 'replicate-group') return { ...message, copies: message.copies.map(spoilCopy) };
    return message.kind === 'replicate' ? spoilCopy(message) : message;
  };
  const lab = team({ tampers: { ben: { message: spoil } } });
  const outcomes = batch(
    lab,
    ['a', 'b', 'c'].map((key) => ({ ...put(key), w: 'all', sloppy: false })),
  );
  assert.deepEqual(kindsOf(outcomes), ['written', 'unreachable', 'written']);
});

test('SC-173 two puts of one key in a batch are siblings, unless they have one write id', () => {
  const lab = team();
  const again = { ...put('b'), writeId: 'once' };
  assert.deepEqual(kindsOf(batch(lab, [put('a'), again, put('a'), again])), times(4, 'written'));
  assert.deepEqual(kindsOf(batch(lab, [again])), ['written']);
  assert.deepEqual(batch(lab, ['a', 'b'].map(get)).map(valuesOf), ['a,a', 'b']);
});

test('SC-174 a stalled disk holds a bounded number of keys, and takes batches again afterwards', () => {
  const lab = team({ config: { batchKeysMax: 4 * KEYS } });
  const { disk } = lab.member('ada');
  const commit = disk.commit.bind(disk);
  const stalled: Parameters<typeof commit>[] = [];
  disk.commit = (...given) => void stalled.push(given);
  assert.equal(keysUntilRefused(lab, 20), 4 * KEYS);
  assert.equal(lab.member('ada').node?.load().lockedKeys, 4 * KEYS);
  assert.equal(valuesOf(lab.ask('ada', get('first0'))), 'first0', 'single requests are still admitted');
  disk.commit = commit;
  for (const given of stalled) commit(...given);
  lab.until('no request is in flight', () => lab.member('ada').node?.load().clientRequests === 0);
  assert.deepEqual(kindsOf(batch(lab, keysOf('k').map(put))), times(KEYS, 'written'));
});

test('SC-174 a replica with a stalled disk holds a bounded number of keys', () => {
  const peerRequestsMax = 3;
  const lab = team({ config: { peerRequestsMax } });
  lab.member('cleo').disk.commit = () => undefined;
  for (let index = 0; index < 10; index += 1)
    assert.deepEqual(kindsOf(batch(lab, keysOf(`b${index}-`).map(put))), times(KEYS, 'written'));
  lab.run(100);
  assert.equal(lab.member('cleo').node?.load().lockedKeys, peerRequestsMax * KEYS);
});

test('SC-175 silent peers hold a bounded number of keys', () => {
  const batchKeysAtOnce = 16;
  const lab = team({ config: { batchKeysAtOnce, batchKeysMax: 4 * KEYS } });
  for (const peer of ['ben', 'cleo']) lab.network.mute(peer, 'ada');
  const sent = new Set<string>();
  lab.onMessage = (_from, _to, message) => {
    if (isBatchable(message) && 'key' in message) sent.add(message.key);
    if (message.kind === 'replicate-group') for (const { key } of message.copies) sent.add(key);
  };
  assert.equal(keysUntilRefused(lab, 20), 4 * KEYS);
  assert.equal(sent.size, batchKeysAtOnce);
  lab.until('every key has failed', () => lab.member('ada').node?.load().clientRequests === 0, 120_000);
});

// @tier ci, portable
test('SC-176 a large batch delays neither single requests nor a small batch', () => {
  const lab = team({ config: { batchKeysAtOnce: 16 } });
  let written = 0;
  lab.member('ada').disk.onObject = () => void (written += 1);
  lab.member('ada').execute({ kind: 'batch', commands: keysOf('large', 1_000).map(put) }, () => undefined);
  assert.equal(lab.ask('ada', put('single'))?.kind, 'written');
  assert.ok(written < 50, `${written} keys came before a single put`);
  assert.deepEqual(kindsOf(batch(lab, ['a', 'b'].map(put))), ['written', 'written']);
  assert.ok(written < 150, `${written} keys came before a small batch`);
  lab.until('the large batch is written', () => written === 1_003);
});

test('HH-3 SC-177 hinted handoff sends a page of hints in one message, which is one commit', () => {
  const page = 32;
  const lab = team();
  const reconnect = lab.isolate('cleo');
  lab.run(40_000);
  batch(lab, keysOf('k', 3 * page).map(put));
  lab.until('ada has the hints', () => lab.member('ada').disk.hints.get('cleo')?.size === 3 * page);
  const [frames, commits] = [watchFrames(lab, 'replicate'), watchCommits(lab)];
  reconnect();
  lab.until('the hints are delivered', () => lab.member('ada').disk.hints.get('cleo')?.size === 0);
  assert.deepEqual(frames['cleo'], times(3, page));
  assert.deepEqual(commits['cleo'], times(3, page));
});

test('AC-26 at most 16 reads of a batch wait for whole objects from one owner', () => {
  const lab = team();
  lab.ask('ada', { kind: 'set-bucket', bucket: NOTES, settings: { n: 1, r: 1, w: 1 } });
  lab.run(10_000);
  const keys = keysOf('far', 150);
  batch(lab, keys.map(put));
  const waiting = new Map<string, number>();
  let most = 0;
  lab.onMessage = (from, to, message) => {
    const { kind } = message;
    if (kind === 'read-group') waiting.set(to, (waiting.get(to) ?? 0) + message.keys.length);
    if (kind === 'read-group-reply') waiting.set(from, (waiting.get(from) ?? 0) - message.copies.length);
    if (kind === 'read') waiting.set(to, (waiting.get(to) ?? 0) + 1);
    if (kind === 'read-reply') waiting.set(from, (waiting.get(from) ?? 0) - 1);
    most = Math.max(most, ...waiting.values());
  };
  assert.deepEqual(batch(lab, keys.map(get)).map(valuesOf), keys);
  assert.ok(most > 1 && most <= 16, `${most} reads waited`);
});

test('SC-195 the writes to one key share a commit, and each replaced value is kept', () => {
  const lab = team();
  lab.ask('ada', { kind: 'set-bucket', bucket: NOTES, settings: { resolution: 'lww' } });
  lab.run(10_000);
  const commits = watchCommits(lab);
  batch(
    lab,
    keysOf('v', 8).map((value) => ({ ...put(value), key: 'hot' })),
  );
  lab.run(1_000);
  assert.deepEqual(commits, { ada: [8], ben: [8], cleo: [8] });
  assert.equal(valuesOf(lab.ask('ben', get('hot'))), 'v7');
  for (const { disk } of lab.members.values()) assert.equal(disk.versionsOf(idOf('hot')).length, 7);
});

test('SC-196 a repeated write fails with the commit of its first attempt', () => {
  const lab = team({ up: ['ada'] });
  lab.member('ada').disk.isFull = true;
  assert.deepEqual(kindsOf(batch(lab, times(4, { ...put('a'), writeId: 'once' }))), times(4, 'read-only'));
});

test('SC-195 a round is bounded in writes and in bytes', () => {
  const lab = team({ up: ['ada'], config: { roundWritesMax: 3 } });
  const commits = watchCommits(lab);
  batch(lab, times(7, put('small')));
  batch(lab, times(2, { ...put('large'), value: new Uint8Array(300_000) }));
  assert.deepEqual(commits, { ada: [3, 3, 1, 1, 1] });
});

test('SC-197 in a team of five, each put of a group reports its own owners in order', () => {
  const lab = team({ up: [...TEAM, 'dan', 'eve'] });
  batch(lab, keysOf('earlier').map(put));
  lab.run(1_000);
  const frames = watchFrames(lab, 'replicate-group');
  const outcomes = batch(
    lab,
    keysOf('k').map((key) => ({ ...put(key), w: 'all' })),
  );
  assert.deepEqual(
    outcomes.map((one) => one.kind === 'written' && one.copies.map(({ member }) => member)),
    keysOf('k').map((key) => lab.primaries(keyRef(NOTES, key, PARTITIONS))),
  );
  assert.equal(Object.keys(frames).length, 4);
});

test('SC-197 a silent owner gets a hint for each put of a group, and no put is written twice', () => {
  const lab = team();
  const frames = watchFrames(lab, 'replicate-group');
  lab.network.mute('ada', 'cleo');
  const keys = keysOf('k', 8);
  assert.deepEqual(kindsOf(batch(lab, keys.map(put))), times(8, 'written'));
  lab.until('ada has the hints', () => lab.member('ada').disk.hints.get('cleo')?.size === 8);
  assert.deepEqual(frames['ben'], [1]);
  assert.deepEqual(batch(lab, keys.map(get)).map(valuesOf), keys);
});
