/** A temporarily unreadable record counts as neither damaged nor absent, and is not overwritten. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { decodeObject } from '../../../p2p/causality/object-codec.ts';
import { keyRef } from '../../../p2p/ring/position.ts';
import { intercept } from '../world/intercept.ts';
import { Lab, PARTITIONS } from '../world/lab.ts';

const NOTES = 'notes';
const KEY = 'k';
const REF = keyRef(NOTES, KEY, PARTITIONS);

const bytesOf = (text: string): Uint8Array => new TextEncoder().encode(text);

function on(lab: Lab, name: string): readonly string[] {
  const stored = lab.member(name).disk.objects.get(REF.id);
  return stored === undefined
    ? []
    : decodeObject(stored.bytes).siblings.map(({ value }) => new TextDecoder().decode(value));
}

/** Ada and ben have the second version, but ben is offline. Cleo has the first version. */
function onlyAdaHasIt(): Lab {
  const lab = new Lab({
    up: ['ada', 'ben', 'cleo'],
    config: { exchangeIntervalMs: 600_000, scrubIntervalMs: 600_000 },
  });
  const first = lab.put(NOTES, KEY, 'v1');
  assert.ok(first?.kind === 'written');
  lab.run(1_000);
  lab.member('cleo').crash();
  lab.run(40_000);
  const second = lab.ask('ada', {
    kind: 'put',
    bucket: NOTES,
    key: KEY,
    value: bytesOf('v2'),
    contentType: 't',
    context: first.context,
  });
  assert.ok(second?.kind === 'written' && second.acks === 2);
  lab.member('ben').crash();
  lab.member('ada').disk.hints.clear();
  lab.member('ada').disk.readErrors = 1;
  lab.member('cleo').start();
  lab.until(
    'the members are connected',
    () => lab.core('ada').team.liveness('cleo') === 'alive' && lab.core('cleo').team.liveness('ada') === 'alive',
  );
  return lab;
}

test('AE-8 a temporary read error loses no acknowledged write', () => {
  const lab = onlyAdaHasIt();
  const during = lab.ask('ada', { kind: 'get', bucket: NOTES, key: KEY, r: 'all' });
  assert.equal(during?.kind, 'unreachable', 'an unreadable key must not be reported as not found');
  lab.run(2_000);
  lab.member('ada').disk.readErrors = 0;
  assert.deepEqual([on(lab, 'ada'), on(lab, 'cleo')], [['v2'], ['v1']]);
  assert.deepEqual(lab.member('ada').node?.repair.corruptionRepair.counts, { found: 0, mended: 0, refused: 0 });
  const after = lab.ask('ada', { kind: 'get', bucket: NOTES, key: KEY, r: 2 });
  assert.deepEqual(after?.kind === 'read' && after.siblings.map(({ value }) => new TextDecoder().decode(value)), [
    'v2',
  ]);
});

test('RP-4 an unreadable tombstone is not reported as dropped', () => {
  const lab = onlyAdaHasIt();
  let answer: readonly boolean[] | undefined;
  lab.member('ada').node?.repair.votes.dropKey(REF, new Uint8Array(8), (isDropped, isGone) => {
    answer = [isDropped, isGone];
  });
  lab.member('ada').feed({ kind: 'wake' });
  lab.run(100);
  assert.deepEqual(answer, [false, false]);
});

test('AE-32 a lone device does not treat a transient read error as damage', () => {
  const lab = new Lab({ up: ['ada'] });
  const name = { bucket: NOTES, key: KEY };
  const first = lab.put(NOTES, KEY, 'v1');
  const backup = lab.ask('ada', { kind: 'export', ...name });
  assert.ok(first?.kind === 'written' && backup?.kind === 'exported');
  assert.equal(lab.put(NOTES, KEY, 'v2', 'ada', { context: first.context })?.kind, 'written');
  intercept(lab.member('ada').node, (event, step) =>
    step(
      event.kind === 'read'
        ? { kind: 'store-failed', token: event.token, failure: 'transient', message: 'too many open files' }
        : event,
    ),
  );
  assert.equal(
    lab.ask('ada', { kind: 'import', ...name, context: backup.context, siblings: backup.siblings, dryRun: true })?.kind,
    'unreachable',
  );
  assert.equal(lab.ask('ada', { kind: 'history', ...name })?.kind, 'unreachable');
});
