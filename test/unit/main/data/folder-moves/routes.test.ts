import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Entry } from '../../../../../main/data/folder-moves/entries.ts';
import { CARRIED } from '../../../../../main/data/folder-moves/marks.ts';
import { type Marks, Routes } from '../../../../../main/data/folder-moves/routes.ts';

const at = (key: string) => ({ bucket: 'b', key });

function entry(job: string, from: string, to: string, ...seen: string[]): Entry {
  const state = { isRename: true, forwards: true, settings: '', done: { stayed: [], at: 0 }, isEnded: false };
  return { id: `${job}/${from}`, job, from: at(from), to: at(to), seen, ...state };
}

/** Also checks that the order of arrival does not matter, and that the key rests at its destination. */
function destination(entries: readonly Entry[], key: string, marks: Marks = {}): string {
  const routes = new Routes(entries);
  const route = routes.ofKey(at(key), marks);
  assert.deepEqual(new Routes(entries.toReversed()).ofKey(at(key), marks).to, route.to);
  assert.deepEqual(routes.ofKey(route.to, route.marks).rules, []);
  return route.to.key;
}

test('a prefix that is moved daily costs a new key one mark', () => {
  const days = Array.from({ length: 1_000 }, (_, n) => entry(`j${n}`, 'In/', `${n}/`, ...(n > 0 ? [`j${n - 1}`] : [])));
  assert.deepEqual(new Routes(days).marksAt(at('In/x')), { j999: 1 });
  assert.equal(destination(days, 'In/x', { j500: 1 }), '501/x');
});

test('a key follows no move that came before its arrival', () => {
  assert.equal(destination([entry('1', 'B/', 'C/'), entry('2', 'A/', 'B/', '1')], 'A/x'), 'B/x');
  assert.equal(destination([entry('1', 'B/', 'A/'), entry('1', 'A/', 'B/')], 'A/x'), 'B/x');
});

test('a key waits for the entries that it names', () => {
  assert.equal(destination([entry('1', 'A/', 'B/')], 'A/x', { 2: 1 }), 'A/x');
});

test('a running job forwards nothing, and blocks no later move', () => {
  const running = { ...entry('1', 'A/', 'B/'), done: undefined };
  assert.equal(destination([running], 'A/x'), 'A/x');
  assert.equal(destination([running, entry('2', 'A/', 'C/', '1')], 'A/x'), 'C/x');
});

const RIVALS = {
  'three renames': [
    [entry('1', 'A/', 'B/'), entry('2', 'A/', 'C/'), entry('3', 'A/', 'D/')],
    { 1: 'B/s/x', 2: 'C/s/x', 3: 'D/s/x' },
    'D/s/x',
  ],
  'a rename and two in a row': [
    [entry('1', 'A/', 'B/'), entry('2', 'B/', 'C/', '1'), entry('3', 'A/', 'D/')],
    { 2: 'C/s/x', 3: 'D/s/x' },
    'C/s/x',
  ],
  'a rename and one there and back': [
    [entry('1', 'A/', 'B/'), entry('2', 'B/', 'A/', '1'), entry('3', 'A/', 'D/')],
    { 2: 'A/s/x', 3: 'D/s/x' },
    'A/s/x',
  ],
  'renames of a folder and its subfolder': [
    [entry('1', 'A/', 'B/'), entry('2', 'A/s/', 'A/t/')],
    { 1: 'B/s/x', 2: 'A/t/x' },
    'B/t/x',
  ],
  'a rename and the move of a subfolder': [
    [entry('2', 'A/', 'B/'), entry('1', 'A/s/', 'C/')],
    { 2: 'B/s/x', 1: 'C/x' },
    'C/x',
  ],
  'a rename and one to the same, vacated name': [
    [entry('1', 'A/', 'B/'), entry('2', 'B/', 'C/'), entry('3', 'A/', 'B/', '2')],
    { 1: 'B/s/x', 3: 'B/s/x' },
    'B/s/x',
  ],
  'two pairs of renames through one name': [
    [entry('1', 'A/', 'B/'), entry('4', 'B/', 'C/', '1'), entry('2', 'A/', 'B/'), entry('3', 'B/', 'D/', '2')],
    { 4: 'C/s/x', 3: 'D/s/x' },
    'C/s/x',
  ],
} as const;

for (const [name, [entries, copies, winner]] of Object.entries(RIVALS))
  test(`${name} made apart have one destination`, () => {
    assert.equal(destination(entries, 'A/s/x'), winner);
    for (const [job, key] of Object.entries(copies))
      assert.equal(destination(entries, key, { [job]: CARRIED }), winner);
  });

const yielding = (one: Entry): Entry => ({ ...one, yields: true });
const CYCLE = [yielding(entry('1', 'A/', 'B/A/')), yielding(entry('2', 'B/', 'A/B/'))] as const;

test('a move that would put its folder inside itself is void', () => {
  assert.equal(destination(CYCLE, 'B/A/x', { 1: CARRIED }), 'A/x');
  assert.equal(destination(CYCLE, 'A/B/y', { 2: CARRIED }), 'A/B/y');
  const ring = [entry('1', 'A/', 'B/A/'), entry('2', 'B/', 'C/B/'), entry('3', 'C/', 'A/C/')].map(yielding);
  assert.equal(destination(ring, 'C/B/A/x', { 1: 1, 2: CARRIED }), 'A/x');
  assert.equal(destination(ring, 'B/y'), 'A/C/B/y');
});

test('the keys of a void move wait until both jobs are done', () => {
  for (const [index, one] of CYCLE.entries())
    assert.equal(destination(CYCLE.with(index, { ...one, done: undefined }), 'B/A/x', { 1: CARRIED }), 'B/A/x');
});

test('a move stays void unless the winner was stopped, or undone apart', () => {
  const [loser, ended] = [CYCLE[0], { ...CYCLE[1], isEnded: true }];
  const undo = (...seen: string[]) => ({ ...entry('3', 'A/B/', 'B/', ...seen), undoes: '2' });
  assert.equal(destination([loser, ended, undo('1', '2')], 'A/x'), 'A/x');
  assert.equal(destination([loser, ended, undo('2')], 'A/x'), 'B/A/x');
  assert.equal(destination([loser, { ...ended, done: undefined }], 'A/x'), 'B/A/x');
});

test('moves from below level 3 are never void', () => {
  assert.equal(destination([entry('1', 'A/', 'B/A/'), entry('2', 'B/', 'A/B/')], 'A/x'), 'A/B/A/x');
});

test("a key follows no move of its destination that its carrier's rival had seen", () => {
  const entries = [entry('1', 'B/', 'C/'), entry('2', 'A/', 'D/', '1'), entry('3', 'A/', 'B/s/')];
  assert.equal(destination(entries, 'C/s/x', { 1: CARRIED, 3: 1 }), destination(entries, 'A/x'));
});

test('a subfolder wins its keys back from a join that has moved on', () => {
  const moves = [{ ...entry('1', 'A/', 'B/'), isRename: false }, entry('2', 'B/', 'C/', '1')].map(yielding);
  const all = [...moves, yielding(entry('3', 'A/s/', 'D/'))];
  for (const [key, expected] of Object.entries({ 'A/s/x': 'D/x', 'B/s/own': 'C/s/own' })) {
    const { to, marks } = new Routes(moves).ofKey(at(key), {});
    assert.equal(destination(all, to.key, marks), expected);
  }
});

test('a subfolder wins its keys back after they have left the moved parent', () => {
  const entries = [entry('1', 'A/', 'B/'), entry('2', 'B/s/', 'C/', '1'), entry('3', 'A/s/', 'A/t/')].map(yielding);
  for (const [job, key] of Object.entries({ 1: 'B/s/x', 2: 'C/x', 3: 'A/t/x' }))
    assert.equal(destination(entries, key, { [job]: CARRIED }), 'B/t/x');
  assert.equal(destination(entries, 'C/own'), 'C/own');
});

test('an undo loses to a concurrent move that had seen the undone one', () => {
  const undone = [
    { ...entry('1', 'A/', 'B/'), isEnded: true },
    yielding({ ...entry('3', 'B/', 'A/', '1'), undoes: '1' }),
  ];
  const entries = [...undone, entry('2', 'B/', 'C/', '1')];
  for (const [job, key] of Object.entries({ 1: 'B/x', 2: 'C/x', 3: 'A/x' }))
    assert.equal(destination(entries, key, { [job]: CARRIED }), 'C/x');
  assert.equal(destination(entries, 'B/reused', { 1: CARRIED, 2: 1 }), 'B/reused');
  assert.equal(destination([...undone, entry('2', 'B/', 'C/')], 'A/x', { 3: CARRIED }), 'A/x');
});

// @tier ci
test('any three moves made apart take a key to one place, in every order of arrival', () => {
  const moves = ['A/', 'A/s/', 'B/'].flatMap((from) =>
    ['C/', 'D/', 'A/t/', 'A/u/', 'A/s/w/', 'B/', 'B/v/'].flatMap((to) => (to.startsWith(from) ? [] : { from, to })),
  );
  for (const three of moves.flatMap((a) => moves.flatMap((b) => moves.map((c) => [a, b, c])))) {
    const entries = three.map(({ from, to }, n) => yielding({ ...entry(`${n}`, from, to), isRename: to !== 'B/' }));
    const all = new Routes(entries);
    for (const two of entries.map((_, last) => entries.toSpliced(last, 1)))
      for (const first of two) {
        const arrivals = [new Routes([first]), new Routes(two), all, all];
        for (const key of ['A/x', 'A/s/y', 'B/z']) {
          const now = arrivals.reduce(
            (last, routes) => {
              const next = routes.ofKey(last.to, last.marks);
              return next.to.key === last.to.key ? last : next;
            },
            { to: at(key), marks: {} },
          );
          assert.equal(now.to.key, all.ofKey(at(key), {}).to.key, JSON.stringify(three));
        }
      }
  }
});
