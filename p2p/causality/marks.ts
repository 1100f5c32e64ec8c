/**
 * A mark is a context entry whose actor is a label, not a writer. Contexts are never pruned, so every write that has
 * seen a marked write carries its marks, even if an older release made it. Moves use marks (`main/data/moves/marks.ts`).
 */
import type { ActorId } from '../types.ts';
import type { CausalContext } from './causal-context.ts';

/** No real actor starts with this character, which base64url lacks. */
export const MARK_PREFIX = '@';

export function isMark(actor: ActorId): boolean {
  return actor.startsWith(MARK_PREFIX);
}

/** The real writes in a context. A mark has no version, so it must not count as a gap in the history. */
export function withoutMarks(context: CausalContext): CausalContext {
  for (const actor of context.upper.keys())
    if (isMark(actor))
      return {
        upper: new Map([...context.upper].filter(([other]) => !isMark(other))),
        except: context.except.filter((range) => !isMark(range.actor)),
      };
  return context;
}
