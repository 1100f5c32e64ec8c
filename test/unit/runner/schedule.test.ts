import assert from 'node:assert/strict';
import { dirname } from 'node:path';
import { test } from 'node:test';
import { estimateSeconds } from '../../runner/estimates.ts';
import { needsOf } from '../../runner/needs.ts';
import { FOLDERS } from '../../runner/plan.ts';
import { batchesOf } from '../../runner/schedule.ts';
import { declarationsOf, findTests, selectShard, selectTier } from '../../runner/selection.ts';
import { type Declarations, partOf, TIERS } from '../../runner/tiers.ts';
import { committedTiming } from '../../runner/timings.ts';

const unit = FOLDERS.find(({ name }) => name === 'unit')!;

test('a full run groups small files, and gives each file with long tests its own process', () => {
  const tests = findTests(['unit']).filter((file) => !declarationsOf(file).flags.includes('serial'));
  const batches = batchesOf(unit, selectTier(tests, 'full', [])).map(({ files }) => files);
  const grouped = batches.filter((files) => files.length > 1).flat();
  const isLong = (file: string): boolean => partOf(declarationsOf(file), ['full']) !== undefined;
  assert.deepEqual(batches.flat().sort(), tests);
  assert.ok(grouped.length > tests.length / 2);
  assert.ok(tests.some(isLong));
  assert.deepEqual(grouped.filter(isLong), []);
});

test('without a saved timing, the slowest selected tier decides the estimate', () => {
  const tests = TIERS.map((tier) => ({ title: tier, tier, needs: [] }));
  const declared: Declarations = { tier: 'ci', needs: [], flags: [], tests };
  for (const tier of TIERS)
    assert.equal(
      estimateSeconds('test/unit/a.test.ts', declared, partOf(declared, ['quick', tier])!),
      unit.typicalSeconds[tier],
    );
});

test('shards have every file once, and take about equally long', () => {
  const all = selectTier(findTests([]), 'full', []);
  const shards = [1, 2, 3, 4].map((shard) => [...selectShard(all, shard, 4).parts]);
  assert.deepEqual(new Map(shards.flat()), all.parts);
  assert.equal(shards.flat().length, all.parts.size);
  const seconds = shards.map((parts) =>
    parts.reduce((sum, [file, part]) => sum + committedTiming(file, declarationsOf(file), part).wallSeconds, 0),
  );
  assert.ok(Math.max(...seconds) < 1.1 * Math.min(...seconds), seconds.join());
});

test('browser files share a process within their folder, unless they need another program', () => {
  const e2e = FOLDERS.find(({ name }) => name === 'e2e')!;
  const selection = selectTier(findTests(['e2e']), 'ci', []);
  const groups = batchesOf(e2e, selection).flatMap(({ files }) => (files.length > 1 ? [files] : []));
  assert.ok(groups.some((files) => files.includes('test/e2e/notes/notes.test.ts')));
  for (const files of groups) {
    assert.equal(new Set(files.map((file) => dirname(file))).size, 1, files.join());
    for (const file of files) assert.deepEqual(needsOf(file, selection.parts.get(file)!), ['browser'], file);
  }
});
