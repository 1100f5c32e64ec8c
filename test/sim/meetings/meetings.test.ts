/** Two to five people take minutes in one note. `MEETINGS=7,8` replaces the seeds of the quick tests. */
import { test, type TestContext } from 'node:test';
import { holdMeeting } from './meeting.ts';
import { holdProofreading } from './proofreading.ts';

const CHOSEN = process.env['MEETINGS']?.split(',').map(Number);

const range = (from: number, to: number): readonly number[] =>
  Array.from({ length: to - from + 1 }, (_, at) => from + at);

async function holdMeetings(t: TestContext, seeds: readonly number[]): Promise<void> {
  let items = 0;
  for (const seed of seeds)
    await t.test(`meeting ${seed}`, async (meeting) => void (items += await holdMeeting(meeting, seed)));
  t.diagnostic(`${items} items stand whole`);
}

async function holdProofreadings(t: TestContext, seeds: readonly number[]): Promise<void> {
  let conflicts = 0;
  for (const seed of seeds)
    await t.test(`proofreading ${seed}`, async (meeting) => {
      if ((await holdProofreading(meeting, seed)) > 1) conflicts += 1;
    });
  t.diagnostic(`${conflicts} of ${seeds.length} meetings end in a conflict`);
}

test('a meeting breaks no item and raises no conflict', (t) => holdMeetings(t, CHOSEN ?? [0]));

// @tier ci
test('meetings in each kind of block, in notes and rows, break no item', (t) => holdMeetings(t, range(1, 10)));

// @tier full
test('200 meetings break no item', (t) => holdMeetings(t, range(11, 210)));

test('a corrected word ends as somebody wrote it', (t) => holdProofreadings(t, CHOSEN ?? [0]));

// @tier ci
test('corrections across cuts, in notes and rows, end as somebody wrote them', (t) =>
  holdProofreadings(t, range(1, 8)));

// @tier full
test('200 meetings with corrections and cuts invent and drop no word', (t) => holdProofreadings(t, range(9, 208)));
