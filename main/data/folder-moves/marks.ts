/** `@~ job`: with counter 1, the key was created after this job. With counter 2, the job carried the key here. */
import { type CausalContext, markEntries } from '../../../p2p/index.ts';
import { FOLDER_MOVE_MARK_PREFIX as MARK } from '../moves/record/marks.ts';

/** Counters by job. */
export type Marks = Readonly<Record<string, number>>;

export const KNOWN = 1;
export const CARRIED = 2;

export function decodeFolderMoveMarks(context: CausalContext): Marks {
  return Object.fromEntries(
    markEntries(context).flatMap(([actor, counter]) =>
      actor.startsWith(MARK) ? [[actor.slice(MARK.length), counter]] : [],
    ),
  );
}

export function asContext(marks: Marks): CausalContext {
  return { upper: new Map(Object.entries(marks).map(([job, counter]) => [MARK + job, counter])), except: [] };
}
