/** TR-30 to TR-33: a departure loses no write that the leaving member acknowledged or was counted as holding. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Outcome } from '../../../p2p/kernel/commands.ts';
import { Placement } from '../../../p2p/ring/placement.ts';
import { keyRef } from '../../../p2p/ring/position.ts';
import type { KeyRef } from '../../../p2p/types.ts';
import { Lab, PARTITIONS } from '../world/lab.ts';

const TEXT = 'precious';

/** Dan is the only owner of a key. Its next owner is offline and has nothing else to take over. */
function leaver(slowness = 1): { readonly lab: Lab; readonly ref: KeyRef; readonly back: () => void } {
  const lab = new Lab({ up: ['ada', 'ben', 'cleo', 'dan'], buckets: { notes: 1 }, seed: 5 });
  const next = new Placement(
    lab
      .core('ada')
      .team.roster.all()
      .filter(({ member }) => member !== 'dan'),
    PARTITIONS,
  );
  const heirOf = ({ partition }: KeyRef): string => next.preferenceList(partition, 1).primaries[0] ?? '';
  const owned = Array.from({ length: 400 }, (_, index) => keyRef('notes', `k${index}`, PARTITIONS)).filter(
    (one) => lab.primaries(one)[0] === 'dan',
  );
  const [ref] = owned;
  assert.ok(ref !== undefined);
  const heir = heirOf(ref);
  for (const { key } of owned.filter((one) => heirOf(one) !== heir).slice(0, 20)) lab.put('notes', key, 'x', 'dan');
  lab.run(3_000);
  const back = lab.isolate(heir);
  lab.until('the successor is seen as down', () => lab.core('dan').team.liveness(heir) === 'down');
  lab.member('dan').disk.slowness = slowness;
  lab.leave('dan');
  return { lab, ref, back };
}

function shown(lab: Lab, by: string, { bucket, key }: KeyRef): readonly string[] {
  const outcome = lab.ask(by, { kind: 'get', bucket, key, r: 'all' });
  assert.equal(outcome?.kind, 'read');
  return outcome.siblings.map(({ value }) => new TextDecoder().decode(value));
}

/** Measures how long a member with nothing to wait for takes to leave. */
function leftAfterMs(slowness = 1): number {
  const { lab } = leaver(slowness);
  for (let ms = 0; ms < 20_000; ms += 1) {
    if (lab.core('dan').team.departed === 'left') return ms;
    lab.run(1);
  }
  return assert.fail('dan has not left');
}

// @tier ci
test('TR-30 writes that a leaving member acknowledges survive its departure', () => {
  const endMs = leftAfterMs();
  let acknowledged = 0;
  for (let beforeMs = 160; beforeMs >= 0; beforeMs -= 4) {
    const { lab, ref, back } = leaver();
    lab.run(endMs - beforeMs);
    if (lab.core('dan').team.departed === 'left') break;
    let outcome: Outcome | undefined;
    lab
      .member('dan')
      .execute(
        { kind: 'put', bucket: 'notes', key: ref.key, value: new TextEncoder().encode(TEXT), contentType: 't/p' },
        (answer) => {
          outcome = answer;
        },
      );
    lab.run(8_000);
    back();
    lab.until('dan has left', () => lab.core('dan').team.departed === 'left');
    lab.run(20_000);
    if (outcome?.kind !== 'written') continue;
    acknowledged += 1;
    assert.deepEqual(shown(lab, 'ada', ref), [TEXT], `a write ${beforeMs} ms before the departure must survive`);
  }
  assert.ok(acknowledged > 0);
});

for (const sloppy of [true, false]) {
  test(`TR-31 a departing member refuses a ${sloppy ? 'sloppy' : 'strict'} write`, () => {
    const lab = new Lab({ up: ['ada', 'ben', 'cleo', 'dan'], buckets: { notes: 2 } });
    const ref = Array.from({ length: 200 }, (_, index) => keyRef('notes', `k${index}`, PARTITIONS)).find(
      (one) => lab.primaries(one).join() === 'dan,ada',
    );
    assert.ok(ref !== undefined);
    lab.member('dan').node?.membership.members.departures.close();
    const put = (by: string): Outcome | undefined =>
      lab.ask(by, {
        kind: 'put',
        bucket: 'notes',
        key: ref.key,
        value: new TextEncoder().encode(TEXT),
        contentType: 't/p',
        w: 2,
        sloppy,
      });
    assert.equal(put('dan')?.kind, 'no-team');
    for (const by of ['ben', 'ada']) {
      const outcome = put(by);
      assert.equal(outcome?.kind, sloppy ? 'written' : 'unreachable', `unexpected outcome at the coordinator ${by}`);
      if (outcome?.kind === 'written') assert.ok(outcome.copies.every(({ member }) => member !== 'dan'));
    }
    assert.ok(!lab.holders(ref).includes('dan'));
    lab.member('dan').node?.membership.members.departures.open();
    assert.equal(put('dan')?.kind, 'written');
  });
}

// @tier ci
test('TR-32 after a power loss, a leaving member has left or resumes leaving', () => {
  const SLOWNESS = 8;
  const endMs = leftAfterMs(SLOWNESS);
  const ends = new Set<string>();
  for (let beforeMs = 60; beforeMs >= -12; beforeMs -= 3) {
    const { lab, ref, back } = leaver(SLOWNESS);
    lab.run(endMs - beforeMs);
    lab.member('dan').losePower();
    const isHeard = ['ada', 'ben', 'cleo'].some((name) => lab.core(name).team.roster.get('dan')?.said === 'left');
    lab.member('dan').start();
    const hasLeft = lab.core('dan').team.departed === 'left';
    ends.add(`${isHeard ? 'heard' : 'unheard'}, ${hasLeft ? 'left' : 'leaving'}`);
    assert.ok(
      hasLeft || !isHeard,
      `after a power loss ${beforeMs} ms before the departure, only the peers see the member as left`,
    );
    const outcome = hasLeft ? undefined : lab.put('notes', ref.key, TEXT, 'dan');
    back();
    lab.until('all members know of the departure', () =>
      ['ada', 'ben', 'cleo'].every((name) => lab.core(name).team.roster.get('dan')?.said === 'left'),
    );
    lab.run(20_000);
    if (outcome?.kind === 'written')
      assert.deepEqual(
        shown(lab, 'ada', ref),
        [TEXT],
        `the write must survive a power loss ${beforeMs} ms before the departure`,
      );
  }
  assert.deepEqual([...ends].sort(), ['heard, left', 'unheard, leaving', 'unheard, left']);
});

test('RG-7 a member of weight 0 takes all keys when no other member remains', () => {
  const lab = new Lab({ up: ['ada', 'dan'], weights: { dan: 0 } });
  lab.fill('notes', 20);
  const refs = [...lab.keys.values()];
  lab.run(3_000);
  assert.ok(refs.every((ref) => lab.holders(ref).join() === 'ada'));
  lab.leave('ada');
  lab.until('dan knows that ada has left', () => lab.core('dan').team.roster.get('ada')?.said === 'left');
  for (const ref of refs) assert.deepEqual(shown(lab, 'dan', ref), [ref.key.slice(1)]);
});

test('RG-7 a lone founder of weight 0 reads its own writes', () => {
  const lab = new Lab({ up: ['ada'], weights: { ada: 0 } });
  assert.equal(lab.put('notes', 'cart', TEXT)?.kind, 'written');
  assert.deepEqual(shown(lab, 'ada', keyRef('notes', 'cart', PARTITIONS)), [TEXT]);
});

test('MB-17 a leaving member names its offline successor and accepts writes', () => {
  const lab = new Lab({ up: ['ada', 'ben'] });
  lab.leave('ada');
  lab.leave('ben');
  lab.until('both members know that the other is leaving', () =>
    ['ada', 'ben'].every((name) =>
      lab
        .core(name)
        .team.roster.all()
        .every(({ status }) => status === 'leaving'),
    ),
  );
  lab.member('ada').crash();
  lab.until('ada is seen as offline', () => lab.core('ben').team.liveness('ada') === 'down');
  assert.deepEqual(lab.member('ben').node?.membership.members.departures.waitingFor(), ['ada']);
  for (let turn = 0; turn < 400; turn += 1) {
    assert.equal(lab.put('notes', `k${turn}`, TEXT, 'ben', { w: 'any' })?.kind, 'written');
    lab.run(13);
  }
  lab.member('ada').start();
  lab.until('ben has left', () => lab.core('ben').team.departed === 'left');
  assert.deepEqual([lab.status('ada'), shown(lab, 'ada', keyRef('notes', 'k399', PARTITIONS))], ['up', [TEXT]]);
});

test('MB-17 a leaving member names the successor whose disk is full', () => {
  const lab = new Lab({ up: ['ada', 'ben', 'cleo'], buckets: { notes: 'all' } });
  const { disk } = lab.member('ben');
  disk.isFull = true;
  assert.equal(lab.put('notes', 'k', TEXT, 'ada', { w: 'one' })?.kind, 'written');
  lab.leave('ada');
  lab.run(20_000);
  assert.deepEqual(
    [lab.status('ada'), lab.member('ada').node?.membership.members.departures.waitingFor()],
    ['leaving', ['ben']],
  );
  disk.isFull = false;
  lab.until('ada has left', () => lab.core('ben').team.roster.get('ada')?.status === 'left');
});

test('TR-3 a leaving member hands over a key whose Merkle leaf was lost', () => {
  const lab = new Lab({ up: ['ada', 'ben', 'cleo'], buckets: { notes: 1 }, config: { scrubIntervalMs: 3_600_000 } });
  const refs = Array.from({ length: 100 }, (_, index) => keyRef('notes', `k${index}`, PARTITIONS));
  const ref = refs.find((one) => lab.primaries(one)[0] === 'cleo') ?? assert.fail('cleo must own a key');
  lab.put('notes', ref.key, TEXT, 'cleo');
  const cleo = lab.member('cleo');
  const { bytes: object, summary } = cleo.disk.objects.get(ref.id) ?? assert.fail('cleo must hold the key');
  // Adding the key's hash a second time zeroes its leaf.
  cleo.disk.commit([{ kind: 'object', ref, object, summary, leafDelta: summary.hash, keysDelta: 0 }], () =>
    cleo.feed({ kind: 'rows-lost' }),
  );
  // A successor that fetches the partition would have the leaf recounted.
  const back = lab.isolate(lab.core('ada').team.placement.preferenceList(ref.partition, 2).primaries[1] ?? '');
  lab.run(10_000);
  lab.leave('cleo');
  lab.run(10_000);
  back();
  lab.until('cleo has left', () => lab.status('cleo') === 'left');
  lab.run(3_000);
  assert.deepEqual(shown(lab, 'ada', ref), [TEXT]);
});
