/** People who are online and type at one place of a note. */
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import * as fc from 'fast-check';
import { sharedNote, type TestWindow } from '../shared-note.ts';

const NOTE = '# Rounds\n\nMon: boiler\n\nTue: shutters\n';
const END_OF_LINE = NOTE.indexOf('\n\nTue');
const RUNS = Number(process.env['RINGLEAF_TYPING_RUNS'] ?? 60);

type Note = ReturnType<typeof sharedNote>;

async function openBoth(context: TestContext, text: string, at: number, delayMs = 50) {
  const note = sharedNote(context, text, delayMs);
  const [anna, ben] = [await note.open('anna'), await note.open('ben')];
  await note.pass(2 * delayMs + 100);
  for (const window of [anna, ben]) window.moveTo(at);
  return { note, anna, ben };
}

/** Asserts that one version is stored and that every window shows it. @returns that version. */
async function settled(note: Note, windows: readonly TestWindow[]): Promise<string> {
  await note.pass(12_000);
  const [stored = '', ...siblings] = note.api.values();
  assert.deepEqual(siblings, [], `${stored} must have no siblings`);
  for (const { entry, wasInterrupted } of windows)
    assert.deepEqual([entry.text, entry.dirty, wasInterrupted()], [stored, false, false]);
  return stored ?? '';
}

function assertBoth(stored: string, text: string, at: number, [one, two]: readonly [string, string]): void {
  const expected = [one + two, two + one].map((both) => text.slice(0, at) + both + text.slice(at));
  assert.ok(expected.includes(stored), stored);
}

test('two people extend a note of one short line', async (context) => {
  const { note, anna, ben } = await openBoth(context, 'Shopping:', 9);
  anna.type(' milk');
  ben.type(' bread');
  assertBoth(await settled(note, [anna, ben]), 'Shopping:', 9, [' milk', ' bread']);
});

test('somebody opens a note and joins in the line that is being typed', async (context) => {
  const note = sharedNote(context, NOTE, 50);
  const anna = await note.open('anna');
  anna.moveTo(END_OF_LINE);
  anna.type(' valves');
  const ben = await note.open('ben');
  ben.moveTo(END_OF_LINE);
  await note.pass(200);
  ben.type(' pipes');
  await note.pass(100);
  await Promise.all([ben.entry.save(), note.pass(100)]);
  assertBoth(await settled(note, [anna, ben]), NOTE, END_OF_LINE, [' valves', ' pipes']);
});

test('somebody types in the same line and leaves the note at once', async (context) => {
  const { note, anna, ben } = await openBoth(context, NOTE, END_OF_LINE);
  anna.type(' valves');
  ben.type(' pipes');
  await note.pass(200);
  ben.close();
  assertBoth(await settled(note, [anna]), NOTE, END_OF_LINE, [' valves', ' pipes']);
});

test('saves of one line that cross are joined', async (context) => {
  for (const isLeft of [false, true]) {
    const { note, anna, ben } = await openBoth(context, NOTE, END_OF_LINE, 300);
    anna.type(' valves');
    ben.type(' pipes');
    await note.pass(100);
    void anna.entry.save();
    if (isLeft) ben.close();
    else void ben.entry.save();
    await note.pass(400);
    anna.type(' first');
    const stored = await settled(note, isLeft ? [anna] : [anna, ben]);
    assertBoth(stored, NOTE, END_OF_LINE, [' valves first', ' pipes']);
  }
});

// @tier ci
test('each text stays whole, at any pace and delay', async (context) => {
  const WORDS = [' and then a tank and all the taps', ' as Ann asks at ten, the attic too'] as const;
  const step = fc.record({
    who: fc.constantFrom(0, 1),
    letters: fc.integer({ min: 1, max: 4 }),
    pauseMs: fc.constantFrom(0, 50, 100, 200, 400, 1_000, 1_100),
    saves: fc.integer({ min: 0, max: 9 }).map((die) => die === 9),
  });
  const run = fc.record({
    text: fc.constantFrom(NOTE, 'Mon: boiler'),
    delayMs: fc.constantFrom(50, 150, 600),
    steps: fc.array(step, { minLength: 4, maxLength: 30, size: 'max' }),
  });
  await fc.assert(
    fc.property(run, async ({ text, delayMs, steps }) => {
      const at = text.indexOf('boiler') + 'boiler'.length;
      const { note, anna, ben } = await openBoth(context, text, at, delayMs);
      // The first letters differ, because the same edit by both is applied once.
      const typed: [string, string] = [';', ','];
      anna.type(typed[0]);
      ben.type(typed[1]);
      for (const { who, letters, pauseMs, saves } of steps) {
        const window = who === 0 ? anna : ben;
        const next = WORDS[who].slice(typed[who].length - 1).slice(0, letters);
        typed[who] += next;
        window.type(next);
        if (saves) void window.entry.save();
        await note.pass(pauseMs);
      }
      assertBoth(await settled(note, [anna, ben]), text, at, typed);
    }),
    { seed: 20_261_226, numRuns: RUNS, endOnFailure: true },
  );
});

test('typing and its undo survive a column that a teammate adds', async (context) => {
  const table = '| Item | Note |\n|---|---|\n| Lamp |  |\n';
  const wider = '| Item |  | Note |\n|---| --- |---|\n| Lamp |  |  |\n';
  const { note, anna, ben } = await openBoth(context, table, table.length - ' |\n'.length);
  anna.type('broken');
  ben.entry.edit(wider, 'source', false);
  assert.equal(await settled(note, [anna, ben]), wider.replace(/ \|\n$/, 'broken |\n'));
  anna.entry.undo();
  assert.equal(await settled(note, [anna, ben]), wider);
});

// @tier ci
test('three people who type lines at one place lose and repeat nothing', async (context) => {
  const ALPHABETS = ['abcdefghijklmnopqrstuvwxyz', 'ABCDEFGHIJKLMNOPQRSTUVWXYZ', 'абвгдежзиклмнопрстуфхцчшщэ'] as const;
  const step = fc.record({
    who: fc.nat(2),
    after: fc.constantFrom('', '', '', ' ', '\n'),
    pauseMs: fc.constantFrom(50, 100, 200, 400, 1_100),
  });
  await fc.assert(
    fc.property(fc.array(step, { minLength: 6, maxLength: 26, size: 'max' }), async (steps) => {
      const { note, anna, ben } = await openBoth(context, '1 \n\n2\n', 2);
      const cleo = await note.open('cleo');
      cleo.moveTo(2);
      const windows = [anna, ben, cleo];
      const typed = ['', '', ''];
      for (const [at, { who, after, pauseMs }] of steps.entries()) {
        const letter = ALPHABETS[who]?.[at] ?? '';
        typed[who] += letter;
        windows[who]?.type(letter + after);
        await note.pass(pauseMs);
      }
      const stored = [...(await settled(note, windows))];
      assert.deepEqual(
        ALPHABETS.map((alphabet) => stored.filter((letter) => alphabet.includes(letter)).join('')),
        typed,
      );
    }),
    { seed: 20_261_226, numRuns: RUNS, endOnFailure: true },
  );
});
