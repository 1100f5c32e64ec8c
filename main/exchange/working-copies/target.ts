/** Decides where a save is written, and which versions it replaces. */
import { createHash } from 'node:crypto';
import { EMPTY_CONTEXT, union, type CausalContext, type ReadSibling } from '../../../p2p/index.ts';
import { unlessUnreachable } from '../../base/engine/outcomes.ts';
import { homeAfter, lineageOf } from '../../data/moves/lineage.ts';
import { arrivalMark, contextOf, covering, departuresIn } from '../../data/moves/marks.ts';
import type { MovePorts } from '../../data/moves/move-log.ts';
import type { CopyRecord } from './journal.ts';

type Origin = Pick<CopyRecord, 'name' | 'context' | 'seen' | 'base'>;

export interface Target extends Omit<Origin, 'base'> {
  /** Extends `context`. */
  readonly past: CausalContext;
}

/**
 * Follows the file's moves. The copy's context is never refreshed, because that would overwrite a teammate's save. It
 * is only extended by siblings with the very value that the copy continues, which a move or a choice has written again.
 */
export async function targetOf(ports: MovePorts, { name, context, seen, base }: Origin): Promise<Target> {
  const isBase = ({ value }: ReadSibling): boolean => value !== undefined && hashOfValue(value) === base;
  const read = await unlessUnreachable(ports.keys.read(name));
  if (read === undefined) return { name, context, seen, past: seen };
  const here = { name, context, seen, past: union(seen, covering(read.siblings.filter(isBase))) };
  if (departuresIn(contextOf(read)).length === 0) return here;
  const lineage = await lineageOf(ports, name, read, (await ports.keys.history(name)).versions);
  const move = lineage.moves.find((one) => lineage.hasTaken(one, seen));
  if (move === undefined) return here;
  // The last save is still at the old key as a late edit. The next save replaces it there, and follows in its place.
  const late = read.siblings.filter((sibling) => isBase(sibling) && lineage.departureOf(sibling) !== undefined);
  const home = late.length > 0 ? undefined : await homeAfter(ports, move);
  if (home === undefined) return { ...here, past: union(seen, covering(late)) };
  const arrival = arrivalMark(home.arrival);
  const arrived = home.read.siblings.filter((one) => isBase(one) && home.lineage.hasArrival(one.past, home.arrival));
  const there = union(arrival, covering(arrived));
  return { name: home.name, context: '', seen: there, past: there };
}

/** The context of a write that is still a sibling; empty otherwise. */
export async function contextOfWrite(ports: MovePorts, { name }: Origin, writeId: string): Promise<CausalContext> {
  const read = await ports.keys.read(name).catch(() => undefined);
  return read === undefined ? EMPTY_CONTEXT : covering(read.siblings.filter((one) => one.writeId === writeId));
}

export function hashOfValue(value: Uint8Array): string {
  return createHash('sha256').update(value).digest('hex');
}
