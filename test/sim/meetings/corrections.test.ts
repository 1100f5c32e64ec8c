/** Two people correct one word at once. */
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { CUT_KINDS, openRoom, QUIET_MS } from './room.ts';
import type { SimulatedWindow } from './window.ts';

async function meet(t: TestContext, text: string, isBody = false) {
  const room = await openRoom(t, { people: 2, text, isBody });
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

function overtype(window: SimulatedWindow, old: string, next: string): void {
  const from = window.text.indexOf(old);
  window.select(from, from + old.length);
  window.type(next);
}

async function assertBothKept(t: TestContext, cutMs: number, kind: (typeof CUT_KINDS)[number]): Promise<void> {
  const { team, anna, ben, windows, stored, cut } = await meet(t, 'Heat to 55 °C');
  const outage = cut(team.devices[1] ?? assert.fail(), cutMs, kind);
  overtype(anna, '55', '58');
  overtype(ben, '55', '52');
  await team.run(outage);
  await team.pass(QUIET_MS);
  assert.deepEqual((await stored()).toSorted(), ['Heat to 52 °C', 'Heat to 58 °C']);
  assert.deepEqual(
    windows.map(({ text, entry }) => [text, entry.inConflict]),
    [
      ['Heat to 58 °C', true],
      ['Heat to 52 °C', true],
    ],
  );
}

test('different corrections are both kept if typing arrives late', (t) => assertBothKept(t, 3_000, 'stall'));

// @tier ci
test('different corrections are both kept after any cut', async (t) => {
  for (const kind of CUT_KINDS)
    for (const cutMs of [0, 18_000, 70_000])
      await t.test(`${kind} of ${cutMs} ms`, (cutting) => assertBothKept(cutting, cutMs, kind));
});

test('somebody who has seen a correction may change it again', async (t) => {
  const { team, anna, ben, windows, stored } = await meet(t, 'Heat to 55 °C');
  overtype(anna, '55', '58');
  await team.until(() => assert.equal(ben.text, 'Heat to 58 °C'));
  overtype(ben, '58', '52');
  assert.deepEqual(await stored(), ['Heat to 52 °C']);
  assert.ok(windows.every(({ hadConflict }) => !hadConflict));
});

test('a word that both erase, and replace after a pause, has both replacements', async (t) => {
  const { team, anna, ben, windows, stored } = await meet(t, 'Rinse with water twice');
  for (const window of windows) overtype(window, 'water', '');
  assert.deepEqual(await stored(), ['Rinse with  twice']);
  anna.type('ethanol');
  ben.type('acetone');
  await team.pass(QUIET_MS);
  assert.deepEqual((await stored()).toSorted(), ['Rinse with acetone twice', 'Rinse with ethanol twice']);
});

test('people who write on in a row’s body keep their letters, although their words touch', async (t) => {
  const { team, anna, ben, windows, stored } = await meet(t, 'Plan\n\nMonday: ', true);
  for (const window of windows) window.select(window.text.length);
  anna.type('Calq');
  await team.pass(200);
  ben.type('Ord');
  await team.pass(QUIET_MS);
  anna.backspace();
  anna.type('l');
  ben.type('er');
  assert.equal((await stored()).length, 1);
  assert.match(anna.text, /: (CallOrder|OrderCall)$/);
  assert.ok(windows.every(({ hadConflict }) => !hadConflict));
});

test('undo leaves a number that a teammate has changed since', async (t) => {
  const { team, anna, ben, stored } = await meet(t, 'Order 250');
  overtype(anna, '0', '5');
  await team.pass(QUIET_MS);
  overtype(ben, '2', '3');
  await team.pass(QUIET_MS);
  assert.equal(anna.undo(), false);
  assert.deepEqual(await stored(), ['Order 355']);
});

test('undo leaves a word that a teammate has retyped since', async (t) => {
  const { team, anna, ben, stored } = await meet(t, 'An example');
  overtype(anna, 'ex', 's');
  await team.pass(QUIET_MS);
  overtype(ben, 'le', 'ling');
  await team.pass(QUIET_MS);
  assert.equal(anna.undo(), false);
  assert.deepEqual(await stored(), ['An sampling']);
});
