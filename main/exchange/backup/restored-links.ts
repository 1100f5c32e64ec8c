/** Rewrites the links in restored notes to the keys that their targets have now. The journal keeps both lists. */
import * as v from 'valibot';
import type { KeyName } from '../../contract/index.ts';
import type { UndoJournal } from '../../data/undo/journal.ts';
import { relinkRestored } from '../../data/undo/relink.ts';
import type { UndoPorts } from '../../data/undo/revert.ts';
import { journalWrites } from '../../data/undo/journaling.ts';
import type { Move } from '../../shared/links/plan.ts';
import { isSameKey, keyId } from '../../shared/same-key.ts';
import { openKeys } from '../../base/engine/keys.ts';

const name = v.object({ bucket: v.string(), key: v.string() });
const MOVE = v.object({ from: name, to: name });

/** Notes that the record which the backup has at `from` is at `to`. */
export async function noteMove(journal: UndoJournal | undefined, from: KeyName, to: KeyName): Promise<void> {
  if (!isSameKey(from, to)) await journal?.append([{ kind: 'progress', tally: { from, to } }]);
}

/** Can be repeated. Returns false if some links may have been missed. */
export async function repairRestoredLinks({ engine, files, links }: UndoPorts, journal: UndoJournal): Promise<boolean> {
  const moves = new Map<string, Move>();
  for await (const entry of journal.entries())
    if (entry.kind === 'progress' && v.is(MOVE, entry.tally)) moves.set(keyId(entry.tally.from), entry.tally);
  if (moves.size === 0) return true;
  const written = new Set<string>();
  for await (const entry of journal.entries()) if (entry.kind === 'write') written.add(keyId(entry));
  const keys = openKeys(engine, { batched: true, files, journal: journalWrites(journal) });
  return relinkRestored(keys, links, [...moves.values()], written);
}
