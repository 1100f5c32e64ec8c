/** Identifies the record of each version in a backup, and finds that record in this team. */
import {
  contextOfToken,
  covers,
  EMPTY_CONTEXT,
  foreignActor,
  foreignContext,
  intersection,
  MOVES_BUCKET,
  union,
  unionOf,
  VACATED,
} from '../../../../p2p/index.ts';
import type { CausalContext, Command, Dot, ReadOutcome } from '../../../../p2p/index.ts';
import { type Keys, mergesAutomatically } from '../../../base/engine/keys.ts';
import { movementMarksOf, type Movements, movementsIn } from '../../../base/formats/movements.ts';
import type { KeyName } from '../../../contract/index.ts';
import { isSetUp } from '../../../base/engine/internal-buckets.ts';
import { hasAnyLeft, hasDeparted } from '../lookup/identity.ts';
import { movesUpTo } from '../lookup/earlier.ts';
import { HOPS_MAX, Lineage } from '../record/lineage.ts';
import { locate, type Located } from '../lookup/locate.ts';
import { contextOf, dotOf, hasMark, isDeparture, isLive } from '../../../base/formats/versions.ts';
import {
  arrivalMark,
  arrivalsIn,
  carriedMark,
  deletionMark,
  departureMark,
  departuresIn,
  furtherOriginMark,
  hasLeftTeam,
  logOf,
  originMark,
} from '../record/marks.ts';
import { EMPTY_LOG, logIn, type Move, type MoveLog, readLog } from '../record/move-log.ts';
import {
  birthMarks,
  knownLineage,
  marksToDelete,
  marksToDepart,
  marksToKeep,
  marksToRestore,
  originsOf,
  sharesStay,
  staysOf,
} from '../record/origin.ts';
import { NO_TRACE } from '../lookup/sightings.ts';
import { isSameKey } from '../../../shared/same-key.ts';

type EngineImport = Extract<Command, { readonly kind: 'import' }>;
export type LineSibling = EngineImport['siblings'][number] & { readonly record?: string };
export type KeyLine = Omit<EngineImport, 'siblings'> & { readonly siblings: readonly LineSibling[] };

/** A version in a backup. Its contexts and moves use the actor ids of the team that made the backup. */
export interface BackedUp {
  readonly name: KeyName;
  readonly sibling: LineSibling;
  readonly isForeign: boolean;
  /** The sibling's dot in this team: the actor is renamed if the backup is from another team. */
  readonly dot: Dot;
  readonly past: CausalContext;
  /** `undefined` if the move log is in neither this team nor the backup, as in an old export of one bucket. */
  readonly origin: string | undefined;
  /** Includes the origins of the records that were merged with this one. */
  readonly origins: readonly string[];
  /** The record's stay at the key. */
  readonly stay: string;
  readonly movements: Movements;
  /** The moves that brought the record to its key, newest first. */
  readonly moves: readonly Move[];
  /** The record's last deletion moved it to another team. */
  readonly hasDeparted: boolean;
}

/** Enough for about 100,000 moves. Logs beyond this are not cached, but read from the team after their import. */
const LOG_BYTES_MAX = 64 * 1024 * 1024;

export class BackupRecords {
  readonly #keys: Keys;
  /** The backup's move logs, cached because a dry run does not write them. */
  readonly #logs = new Map<string, KeyLine['siblings']>();
  #logBytes = 0;

  /** @param keys Their reads must set `withHidden` to the key's whole context, including imported dots. */
  constructor(keys: Keys) {
    this.#keys = keys;
  }

  /** Call this for each line, in the order of the file. */
  note({ bucket, key, siblings }: KeyLine): void {
    if (bucket !== MOVES_BUCKET || this.#logBytes > LOG_BYTES_MAX) return;
    for (const { value } of siblings) this.#logBytes += value?.length ?? 0;
    this.#logs.set(key, siblings);
  }

  async identify(
    { bucket, key, context, siblings }: KeyLine,
    sibling: LineSibling,
    isForeign: boolean,
  ): Promise<BackedUp> {
    const name = { bucket, key };
    const past = contextOfToken(bucket, key, siblings.length === 1 ? context : sibling.seen);
    const lineage = await this.#loadLineage(name, past);
    // A deletion of several records counts as that of the record that has survived it, so that the two still conflict.
    const values = isLive(sibling) ? [] : siblings.filter(isLive).map(({ seen }) => contextOfToken(bucket, key, seen));
    const survivor = lineage.arrivalsOf(past).length > 1 && values.find((one) => sharesStay(lineage, one, past));
    const stays = staysOf(lineage, survivor || past);
    const origins = lineage.isComplete ? originsOf(name, past, stays) : [];
    const dot = dotOf(sibling.dot);
    return {
      name,
      sibling,
      isForeign,
      dot: isForeign ? { ...dot, actor: foreignActor(dot.actor) } : dot,
      past,
      origin: survivor ? (origins[0] ?? sibling.record) : (sibling.record ?? origins[0]),
      origins,
      moves: isForeign ? await movesUpTo(lineage.lastArrivalOf(past), (log) => this.#log(log)) : [],
      stay: stays[0],
      movements: movementsIn(past, stays),
      hasDeparted: stays.some((stay) => hasLeftTeam(past, stay)),
    };
  }

  /** @param read The current state of the version's key in this team. */
  async find(version: BackedUp, read: Pick<ReadOutcome, 'siblings' | 'withHidden'>): Promise<Located> {
    const isUnused = read.siblings.length === 0 && (await this.#teamLog(logOf(version.name))).moves.length === 0;
    let found = isUnused ? NO_TRACE : await this.#fromOwnKey(version, contextOf(read));
    for (const move of version.moves) {
      if (found.state === 'live' || found.state === 'departed') break;
      const earlier = await this.#before(move);
      if (earlier.state === 'live' || earlier.state === 'departed') found = earlier;
    }
    return found.state === 'deleted' && hasDeparted(found) ? { ...found, state: 'departed' } : found;
  }

  /** The first move whose context covers the version, or that carried the version as a late edit. */
  async moveAfter(version: BackedUp): Promise<Move | undefined> {
    const { name, sibling, dot } = version;
    const { moves } = await this.#teamLog(logOf(name));
    const first = moves.find(({ context }) => covers(context, dotOf(sibling.dot)) || covers(context, dot));
    if (first !== undefined || moves.length === 0) return first;
    for (const move of await this.movesMissedBy(version)) {
      const way = await this.#wayFrom(move);
      const end = await this.#keys.read((way.at(-1) ?? move).to);
      const passed = unionOf([contextOf(end), ...way.map(({ context }) => context)]);
      const carried = carriedMark(move, sibling);
      if (hasMark(passed, carried) || hasMark(passed, foreignContext(carried))) return move;
    }
    return undefined;
  }

  /** The moves that took the record from the key without the version having seen them. Works without a tombstone. */
  async movesMissedBy({ name, sibling, past }: BackedUp): Promise<readonly Move[]> {
    if (!isLive(sibling) || !mergesAutomatically(this.#keys, name.bucket)) return [];
    const log = await this.#teamLog(logOf(name));
    const lineage = new Lineage(unionOf([past, ...log.moves.map(departureMark)]), log);
    return lineage.moves.filter((move) => lineage.hasTaken(move, past));
  }

  isBackedUp({ id, from }: Move): boolean {
    return logIn({ siblings: this.#logs.get(logOf(from)) ?? [] }).moves.some((move) => move.id === id);
  }

  /** The marks that give an imported version its origin. Repeated imports agree, because `stay` seeds the birth. */
  async originMarks(
    { siblings }: KeyLine,
    { name, sibling, origin, origins, stay }: BackedUp,
    over: CausalContext,
  ): Promise<CausalContext> {
    if (origin === undefined || isDeparture(sibling)) return EMPTY_CONTEXT;
    const birth = birthMarks(name, stay, origin);
    // Another record in this line may end this record's earlier stay. Resuming it would put this version in the Trash.
    const isShared = siblings.some(({ record }) => record !== sibling.record);
    const marks =
      isShared && !hasMark(over, birth)
        ? union(marksToKeep(await knownLineage(this.#keys, name, over), over, []), birth)
        : await marksToRestore(this.#keys, name, over, origin, stay);
    // A permanent id may refer to any origin of a merged record, so all of them are marked.
    const merged = origins.includes(origin) ? origins.filter((one) => one !== origin) : [];
    if (merged.length === 0 || !isLive(sibling) || !mergesAutomatically(this.#keys, name.bucket)) return marks;
    const [own] = staysOf(await knownLineage(this.#keys, name, over), union(over, marks));
    return unionOf([marks, originMark(origin, own), ...merged.map((one) => furtherOriginMark(one, own))]);
  }

  /** Adds the version's movements to `past`. Without these marks, siblings could not add up each other's counts. */
  async addMovementMarks(name: KeyName, { movements }: BackedUp, past: CausalContext): Promise<CausalContext> {
    if (movements.upper.size === 0) return past;
    return union(past, movementMarksOf(movements, staysOf(await knownLineage(this.#keys, name, past), past)[0]));
  }

  async deletionMarks({ name, sibling, hasDeparted }: BackedUp, past: CausalContext): Promise<CausalContext> {
    if (isLive(sibling)) return EMPTY_CONTEXT;
    if (isDeparture(sibling)) return deletionMark(past, VACATED);
    return hasDeparted
      ? marksToDepart(this.#keys, name, past)
      : marksToDelete(await knownLineage(this.#keys, name, past), past);
  }

  async #fromOwnKey(version: BackedUp, now: CausalContext): Promise<Located> {
    const { name, sibling, past, origin, isForeign } = version;
    // The origin of a record with neither a birth nor a move is a hash of its key, which earlier records there share.
    const isUnique = arrivalsIn(past).length > 0;
    // Records of unrelated teams at the same key share that origin too.
    const isStranger = isForeign && !isUnique && intersection(now, foreignContext(past)).upper.size === 0;
    if (isStranger && (await this.moveAfter(version)) === undefined) return NO_TRACE;
    const sighted = { ...name, context: past, dot: sibling.dot };
    const refs = origin === undefined ? [sighted] : [{ ...name, origin }, sighted];
    let found = NO_TRACE;
    for (const ref of isUnique ? refs : refs.toReversed())
      if (found === NO_TRACE) found = await locate(this.#keys, ref);
    const isElsewhere = found.state !== 'unknown' && !isSameKey(found.name, name);
    if (isElsewhere) {
      const hasLeft = hasAnyLeft(now, past) || (await this.movesMissedBy(version)).length > 0;
      return isUnique || hasLeft || (await this.moveAfter(version)) !== undefined ? found : NO_TRACE;
    }
    const mayHaveMoved = found.state !== 'live' || !mergesAutomatically(this.#keys, name.bucket);
    return (isForeign && mayHaveMoved ? await this.#withoutOrigin(await this.moveAfter(version)) : undefined) ?? found;
  }

  /** Follows the other team's moves of a record that was imported without its origin, as happens without auto-merge. */
  async #withoutOrigin(first: Move | undefined): Promise<Located | undefined> {
    const last = first && (await this.#wayFrom(first)).at(-1);
    if (last === undefined) return undefined;
    const found = await locate(this.#keys, { ...last.to, context: foreignContext(arrivalMark(last.arrival)) });
    return found.state !== 'unknown' && found.siblings.length > 0 ? found : undefined;
  }

  /** `first` and the record's later moves, in order. Reads only the log. */
  async #wayFrom(first: Move): Promise<readonly Move[]> {
    const way = [first];
    for (const { to, arrival } of way) {
      const next = (await this.#teamLog(logOf(to))).moves.find(({ context }) => hasMark(context, arrivalMark(arrival)));
      if (next !== undefined && way.length < HOPS_MAX) way.push(next);
    }
    return way;
  }

  /** Finds the record at the move's old key, where the import of an earlier backup may have put it. */
  async #before({ from, context }: Move): Promise<Located> {
    const [origin = ''] = originsOf(from, context, staysOf(await this.#loadLineage(from, context), context));
    const now = contextOf(await this.#keys.read(from));
    if (arrivalsIn(context).length === 0 && intersection(now, foreignContext(context)).upper.size === 0)
      return NO_TRACE;
    const found = await locate(this.#keys, { ...from, origin });
    return found === NO_TRACE ? locate(this.#keys, { ...from, context: foreignContext(context) }) : found;
  }

  async #loadLineage(name: KeyName, context: CausalContext): Promise<Lineage> {
    return new Lineage(context, departuresIn(context).length === 0 ? EMPTY_LOG : await this.#log(logOf(name)));
  }

  async #log(log: string): Promise<MoveLog> {
    const siblings = this.#logs.get(log);
    return siblings === undefined ? this.#teamLog(log) : logIn({ siblings });
  }

  /** A team that has never moved a key has not set up the bucket, and needs no read. */
  async #teamLog(log: string): Promise<MoveLog> {
    return isSetUp(this.#keys, MOVES_BUCKET) ? readLog(this.#keys, log) : EMPTY_LOG;
  }
}
