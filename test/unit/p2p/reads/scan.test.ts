/** A scan returns what a `get` would, or leaves the key to one. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Lab } from '../../../sim/world/lab.ts';

const KEYS = ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h'];

function entriesOf(team: Lab, bucket: string) {
  const page = team.ask('ada', { kind: 'list', bucket, prefix: '', limit: 100 });
  assert.ok(page?.kind === 'listed');
  return page.entries;
}

/** Returns the keys that the scan has answered, after comparing each with a `get`. */
function scannedKeys(team: Lab, bucket: string, keys: readonly string[]): readonly string[] {
  const listed = entriesOf(team, bucket);
  const entries = keys.map((key) => listed.find((entry) => entry.key === key) ?? { key, hash: new Uint8Array(8) });
  const outcome = team.ask('ada', { kind: 'scan', bucket, entries });
  assert.ok(outcome?.kind === 'scanned');
  return keys.filter((key, at) => {
    const scanned = outcome.values[at];
    if (scanned === undefined) return false;
    const read = team.ask('ada', { kind: 'get', bucket, key });
    assert.ok(read?.kind === 'read');
    assert.deepEqual(
      [[scanned.value, scanned.contentType], scanned.token()],
      [...read.siblings.map(({ value, contentType }) => [value, contentType]), read.context],
    );
    return true;
  });
}

test('a scan of a bucket on every device leaves out conflicts and missing keys', () => {
  const team = new Lab({ up: ['ada', 'ben', 'cleo'], buckets: { notes: 'all' } });
  for (const key of ['one', 'two', 'rivals']) team.put('notes', key, key, 'ada', { w: 'all' });
  team.put('notes', 'rivals', 'another', 'ben', { w: 'all' });
  assert.deepEqual(scannedKeys(team, 'notes', ['one', 'rivals', 'missing', 'two']), ['one', 'two']);
  assert.deepEqual(scannedKeys(team, 'notes', []), []);
});

test('a scan leaves out a key whose local copy differs from the listed one', () => {
  const team = new Lab({ up: ['ada', 'ben', 'cleo'], buckets: { notes: 'all' } });
  team.put('notes', 'one', 'one', 'ada', { w: 'all' });
  const entries = [{ key: 'one', hash: new Uint8Array(8) }];
  assert.deepEqual(team.ask('ada', { kind: 'scan', bucket: 'notes', entries }), {
    kind: 'scanned',
    values: [undefined],
  });
});

test('a scan leaves out the keys that only other devices store', () => {
  const team = new Lab({ up: ['ada', 'ben', 'cleo'], buckets: { stock: 3, single: 1 } });
  for (const bucket of ['stock', 'single']) for (const key of KEYS) team.put(bucket, key, key, 'ada', { w: 'all' });
  assert.deepEqual(scannedKeys(team, 'stock', KEYS), KEYS);
  const { team: state } = team.core('ada');
  const own = KEYS.filter((key) => state.preferenceList(state.keyRef('single', key)).primaries.includes(state.self));
  assert.ok(own.length > 0 && own.length < KEYS.length);
  assert.deepEqual(scannedKeys(team, 'single', KEYS), own);
});
