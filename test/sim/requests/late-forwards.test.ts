/**
 * A write is forwarded to a device that goes to sleep, and is applied on waking, long after another member applied it.
 */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { keyRef } from '../../../p2p/ring/position.ts';
import { Lab, PARTITIONS } from '../world/lab.ts';

for (const resolution of ['lww', 'siblings'] as const) {
  // @tier ci, portable
  test(`LW-3 a waking device does not revive a deleted write: ${resolution}`, () => {
    const lab = new Lab({ up: ['ada', 'ben', 'cleo', 'dan'], buckets: { notes: 2 }, sloppy: true });
    lab.ask('ada', { kind: 'set-bucket', bucket: 'notes', settings: { resolution } });
    const { key } =
      Array.from({ length: 200 }, (_, index) => keyRef('notes', `k${index}`, PARTITIONS)).find(
        (one) => !lab.primaries(one).includes('dan'),
      ) ?? assert.fail('found no key that dan does not own');
    const [first = ''] = lab.primaries(keyRef('notes', key, PARTITIONS));
    lab.member(first).freeze();
    const written = lab.put('notes', key, 'milk', 'dan');
    assert.equal(written?.kind, 'written');
    lab.until('the sleeping member is seen as offline', () => lab.core('dan').team.liveness(first) !== 'alive');
    assert.equal(
      lab.ask('dan', { kind: 'put', bucket: 'notes', key, value: undefined, contentType: '', context: written.context })
        ?.kind,
      'written',
    );
    lab.member(first).thaw(false);
    lab.run(20_000);
    const read = lab.ask('dan', { kind: 'get', bucket: 'notes', key, r: 'all' });
    assert.equal(read?.kind, 'read');
    assert.deepEqual(
      read.siblings.map(({ value }) => value),
      [undefined],
    );
  });
}

test('CV-11 a waking device does not apply an abandoned write', () => {
  const lab = new Lab({ up: ['ada', 'ben', 'cleo', 'dan'], buckets: { notes: 2 }, sloppy: true });
  const { key } =
    Array.from({ length: 200 }, (_, index) => keyRef('notes', `k${index}`, PARTITIONS)).find(
      (one) => !lab.primaries(one).includes('dan'),
    ) ?? assert.fail('found no key that dan does not own');
  const [first = ''] = lab.primaries(keyRef('notes', key, PARTITIONS));
  lab.member(first).freeze();
  let last = lab.put('notes', key, '0', 'dan');
  lab.until('the sleeping member is seen as offline', () => lab.core('dan').team.liveness(first) !== 'alive');
  // Make more edits than the number of write ids that an object remembers.
  for (let edit = 1; edit <= 12; edit += 1) {
    assert.equal(last?.kind, 'written');
    last = lab.put('notes', key, `${edit}`, 'dan', { context: last.context });
  }
  lab.member(first).thaw(false);
  lab.run(20_000);
  const read = lab.ask('dan', { kind: 'get', bucket: 'notes', key, r: 'all' });
  assert.equal(read?.kind, 'read');
  assert.deepEqual(
    read.siblings.map(({ value }) => new TextDecoder().decode(value)),
    ['12'],
  );
});
