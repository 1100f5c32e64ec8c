import assert from 'node:assert/strict';
import { test } from 'node:test';
import { withLastChange } from '../../../p2p/index.ts';
import {
  createImportUndoId,
  createWithNoteFollowId,
  hasWriteId,
  isByUndo,
  isImportUndo,
  type WriteKind,
  writeKind,
} from '../../../p2p/write-id.ts';

const HASH = 'N0g0OL2tyQ-Q_e';
const UUID = '40e170a8-7dad-4003-a180-0d5bf266306f';
const JOB = '0123456789abcdef';

/** Every form that a release has written. */
const RELEASED: Record<Exclude<WriteKind, 'edit' | 'amend'>, readonly string[]> = {
  merge: ['merged-B15w-bTzUTicNKo1rPe0MG64r1zWU6fJ9iZNQNmwyoI'],
  apartEdit: [`apart-edit-${HASH.slice('edit-'.length)}`],
  apart: [
    'apart-0123456789abcdef01234567',
    `apart-${HASH}`,
    `apart-mirror-${HASH}`,
    `apart-mirror-${HASH}-2`,
    `apart-undo-${JOB}-base`,
    `apart-undo-${JOB}-0`,
  ],
  vacate: [`moved-import-${HASH}`],
  move: [`moved-${HASH}`],
  follow: [`followed-${HASH}`, createWithNoteFollowId(HASH)],
  relink: [`relinked-${HASH}`],
  revive: [
    `revived-${HASH}`,
    `revived-${UUID}`,
    `revived-restore-${JOB}`,
    `revived-undo-${JOB}`,
    `revived-undo-sheet-${JOB}-1`,
    `revived-import-${JOB}-undo`,
    `revived-import-${JOB}-undo-12`,
  ],
  depart: [`departing-${HASH}`, `departing-${UUID}`],
  import: [`import-${JOB}-${HASH}xy`, `import-${JOB}-undo`, `import-${JOB}-undo-1`],
  sheetRow: [`sheet-row-${UUID}`],
  sheetUndo: [`undo-sheet-${JOB}`, `undo-sheet-${JOB}-1`],
  undo: [`undo-${JOB}`, `undo-${JOB}-0`],
  erase: [`erased-${UUID}`],
  withNote: [`with-note-${HASH}`],
  count: [`counted-${HASH}`],
  ledger: [`ledger-${HASH}`],
  moveLog: [`log-${HASH}`],
  expire: [`expired-${HASH}`, `expired-${HASH}.Ab-1Cd_2`],
  mirror: [`mirror-${HASH}`],
  workingCopy: [`edit-${HASH}`],
  tableMerge: [`bulk-${JOB}`],
  keepBoth: ['kept-0123456789abcdef01234567', `kept-mirror-${HASH}`],
};

test('the ids of every release keep their kind', () => {
  for (const [kind, ids] of Object.entries(RELEASED))
    for (const writeId of ids) assert.equal(writeKind({ writeId }), kind, writeId);
});

test('an id keeps its kind when a last change shortens it', () => {
  for (const kind of ['apart', 'move', 'follow', 'relink', 'revive', 'import'] as const)
    for (const writtenBy of ['ada', `12D3KooW${'z'.repeat(44)}`]) {
      const writeId = withLastChange(RELEASED[kind][0]!, { writeId: '', writtenBy, writtenAt: Date.UTC(2026, 0, 1) });
      assert.equal(writeKind({ writeId }), kind, writeId);
    }
});

test('a write is recognized by its id, even if a last change has shortened it', () => {
  const id = `relinked-${HASH}`;
  const source = { writeId: '', writtenBy: `12D3KooW${'z'.repeat(44)}`, writtenAt: Date.UTC(2026, 0, 1) };
  for (const writeId of [id, withLastChange(id, source)]) assert.ok(hasWriteId({ writeId }, id), writeId);
  for (const writeId of ['', id.slice(0, -1), `${id}x`, withLastChange(`moved-${HASH}`, source)])
    assert.ok(!hasWriteId({ writeId }, id), writeId);
});

test("a program's key that only begins like Ringleaf's ids is an edit", () => {
  const ids = Object.values(RELEASED).flat();
  const words = ids.map((id) => id.slice(0, id.indexOf('-')));
  const keys = words.flatMap((word) => [`${word}-`, `${word}-1`, `${word}-order-4471`]);
  const withUuid = ['merged', 'apart', 'moved', 'import', 'undo'].map((word) => `${word}-${UUID}`);
  for (const writeId of [...keys, ...withUuid, ...ids.map((id) => `${id}x`), UUID, ''])
    assert.equal(writeKind({ writeId }), 'edit', writeId);
});

test("an amendment is known by its last change, which no program's key has", () => {
  for (const writeId of ['field-', 'field-20260105110000', `field-${HASH}`])
    assert.equal(writeKind({ writeId }), 'edit', writeId);
  const writeId = withLastChange(`field-${HASH}`, { writeId: '', writtenBy: 'ada', writtenAt: Date.UTC(2026, 0, 1) });
  assert.equal(writeKind({ writeId }), 'amend');
});

test('an undo recognizes only its own writes', () => {
  const undoId = createImportUndoId(JOB);
  for (const writeId of [undoId, `${undoId}-1`, `revived-${undoId}`]) assert.ok(isByUndo({ writeId }, undoId), writeId);
  assert.ok(!isByUndo({ writeId: `after-${undoId}` }, undoId));
  assert.ok(isImportUndo({ writeId: `${undoId}-1` }));
  assert.ok(!isImportUndo({ writeId: `import-${JOB}-undo456789abcdef` }));
});
