/** The grouping of a history into sittings. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Sibling } from '../../../../../main/contract/index.ts';
import { sittingSave, sittingsOf } from '../../../../../renderer/workspace/history/sittings.ts';

function version(person: string, minute: number, more: Partial<Sibling> = {}): Sibling {
  const writtenAt = new Date(minute * 60_000).toISOString();
  return { dot: person + minute, writtenBy: person, writtenByPerson: person, writtenAt, ...more } as Sibling;
}

function grouped(versions: readonly Sibling[], moved = ''): string[] {
  return sittingsOf(versions, new Map([[moved, 'Renamed']])).map((sitting) => sitting.map(({ dot }) => dot).join());
}

test('people who take turns get one entry each, until a long break', () => {
  const versions = [version('A', 90), version('B', 80), version('A', 60, { writtenBy: 'laptop' }), version('B', 55)];
  assert.deepEqual(grouped([...versions, version('A', 29)]), ['A90,A60', 'B80,B55', 'A29']);
});

test('deletions, renames and automatic merges stay apart from edits', () => {
  const [merged, deleted] = [version('A', 7, { origin: 'merged' }), version('A', 5, { deleted: true })];
  const versions = [version('A', 8), merged, version('A', 6), deleted, ...[4, 3, 2].map((at) => version('A', at))];
  assert.deepEqual(grouped(versions, 'A3'), ['A8,A6', 'A7', 'A5', 'A4', 'A3', 'A2']);
});

test('a sitting’s summary claims no change of a teammate', () => {
  const sitting = [version('A', 3), version('A', 2), version('A', 1)] as const;
  const save = (before: number, after: number) => ({
    fields: [{ path: 'Price', before, after }],
    cut: 0,
    spansSeveralSaves: false,
  });
  const saves = new Map(Object.entries({ A1: save(1, 2), A2: save(2, 3), A3: save(9, 10) }));
  assert.deepEqual(sittingSave(sitting, saves)?.fields, [...save(1, 3).fields, ...save(9, 10).fields]);
});
