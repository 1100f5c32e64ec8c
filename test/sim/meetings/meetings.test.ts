/** Two to five people take minutes in one note. `MEETINGS=7,8` replaces the seeds of the first test. */
import { test, type TestContext } from 'node:test';
import { holdMeeting } from './meeting.ts';

const range = (from: number, to: number): readonly number[] =>
  Array.from({ length: to - from + 1 }, (_, at) => from + at);

async function holdMeetings(t: TestContext, seeds: readonly number[]): Promise<void> {
  let items = 0;
  for (const seed of seeds)
    await t.test(`meeting ${seed}`, async (meeting) => void (items += await holdMeeting(meeting, seed)));
  t.diagnostic(`${items} items stand whole`);
}

test('a meeting breaks no item and raises no conflict', (t) =>
  holdMeetings(t, process.env['MEETINGS']?.split(',').map(Number) ?? [0]));

// @tier ci
test('meetings in each kind of block, in notes and rows, break no item', (t) => holdMeetings(t, range(1, 10)));

// @tier full
test('200 meetings break no item', (t) => holdMeetings(t, range(11, 210)));
