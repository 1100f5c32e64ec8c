import type { ColumnSpec } from '../../../../main/contract/index.ts';
import { visible } from '../../../../main/shared/visible.ts';
import { t } from '../../../context/undo/messages.ts';
import type { UndoStack } from '../../../context/undo/undo-stack.svelte.ts';
import type { FolderSchema } from '../folder-schema.svelte.ts';

/** Adds choices to a column, as one undo step. With `seenChoices`, the member keeps the choices that others add. */
export async function addChoice(
  undo: UndoStack,
  schema: Pick<FolderSchema, 'change'>,
  { field, choices: before = [] }: ColumnSpec,
  ...added: readonly string[]
): Promise<void> {
  const after = [...before, ...added];
  const change = (seenChoices: readonly string[], choices: readonly string[]): Promise<null> =>
    schema.change([{ column: field, seenChoices, set: { choices } }]).then(() => null);
  undo.push(
    undo.reversible(
      () => t('choiceAdded', { choice: visible(added.join(', ')) }),
      (direction) => (direction === 'undo' ? change(after, before) : change(before, after)),
    ),
  );
  await change(before, after);
}
