/** Adapts a table's steps to the window's undo stack. */
import { visible } from '../../../../main/shared/visible.ts';
import { visibleFolder } from '../../../client/folder-names.ts';
import { t } from '../../../context/undo/messages.ts';
import type { UndoStack, UndoStep } from '../../../context/undo/undo-stack.svelte.ts';
import type { Notice } from '../../../ui/feedback/notices.ts';
import type { Direction } from '../../../ui/keyboard/undo-command.ts';
import { EditStep } from '../../editor/saving/edit-step.ts';
import type { RecordStep } from '../../history/deletion/deleted-records.ts';
import type { RecordTable } from '../record-table.svelte.ts';
import { t as saving } from './messages.ts';

export type Step = EditStep | RecordStep;

export function windowStep(stack: UndoStack, table: RecordTable, step: Step): UndoStep {
  const isEdit = step instanceof EditStep;
  const label = (isEdit ? labelOf(table, step) : step.label)?.replace(/\.$/, '');
  const folder = visibleFolder(table.bucket);
  const apply = (direction: Direction): Promise<Notice | null> => {
    if (direction === 'undo') stack.offerRedo(adapted);
    else stack.push(adapted);
    return isEdit ? applyEdits(step, direction) : step[direction]();
  };
  const adapted: UndoStep = {
    label: label === undefined ? t('tableChange', { folder }) : t('inTable', { label, folder }),
    editor: table,
    isQueued: isEdit,
    get job() {
      return isEdit ? undefined : step.job?.id;
    },
    isLive: () => !('isSuperseded' in step && step.isSuperseded),
    undo: () => apply('undo'),
    redo: () => apply('redo'),
  };
  return adapted;
}

function labelOf(table: RecordTable, { edits }: EditStep): string | undefined {
  const [first] = edits;
  if (first === undefined || edits.length > 1)
    return first?.change.addition ? undefined : saving('cellsChanged', { count: edits.length });
  return t('cellChange', {
    column: visible(table.schema.column(first.column)?.label ?? first.column),
    record: table.titleOf(first.change.seen),
  });
}

/** @returns `null` for a single cell that shows the result itself. */
async function applyEdits(step: EditStep, direction: Direction): Promise<Notice | null> {
  if (!(await step.apply(direction))) return null;
  step.throwIfFailed();
  const skipped = step.keysOf('skipped').length;
  if (step.edits.length <= 1) return skipped === 0 ? null : { tone: 'info', text: saving('cellChangedSince') };
  const text = saving(direction === 'undo' ? 'cellsUndone' : 'cellsRedone', { count: step.keysOf('saved').length });
  if (skipped === 0) return { tone: 'success', text };
  return { tone: 'info', text: `${text} ${saving('cellsNotReverted', { count: skipped })}` };
}
