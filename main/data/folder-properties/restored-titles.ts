/** Lets an undo give a folder back the title that a restore has replaced. */
import * as v from 'valibot';
import type { Engine } from '../../base/engine/engine.ts';
import { isKnownEmpty } from '../columns/contents.ts';
import { readTitle, setTitle } from '../folders/titles.ts';
import type { UndoJournal } from '../undo/journal.ts';

const RENAME = v.object({ bucket: v.string(), before: v.string(), after: v.string() });

/** Runs the import of a title. A folder that the restore creates keeps its title. */
export async function journalingTitle(
  engine: Engine,
  journal: UndoJournal,
  bucket: string,
  write: () => Promise<void>,
): Promise<void> {
  const existed = !(await isKnownEmpty(engine, bucket));
  const { title: before } = await readTitle(engine, bucket);
  await write();
  const { title: after } = await readTitle(engine, bucket);
  if (existed && after !== before) await journal.append([{ kind: 'progress', tally: { bucket, before, after } }]);
}

/** A later rename stays. */
export async function revertTitles(engine: Engine, journal: UndoJournal): Promise<void> {
  for await (const entry of journal.entries()) {
    if (entry.kind !== 'progress' || !v.is(RENAME, entry.tally)) continue;
    const { bucket, before, after } = entry.tally;
    if ((await readTitle(engine, bucket)).title === after) await setTitle(engine, { bucket, title: before }, {});
  }
}
