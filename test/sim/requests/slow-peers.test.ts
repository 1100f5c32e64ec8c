/** QP: a slow or silent peer delays a request but does not make it fail. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { keyRef } from '../../../p2p/ring/position.ts';
import type { KeyRef } from '../../../p2p/types.ts';
import { Lab, PARTITIONS } from '../world/lab.ts';

const NOTES = 'notes';
const TEAM = ['ada', 'ben', 'cleo', 'dan', 'eve'];

/** A key that ada owns, with another of its primaries and its fallbacks. */
function keyOfAda(lab: Lab): { readonly ref: KeyRef; readonly silent: string; readonly standIns: readonly string[] } {
  const ref = Array.from({ length: 50 }, (_, index) => keyRef(NOTES, `k${index}`, PARTITIONS)).find((one) =>
    lab.primaries(one).includes('ada'),
  );
  assert.ok(ref !== undefined);
  const silent = lab.primaries(ref).find((name) => name !== 'ada') ?? '';
  return { ref, silent, standIns: lab.core('ada').team.placement.preferenceList(ref.partition, 3).fallbacks };
}

for (const kind of ['get', 'put'] as const) {
  // @tier ci, portable
  test(`QP-12 a ${kind} moves on past a silent fallback`, () => {
    const lab = new Lab({ up: TEAM, sloppy: true });
    const { ref, silent, standIns } = keyOfAda(lab);
    lab.put(NOTES, ref.key, 'x');
    lab.run(1_000);
    const [first = '', second = ''] = standIns;
    for (const name of [silent, first]) lab.network.mute('ada', name);
    const outcome = lab.ask(
      'ada',
      kind === 'get'
        ? { kind, bucket: NOTES, key: ref.key, r: 'all' }
        : { kind, bucket: NOTES, key: ref.key, value: new Uint8Array([1]), contentType: 'text/plain', w: 'all' },
    );
    assert.ok(outcome?.kind === 'read' || outcome?.kind === 'written', JSON.stringify(outcome));
    const counted = outcome.kind === 'read' ? outcome.replies : outcome.copies;
    assert.ok(
      counted.some(({ member, role }) => member === second && role === 'fallback'),
      JSON.stringify(counted),
    );
    assert.ok(counted.every(({ member }) => member !== silent && member !== first));
  });
}

test('QP-3 two empty fallbacks for one primary count as one reply', () => {
  const lab = new Lab({ up: TEAM, sloppy: true });
  const ref = Array.from({ length: 50 }, (_, index) => keyRef(NOTES, `k${index}`, PARTITIONS)).find(
    (one) => lab.core('ada').team.placement.preferenceList(one.partition, 3).fallbacks[1] === 'ada',
  );
  assert.ok(ref !== undefined);
  const [away = '', ...present] = lab.primaries(ref);
  lab.put(NOTES, ref.key, 'x', away);
  lab.run(1_000);
  lab.member(away).crash();
  lab.run(10_000);
  // Both remaining owners are slower than the fallback and the local disk, which do not have the key.
  for (const name of present) lab.member(name).disk.slowness = 200;
  const read = lab.ask('ada', { kind: 'get', bucket: NOTES, key: ref.key, r: 'quorum' });
  assert.ok(read?.kind === 'read' && read.siblings.length === 1, JSON.stringify(read));
});

test('QP-12 peers answer a read when the local disk hangs', () => {
  const lab = new Lab({ up: ['ada', 'ben', 'cleo'] });
  const { ref } = keyOfAda(lab);
  lab.put(NOTES, ref.key, 'x');
  lab.member('ada').disk.slowness = 100_000;
  const read = lab.ask('ada', { kind: 'get', bucket: NOTES, key: ref.key, r: 'quorum' });
  assert.ok(read?.kind === 'read' && read.siblings.length === 1, JSON.stringify(read));
});

test('QP-11 looking up a merge base on a hung disk does not time out the read', () => {
  const lab = new Lab({ up: ['ada', 'ben', 'cleo'] });
  const { ref } = keyOfAda(lab);
  const first = lab.put(NOTES, ref.key, 'base');
  assert.ok(first?.kind === 'written');
  for (const text of ['a', 'b']) {
    lab.ask('ada', {
      kind: 'put',
      bucket: NOTES,
      key: ref.key,
      value: new TextEncoder().encode(text),
      contentType: 'text/plain',
      context: first.context,
    });
  }
  const read = { kind: 'get', bucket: NOTES, key: ref.key, r: 'quorum', timeoutMs: 1_000 } as const;
  const quick = lab.ask('ada', read);
  assert.ok(quick?.kind === 'read' && quick.siblings.length === 2 && quick.base !== undefined);
  lab.member('ada').disk.slowness = 100_000;
  const askedMs = lab.queue.nowMs;
  const slow = lab.ask('ada', read);
  assert.ok(slow?.kind === 'read' && slow.siblings.length === 2 && slow.base !== undefined, JSON.stringify(slow));
  assert.ok(lab.queue.nowMs - askedMs < 1_100);
  lab.onMessage = (_from, to, message) => {
    // Silence the peers as soon as one has confirmed the values.
    if (to === 'ada' && message.kind === 'read-group-reply')
      for (const name of ['ben', 'cleo']) lab.network.mute('ada', name);
  };
  const silent = lab.ask('ada', read);
  assert.ok(
    silent?.kind === 'read' && silent.siblings.length === 2 && silent.base === undefined,
    JSON.stringify(silent),
  );
  assert.ok(lab.queue.nowMs - askedMs < 2_300);
});
