import assert from 'node:assert/strict';
import { test } from 'node:test';
import { pickWithinBudget, rankTests } from '../../runner/relevance.ts';

const NOTES = 'test/e2e/notes.test.ts';
const TABLE = 'test/e2e/table.test.ts';
const TEAM = 'test/e2e/team.test.ts';
const UNAFFECTED = 'test/sim/table.test.ts';
const SOURCES = new Map([
  [NOTES, "test('a note is saved')"],
  [TABLE, "test('a cell is saved')"],
  [TEAM, "import '../../main/b.ts'; test('erasing comments')"],
  [UNAFFECTED, ''],
]);

function rank(files: string[], history: string[][] = [], lines = ''): string[] {
  return [...rankTests(SOURCES, { files, lines }, history).keys()];
}

test('tests that changed with the file lead, then those that changed with its folder', () => {
  const history = [
    ['main/x/other.ts', TABLE],
    ['main/x/a.ts', TEAM],
    ['main/y/a.ts', NOTES],
  ];
  assert.deepEqual(rank(['main/x/a.ts'], history), [TEAM, TABLE, NOTES]);
});

test('small and recent commits count most', () => {
  assert.equal(
    rank(
      ['main/a.ts'],
      [
        ['main/a.ts', NOTES, TABLE],
        ['main/a.ts', TEAM],
      ],
    )[0],
    TEAM,
  );
  assert.equal(
    rank(
      ['main/a.ts'],
      [
        ['main/a.ts', TEAM],
        ['main/a.ts', NOTES],
      ],
    )[0],
    TEAM,
  );
});

test('without history, words, paths and imports each find the test of a feature', () => {
  assert.equal(rank(['main/a.ts'], [], '+class CommentEraser {')[0], TEAM);
  assert.equal(rank(['renderer/workspace/table/Grid.svelte'])[0], TABLE);
  assert.equal(rank(['main/b.ts'])[0], TEAM);
});

test('unaffected and deleted tests are not ranked', () => {
  assert.deepEqual(rank(['main/a.ts'], [['main/a.ts', UNAFFECTED, 'test/e2e/gone.test.ts']]), [NOTES, TABLE, TEAM]);
  assert.deepEqual(rank([]), []);
});

test('changed tests may exceed the budget', () => {
  const ranked = rankTests(SOURCES, { files: ['main/b.ts', NOTES, TABLE], lines: '' }, []);
  assert.deepEqual(
    pickWithinBudget(ranked, () => 100, 10),
    [NOTES, TABLE],
  );
});

test('relevant and cheap tests fill the budget', () => {
  const seconds: Record<string, number> = { far: 5, near: 5, slow: 50, cheap: 0 };
  const relevance = new Map(Object.entries({ far: 1, slow: 4, near: 4, cheap: 1 }));
  assert.deepEqual(
    pickWithinBudget(relevance, (file) => seconds[file]!, 9),
    ['near', 'cheap'],
  );
});

test('cheap unit tests do not displace a relevant browser test', () => {
  const relevance = new Map(Object.entries({ unit: 1, browser: 10 }));
  assert.deepEqual(
    pickWithinBudget(relevance, (file) => (file === 'unit' ? 0.1 : 40), 40),
    ['browser'],
  );
});
