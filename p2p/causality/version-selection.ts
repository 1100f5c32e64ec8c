/** Selects among a key's earlier versions by their dots, so that a store loads only those that a query needs. */
import type { Dot } from '../types.ts';
import { type CausalContext, covers } from './causal-context.ts';
import { sameDot } from './dot.ts';
import { decodeSibling } from './object-codec.ts';

export interface VersionSelection {
  /** Versions to omit. */
  readonly except?: readonly Dot[];
  /** Selects the versions that all of these contexts cover, and omits those that a returned version has seen. */
  readonly commonTo?: readonly CausalContext[];
}

/**
 * With `commonTo`, the result includes every latest common ancestor, whatever the order of `marks`. If they are newest
 * first, it usually includes nothing else.
 * @param load Returns `undefined` for a damaged version, whose ancestors then take its place.
 */
export function* selectVersions<Mark extends { readonly dot: Dot }>(
  marks: readonly Mark[],
  { except = [], commonTo }: VersionSelection,
  load: (mark: Mark) => Uint8Array | undefined,
): Generator<readonly [Mark, Uint8Array]> {
  const replaced: CausalContext[] = [];
  for (const mark of marks) {
    const isCovered = (context: CausalContext): boolean => covers(context, mark.dot);
    if (except.some((dot) => sameDot(dot, mark.dot))) continue;
    if (commonTo !== undefined && (!commonTo.every(isCovered) || replaced.some(isCovered))) continue;
    const bytes = load(mark);
    if (bytes === undefined) continue;
    if (commonTo !== undefined) replaced.push(decodeSibling(bytes).seen);
    yield [mark, bytes];
  }
}
