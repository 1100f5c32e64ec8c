// @tier full: a long simulation; the random seeds check the same invariants
/** TR-12: during a ring change, a write is acknowledged only once the key's next owners have it too. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Outcome } from '../../../p2p/kernel/commands.ts';
import { Placement } from '../../../p2p/ring/placement.ts';
import { keyRef } from '../../../p2p/ring/position.ts';
import type { KeyRef } from '../../../p2p/types.ts';
import type { Message } from '../../../p2p/wire/message.ts';
import { Lab, PARTITIONS } from '../world/lab.ts';

/** Long enough that a wait ends because a member becomes suspect, not because the write times out. */
const TIMEOUT_MS = 30_000;

interface Change {
  readonly lab: Lab;
  readonly ref: KeyRef;
  /** The coordinator, an owner both before and after the change. */
  readonly stays: string;
  /** Another owner both before and after the change. */
  readonly other: string;
  /** An owner only until eve is up. */
  readonly goes: string;
}

/** Eve is joining but is stuck, because she has received no data yet. */
function joining(): Change {
  const lab = new Lab({ up: ['ada', 'ben', 'cleo', 'dan'], config: { requestTimeoutMaxMs: TIMEOUT_MS } });
  lab.member('ben').crash();
  lab.member('cleo').crash();
  lab.join('eve');
  lab.run(1_000);
  for (const name of ['ben', 'cleo']) {
    lab.network.clog(name, 'eve');
    lab.member(name).start();
  }
  const core = lab.core('ada');
  const names = ['ada', 'ben', 'cleo', 'dan'];
  const agrees = (name: string): boolean =>
    lab.core(name).team.pendingPlacement.version === core.team.pendingPlacement.version &&
    [...names, 'eve'].every((other) => lab.core(name).team.liveness(other) === 'alive');
  lab.until('all members know eve and are alive', () => names.every(agrees));
  for (let index = 0; index < 500; index += 1) {
    const ref = keyRef('notes', `k${index}`, PARTITIONS);
    const now = core.team.placement.preferenceList(ref.partition, 3).primaries;
    const next = core.team.pendingPlacement.preferenceList(ref.partition, 3).primaries;
    const staying = now.filter((name) => next.includes(name));
    const stays = staying.find((name) => name === 'ada' || name === 'dan');
    const other = staying.find((name) => name !== stays);
    const goes = now.find((name) => !next.includes(name));
    if (next.includes('eve') && stays !== undefined && other !== undefined && goes !== undefined)
      return { lab, ref, stays, other, goes };
  }
  throw new Error('eve becomes the owner of no key');
}

function put({ lab, ref, stays }: Change, sloppy: boolean, w: 1 | 2 | 3 = 2): () => Outcome | undefined {
  let outcome: Outcome | undefined;
  lab
    .member(stays)
    .execute(
      {
        kind: 'put',
        bucket: 'notes',
        key: ref.key,
        value: new Uint8Array([1]),
        contentType: '',
        w,
        sloppy,
        timeoutMs: TIMEOUT_MS,
      },
      (answer) => {
        outcome = answer;
      },
    );
  return () => outcome;
}

test('TR-12 a strict write awaits enough of the next owners', () => {
  const change = joining();
  const { lab, ref, stays, other, goes } = change;
  const undo = [lab.network.clog(stays, other), lab.network.clog(stays, 'eve')];
  const outcome = put(change, false);
  lab.run(1_000);
  assert.deepEqual(lab.holders(ref).toSorted(), [stays, goes].toSorted());
  assert.equal(outcome(), undefined, 'the write must wait for a quorum of the future owners');
  for (const free of undo) free();
  lab.until('the request is answered', () => outcome() !== undefined, 2_000);
  assert.equal(outcome()?.kind, 'written');
});

test('TR-12 the joining member counts as one of the next owners', () => {
  const change = joining();
  const { lab, stays, other, goes } = change;
  lab.network.clog(stays, other);
  const outcome = put(change, false);
  lab.until('the request is answered', () => outcome() !== undefined, 300);
  const written = outcome();
  assert.ok(written?.kind === 'written');
  assert.deepEqual(
    written.copies.map(({ member }) => member).toSorted(),
    [stays, goes].toSorted(),
    'a joining member must not be reported as a copy',
  );
});

test('TR-12 a write with w = all waits for the joining member', () => {
  const change = joining();
  const { lab, ref, stays } = change;
  const free = lab.network.clog(stays, 'eve');
  const outcome = put(change, true, 3);
  lab.run(300);
  assert.equal(outcome(), undefined);
  free();
  lab.until('the request is answered', () => outcome() !== undefined, 100);
  assert.ok(lab.member('eve').disk.objects.has(ref.id));
});

test('TR-12 a crashed joining member delays only writes with w = all', () => {
  for (const [w, withinMs] of [
    [2, 300],
    [3, 6_000],
  ] as const) {
    const change = joining();
    const { lab } = change;
    lab.member('eve').crash();
    const outcome = put(change, false, w);
    lab.until('the request is answered', () => outcome() !== undefined, withinMs);
    assert.equal(outcome()?.kind, 'written');
  }
});

test('TR-12 a strict write waits until silent owners are suspected', () => {
  const change = joining();
  const { lab, ref, stays, other } = change;
  lab.network.clog(stays, other);
  lab.network.clog(stays, 'eve');
  const outcome = put(change, false);
  lab.run(400);
  assert.equal(outcome(), undefined);
  lab.until('the request is answered', () => outcome() !== undefined, 6_000);
  assert.equal(outcome()?.kind, 'written');
  lab.until(
    'there is a hint for eve',
    () => lab.member(stays).disk.hints.get('eve')?.has(ref.id) === true,
    TIMEOUT_MS + 10_000,
  );
});

test('TR-12 a sloppy write waits only for the hedging time', () => {
  const change = joining();
  const { lab, stays, other } = change;
  lab.network.clog(stays, other);
  lab.network.clog(stays, 'eve');
  const outcome = put(change, true);
  lab.run(300);
  assert.equal(outcome(), undefined);
  lab.until('the request is answered', () => outcome() !== undefined, 300);
  assert.equal(outcome()?.kind, 'written');
});

test('TR-12 a next owner with a hung disk delays a write only briefly', () => {
  for (const w of [2, 3] as const) {
    const change = joining();
    const { lab, ref, stays, other } = change;
    lab.member('eve').disk.slowness = 100_000;
    if (w === 2) lab.network.clog(stays, other);
    const outcome = put(change, false, w);
    lab.run(400);
    assert.equal(outcome(), undefined, 'the write must wait briefly for the future owner');
    lab.until('the request is answered', () => outcome() !== undefined, 300);
    assert.equal(outcome()?.kind, 'written');
    assert.ok(
      lab.member(stays).disk.hints.get('eve')?.has(ref.id),
      'the hint for eve must be on disk before the reply',
    );
    assert.equal(lab.member('eve').disk.objects.has(ref.id), false);
  }
});

test('TR-12 a write that the next owner has not stored delays reads of its key', () => {
  const team = ['ada', 'ben', 'cleo', 'dan'];
  const lab = new Lab({ up: team });
  // Make all members, including dan, believe that dan has fetched everything and is about to be up.
  const full = lab.core('ada').team.placement;
  const without = new Placement(
    full.members.filter(({ member }) => member !== 'dan'),
    PARTITIONS,
  );
  const ref = Array.from({ length: 50 }, (_, index) => keyRef('notes', `k${index}`, PARTITIONS)).find(
    ({ partition }) => full.isPrimary('dan', partition, 3) && full.isPrimary('ada', partition, 3),
  );
  assert.ok(ref !== undefined);
  for (const name of team) lab.core(name).team.placement = without;
  const { disk } = lab.member('dan');
  disk.slowness = 1_000;
  const outcome = put({ lab, ref, stays: 'ada', other: '', goes: '' }, false, 3);
  lab.until('the request is answered', () => outcome() !== undefined, 700);
  assert.equal(outcome()?.kind, 'written');
  disk.slowness = 1;
  for (const name of team) Object.assign(lab.core(name).team, { placement: full, ringChangedMs: lab.queue.nowMs });
  assert.equal(disk.objects.has(ref.id), false);
  const reader = team.find((name) => name !== 'dan' && name !== 'ada') ?? '';
  let reply: Message | undefined;
  lab.onMessage = (from, _to, message) => {
    if (from === 'dan' && message.kind === 'read-reply') reply = message;
  };
  lab
    .member('dan')
    .feed({
      kind: 'message',
      from: reader,
      message: { kind: 'read', id: 7, bucket: 'notes', key: ref.key, digest: false, asPrimary: true },
    });
  lab.until('the future owner replies', () => reply !== undefined, 20_000);
  assert.ok(reply?.kind === 'read-reply' && reply.object !== undefined, 'the reply must include the write');
});

test('TR-2 a next owner without room for hints keeps its copy', () => {
  const lab = new Lab({ up: ['ada', 'ben', 'cleo', 'dan', 'eve'], config: { hintBytesMax: 10 } });
  // Eve cannot finish leaving, because no member has taken over her partitions yet.
  for (const name of ['ben', 'cleo', 'dan']) lab.network.clog('eve', name);
  lab.leave('eve');
  lab.run(200);
  const core = lab.core('ada');
  const found = Array.from({ length: 400 }, (_, index) => keyRef('notes', `k${index}`, PARTITIONS)).flatMap((ref) => {
    const { primaries, fallbacks } = core.team.placement.preferenceList(ref.partition, 3);
    const gains = core.team.pendingPlacement
      .preferenceList(ref.partition, 3)
      .primaries.find((name) => !primaries.includes(name));
    const away = primaries.find((name) => name !== 'ada' && name !== 'eve');
    return primaries.includes('ada') && away !== undefined && gains !== undefined && fallbacks[0] === gains
      ? [{ ref, gains, away }]
      : [];
  })[0];
  assert.ok(found !== undefined);
  const { ref, gains, away } = found;
  lab.member(away).crash();
  lab.until('the offline owner is suspected', () => core.team.liveness(away) !== 'alive');
  assert.equal(lab.status('eve'), 'leaving');
  const refusals: string[] = [];
  lab.onMessage = (from, _to, { kind }) => {
    if (kind === 'hints-full-reply') refusals.push(from);
  };
  const outcome = put({ lab, ref, stays: 'ada', other: '', goes: '' }, true);
  lab.until('the request is answered', () => outcome() !== undefined, 1_000);
  lab.run(20);
  assert.ok(refusals.includes(gains), 'the future owner must have refused a hint');
  assert.ok(lab.member(gains).disk.objects.has(ref.id));
});
