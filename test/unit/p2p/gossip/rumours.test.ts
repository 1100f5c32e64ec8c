import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Rumours } from '../../../../p2p/gossip/rumours.ts';

test('MB-20 a rumour is transmitted twice per doubling of the team', () => {
  for (const [members, tells] of [
    [1, 2],
    [7, 6],
    [8, 8],
    [1_000, 20],
    [10_000, 28],
  ] as const) {
    const rumours = new Rumours();
    rumours.spread('ada', members);
    let told = 0;
    while (rumours.take(8).includes('ada')) told += 1;
    assert.equal(told, tells, `wrong number of transmissions among ${members} members`);
  }
});

test('MB-20 the least transmitted rumour goes first', () => {
  const rumours = new Rumours();
  rumours.spread('ada', 3);
  assert.deepEqual(rumours.take(1), ['ada']);
  rumours.spread('ben', 3);
  assert.deepEqual(rumours.take(1), ['ben']);
  assert.deepEqual(rumours.take(8).toSorted(), ['ada', 'ben']);
});

test('MB-20 repeating a rumour resets its count', () => {
  const rumours = new Rumours();
  rumours.spread('ada', 1);
  rumours.take(1);
  rumours.spread('ada', 1);
  assert.deepEqual([rumours.take(1), rumours.take(1), rumours.take(1)], [['ada'], ['ada'], []]);
});

test('MB-20 a thousand rumours are kept, the oldest are forgotten first', () => {
  const rumours = new Rumours();
  for (let number = 0; number < 3_000; number += 1) rumours.spread(`m${number}`, 1);
  const taken = rumours.take(5_000);
  assert.equal(taken.length, 1_024);
  assert.ok(!taken.includes('m0') && taken.includes('m2999'));
});
