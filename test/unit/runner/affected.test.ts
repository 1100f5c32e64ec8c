import assert from 'node:assert/strict';
import { test } from 'node:test';
import { findAffected } from '../../runner/affected.ts';

function affected(sources: Record<string, string>, ...changed: string[]): Record<string, number> {
  return Object.fromEntries(findAffected(new Map(Object.entries(sources)), changed));
}

test('a test is as far from a change as its shortest chain of imports', () => {
  const sources = {
    'p2p/a.ts': "import { b } from './b.ts';",
    'p2p/b.ts': "export * from './a.ts';\nconst lazy = await import('./c.ts');",
    'test/unit/a.test.ts': "import '../../p2p/a.ts';",
    'test/unit/both.test.ts': "import '../../p2p/a.ts';\nimport {\n  c,\n} from '../../p2p/c.ts';",
    'test/unit/other.test.ts': "import '../../p2p/other.ts';",
  };
  assert.deepEqual(affected(sources, 'p2p/c.ts'), { 'test/unit/a.test.ts': 3, 'test/unit/both.test.ts': 1 });
});

test('a changed test is affected, and a deleted one is not', () => {
  assert.deepEqual(affected({ 'test/unit/a.test.ts': '' }, 'test/unit/a.test.ts', 'test/unit/deleted.test.ts'), {
    'test/unit/a.test.ts': 0,
  });
});

test('type imports are ignored', () => {
  const sources = { 'test/unit/a.test.ts': "import type { A } from '../../p2p/a.ts';\nimport '../../p2p/b.ts';" };
  assert.deepEqual(affected(sources, 'p2p/a.ts'), {});
  assert.deepEqual(affected(sources, 'p2p/b.ts'), { 'test/unit/a.test.ts': 1 });
});

test('child processes, data folders and globs count as dependencies', () => {
  const sources = {
    'test/cluster/a.test.ts': "new URL('../../main/cli.ts', import.meta.url)",
    'test/unit/b.test.ts': "join(import.meta.dirname, '../fixtures/')",
    'test/scenarios/c.test.ts': "join(import.meta.dirname, '*.scenario')",
  };
  assert.deepEqual(affected(sources, 'main/cli.ts'), { 'test/cluster/a.test.ts': 1 });
  assert.deepEqual(affected(sources, 'test/fixtures/sheets/a.xlsx'), { 'test/unit/b.test.ts': 4 });
  assert.deepEqual(affected(sources, 'test/scenarios/join.scenario'), { 'test/scenarios/c.test.ts': 4 });
});

test('only unit tests depend on everything below the project root', () => {
  const root = "join(import.meta.dirname, '../..')";
  const sources = { 'test/unit/docs.test.ts': root, 'test/cluster/a.test.ts': root };
  assert.deepEqual(affected(sources, 'docs/a.md'), { 'test/unit/docs.test.ts': 4 });
});

test('the window affects all end-to-end tests', () => {
  const sources = {
    'test/e2e/tables/table.test.ts': '',
    'test/e2e/notes/notes.test.ts': '',
    'test/sim/table.test.ts': '',
  };
  assert.deepEqual(affected(sources, 'renderer/workspace/table/Grid.svelte'), {
    'test/e2e/tables/table.test.ts': 4,
    'test/e2e/notes/notes.test.ts': 4,
  });
});

test('the lock file affects every test', () => {
  assert.deepEqual(affected({ 'test/sim/a.test.ts': '' }, 'package-lock.json'), { 'test/sim/a.test.ts': 4 });
});
