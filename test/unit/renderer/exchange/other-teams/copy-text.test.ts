import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { TeamCopy } from '../../../../../main/contract/index.ts';
import { copyOutcomeText } from '../../../../../renderer/exchange/other-teams/copy-text.ts';

const COPY: TeamCopy = {
  id: 'id',
  team: 'first',
  teamName: 'Mine',
  bucket: 'notes',
  toBucket: 'notes',
  move: false,
  state: 'done',
  done: 1,
  total: 1,
  counts: { notes: 1, records: 0, pictures: 0, files: 0, bytes: 1 },
  written: 0,
  unchanged: 0,
  removed: 0,
  shared: 0,
  kept: 0,
  failures: [],
  failed: 1,
};

test('the window says that a copy or its undo failed, wholly or in part', () => {
  const changes: readonly Partial<TeamCopy>[] = [{}, { written: 2 }, { state: 'failed', written: 2 }];
  assert.deepEqual(
    changes.map((change) => copyOutcomeText({ ...COPY, ...change }, [])),
    [
      'Couldn’t copy any items to “Mine”.',
      'Finished with errors. Copied 2 items to “Mine”.',
      'Couldn’t undo all changes.',
    ],
  );
});
