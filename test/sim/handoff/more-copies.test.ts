/** TR-111: a bucket stays readable and listable while its replication factor increases. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { DEFAULT_SETTINGS } from '../../../p2p/index.ts';
import { Lab } from '../world/lab.ts';

const KEYS = 20;

for (const others of [[], ['ben'], ['ben', 'cleo', 'dan'], ['ben', 'cleo', 'dan', 'eve', 'fay']]) {
  // @tier ci, portable
  test(`TR-111 a bucket answers while all ${others.length + 1} members fetch it`, () => {
    for (const restMs of [0, 3_000]) {
      const lab = new Lab({ up: ['ada'], isFounding: true });
      lab.fill('notes', KEYS);
      for (const name of others) {
        lab.join(name);
        lab.until(`${name} is up`, () => lab.status(name) === 'up');
      }
      lab.run(restMs);
      assert.equal(lab.ask('ada', { kind: 'set-bucket', bucket: 'notes', settings: { n: 'all' } })?.kind, 'settings');
      for (const name of ['ada', ...others]) {
        const page = lab.ask(name, { kind: 'list', bucket: 'notes', prefix: '', limit: 100 });
        assert.ok(page?.kind === 'listed');
        assert.deepEqual([page.entries.length, page.partial], [KEYS, []], name);
        for (let key = 0; key < KEYS; key += 1)
          assert.equal(
            lab.ask(name, {
              kind: 'get',
              bucket: 'notes',
              key: `k${key}`,
              r: key % 2 === 0 ? 'quorum' : 'all',
              sloppy: false,
            })?.kind,
            'read',
            `${name} k${key}`,
          );
      }
      lab.until('all replicas have all keys', () => lab.difference() === undefined);
    }
  });
}

test('TR-111 an isolated device misses keys only in a bucket that it has just made', () => {
  const others = ['ben', 'cleo', 'dan', 'eve'];
  const lab = new Lab({ up: ['ada', ...others] });
  lab.fill('old', KEYS);
  lab.run(5_000);
  for (const name of others) lab.member(name).crash();
  lab.run(30_000);
  const settings = { ...DEFAULT_SETTINGS, n: 'all', w: 2 } as const;
  lab.ask('ada', { kind: 'import-bucket', bucket: 'new', settings, dryRun: false });
  lab.ask('ada', { kind: 'set-bucket', bucket: 'old', settings });
  for (let at = 0; at < KEYS; at += 1) {
    const get = { kind: 'get', bucket: 'new', key: `k${at}` } as const;
    assert.partialDeepStrictEqual(lab.ask('ada', { ...get, r: 'one' }), { context: '', isMaybeStale: true });
    assert.equal(lab.ask('ada', get)?.kind, 'unreachable');
    const old = lab.ask('ada', { ...get, bucket: 'old', r: 'one' });
    assert.ok(old?.kind === 'unreachable' || (old?.kind === 'read' && old.siblings.length === 1));
  }
  assert.notEqual(lab.member('ada').node?.handoff.partitionFetcher.pendingCount, 0);
});
