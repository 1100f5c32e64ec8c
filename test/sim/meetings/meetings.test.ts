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
test('meetings in a numbered list and in a table break no item', (t) => holdMeetings(t, [1, 4]));

// @tier full
test('over 200 meetings break no item', (t) => holdMeetings(t, [2, 3, ...range(5, 210)]));

test('a corrected word ends as somebody wrote it', (t) => holdProofreadings(t, CHOSEN ?? [0]));

// @tier ci
test('corrections across cuts in a note end as somebody wrote them', (t) => holdProofreadings(t, [1]));

// @tier full
test('over 200 meetings with corrections and cuts invent and drop no word', (t) => holdProofreadings(t, range(2, 208)));
