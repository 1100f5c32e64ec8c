import assert from 'node:assert/strict';
import { test } from 'node:test';
import { actsOf, enumerate, isName, sample } from './names.ts';
import { type Fault, faultsOf, type Played } from './oracle.ts';
import { FINAL, RECORD, type Row, type Screen } from './screen.ts';

/** The history `|R|VETDN||`. */
const PLAYED: readonly Played[] = [
  { act: 'edit', part: 'start', number: 0, token: 'w0' },
  { act: 'rename', part: 'A', number: 1 },
  { act: 'take-back', part: 'B', number: 2, token: 'w0' },
  { act: 'edit', part: 'B', number: 3, token: 'w3' },
  { act: 'take', part: 'B', number: 4 },
  { act: 'delete', part: 'B', number: 5 },
  { act: 'create-other', part: 'B', number: 6 },
];
const UNEDITED = { id: RECORD, stock: -81 };
const ROW = { ...UNEDITED, w3: FINAL };
const OTHER = { id: 'n6', stock: 0 };

function showing(...keys: readonly (readonly Row[])[]): Screen {
  return keys.map((rows, at) => ({ key: `${at}`, context: '', rows, hasDeletion: false }));
}

test('the oracle names each fault of a screen', () => {
  const cases: readonly (readonly [Screen, ...Fault[]])[] = [
    [showing([ROW], [OTHER])],
    [showing([OTHER]), 'lost-record'],
    [showing([ROW]), 'lost-record'],
    [showing([ROW], [ROW], [OTHER]), 'doubled-record'],
    [showing([ROW, OTHER]), 'mixed-records'],
    [showing([ROW], [{ ...OTHER, w3: FINAL }]), 'mixed-records'],
    [showing([UNEDITED], [OTHER]), 'lost-text'],
    [showing([{ ...ROW, w0: FINAL }], [OTHER]), 'revived-text'],
    [showing([ROW, { ...ROW, w3: 'draft1' }], [OTHER]), 'revived-text'],
    [showing([ROW, { ...ROW, stock: -162 }], [OTHER]), 'wrong-count'],
  ];
  for (const [screen, ...faults] of cases) assert.deepEqual([...faultsOf(PLAYED, [screen], [])], faults);
  assert.deepEqual([...faultsOf(PLAYED, [showing([ROW], [OTHER]), showing([OTHER], [ROW])], [])], ['disagreement']);
});

test('a rewritten link keeps no record alive', () => {
  const played = PLAYED.with(1, { act: 'rename-linked', part: 'A', number: 1 });
  assert.deepEqual([...faultsOf(played, [showing([ROW], [OTHER])], [])], ['revived-record']);
});

// @tier ci, portable
test('the enumeration has each history once', () => {
  const names = enumerate(4);
  assert.equal(new Set(names).size, 420 + 5_344);
  assert.equal(names.filter((name) => !name.includes('L')).length, 3_137);
});

test('a sample follows its seed, and has every act', () => {
  const draw = (seed: number) => sample(seed, 300, 6, /./);
  const names = draw(1);
  assert.deepEqual(draw(1), names);
  assert.notDeepEqual(draw(2), names);
  assert.ok(names.every(isName) && names.some((name) => actsOf(name, 'Q').length > 0));
  assert.equal(new Set(names.flatMap((name) => actsOf(name))).size, 11);
});
