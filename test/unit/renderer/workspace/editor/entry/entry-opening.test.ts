import assert from 'node:assert/strict';
import { test } from 'node:test';
import { open, settle } from '../open-entry.ts';

test('what others save while a key is being read is shown', async (context) => {
  const { again, theirs, answerLate, answerAtOnce } = await open(context);
  const answers = answerLate();
  const next = await again();
  await theirs('new\n');
  answerAtOnce();
  for (const answer of answers) answer();
  await settle();
  assert.equal(next.text, 'new\n');
});
