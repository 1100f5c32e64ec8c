import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { appendedRow, joinPages, PLACE, placeBeside, timeAfter } from '../../../../../main/shared/table/places.ts';

const NOW = Date.UTC(2027, 0, 1);
const origin = fc.stringMatching(/^[-0_z]{4}$/);

test('1,000 drags into one gap each need one short place', () => {
  for (const side of ['before', 'after'] as const)
    for (const isNested of [false, true]) {
      const places = ['first', 'last'].map((name, index) => appendedRow(name, NOW, index)[1]);
      let at = side === 'after' ? 0 : 1;
      for (let drag = 0; drag < 1_000; drag += 1) {
        const gap = side === 'after' ? at + 1 : at;
        places.splice(gap, 0, placeBeside(`row${drag}`, side, places[at]!, places));
        if (isNested) at = gap;
        else if (side === 'before') at += 1;
      }
      assert.deepEqual([...new Set(places)].sort(), places);
      assert.ok(places.every((place) => PLACE.test(place) && place.length < 300));
    }
});

test('a row lands directly beside its neighbour, and appended rows come last', async () => {
  const step = fc.tuple(origin, fc.constantFrom('before', 'after', 'append'), fc.nat());
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 60 }), (steps) => {
      const places = [appendedRow('first', 1, 0)[1]];
      for (const [name, side, number] of steps) {
        const at = number % places.length;
        const time = timeAfter(new Map(places.map((place) => [place, { place, stamp: 0 }])));
        if (side === 'append') places.push(appendedRow(name, time, at)[1]);
        else places.splice(side === 'after' ? at + 1 : at, 0, placeBeside(name, side, places[at]!, places));
      }
      assert.deepEqual([...new Set(places)].sort(), places);
      assert.ok(places.every((place) => PLACE.test(place)));
    }),
  );
});

test('rows that two devices put into one gap leave room between them', () => {
  const places = ['first', 'last'].map((name, index) => appendedRow(name, NOW, index)[1]);
  const [low, high] = ['abc', 'abd'].map((name) => placeBeside(name, 'after', places[0]!, places));
  const between = placeBeside('third', 'after', low!, [...places, low!, high!]);
  assert.ok(low! < between && between < high!);
});

test('pages join alike in any order', async () => {
  const page = fc.record({
    id: fc.string(),
    stamp: fc.integer({ min: -1, max: 1 }),
    places: fc.array(fc.tuple(fc.constantFrom('a', 'b'), fc.string())),
  });
  await fc.assert(
    fc.property(fc.array(page), (pages) => assert.deepEqual(joinPages(pages.toReversed()), joinPages(pages))),
  );
});
