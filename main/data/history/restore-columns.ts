/** Returns the columns that were deleted after a time. A deleted column keeps its properties, so no history is needed. */
import { pathKey } from '../../base/formats/registers.ts';
import { tableSchemaOf } from '../columns/schema-draft.ts';
import { SCHEMAS } from '../columns/schema-registers.ts';
import { stateField } from '../reminders/state-field.ts';
import type { UndoJournal } from '../undo/journal.ts';
import { changeColumns } from '../undo/journaling.ts';
import type { KeyEngine } from '../../base/engine/steps.ts';

/** Lists their fields. The column for a reminder's state is deleted from the start, and is left out. */
export async function columnsDeletedSince(engine: KeyEngine, bucket: string, at: number): Promise<string[]> {
  const { registers } = await SCHEMAS.read(engine, bucket);
  const fields = tableSchemaOf(registers).columns.map(({ field }) => field);
  const states = new Set(fields.map(stateField));
  return fields.filter((field) => {
    const deletion = registers.get(pathKey(['column', field, 'property', 'deleted']));
    return deletion?.value === true && deletion.stamp > at && !states.has(field);
  });
}

/** Restores those of the planned `columns` that are still deleted. Can be repeated. */
export async function restoreColumns(
  engine: KeyEngine,
  journal: UndoJournal,
  { bucket, at, columns = [] }: { readonly bucket: string; readonly at: number; readonly columns?: readonly string[] },
): Promise<void> {
  if (columns.length === 0) return;
  const used = (await columnsDeletedSince(engine, bucket, at)).filter((field) => columns.includes(field));
  const changes = used.map((column) => ({ column, set: { deleted: null } }));
  if (changes.length > 0) await changeColumns(engine, journal, { bucket, changes, used });
}
