/** Plays one seeded meeting, and checks its minutes. */
import assert from 'node:assert/strict';
import type { TestContext } from 'node:test';
import { SeededRandom } from '../world/random.ts';
import { openSeededRoom } from './room.ts';
import { SECTIONS, Typist, type Section } from './typist.ts';

const MEETING_MS = 40_000;
const TYPOS = [
  ['teh', 'the'],
  ['adress', 'address'],
  ['untill', 'until'],
  ['10', '9'],
] as const;
const TASK = 'Book a room';
const AGENDA = `Keep teh old adress untill May 10

## Bullets

- Welcome

## Numbers

1. Budget

## Tasks

- [ ] ${TASK}

## Paragraphs

All were present.

## Table

| What | Who |
| --- | --- |
| Keys | Ida |

## End
`;

const LINES: Readonly<Record<Section, (text: string) => string>> = {
  Bullets: (text) => `- ${text}`,
  Numbers: (text) => `1. ${text}`,
  Tasks: (text) => `- [ ] ${text}`,
  Paragraphs: (text) => text,
  Table: (text) => `| ${text} |`,
};

/** @returns the number of typed items. */
export async function holdMeeting(t: TestContext, seed: number): Promise<number> {
  const random = new SeededRandom(seed, 'meeting');
  const { team, windows, stored } = await openSeededRoom(t, seed, random, AGENDA);
  const typists = windows.map((window, at) => new Typist('ABCDE'.charAt(at), window, random.fork(`typist ${at}`)));
  const topic = SECTIONS[seed % SECTIONS.length] ?? 'Bullets';
  const [wrong, right] = random.pick(TYPOS);
  const startMs = performance.now();
  const writeUntil = async (typist: Typist, ms: number): Promise<void> => {
    while (performance.now() - startMs < ms) {
      await typist.write(random.chance(0.75) ? topic : random.pick(SECTIONS));
      await typist.pause(0, 2_500);
    }
  };
  const both = (act: (typist: Typist) => Promise<void> | void) =>
    Promise.all(typists.slice(0, 2).map((typist) => typist.pause(600, 1_100).then(() => act(typist))));
  const writeAndCorrect = async (): Promise<void> => {
    await both((typist) => writeUntil(typist, MEETING_MS / 3));
    await both((typist) => typist.correct(wrong, right));
    await both((typist) => typist.tick(TASK));
    await both((typist) => writeUntil(typist, MEETING_MS));
  };
  await team.run(Promise.all([writeAndCorrect(), ...typists.slice(2).map((one) => writeUntil(one, MEETING_MS))]));

  const versions = await stored();
  const minutes = windows[0]?.text ?? '';
  for (const { entry, drawn, hadConflict } of windows) {
    assert.ok(!hadConflict, 'a window showed a conflict');
    assert.deepEqual([[entry.text], entry.dirty, drawn], [versions, false, minutes]);
  }
  const items = typists.flatMap((typist) => typist.items);
  const expected = items.reduce(
    (text, item) => text.replace(`## ${item.section}\n`, `$&${LINES[item.section](item.text)}\n`),
    AGENDA.replace(wrong, right).replace('[ ]', '[x]'),
  );
  assert.deepEqual(linesBySection(minutes), linesBySection(expected));
  const numbers = minutes.match(/^\d+(?=\. )/gm) ?? [];
  assert.deepEqual(
    numbers.map(Number),
    Array.from(numbers, (_, at) => at + 1),
  );
  return items.length;
}

/** Ignores the order of a section's lines, blank lines, the padding of cells, and the numbers of items. */
function linesBySection(text: string): readonly (readonly string[])[] {
  const plain = text.replaceAll(/ +\|/g, ' |').replaceAll(/^\d+\. /gm, '1. ');
  return plain.split('## ').map((section) => section.trim().split(/\n+/).sort());
}
