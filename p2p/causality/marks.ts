/**
 * A mark is a context entry whose actor is a label, not a writer. Contexts are never pruned, so every write that has
 * seen a marked write carries its marks. `p2p/mark-kinds.ts` lists them.
 */
import type { ActorId } from '../types.ts';
import type { CausalContext } from './causal-context.ts';
import { SharedVector, withEntries } from './shared-vector.ts';

/** No real actor starts with this character, which base64url lacks. */
const MARK_PREFIX = '@';

export function isMark(actor: ActorId): boolean {
  return actor.startsWith(MARK_PREFIX);
}

/** The real writes in a context. A mark has no version, so it must not count as a gap in the history. */
export function withoutMarks(context: CausalContext): CausalContext {
  const marks = markEntries(context);
  if (marks.length === 0) return context;
  return {
    upper: withEntries(
      context.upper,
      marks.map(([actor]) => [actor, 0]),
    ),
    except: context.except.filter((range) => !isMark(range.actor)),
  };
}

/** The marks with their counters. The time does not grow with the age of the key. */
export function markEntries({ upper }: CausalContext): readonly (readonly [ActorId, number])[] {
  const marks: (readonly [ActorId, number])[] = [];
  for (const entry of upper instanceof SharedVector ? upper.changes : upper) if (isMark(entry[0])) marks.push(entry);
  return marks;
}

/** The marks of one kind, without their prefix. */
export function marksIn(context: CausalContext, prefix: string): readonly (readonly [string, number])[] {
  return markEntries(context).flatMap(([actor, counter]) =>
    actor.startsWith(prefix) ? [[actor.slice(prefix.length), counter] as const] : [],
  );
}
