/**
 * Makes a walk over many keys return each note once, although notes move while it runs. The marks in the contexts show
 * which side of a move each read is on:
 *
 *     old key read before the move, new key after it     the second read is dropped
 *     old key read after the move, new key not after it  `catchUp` reads the key that has the note now
 *
 * main/data/moves/README.md explains the design.
 */
import { contextOfToken, covers, EMPTY_CONTEXT, MOVES_BUCKET } from '../../../../p2p/index.ts';
import type { CausalContext, ExportOutcome, ReadOutcome } from '../../../../p2p/index.ts';
import { writeTraits } from '../../../../p2p/write-id.ts';
import { ApiError } from '../../../contract/api-error.ts';
import type { KeyName } from '../../../contract/index.ts';
import { isRemoved } from '../../../base/engine/access.ts';
import type { Engine } from '../../../base/engine/engine.ts';
import { requireCompleteListing } from '../../../base/engine/every-key.ts';
import { groupsOf, UNSIZED_BYTES } from '../../../base/engine/groups.ts';
import { type Keys, openKeys } from '../../../base/engine/keys.ts';
import { internalBucket } from '../../../base/formats/internal-buckets.ts';
import { t } from '../../../shared/messages/errors.ts';
import { hasCode } from '../../../shared/reads.ts';
import { movesUpTo } from '../lookup/earlier.ts';
import { homeAfter, Lineage } from '../record/lineage.ts';
import { contextOf, dotOf, hasMark, isDeparture, isLive } from '../../../base/formats/versions.ts';
import { arrivalMark, arrivalsIn, departureMark, departuresIn, isBirth, logOf } from '../record/marks.ts';
import { EMPTY_LOG, logIn, type Move, type MoveLog, readLog } from '../record/move-log.ts';
import { ReturnedKeys } from './returned-keys.ts';

type Found = ReadOutcome | ExportOutcome;

export interface NoteWalkInit<T extends Found> {
  readonly read: (name: KeyName) => Promise<T>;
  /** Whether the key is one of those that the caller lists. */
  readonly includes: (name: KeyName) => boolean;
  /** The caller accepts a result that lacks keys which only offline devices have. */
  readonly acceptsStale: boolean;
  /** A second result for a key replaces the first, as a later line of a backup does. */
  readonly replacesEarlier?: boolean;
  /** Receives the keys whose notes have moved and cannot be found. Without it, `catchUp` throws. */
  readonly onMissing?: (name: KeyName) => void;
}

export interface CaughtUp<T> {
  readonly name: KeyName;
  readonly found: T;
  /** The key that the note had in the listing, if that key was empty when it was read. */
  readonly listedAs: KeyName | undefined;
}

/** A departure to follow: the last one in `context`. */
interface Lead {
  readonly from: KeyName;
  readonly context: CausalContext;
  /** The note was listed at `from`, so it belongs to the walk wherever it is now. */
  readonly isListed: boolean;
}

/** The result of tracing a record back through its moves. */
interface Source {
  /** The last move, if the copy that it wrote is unedited. */
  readonly copyOf: Move | undefined;
  /** The note was returned under a key that it has left since. */
  readonly isReturned: boolean;
}

const NO_SOURCE: Source = { copyOf: undefined, isReturned: false };
/** A round is repeated for notes that have moved again, or whose writes have not arrived. */
const ROUNDS_MAX = 12;
const RETRY_MS = 200;

export class NoteWalk<T extends Found> {
  readonly #init: NoteWalkInit<T>;
  readonly #access: Keys;
  readonly #keys: Keys;
  /** Reads the move log from every reachable device, because this one may not have the latest entries yet. */
  readonly #thorough: Keys;
  /** The keys that were returned with a value. */
  readonly #returned = new ReturnedKeys();
  /** The ids of the arrivals in all returned keys. */
  readonly #arrived = new Set<string>();
  /** The versions whose unchanged copies were returned, each as `logOf` its key and its dot. */
  readonly #copied = new Set<string>();
  /** The keys of the departures that were seen, by id. */
  readonly #departures = new Map<string, KeyName>();
  readonly #followed = new Set<string>();
  readonly #leads: Lead[] = [];
  /** Whether this device was removed, or any device demoted, since the walk began. Both happen without a handoff. */
  readonly #hasLostOwners: () => boolean;
  /** A listed key had neither a value nor a tombstone after such a change. */
  #hasLostKeys = false;

  constructor(engine: Engine, init: NoteWalkInit<T>) {
    const wasRemoved = isRemoved(engine);
    const readers = () =>
      engine.members().flatMap(({ record, access }) => (access === 'reader' ? [record.member] : []));
    const earlier = new Set(readers());
    this.#hasLostOwners = () => (!wasRemoved && isRemoved(engine)) || readers().some((one) => !earlier.has(one));
    this.#init = init;
    this.#access = openKeys(engine, { batched: true });
    this.#keys = openKeys(this.#access.engine);
    const read = async (name: KeyName): Promise<ReadOutcome> => {
      const found = await this.#keys.read(name);
      if (name.bucket !== MOVES_BUCKET) return found;
      const { siblings } = await this.#access.export(name);
      return { ...found, siblings: siblings.map((sibling) => ({ ...sibling, past: EMPTY_CONTEXT })) };
    };
    this.#thorough = { ...this.#keys, read };
  }

  /**
   * Call this for each listed key, including deleted ones. Calls may overlap.
   * @param isListedLive The listing showed a value.
   * @returns `undefined` if the key's note was already returned under another key.
   */
  async read(name: KeyName, isListedLive: boolean): Promise<T | undefined> {
    const found = await this.#init.read(name);
    this.#hasLostKeys ||= isListedLive && found.siblings.length === 0 && this.#hasLostOwners();
    // Keys in internal buckets cannot be moved.
    if (internalBucket(name.bucket) !== undefined) return found;
    const context = contextOfToken(name.bucket, name.key, found.context);
    if (isListedLive && found.siblings.some(isDeparture) && !found.siblings.some(isLive))
      this.#leads.push({ from: name, context, isListed: true });
    return this.#admit(name, found, context, await this.#traceSource(name, found, context)) ? found : undefined;
  }

  /**
   * Call this after the last `read`. Yields the notes that the listing has missed because they moved.
   * @throws ApiError `QUORUM_UNREACHABLE` if such a note cannot be found, unless `onMissing` is set, or if a
   * removal or demotion has taken listed keys out of reach.
   */
  async *catchUp(): AsyncGenerator<CaughtUp<T>, void> {
    for (const id of this.#arrived) this.#departures.delete(id);
    for (let round = 0; round < ROUNDS_MAX && this.#leads.length + this.#departures.size > 0; round += 1) {
      // Listed notes go first, so that their results name the listed key.
      const leads = [this.#leads.splice(0), this.#takeDepartures()];
      for (const group of leads.flatMap((some) => [...groupsOf(some, () => UNSIZED_BYTES)]))
        for (const caught of await Promise.all(group.map((lead) => this.#follow(lead)))) if (caught) yield caught;
      if (this.#leads.length > 0) await this.#keys.clock.sleep(RETRY_MS);
    }
    requireCompleteListing([], this.#hasLostKeys);
    const missing = [...this.#leads.splice(0), ...this.#takeDepartures()].map(({ from }) => from);
    const { onMissing } = this.#init;
    const [first] = missing;
    if (onMissing !== undefined) for (const name of missing) onMissing(name);
    else if (first !== undefined)
      throw new ApiError('QUORUM_UNREACHABLE', t.phrase('exportLacksMoved', { ...first, count: missing.length }), {
        needed: 1,
        acks: 0,
        durable: 0,
      });
  }

  #takeDepartures(): readonly Lead[] {
    const leads = [...this.#departures].map(([id, from]) => {
      this.#followed.add(id);
      return { from, context: departureMark({ id }), isListed: false };
    });
    this.#departures.clear();
    return leads;
  }

  async #follow(lead: Lead): Promise<CaughtUp<T> | undefined> {
    const caught = await this.#find(lead).catch((error: unknown) => {
      if (!hasCode(error, 'QUORUM_UNREACHABLE') || !(lead.isListed || this.#init.acceptsStale)) throw error;
      return 'unknown' as const;
    });
    // Retry only listed notes. The note of an old departure may have been deleted and collected since.
    if (caught === 'moved-on' || (caught === 'unknown' && lead.isListed)) this.#leads.push(lead);
    return typeof caught === 'string' ? undefined : caught;
  }

  async #find({ from, context, isListed }: Lead): Promise<CaughtUp<T> | 'settled' | 'moved-on' | 'unknown'> {
    const { includes, read } = this.#init;
    const move = new Lineage(context, await this.#log(logOf(from), context)).lastMove;
    if (move === undefined) return 'unknown';
    if (!isListed && !includes(move.to)) return 'settled';
    const home = await homeAfter(this.#thorough, move);
    if (home === undefined) return 'unknown';
    const { name, arrival } = home;
    if (this.#arrived.has(arrival.id) || (!isListed && !includes(name))) return 'settled';
    const found = await read(name);
    const there = contextOfToken(name.bucket, name.key, found.context);
    if (!hasMark(there, arrivalMark(arrival))) return 'unknown';
    if (departuresIn(there).some((id) => !hasMark(contextOf(home.read), departureMark({ id })))) return 'moved-on';
    const source = await this.#traceSource(name, found, there);
    if (this.#arrived.has(arrival.id) || !this.#admit(name, found, there, source)) return 'settled';
    return { name, found, listedAs: isListed ? from : undefined };
  }

  /** Records a read, and returns false for a duplicate. It must be synchronous, because reads overlap. */
  #admit(name: KeyName, { siblings }: T, context: CausalContext, { copyOf, isReturned }: Source): boolean {
    const log = logOf(name);
    const live = siblings.filter(isLive);
    const isRepeated =
      isReturned ||
      (copyOf !== undefined && this.#hasTakenReturned(copyOf)) ||
      (live.length > 0 && live.every(({ dot }) => this.#copied.has(log + dot)));
    // The note that this result replaces has to be returned again, under its present key.
    if (!isRepeated && this.#init.replacesEarlier === true && this.#returned.delete(log)) this.#followed.clear();
    for (const id of departuresIn(context)) if (!this.#followed.has(id)) this.#departures.set(id, name);
    if (isRepeated) return false;
    for (const arrival of arrivalsIn(context)) if (!isBirth(arrival)) this.#arrived.add(arrival.id);
    if (live.length === 0) return true;
    const dots = siblings.map(({ dot }) => dot);
    this.#returned.add(log, { dots, marks: marksIn(context) });
    if (copyOf !== undefined) for (const dot of copyOf.versions) this.#copied.add(logOf(copyOf.from) + dot);
    return true;
  }

  /** Whether the walk returned the moved note at its old key. Earlier notes there are excluded by their fewer marks. */
  #hasTakenReturned({ from, context }: Move): boolean {
    return this.#returned
      .of(logOf(from))
      .some(({ marks, dots }) => marksIn(context) <= marks && dots.every((dot) => covers(context, dotOf(dot))));
  }

  /** Follows a note back through the move log. A key with several notes has no source. */
  async #traceSource(name: KeyName, { siblings }: T, context: CausalContext): Promise<Source> {
    const live = siblings.filter(isLive);
    if (live.length === 0 || arrivalsIn(context).every(isBirth)) return NO_SOURCE;
    const [last, other] = new Lineage(context, await this.#log(logOf(name), context)).arrivalsOf(context);
    const pasts = live.map((one) => ('past' in one ? one.past : contextOfToken(name.bucket, name.key, one.seen)));
    if (
      last === undefined ||
      isBirth(last) ||
      other !== undefined ||
      !pasts.every((past) => hasMark(past, arrivalMark(last)))
    )
      return NO_SOURCE;
    const moves = await movesUpTo(last, (log, departure) => this.#log(log, departure));
    const copyOf = live.every((one) => writeTraits(one).origin === 'moved') ? moves[0] : undefined;
    // After an interrupted move, people see the note under both keys. A copy that they have edited is a note of its own.
    const taking = moves.find((move) => move !== copyOf && this.#hasTakenReturned(move));
    if (taking === undefined) return { copyOf, isReturned: false };
    return { copyOf, isReturned: hasMark(contextOf(await this.#keys.read(taking.from)), departureMark(taking)) };
  }

  /** Asks other devices only if this one lacks an entry for a departure in `context`. */
  async #log(log: string, context: CausalContext): Promise<MoveLog> {
    if (departuresIn(context).length === 0) return EMPTY_LOG;
    try {
      const near = await readLog(this.#keys, log);
      if (new Lineage(context, near).isComplete) return near;
      return logIn(await this.#access.export({ bucket: MOVES_BUCKET, key: log }));
    } catch (error) {
      if (this.#init.acceptsStale && hasCode(error, 'QUORUM_UNREACHABLE')) return EMPTY_LOG;
      throw error;
    }
  }
}

function marksIn(context: CausalContext): number {
  return arrivalsIn(context).length + departuresIn(context).length;
}
