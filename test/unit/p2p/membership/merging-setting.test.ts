/** The `merging` setting in teams where some releases do not know it. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  BucketRegistry,
  decodeBucketRecord,
  encodeBucketRecord,
  type BucketRecord,
} from '../../../../p2p/membership/bucket-registry.ts';
import { DEFAULT_SETTINGS } from '../../../../p2p/buckets.ts';

const record = (merging?: 'auto' | 'people', version = 1): BucketRecord => ({
  bucket: 'b',
  version,
  by: 'ada',
  settings: { ...DEFAULT_SETTINGS, ...(merging && { merging }) },
});

test('the default is left out, so old records stay equal', () => {
  assert.deepEqual(encodeBucketRecord(record('people')), encodeBucketRecord(record()));
  assert.equal(decodeBucketRecord(encodeBucketRecord(record())).settings.merging, undefined);
  assert.equal(decodeBucketRecord(encodeBucketRecord(record('auto'))).settings.merging, 'auto');
});

test('a setting survives earlier releases that do not know it', () => {
  for (const order of [
    [record('auto'), record()],
    [record(), record('auto')],
  ]) {
    const registry = new BucketRegistry();
    for (const one of order) registry.merge(one);
    assert.equal(registry.settings('b').merging, 'auto');
  }
  const registry = new BucketRegistry();
  registry.merge(record('auto'));
  assert.ok(registry.merge(record('people', 2)), 'a user must be able to reset the setting');
  assert.notEqual(registry.settings('b').merging, 'auto');
});

test('an earlier release that changes another setting keeps it', () => {
  const changed = (version: number, historyDays: number): BucketRecord => ({
    bucket: 'b',
    version,
    by: 'old',
    settings: { ...DEFAULT_SETTINGS, historyDays },
  });
  const first = record('auto');
  for (const order of [
    [first, changed(2, 7)],
    [changed(2, 7), first],
  ]) {
    const registry = new BucketRegistry();
    for (const one of order) assert.ok(registry.merge(one));
    assert.deepEqual(registry.settings('b'), { ...DEFAULT_SETTINGS, historyDays: 7, merging: 'auto' });
    assert.ok(registry.merge(changed(3, 9)));
    assert.equal(registry.settings('b').merging, 'auto');
    for (const one of order) assert.equal(registry.merge(one), false, 'merging a known record must change nothing');
  }
});

test('a person can reset it together with other settings', () => {
  const [here, there] = [new BucketRegistry(), new BucketRegistry()];
  for (const registry of [here, there]) registry.merge(record('auto'));
  const chosen =
    here.next('b', { merging: 'people', historyDays: 7 }, 'ada') ?? assert.fail('expected a new settings record');
  for (const registry of [here, there]) {
    assert.ok(registry.merge(chosen));
    assert.deepEqual(registry.settings('b'), { ...DEFAULT_SETTINGS, historyDays: 7 });
  }
});

test('choosing manual merging wins over concurrent changes', () => {
  const [ada, ben] = [new BucketRegistry(), new BucketRegistry()];
  for (const registry of [ada, ben]) registry.merge(record('auto'));
  const chosen = ada.next('b', { merging: 'people' }, 'ada') ?? assert.fail('expected a new settings record');
  const changes = [5, 6, 7].map((historyDays) => {
    const change = ben.next('b', { historyDays }, 'ben') ?? assert.fail('expected a new settings record');
    ben.merge(change);
    return change;
  });
  for (const order of [
    [chosen, ...changes],
    [...changes, chosen],
    ...changes.flatMap((change) => [
      [change, chosen],
      [chosen, change],
    ]),
  ]) {
    const registry = new BucketRegistry();
    for (const one of order) registry.merge(one);
    assert.equal(registry.settings('b').merging, undefined);
  }
});
