/**
 * An import writes each version under a new dot, which later backups of the source do not cover. A mark therefore names
 * the original dot, and a later import replaces the copy if the backup has replaced the original.
 *
 *     @i  tag actor   the counter is the original's. Edits inherit the mark, but the tag fits only the copy's write id.
 */
import { difference, MARKS } from '../../../../p2p/index.ts';
import type { CausalContext, Dot, KeyState, ReadSibling } from '../../../../p2p/index.ts';
import type { KeyName } from '../../../contract/index.ts';
import { contextOf, dotOf, hashOfParts } from '../../../base/formats/versions.ts';

const TAG_CHARS = 8;

/** @param name The key that the version has in the backup. */
export function copyMark(name: KeyName, writeId: string, { actor, counter }: Dot): CausalContext {
  return { upper: new Map([[prefixOf(name, writeId) + actor, counter]]), except: [] };
}

/** The dot that an imported version had in the backup. `undefined` unless it was imported from the key `name`. */
export function originalOf(name: KeyName, { writeId, past }: ReadSibling): Dot | undefined {
  const prefix = prefixOf(name, writeId);
  for (const [actor, counter] of past.upper)
    if (actor.startsWith(prefix)) return { actor: actor.slice(prefix.length), counter };
  return undefined;
}

/** Detects a copy imported by release 0.3 or earlier, which has no mark: the key's only write outside `foreign`. */
export function holdsUnmarkedCopy(state: KeyState, foreign: CausalContext): boolean {
  const [only, other] = state.siblings;
  if (only === undefined || other !== undefined || only.past.upper.has(dotOf(only.dot).actor)) return false;
  const context = contextOf(state);
  return context.upper.size > 1 && difference(context, foreign).upper.size === 1;
}

function prefixOf({ bucket, key }: KeyName, writeId: string): string {
  return `${MARKS.imported.prefix}${hashOfParts(bucket, key, writeId).slice(0, TAG_CHARS)}`;
}
