/** Computes the marks that make a write continue or end a record. Callers add them to `past` without reading them. */
import { covers, difference, EMPTY_CONTEXT, markEntries, union, unionOf, withoutMarks } from '../../../../p2p/index.ts';
import type { CausalContext, ReadSibling } from '../../../../p2p/index.ts';
import { type Keys, mergesAutomatically } from '../../../base/engine/keys.ts';
import type { KeyName } from '../../../contract/index.ts';
import { unlessUnreachable } from '../../../base/engine/outcomes.ts';
import { hasMovements } from '../../../base/formats/movements.ts';
import { counted, marksFor } from './counted.ts';
import { loadLineage } from './lineage.ts';
import type { Located } from '../lookup/locate.ts';
import { contextOf, covering, dotOf } from '../../../base/formats/versions.ts';
import { arrivalMark, carriedMark, carriedMarksIn, closingMarks, hasLeftTeam, isVacated } from './marks.ts';
import { knownLineage, marksToDelete, marksToKeep, sharesStay, staysOf } from './origin.ts';
import { isSameKey } from '../../../shared/same-key.ts';

/** A carried mark without a source. Without any, a merge would assume that a version descends from a move's copy. */
const UNKNOWN_BASE = carriedMark({ id: 'unknown' }, { writeId: '', dot: '', value: undefined });

/** The version that a file on disk is based on. */
export interface Continued extends KeyName {
  readonly context: CausalContext;
  readonly isBase: (version: ReadSibling) => boolean;
}

/**
 * Returns the context for saving a file at its record's new key, or `undefined` if the record has not moved. The
 * context covers only versions equal to the file's base, so a save cannot overwrite an edit that the file lacks.
 */
export async function afterMove(
  keys: Keys,
  { context, isBase, ...from }: Continued,
  found: Located,
): Promise<{ readonly name: KeyName; readonly past: CausalContext } | undefined> {
  if (found.state === 'unknown' || found.siblings[0] === undefined) return undefined;
  const { name, read, siblings } = found;
  const [current] = found.siblings;
  const lineage = await knownLineage(keys, name, contextOf(read));
  const isOwn = (past: CausalContext): boolean => sharesStay(lineage, past, current.past);
  if (isSameKey(name, from) && isOwn(context)) return undefined;
  const same = siblings.filter(isBase);
  if (same.length > 0) return { name, past: covering(same) };
  const { versions } = await keys.history(name);
  const copy = versions.find((one) => one.origin === 'moved' && isBase(one) && isOwn(one.past));
  if (copy !== undefined) return { name, past: covering([copy]) };
  const record = await counted(keys, from, { ...current, past: context });
  const arrival = unionOf(lineage.arrivalsOf(current.past).map(arrivalMark));
  const source = await marksOfBase(keys, { ...from, context, isBase });
  return { name, past: unionOf([arrival, source, await marksFor(keys, name, arrival, record)]) };
}

/**
 * The marks of a save that continues the record of `context`, but none of its versions. They include the movements, which
 * would otherwise be applied to the saved counts once more.
 */
export function marksWithoutBase(context: CausalContext): CausalContext {
  return union(difference(context, union(withoutMarks(context), carriedMarksIn(context))), UNKNOWN_BASE);
}

/** The marks that let a merge find the file's base version, which is stored at an earlier key. */
async function marksOfBase(keys: Keys, { context, isBase, bucket, key }: Continued): Promise<CausalContext> {
  if (!mergesAutomatically(keys, bucket)) return EMPTY_CONTEXT;
  if (withoutMarks(context).upper.size === 0) return carriedMarksIn(context);
  const history = await unlessUnreachable(keys.history({ bucket, key }));
  const base = history?.versions.find((one) => covers(context, dotOf(one.dot)) && isBase(one));
  if (history === undefined || base === undefined) return UNKNOWN_BASE;
  const lineage = await loadLineage(keys, { bucket, key }, history, history.versions);
  const move = lineage.moves.find((one) => lineage.hasTaken(one, covering([base])));
  return move === undefined ? UNKNOWN_BASE : carriedMark(move, base);
}

/** The marks that make a write continue a deleted record. A record that has left the key or the team gets none. */
export async function revivingMarks(
  keys: Keys,
  name: KeyName,
  deletions: readonly ReadSibling[],
): Promise<CausalContext> {
  const seen = covering(deletions);
  if (isVacated(seen)) return EMPTY_CONTEXT;
  const stays = staysOf(await knownLineage(keys, name, seen), seen);
  return stays.some((stay) => hasLeftTeam(seen, stay)) ? EMPTY_CONTEXT : closingMarks(seen);
}

/** The marks of a context, except those of movements. They identify the record that a version belongs to. */
export function identityMarks(context: CausalContext): CausalContext {
  const isKept = (mark: readonly [string, number]): boolean => !hasMovements({ upper: new Map([mark]), except: [] });
  return { upper: new Map(markEntries(context).filter(isKept)), except: [] };
}

/** Marks that end the records added beside the siblings with these dots. A plain write over all would merge them. */
export async function marksToSeparate(
  keys: Keys,
  { name, siblings }: { readonly name: KeyName; readonly siblings: readonly ReadSibling[] },
  dots: readonly string[],
): Promise<CausalContext | undefined> {
  const earlier = siblings.filter(({ dot }) => dots.includes(dot));
  if (earlier.length === 0) return undefined;
  const over = covering(siblings);
  const lineage = await knownLineage(keys, name, over);
  const added = siblings.filter(({ past }) => !earlier.some((one) => sharesStay(lineage, past, one.past)));
  const ended = unionOf([over, ...added.map(({ past }) => marksToDelete(lineage, past))]);
  return marksToKeep(lineage, ended, lineage.arrivalsOf(covering(earlier)));
}
