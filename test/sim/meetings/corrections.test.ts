/** Two people make the same correction at once. */
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { openRoom } from './room.ts';
import type { SimulatedWindow } from './window.ts';

async function meet(t: TestContext, text: string) {
  const room = await openRoom(t, { people: 2, text });
  const [anna, ben] = room.windows as [SimulatedWindow, SimulatedWindow];
  return { ...room, anna, ben };
}

test('a repeated word stays once if each erases another copy', async (t) => {
  const { team, anna, ben, stored } = await meet(t, 'Do not not pay');
  anna.select('Do not '.length);
  ben.select('Do not not '.length);
  for (let left = 'not '.length; left > 0; left -= 1) {
    anna.backspace();
    ben.backspace();
    await team.pass(150);
  }
  assert.deepEqual(await stored(), ['Do not pay']);
});

test('a correction counts once although its author types on', async (t) => {
  const { team, anna, windows, stored } = await meet(t, 'Pay by May 10');
  for (const window of windows) {
    window.select('Pay by May '.length, window.text.length);
    window.type('9');
  }
  anna.type(' at noon');
  await team.pass(200);
  assert.deepEqual(await stored(), ['Pay by May 9 at noon']);
});
