import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Job } from '../../../../main/contract/index.ts';
import { jobOutcomeText } from '../../../../renderer/context/job-text.ts';

const RENAME: Job = {
  kind: 'move',
  items: [{ from: { bucket: 'b', key: 'a' }, to: { bucket: 'b', key: 'c' }, folder: false }],
  id: 'j0',
  state: 'done',
  startedAt: '2026-01-05T09:00:00.000Z',
  canUndo: true,
  done: 1,
  total: 1,
  relinked: 0,
  failed: 0,
  failures: [],
};

test('a full stop separates a success text from its remarks', () => {
  assert.equal(jobOutcomeText(RENAME), 'Renamed a to c');
  assert.equal(jobOutcomeText({ ...RENAME, relinked: 2 }), 'Renamed a to c. Updated links in 2 notes.');
  assert.equal(
    jobOutcomeText({ ...RENAME, relinked: 1, linksIncomplete: true }),
    'Renamed a to c. Updated links in 1 note. Some notes couldn’t be checked or updated, and may still link to the old name.',
  );
  assert.match(jobOutcomeText({ ...RENAME, attachmentsLeft: true }), /Attachments weren’t moved because/);
});

test('the text of an incomplete job keeps its single full stop', () => {
  assert.equal(
    jobOutcomeText({ ...RENAME, total: 2, failed: 1, relinked: 2 }),
    '1 moved, 1 not moved. Updated links in 2 notes.',
  );
});
