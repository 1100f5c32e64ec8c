/** A control that writes without adding a step makes Ctrl+Z revert an earlier change instead. */
import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { CALLS } from '../../../../main/server/api/calls.ts';
import { FINAL_CALLS } from '../../../../renderer/context/undo/final-calls.ts';

const RENDERER = join(import.meta.dirname, '../../../../renderer');

/** The caller or `jobStartedBy` adds a step. */
const WITH_STEP = `addComment appendRows changeSchema delete deleteComment deleteRecord duplicate duplicateFolder editComment
  keepBoth keepFolder markDone mergePeople moveRow openSheetImport patch put putFile renameChoices reopenComment
  resolveComment restoreVersion runBackupRestore runFileImport runRestore setBucket setFolderTitle setTeamTitle
  startDeletion startMove startTableChange undelete`;
/** These prepare, announce, preview, stop or undo a change. */
const NO_CHANGE = `beginBucket beginFile claimFolder edit invite mergeItself openBackupRestore openDoor openFileImport
  previewBackupRestore previewFileImport previewRestore putPart restoreChanges restoreComment restoreConflict
  sayMerging sayTyping separatePerson stopJob undoDone undoJob uploadBackup uploadFileImport uploadSheet`;

test('each writing call of the window is an undo step, or no change of its own', () => {
  const source = globSync('**/*.{ts,svelte}', { cwd: RENDERER })
    .map((file) => readFileSync(join(RENDERER, file), 'utf8'))
    .join();
  const known = new Set([...Object.keys(FINAL_CALLS), ...`${WITH_STEP} ${NO_CHANGE}`.split(/\s+/)]);
  const unknown = Object.entries(CALLS).flatMap(([name, { needs }]) =>
    needs !== 'reader' && !known.has(name) && new RegExp(`(client|api|ports)\\s*\\.${name}\\b`).test(source)
      ? name
      : [],
  );
  assert.deepEqual(unknown, []);
});
