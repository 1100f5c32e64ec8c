/** Gives a table a window's writer and undo stack. */
import '../../../svelte-modules.ts';
import { NOTHING_READ } from '../../../../../../main/shared/reads.ts';
import type { Moves } from '../../../../../../renderer/context/moves.svelte.ts';
import type { StepNotice } from '../../../../../../renderer/workspace/table/saving/cell-editing.svelte.ts';

const { RowWriter } = await import('../../../../../../renderer/workspace/editor/saving/row-writer.svelte.ts');
const { UndoStack } = await import('../../../../../../renderer/context/undo/undo-stack.svelte.ts');
const { CellEditing } = await import('../../../../../../renderer/workspace/table/saving/cell-editing.svelte.ts');
type Editing = InstanceType<typeof CellEditing>;
type Arguments = ConstructorParameters<typeof CellEditing>;

const windows = new WeakMap<Editing, { undo: InstanceType<typeof UndoStack>; toasts: string[] }>();

export function newWriter(bucket: string, hold: Moves['hold'] = () => () => undefined): InstanceType<typeof RowWriter> {
  const drafts = { storeSoon: () => undefined, flush: () => undefined, adopt: async () => [], hasAny: false };
  return new RowWriter(bucket, { moves: { hold }, drafts, pages: new Set(), writerOf: newWriter });
}

export function undoableEditing(
  table: Arguments[0],
  mark: Arguments[1],
  ports: Pick<Arguments[2], 'patch' | 'jobs'> & Partial<Arguments[2]>,
): Editing {
  const toasts: string[] = [];
  const undo = new UndoStack((_tone, text) => void toasts.push(text));
  const editing = new CellEditing(table, mark, {
    undo,
    writer: newWriter(table.bucket),
    followRecord: async ({ bucket, key }) => ({ found: { name: { bucket, key }, read: NOTHING_READ } }),
    rename: async () => false,
    ...ports,
  });
  windows.set(editing, { undo, toasts });
  return editing;
}

/** @returns `undefined` if there is nothing to undo. */
export async function undoLast(editing: Editing): Promise<StepNotice | null | undefined> {
  const { undo } = windows.get(editing)!;
  let result: StepNotice | null | undefined;
  if (undo.last !== undefined) await undo.undo(undo.last, (notice) => (result = notice));
  return result;
}

/** @returns the text of the toast. */
export async function redoLast(editing: Editing): Promise<string> {
  const { undo, toasts } = windows.get(editing)!;
  await undo.redoLast();
  return toasts.at(-1) ?? '';
}
