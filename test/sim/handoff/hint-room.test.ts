/** HH-6: hints are limited in bytes. Over the limit, a fallback refuses the write and is not reported as a copy. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { keyRef } from '../../../p2p/ring/position.ts';
import type { KeyRef } from '../../../p2p/types.ts';
import type { Message } from '../../../p2p/wire/message.ts';
import { Lab, PARTITIONS } from '../world/lab.ts';

const NOTES = 'notes';
const TEAM = ['ada', 'ben', 'cleo', 'dan', 'eve'];
const BYTES_MAX = 4_000;
const VALUE = new Uint8Array(1_000).fill(7);

/** Ada and two others own the keys. `away` is one of those two, and is offline. */
function withOneAway(bytesMax = BYTES_MAX): {
  readonly lab: Lab;
  readonly keys: readonly KeyRef[];
  readonly away: string;
} {
  const lab = new Lab({ up: TEAM, sloppy: true, config: { hintBytesMax: bytesMax } });
  const owned = Array.from({ length: 400 }, (_, index) => keyRef(NOTES, `k${index}`, PARTITIONS)).filter((one) =>
    lab.primaries(one).includes('ada'),
  );
  const away = lab.primaries(owned[0] as KeyRef).find((name) => name !== 'ada') ?? '';
  const keys = owned.filter((ref) => lab.primaries(ref).includes(away)).slice(0, 40);
  assert.ok(keys.length >= 30);
  lab.member(away).crash();
  lab.until('the owner is seen as down', () => lab.core('ada').team.liveness(away) === 'down');
  return { lab, keys, away };
}

function put(lab: Lab, ref: KeyRef, w: 'all' | 'any' | 'quorum', by = 'ada') {
  lab.keys.set(ref.id, ref);
  return lab.ask(by, { kind: 'put', bucket: NOTES, key: ref.key, value: VALUE, contentType: 'x', w });
}

const hintBytes = (lab: Lab, name: string): number => lab.member(name).disk.hintBytes;

/** The members that a `written` outcome names but that do not have the key on disk. */
function missing(lab: Lab, ref: KeyRef, copies: readonly { readonly member: string }[]): readonly string[] {
  return copies.map(({ member }) => member).filter((member) => !lab.member(member).disk.objects.has(ref.id));
}

test('HH-6 hints stop at their size limit, and writes continue', () => {
  const { lab, keys, away } = withOneAway();
  const refusals = new Set<string>();
  lab.onMessage = (from, _to, message: Message) => {
    if (message.kind === 'hints-full-reply') refusals.add(from);
  };
  const outcomes = keys.map((ref) => ({ ref, outcome: put(lab, ref, 'all') }));
  for (const { ref, outcome } of outcomes) {
    assert.ok(outcome?.kind === 'written' || outcome?.kind === 'unreachable', JSON.stringify(outcome));
    if (outcome.kind === 'written') assert.deepEqual(missing(lab, ref, outcome.copies), []);
    else assert.ok(outcome.needed === 3 && outcome.acks <= 2, 'only the two online owners may acknowledge');
  }
  const others = TEAM.filter((name) => name !== 'ada' && name !== away);
  for (const name of others)
    assert.ok(hintBytes(lab, name) <= BYTES_MAX, `${name} stores ${hintBytes(lab, name)} bytes of hints`);
  assert.ok(
    outcomes.some(({ outcome }) => outcome?.kind === 'written'),
    'writes must succeed below the hint limit',
  );
  assert.ok(
    outcomes.some(({ outcome }) => outcome?.kind === 'unreachable'),
    'writes must fail once all fallbacks are full',
  );
  assert.ok(refusals.size >= 2, 'the next fallback must be tried when one is full');
  const { hintQuota } = lab.member([...refusals][0] ?? '').node?.local ?? assert.fail();
  assert.equal(hintQuota.snapshot(hintBytes(lab, [...refusals][0] ?? '')).isFull, true);

  assert.equal(put(lab, keys[0] as KeyRef, 'quorum')?.kind, 'written', 'a quorum of primaries needs no fallback');
  lab.member(away).start();
  lab.until('the writes without hints are replicated too', () => lab.difference() === undefined, 120_000);
  lab.until('the hint space is freed', () => TEAM.every((name) => hintBytes(lab, name) === 0), 120_000);
  assert.equal(hintQuota.snapshot(0).isFull, false);
});

test('HH-6 concurrent writes do not exceed the hint limit together', () => {
  const { lab, keys, away } = withOneAway();
  for (const ref of keys) {
    lab.keys.set(ref.id, ref);
    lab
      .member('ada')
      .execute({ kind: 'put', bucket: NOTES, key: ref.key, value: VALUE, contentType: 'x', w: 'all' }, () => undefined);
  }
  lab.run(10_000);
  for (const name of TEAM)
    if (name !== 'ada' && name !== away)
      assert.ok(hintBytes(lab, name) <= BYTES_MAX, `${name} stores ${hintBytes(lab, name)} bytes of hints`);
});

test('HH-6 an isolated device keeps writing beyond the hint limit', () => {
  const { lab, keys, away } = withOneAway(100);
  lab.member(away).start();
  const undo = lab.isolate('ada');
  lab.until("ada's peers are offline", () =>
    TEAM.every((name) => name === 'ada' || lab.core('ada').team.liveness(name) === 'down'),
  );
  for (const ref of keys.slice(0, 10)) {
    const outcome = put(lab, ref, 'any');
    assert.ok(outcome?.kind === 'written' && outcome.hereOnly, JSON.stringify(outcome));
  }
  assert.ok(hintBytes(lab, 'ada') > 10 * VALUE.length);
  undo();
  lab.until(
    'all replicas have the write',
    () => lab.difference() === undefined && hintBytes(lab, 'ada') === 0,
    120_000,
  );
});

test('HH-6 an invalid hint does not use up the hint budget', () => {
  const { lab, away } = withOneAway();
  const standIn = TEAM.find((name) => name !== 'ada' && name !== away) ?? '';
  const malformed = {
    kind: 'replicate',
    id: 9,
    bucket: NOTES,
    key: 'k',
    object: new Uint8Array(3_000).fill(255),
    standsFor: away,
    asPrimary: false,
    readEpoch: 0,
  } as const;
  for (let times = 0; times < 5; times += 1) {
    lab.member(standIn).feed({ kind: 'message', from: 'ada', message: { ...malformed, id: times + 1 } });
    lab.run(100);
  }
  let room: (() => void) | undefined;
  lab.member(standIn).node?.local.hintQuota.take(BYTES_MAX, (release) => {
    room = release;
  });
  lab.member(standIn).feed({ kind: 'wake' });
  lab.run(100);
  assert.ok(room !== undefined, 'the whole hint budget must be free');
  assert.equal(lab.member(standIn).node?.load().peerRequests, 0);
});

test('HH-6 with free disk space, writes keep all copies while an owner stays off', () => {
  const { lab, keys, away } = withOneAway();
  for (const name of TEAM) if (name !== away) lab.member(name).feed({ kind: 'free-space', bytes: 2 ** 30 });
  for (const ref of keys) {
    const outcome = put(lab, ref, 'all');
    assert.ok(outcome?.kind === 'written', JSON.stringify(outcome));
    assert.deepEqual([outcome.copies.length, missing(lab, ref, outcome.copies)], [3, []]);
  }
  lab.member(away).start();
  lab.until('the hints are delivered', () => TEAM.every((name) => hintBytes(lab, name) === 0), 120_000);
  assert.ok(keys.every(({ id }) => lab.member(away).disk.objects.has(id)));
});

test('HH-6 hints leave half of the space free, and more space ends the warning', () => {
  const { lab } = withOneAway();
  const ada = lab.member('ada');
  const { hintQuota } = ada.node!.local;
  ada.feed({ kind: 'free-space', bytes: 2 ** 30 });
  hintQuota.take(2 ** 29 + 1, () => undefined);
  ada.feed({ kind: 'wake' });
  lab.run(100);
  assert.deepEqual(hintQuota.snapshot(0), { bytesMax: 2 ** 29, refused: 1, isFull: true });
  ada.feed({ kind: 'free-space', bytes: 2 ** 31 });
  assert.equal(hintQuota.snapshot(0).isFull, false);
});
