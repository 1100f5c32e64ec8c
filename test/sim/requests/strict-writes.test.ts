/** QP-5, QP-8, TR-9: a strict write counts only primaries, even if members disagree about the ring. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Outcome } from '../../../p2p/kernel/commands.ts';
import { Placement } from '../../../p2p/ring/placement.ts';
import { keyRef } from '../../../p2p/ring/position.ts';
import type { Message, MessageOf } from '../../../p2p/wire/message.ts';
import { replyOf } from '../../../p2p/writes/put-forward.ts';
import { Lab, PARTITIONS } from '../world/lab.ts';

const TEAM = ['ada', 'ben', 'cleo', 'dan', 'eve'];
const REF = keyRef('notes', 'k', PARTITIONS);
const TEXT = new TextEncoder().encode('v');
const ONE_COPY = { kind: 'unreachable', needed: 2, acks: 1, durable: 1 } as const;

/** A team of five, of which two do not own the key. */
function team(): {
  readonly lab: Lab;
  readonly primaries: readonly string[];
  readonly others: readonly [string, string];
} {
  const lab = new Lab({ up: TEAM });
  lab.keys.set(REF.id, REF);
  const primaries = lab.primaries(REF);
  const [one, other] = TEAM.filter((name) => !primaries.includes(name));
  assert.ok(one !== undefined && other !== undefined);
  return { lab, primaries, others: [one, other] };
}

/** Makes `name` believe that the ring consists of `members` only. Returns a function that undoes this. */
function believe(lab: Lab, name: string, members: readonly string[]): () => void {
  const core = lab.core(name);
  const { placement, pendingPlacement } = core.team;
  core.team.placement = new Placement(
    placement.members.filter(({ member }) => members.includes(member)),
    PARTITIONS,
  );
  core.team.pendingPlacement = core.team.placement;
  return () => Object.assign(core.team, { placement, pendingPlacement });
}

function put(lab: Lab, by: string, w: number): { readonly outcome: () => Outcome | undefined } {
  let outcome: Outcome | undefined;
  lab
    .member(by)
    .execute(
      { kind: 'put', bucket: 'notes', key: 'k', value: TEXT, contentType: 'text/plain', w, sloppy: false },
      (answer) => {
        outcome = answer;
      },
    );
  return { outcome: () => outcome };
}

test('QP-8 a non-primary refuses a strict write and keeps nothing', () => {
  const {
    lab,
    primaries,
    others: [one, other],
  } = team();
  const replies: MessageOf<'forward-put-reply'>[] = [];
  const gossip: Message['kind'][] = [];
  lab.onMessage = (from, to, message) => {
    if (message.kind === 'forward-put-reply') replies.push(message);
    if (from === one && to === other && message.kind.startsWith('gossip-')) gossip.push(message.kind);
  };
  lab.network.block([
    [one, primaries[1]!],
    [one, primaries[2]!],
  ]);
  lab
    .member(one)
    .feed({
      kind: 'message',
      from: other,
      message: {
        kind: 'forward-put',
        id: 77,
        bucket: 'notes',
        key: 'k',
        value: TEXT,
        contentType: 'text/plain',
        context: undefined,
        w: '2',
        sloppy: false,
        timeoutMs: 2_000,
        writeId: 'w1',
        writtenBy: other,
        imported: undefined,
      },
    });
  lab.run(100);
  assert.deepEqual(
    replies.map(({ outcome, needed, acks, copies }) => ({ outcome, needed, acks, copies })),
    [{ outcome: 'unreachable', needed: 2, acks: 0, copies: [] }],
  );
  assert.deepEqual(lab.holders(REF), []);
  assert.ok(gossip.length > 0, 'the refusal must trigger gossip');
});

test('QP-8 a strict write moves on to the next primary', () => {
  const {
    lab,
    primaries: [first = '', ...rest],
    others: [one, other],
  } = team();
  believe(lab, first, [...rest, one]);
  const asked: string[] = [];
  lab.onMessage = (_, to, { kind }) => {
    if (kind === 'forward-put') asked.push(to);
  };
  const outcome = lab.ask(other, {
    kind: 'put',
    bucket: 'notes',
    key: 'k',
    value: TEXT,
    contentType: 'text/plain',
    w: 2,
    sloppy: false,
  });
  assert.ok(outcome?.kind === 'written', JSON.stringify(outcome));
  assert.deepEqual(outcome.copies.map(({ member }) => member).toSorted(), rest.toSorted());
  assert.deepEqual(asked, [first, rest[0]]);
});

test('TR-9 a strict write without primaries is tried once more', () => {
  const {
    lab,
    primaries,
    others: [one, other],
  } = team();
  const undo = believe(lab, other, [one]);
  const { outcome } = put(lab, other, 2);
  lab.run(60);
  assert.equal(outcome(), undefined);
  undo();
  lab.until('the request is answered', () => outcome() !== undefined, 3_000);
  const written = outcome();
  assert.ok(written?.kind === 'written' && written.acks === 2, JSON.stringify(written));
  assert.ok(written.copies.every(({ member }) => primaries.includes(member)));
});

test('QP-8 a failed strict write says how many it needed', () => {
  const {
    lab,
    primaries,
    others: [one],
  } = team();
  for (const name of primaries) lab.member(name).crash();
  lab.until(
    'the peers are seen as down',
    () => primaries.every((name) => lab.core(one).team.liveness(name) === 'down'),
    120_000,
  );
  const { outcome } = put(lab, one, 3);
  lab.until('the request is answered', () => outcome() !== undefined);
  assert.deepEqual(outcome(), { kind: 'unreachable', needed: 3, acks: 0, durable: 0 });
});

test('QP-5 a former primary does not count itself', () => {
  const {
    lab,
    primaries,
    others: [one, other],
  } = team();
  const [first = '', second = '', third = ''] = primaries;
  lab.network.block([
    [first, second],
    [first, third],
  ]);
  const { outcome } = put(lab, first, 2);
  lab.until('the commit is in flight', () => lab.holders(REF).includes(first), 1_000);
  lab.run(500);
  believe(lab, first, [second, one, other]);
  lab.until('the request is answered', () => outcome() !== undefined);
  assert.deepEqual(outcome(), { kind: 'unreachable', needed: 2, acks: 1, durable: 1 });
});

/** Starts a put at a non-owner, and holds back everything that the owners send to that member. */
function putWithHeldReplies(): {
  readonly lab: Lab;
  readonly sender: string;
  readonly outcome: () => Outcome | undefined;
  readonly release: (owner: number) => void;
  /** For each owner that got the write, whether its reply is still awaited. */
  readonly awaited: () => readonly boolean[];
} {
  const {
    lab,
    primaries,
    others: [one],
  } = team();
  const ids: number[] = [];
  lab.onMessage = (_from, _to, message) => {
    if (message.kind === 'forward-put') ids.push(message.id);
  };
  const releases = primaries.map((owner) => lab.network.clog(owner, one));
  return {
    lab,
    sender: one,
    ...put(lab, one, 2),
    release: (owner) => releases[owner]?.(),
    awaited: () => ids.map((id) => lab.core(one).kernel.pendingRequest(id) !== undefined),
  };
}

// The owners' turns end after 2,000, 3,200 and 5,000 ms.
for (const { owner, heldMs, answeredMs, asked } of [
  { owner: 0, heldMs: 2_500, answeredMs: 3_200, asked: 2 },
  { owner: 1, heldMs: 4_500, answeredMs: 5_000, asked: 3 },
  { owner: 2, heldMs: 4_500, answeredMs: 4_500, asked: 3 },
])
  test(`a forwarded write succeeds if owner ${owner + 1} replies after ${heldMs} ms`, () => {
    const { lab, outcome, release, awaited } = putWithHeldReplies();
    lab.run(heldMs);
    release(owner);
    lab.run(Math.max(0, answeredMs - heldMs - 100));
    assert.equal(outcome(), undefined, 'another owner may still apply the write');
    lab.run(200);
    assert.equal(outcome()?.kind, 'written');
    assert.deepEqual(awaited(), Array(asked).fill(false));
  });

test('a forwarded write without a reply fails at its timeout', () => {
  const { lab, outcome, awaited } = putWithHeldReplies();
  lab.run(4_900);
  assert.equal(outcome(), undefined);
  lab.run(200);
  assert.equal(outcome()?.kind, 'unreachable');
  assert.deepEqual(awaited(), [false, false, false]);
});

test('a forwarded write is not sent again to an owner that has timed out', () => {
  const { lab, sender, awaited } = putWithHeldReplies();
  lab.run(2_500);
  lab.member(sender).feed({ kind: 'peer', event: { kind: 'moved', member: lab.primaries(REF)[0]!, address: 'x' } });
  lab.run(100);
  assert.equal(awaited().length, 2);
});

/** A non-owner stalls from 1,900 ms to `untilMs`, and then reads the first owner's timeout before its timers fire. */
function putWithStall(untilMs: number, areOthersSilent: boolean): readonly [Outcome | undefined, asked: number] {
  const {
    lab,
    primaries: [first = '', ...rest],
    others: [one],
  } = team();
  for (const owner of rest) lab.network.clog(owner, first);
  if (areOthersSilent) for (const owner of rest) lab.network.clog(owner, one);
  const { outcome } = put(lab, one, 2);
  const ids: number[] = [];
  lab.onMessage = (_from, _to, message) => {
    if (message.kind === 'forward-put') ids.push(message.id);
  };
  lab.run(1_900);
  lab.member(one).freeze();
  lab.member(one).feed({ kind: 'message', from: first, message: replyOf(ids[0]!, ONE_COPY) });
  lab.run(untilMs - 1_900);
  lab.member(one).thaw(false);
  lab.until('the request is answered', () => outcome() !== undefined);
  lab.run(100);
  return [outcome(), ids.length];
}

test("a busy member tries the next owner after the first one's timeout", () => {
  const [outcome, asked] = putWithStall(2_100, false);
  assert.deepEqual([outcome?.kind, asked], ['written', 2]);
});

test('a failed forwarded write reports the copy of an earlier owner', () => {
  assert.deepEqual(putWithStall(2_100, true), [ONE_COPY, 3]);
});

test('a write is forwarded to no further owner after its timeout', () => {
  assert.deepEqual(putWithStall(5_100, false), [ONE_COPY, 1]);
});
