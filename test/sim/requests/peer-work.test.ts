/** QP-15, QP-16: requests to an overloaded member. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { keyRef } from '../../../p2p/ring/position.ts';
import type { KeyRef } from '../../../p2p/types.ts';
import { Lab, PARTITIONS } from '../world/lab.ts';

const NOTES = 'notes';
const TEAM = ['ada', 'ben', 'cleo', 'dan', 'eve'];

/** Overloads one member: its disk hangs, and ada's requests use up her quota there. */
function withFullPeer(): { readonly lab: Lab; readonly ref: KeyRef; readonly full: string } {
  const lab = new Lab({ up: TEAM, sloppy: true, config: { peerRequestsMax: 2 } });
  const ref = Array.from({ length: 50 }, (_, index) => keyRef(NOTES, `k${index}`, PARTITIONS)).find((one) =>
    lab.primaries(one).includes('ada'),
  );
  assert.ok(ref !== undefined);
  lab.put(NOTES, ref.key, 'x');
  lab.run(1_000);
  const full = lab.primaries(ref).find((name) => name !== 'ada') ?? '';
  lab.member(full).disk.slowness = 100_000;
  for (const id of [1, 2]) {
    lab
      .member(full)
      .feed({
        kind: 'message',
        from: 'ada',
        message: { kind: 'read', id, bucket: NOTES, key: `other${id}`, digest: false, asPrimary: false },
      });
  }
  return { lab, ref, full };
}

test('QP-15 an overloaded replica is replaced at once, with a hint', () => {
  const { lab, ref, full } = withFullPeer();
  const askedMs = lab.queue.nowMs;
  const written = lab.ask('ada', {
    kind: 'put',
    bucket: NOTES,
    key: ref.key,
    value: new Uint8Array([1]),
    contentType: 'text/plain',
    w: 'all',
  });
  assert.ok(written?.kind === 'written', JSON.stringify(written));
  assert.ok(written.copies.some(({ role, member }) => role === 'fallback' && member !== full));
  assert.ok(written.copies.every(({ member }) => member !== full));
  assert.ok(lab.queue.nowMs - askedMs < 200, 'the write must not wait for the hedging delay');
  assert.equal(lab.core('ada').team.liveness(full), 'alive', 'a peer that replies must stay alive');
  lab.run(1_000);
  assert.ok(TEAM.some((name) => lab.member(name).disk.hints.get(full)?.has(ref.id) === true));
});

// @tier ci, portable
test('QP-15 an overloaded replica does not count as empty', () => {
  const { lab, ref, full } = withFullPeer();
  const read = { kind: 'get', bucket: NOTES, key: ref.key, r: 'all' } as const;
  const strict = lab.ask('ada', { ...read, sloppy: false, timeoutMs: 1_000 });
  assert.equal(strict?.kind, 'unreachable');
  const sloppy = lab.ask('ada', read);
  assert.ok(sloppy?.kind === 'read' && sloppy.siblings.length === 1, JSON.stringify(sloppy));
  assert.ok(sloppy.replies.every(({ member }) => member !== full));
});

// @tier ci, portable
test('QP-16 a member with a low request limit is still repaired', () => {
  const lab = new Lab({ up: ['ada', 'ben', 'cleo'], config: { peerRequestsMax: 1 } });
  let refused = 0;
  lab.onMessage = (_from, _to, message) => {
    refused += Number(message.kind === 'overloaded-reply');
  };
  lab.fill(NOTES, 200);
  const undo = lab.isolate('ben');
  lab.run(40_000);
  for (let index = 0; index < 20; index += 1) lab.put(NOTES, `away${index}`, 'x');
  undo();
  lab.until(
    'no hint is left',
    () => ['ada', 'cleo'].every((name) => (lab.member(name).disk.hints.get('ben')?.size ?? 0) === 0),
    180_000,
  );
  lab.until('hints and anti-entropy have repaired ben', () => lab.difference() === undefined, 180_000);
  assert.ok(refused > 0, 'expected some refused requests');
  lab.wipe('ben');
  lab.member('ben').start();
  lab.until('ben is refilled', () => lab.difference() === undefined, 180_000);
});
