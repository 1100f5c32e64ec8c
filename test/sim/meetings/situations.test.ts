/** Scripted moments of a meeting. */
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import type { CallName } from '../../../main/contract/index.ts';
import { openRoom, QUIET_MS } from './room.ts';
import type { SimulatedWindow } from './window.ts';

async function meet(t: TestContext, text: string) {
  const room = await openRoom(t, { people: 3, text });
  const [anna, ben, cleo] = room.windows as [SimulatedWindow, SimulatedWindow, SimulatedWindow];
  for (const window of room.windows) window.select(text.length);
  const storedLines = async () => (await room.stored()).map((version) => version.split('\n').sort());
  return { ...room, anna, ben, cleo, storedLines };
}

test('two people who press Enter at the end of a list, and think, get an item each', async (t) => {
  const { team, anna, ben, storedLines } = await meet(t, '- Agenda');
  anna.press('Enter');
  ben.press('Enter');
  await team.pass(3_000);
  anna.type('Call Tom');
  ben.type('Order tubes');
  assert.deepEqual(await storedLines(), [['- Agenda', '- Call Tom', '- Order tubes']]);
});

test('Enter keeps a line whole whose last space a teammate is retyping', async (t) => {
  const { team, anna, ben, cleo, stored } = await meet(t, '- Call ');
  cleo.select(0);
  anna.backspace();
  await team.pass(200);
  ben.press('Enter');
  ben.type('Order tubes');
  anna.type(' ');
  anna.type('Tom');
  assert.deepEqual(await stored(), ['- Call Tom\n- Order tubes']);
});

test('a sentence that was saved in part stays whole after a save elsewhere', async (t) => {
  const { team, anna, ben, stored } = await meet(t, 'List\n\nSummary:');
  anna.type(' Anna ');
  await team.run(anna.entry.save());
  await team.pass(1_000);
  ben.select(4);
  ben.type(' of tasks');
  await team.run(ben.entry.save());
  await team.pass(1_000);
  anna.type('agrees.');
  ben.select(ben.text.length);
  ben.type(' Ben too.');
  await team.pass(200);
  const text = 'List of tasks\n\nSummary: Anna agrees. Ben too.';
  assert.deepEqual([anna.drawn, ben.drawn, ...(await stored())], [text, text, text]);
});

test('people who start on the same blank line get a line each', async (t) => {
  const { anna, ben, cleo, storedLines } = await meet(t, '- Agenda\n- ');
  anna.type('Call Tom');
  ben.type('Order tubes');
  cleo.type('Pay rent');
  assert.deepEqual(await storedLines(), [['- Agenda', '- Call Tom', '- Order tubes', '- Pay rent']]);
});

test('a tick that both make is drawn once, and neither undoes the other', async (t) => {
  const { team, anna, ben, stored } = await meet(t, '- [ ] Call Tom');
  anna.press('Mod-Enter');
  ben.press('Mod-Enter');
  await team.pass(200);
  assert.equal(ben.drawn, '- [x] Call Tom');
  await team.run(anna.entry.save());
  await team.pass(200);
  assert.equal(ben.undo(), false);
  assert.deepEqual(await stored(), ['- [x] Call Tom']);
});

test('undo keeps an item that a teammate has continued', async (t) => {
  const { team, anna, ben, stored } = await meet(t, '- Agenda');
  anna.press('Enter');
  await team.pass(2_000);
  ben.select(ben.text.length);
  ben.type('Order tubes');
  await team.pass(2_000);
  assert.equal(anna.undo(), false);
  assert.deepEqual(await stored(), ['- Agenda\n- Order tubes']);
});

test('undo does not put a deleted digit beside the one that a teammate has typed in its place', async (t) => {
  const { team, anna, ben, stored } = await meet(t, 'Order 100');
  anna.select('Order 1'.length);
  anna.backspace();
  await team.pass(2_000);
  ben.select('Order '.length);
  ben.type('3');
  await team.pass(2_000);
  assert.equal(anna.undo(), false);
  assert.deepEqual(await stored(), ['Order 300']);
});

test('Enter continues the list after a teammate’s item, even if the parser lags behind', async (t) => {
  const { team, anna, ben, stored } = await meet(t, '# Monday\n\nTasks:\n\n- Agenda');
  anna.type(' for');
  await team.pass(200);
  let nowMs = Date.now();
  const slowed = t.mock.method(Date, 'now', () => (nowMs += 21));
  ben.press('Enter');
  slowed.mock.restore();
  assert.deepEqual(await stored(), ['# Monday\n\nTasks:\n\n- Agenda for\n- ']);
});

test('undo passes an erased typo, and an item that a teammate has removed', async (t) => {
  const { team, anna, ben, stored } = await meet(t, '1. Agenda\n2. Rent');
  anna.select('1. Agenda'.length);
  anna.press('Enter');
  await team.pass(2_000);
  anna.type('q');
  anna.backspace();
  ben.select(ben.text.indexOf('\n3.'), ben.text.length);
  ben.type('');
  await team.pass(2_000);
  assert.deepEqual([anna.undo(), anna.cursor, anna.undo()], [true, '1. Agenda\n2. '.length, true]);
  assert.deepEqual(await stored(), ['1. Agenda']);
});

test('a cut in mid-sentence loses no letter', async (t) => {
  const { team, anna, ben, stored } = await meet(t, '- Agenda');
  const sentences = ['Call Tom about the van', 'Order tubes for Monday'] as const;
  anna.press('Enter');
  ben.press('Enter');
  for (let at = 0; at < sentences[0].length; at += 1) {
    if (at === 6) await team.separate(team.devices.slice(0, 1));
    anna.type(sentences[0].charAt(at));
    ben.type(sentences[1].charAt(at));
    await team.pass(400);
  }
  await team.pass(QUIET_MS);
  assert.deepEqual([anna.entry.dirty, ben.entry.dirty], [false, false]);
  await team.heal();
  await team.pass(QUIET_MS);
  const lines = (await stored()).flatMap((version) => version.split('\n'));
  for (const sentence of sentences) assert.ok(lines.includes(`- ${sentence}`), lines.join('\n'));
});

test('two windows in one version of a disputed note see each other, and the versions stay two', async (t) => {
  const { team, anna, ben, cleo, storedLines } = await meet(t, '- Meet at');
  await team.separate(team.devices.slice(2));
  await team.pass(2 * QUIET_MS);
  anna.type(' nine');
  cleo.type(' ten');
  await team.pass(QUIET_MS);
  await team.heal();
  await team.until(() => assert.ok([anna, ben, cleo].every(({ entry }) => entry.editsSibling)));
  await team.pass(QUIET_MS);
  for (const round of [1, 2]) {
    for (const [name, window] of Object.entries({ anna, ben, cleo })) {
      window.press('Enter');
      window.type(`${name} ${round}`);
    }
    await team.pass(200);
    assert.equal(anna.drawn, ben.drawn);
    assert.match(anna.drawn, new RegExp(`ben ${round}`));
    assert.doesNotMatch(anna.drawn, /cleo/);
    assert.equal(cleo.drawn, cleo.text);
    await team.pass(2_000);
  }
  assert.deepEqual((await storedLines()).sort(), [
    ['- Meet at nine', '- anna 1', '- anna 2', '- ben 1', '- ben 2'],
    ['- Meet at ten', '- cleo 1', '- cleo 2'],
  ]);
});

test('a note that returns to the text of joined saves gets none of their edits again', async (t) => {
  const { team, anna, ben, cleo, windows, stored } = await meet(t, '- Agenda');
  anna.type(' one');
  ben.type(' two');
  await team.pass(200);
  await team.run(Promise.all([anna.entry.save(), ben.entry.save()]));
  const joined = await stored();
  cleo.select(cleo.text.length);
  cleo.type('!');
  await team.pass(3_000);
  cleo.backspace();
  assert.deepEqual(await stored(), joined);
  for (const { text } of windows) assert.deepEqual([text], joined);
});

/** Anna adds an item, but gets neither the reply nor the history. Ben then types at `offset`. */
async function typeAfterLostReply(t: TestContext, offset: number) {
  const meeting = await meet(t, 'Plan\n\n- Agenda');
  const { team, anna, ben } = meeting;
  const { dispatch } = team.devices[0]?.member ?? assert.fail();
  const call = dispatch.call.bind(dispatch);
  const failing = t.mock.method(dispatch, 'call', async (name: CallName, params: never) => {
    const result = await call(name, params);
    if (name !== 'put' && name !== 'history') return result;
    await new Promise((resolve) => setTimeout(resolve, 3_000));
    throw new Error('The connection was lost.');
  });
  anna.type('\n- Call Tom');
  await team.pass(1_500);
  ben.select(offset);
  ben.type(' B');
  await team.pass(12_000);
  failing.mock.restore();
  return meeting;
}

test('a save whose reply is lost counts once after a teammate has saved on top of it', async (t) => {
  const { stored } = await typeAfterLostReply(t, 'Plan'.length);
  assert.deepEqual(await stored(), ['Plan B\n\n- Agenda\n- Call Tom']);
});

test('a save whose reply is lost counts once after a teammate has edited its line', async (t) => {
  const { stored } = await typeAfterLostReply(t, 'Plan\n\n- Agenda\n- Call'.length);
  assert.deepEqual(await stored(), ['Plan\n\n- Agenda\n- Call B Tom']);
});
