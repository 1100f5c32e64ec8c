/**
 * *Aligns* concurrent versions of a record: gives each one the movements of counts (`movements.ts`) that only the others
 * include. Their counts then differ only if somebody has set them.
 */
import {
  type CausalContext,
  difference,
  MARKS,
  marksIn,
  type ReadOutcome,
  type ReadSibling,
  unionOf,
} from '../../../p2p/index.ts';
import { fieldsOfText } from '../../shared/fields/resolved-record.ts';
import { areRivalStocktakings } from '../../shared/merge/stocktakings.ts';
import { groupEqual, mergeKindOf } from '../../shared/merge/versions.ts';
import { type Movements, withMovements, hasMovements } from './movements.ts';
import { utf8TextOf, mergeVersionOf } from './values.ts';
import { type Content, isLive } from './versions.ts';

export interface Counted<V extends Content = ReadSibling> {
  readonly version: V;
  readonly movements: Movements;
  /** The record's origins, primary first. Empty while an entry of the key's move log has not arrived. */
  readonly origins: readonly string[];
  /** The expiry marks, which list the expiry times that no longer apply to the record. */
  readonly kept?: CausalContext;
}

export function isSameRecord(a: Pick<Counted, 'origins'>, b: Pick<Counted, 'origins'>): boolean {
  return a.origins.some((origin) => b.origins.includes(origin));
}

/** Applies the movements that only other versions of the record include. Counts then differ only if they were set. */
export function aligned<V extends Content>(one: Counted<V>, others: readonly Counted<Content>[]): Counted<V> {
  return alignerFor(others)(one);
}

/** Like `aligned`, for many versions. It collects each record's movements and fields only once. */
export function alignerFor(others: readonly Counted<Content>[]): <V extends Content>(one: Counted<V>) => Counted<V> {
  const records = new Map<string, { readonly movements: Movements; names?: readonly string[] }>();
  return (one) => {
    const same = () => others.filter((other) => isSameRecord(one, other));
    const id = one.origins.join();
    const record = records.getOrInsertComputed(id, () => ({
      movements: unionOf(same().map(({ movements }) => movements)),
    }));
    const missing = difference(record.movements, one.movements);
    const text = missing.upper.size === 0 ? undefined : utf8TextOf(one.version);
    if (text === undefined) return one;
    record.names ??= fieldNamesIn(same());
    const value = Buffer.from(withMovements(text, missing, record.names, one.movements));
    return { ...one, version: { ...one.version, value }, movements: unionOf([one.movements, missing]) };
  };
}

function fieldNamesIn(records: readonly Counted<Content>[]): readonly string[] {
  const fields = records.flatMap(({ version }) => fieldsOfText(utf8TextOf(version) ?? '') ?? []);
  return [...new Set(fields.map(({ name }) => name))];
}

/** Whether a conflict involves movements. This needs no reads. */
export function needsAligning({ siblings }: ReadOutcome): boolean {
  return siblings.length > 1 && siblings.some(({ past }) => hasMovements(past));
}

export interface AlignedRead {
  /** The read with aligned siblings and ancestors. */
  readonly read: ReadOutcome;
  readonly siblings: readonly Counted[];
  /** The newest sibling, if all are one record and differed only in their movements. */
  readonly sum: Counted | undefined;
}

/** @param count Looks up a version at the read's key, as `counted` of the move code does. */
export async function alignedRead(
  read: ReadOutcome,
  count: (version: ReadSibling, beside?: readonly ReadSibling[]) => Promise<Counted>,
): Promise<AlignedRead> {
  const withDeletion = read.siblings.filter(({ past }) => marksIn(past, MARKS.deletion.prefix).length > 0);
  const all = await Promise.all(read.siblings.map((sibling) => count(sibling, withDeletion)));
  // A deletion of several records has the movements of all. `count` has given each value those of its own.
  const align = alignerFor(all.filter(({ version, origins }) => isLive(version) || new Set(origins).size === 1));
  const siblings = all.map(align);
  const alignedBase = async (base: ReadSibling): Promise<Counted> => align(await count(base));
  const base = read.base && (await alignedBase(read.base));
  const rounds =
    read.rounds &&
    (await Promise.all(read.rounds.map(async (round) => ({ ...round, base: await alignedBase(round.base) }))));
  const latestBases =
    rounds?.map((round) => round.base) ?? (base === undefined || read.isBaseOld === true ? [] : [base]);
  return {
    read: {
      ...read,
      siblings: siblings.map(({ version }) => version),
      base: base?.version,
      ...(rounds && { rounds: rounds.map((round) => ({ ...round, base: round.base.version })) }),
    },
    siblings,
    sum: sumOf(siblings, latestBases),
  };
}

/** @param bases Latest common ancestors. If equal siblings differ from a base in a count, each has set that count. */
function sumOf(siblings: readonly Counted[], bases: readonly Counted[]): Counted | undefined {
  const [newest] = siblings.toSorted((a, b) => b.version.writtenAt - a.version.writtenAt);
  if (newest === undefined) return undefined;
  const versions = siblings.map(({ version }) => mergeVersionOf(version));
  const isSetSince = (base: Counted): boolean =>
    isSameRecord(base, newest) && areRivalStocktakings(versions, mergeVersionOf(base.version));
  if (bases.some(isSetSince)) return undefined;
  const mayJoin = (one: Counted): boolean =>
    isSameRecord(one, newest) && isLive(one.version) && one.version.origin !== 'apart';
  return siblings.every(mayJoin) && groupEqual(versions, mergeKindOf(versions)).length === 1 ? newest : undefined;
}
