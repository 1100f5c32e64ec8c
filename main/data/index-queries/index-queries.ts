/** Asks a question of enough members' indexes to cover the ring, and answers the other members' questions. */
import * as v from 'valibot';
import { type BucketLayout, isInternalBucket, type MemberId } from '../../../p2p/index.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import type { BucketNames, BucketNamesInit } from './bucket-names.ts';
import { Gathering } from './gathering.ts';
import {
  type Assignment,
  decode,
  decodeReply,
  encode,
  INDEXING,
  isIndexing,
  type PeerQuery,
  type Reply,
  REQUEST,
} from './protocol.ts';
import type { Ask, Asked, AskOptions, Gathered, Mode, Question, Share } from './question.ts';
import { stillIndexing } from './still-indexing.ts';

export interface IndexQueriesInit extends Pick<BucketNamesInit, 'engine' | 'ring'> {
  readonly bucketNames: BucketNames;
  readonly self: MemberId;
  /** The buckets that this member does not index. Each change yields a new set. */
  readonly switches: { readonly off: ReadonlySet<string> };
  /** See `Search`. */
  readonly search: {
    isBuilt(options: { readonly withTexts: boolean }): Promise<boolean>;
    linkIndex(): { catchUp(waitMs: number): Promise<boolean> };
  };
}

type Handler<P, R> = (params: P, asked: Asked) => Promise<R>;
/** `undefined` declines. */
type Served<R> = Reply<R> | typeof INDEXING | undefined;

interface GatherOptions extends AskOptions {
  /** Leaves out the slow peers, and waits at most `BRIEF_MS` for the others. */
  readonly isBrief?: boolean;
}

/** How long a query waits for a peer's index, and how long the asker waits for one peer and for all. */
const TIMES: Readonly<Record<Mode, Readonly<Record<'catchUpMs' | 'requestMs' | 'totalMs', number>>>> = {
  display: { catchUpMs: 3_000, requestMs: 5_000, totalMs: 10_000 },
  proof: { catchUpMs: 10_000, requestMs: 15_000, totalMs: 30_000 },
};
const BRIEF_MS = 500;
/** The pause before a question is repeated because an owner is building its index. */
const REPEAT_MS = 1_000;
/** Any answer shows that the owner's index is built. */
const BUILT: Question<null, null> = { name: 'built', params: v.null(), result: v.null() };
export const UNKNOWN_BUCKETS = '*';

export class IndexQueries {
  readonly #init: IndexQueriesInit;
  readonly #names: BucketNames;
  readonly #servers = new Map<string, (query: PeerQuery) => Promise<Served<unknown>>>();
  readonly #stopping: AbortSignal;

  constructor(scope: Scope, init: IndexQueriesInit) {
    this.#init = init;
    this.#names = init.bucketNames;
    this.#stopping = scope.signal;
    this.register(BUILT, async () => null);
    init.ring.serveIndexQueries(async (bytes, isFromReader) => {
      try {
        return scope.signal.aborted ? undefined : await this.#receive(bytes, isFromReader);
      } catch (error) {
        scope.log('debug', 'Another member’s index query was declined.', { err: error });
        return undefined;
      }
    });
  }

  /**
   * Call at the start of the session, because peers may ask at any time.
   * @param answer Runs once on the member that asks, and for each request on a peer, where throwing declines.
   */
  register<P, R>(question: Question<P, R>, answer: Handler<P, R>): Ask<P, R> {
    if (this.#servers.has(question.name)) throw new Error(`The question ${question.name} is already registered.`);
    this.#servers.set(question.name, (query) => {
      const params = v.parse(question.params, query.params, { abortEarly: true });
      return this.#serve(query, question.needsTexts === true, (asked) => answer(params, asked));
    });
    return (params, options = {}) => this.#ask(question, params, options, answer);
  }

  /** Fails with `stillIndexing` if a proof would. It does not wait for owners that are offline or slow. */
  async requireOwnersBuilt(): Promise<void> {
    await this.#ask(BUILT, null, { mode: 'proof', isBrief: true }, async () => null);
  }

  /** The buckets, indexed or not, for which this member's keys do not suffice. */
  async notHeldWhole(options: AskOptions = {}): Promise<readonly string[]> {
    const { layouts, unknown } = await this.#plan(options);
    return [...bucketsOf(layouts), ...unknown];
  }

  /** Whether a question with these options needs no other member. */
  async isLocal(options: AskOptions): Promise<boolean> {
    return (await this.notHeldWhole(options)).every((bucket) => this.#init.switches.off.has(bucket));
  }

  /** The buckets that a question with these options leaves out, because their search is off. */
  unindexed({ buckets, scope }: AskOptions): readonly string[] {
    const { off } = this.#init.switches;
    return coverable(buckets ?? [...off], scope).filter((bucket) => off.has(bucket));
  }

  async #plan({ mode = 'display', buckets, scope, isBrief }: GatherOptions, omitted?: ReadonlySet<string>) {
    const named = buckets ?? scope;
    const names = coverable(named ?? (await this.#names.list(isBrief === true ? 'display' : mode)), scope);
    const layouts = this.#init.ring
      .layouts(names.filter((bucket) => omitted?.has(bucket) !== true))
      .filter(({ isFullyLocal, isPartitioned }) => !isFullyLocal || (mode === 'proof' && isPartitioned));
    return { layouts, unknown: named === undefined && this.#names.isUninformed ? [UNKNOWN_BUCKETS] : [] };
  }

  async #ask<P, R>(
    question: Question<P, R>,
    params: P,
    options: GatherOptions,
    answer: Handler<P, R>,
  ): Promise<Gathered<R>> {
    const { clock } = this.#init.engine;
    const untilMs = clock.nowMs() + TIMES[options.mode ?? 'display'].catchUpMs;
    for (;;) {
      const gathered = await this.#gather(question, params, options, answer);
      if (gathered !== INDEXING) return gathered;
      if (this.#stopping.aborted || clock.nowMs() >= untilMs) throw stillIndexing(this.#stopping);
      await clock.sleep(REPEAT_MS, this.#stopping);
    }
  }

  async #gather<P, R>(
    question: Question<P, R>,
    params: P,
    options: GatherOptions,
    answer: Handler<P, R>,
  ): Promise<Gathered<R> | typeof INDEXING> {
    const { mode = 'display', scope, isBrief = false } = options;
    const { engine, ring, self, switches } = this.#init;
    const { layouts, unknown } = await this.#plan(options, switches.off);
    const answerHere = (extraOf: (layout: BucketLayout) => readonly number[]): Promise<R> => {
      const assigned = layouts.map((one) => ({
        buckets: one.buckets,
        partitions: ascending([...one.held, ...extraOf(one)]),
      }));
      return answer(params, { share: shareOf(assigned, true), scope, isLocal: true });
    };
    if (layouts.length === 0) return { own: await answerHere(() => []), others: [], uncovered: unknown };

    const { requestMs: timeoutMs, totalMs } = TIMES[mode];
    const unbuilt: Assignment[] = [];
    const ask = async (member: MemberId, assigned: readonly Assignment[]): Promise<Reply<R> | undefined> => {
      const query = encode({ question: question.name, params, mode, scope, assigned });
      const outcome = await engine.execute({ kind: 'index-query', member, query, timeoutMs });
      if (outcome.kind !== 'index-query' || !outcome.answer) return undefined;
      if (isIndexing(outcome.answer)) unbuilt.push(...assigned);
      return decodeReply(question.result, outcome.answer);
    };
    const peers = ring.onlinePeers().filter(({ isSlow }) => !isBrief || !isSlow);
    const gathering = new Gathering({ clock: engine.clock, self, mode, layouts, peers, ask });
    // An incomplete or standby copy is better than none, so this member answers last if it may have to fill gaps.
    const mayFillGaps = !gathering.isCoverable() || layouts.some(({ isFetching }) => isFetching);
    const gathered = gathering.run(isBrief ? BRIEF_MS : totalMs);
    const [others, own] = await Promise.all([
      gathered,
      mayFillGaps ? gathered.then(() => answerHere((layout) => gathering.uncovered(layout))) : answerHere(() => []),
    ]);
    for (const layout of layouts) {
      const awaited = new Set(unbuilt.flatMap((one) => (one.buckets === layout.buckets ? one.partitions : [])));
      if (gathering.uncovered(layout).some((partition) => awaited.has(partition))) return INDEXING;
    }
    const uncovered = layouts.filter(
      (one) => gathering.uncovered(one).length > 0 || !this.#holds({ buckets: one.buckets, partitions: [...one.held] }),
    );
    return { own, others, uncovered: [...bucketsOf(uncovered), ...unknown] };
  }

  async #receive(bytes: Uint8Array, isFromReader: boolean): Promise<Uint8Array | undefined> {
    const request = decode(REQUEST, bytes);
    if (request === undefined) return undefined;
    if ('newBucket' in request) {
      if (!isFromReader) this.#names.add(request.newBucket);
      return undefined;
    }
    const reply = await this.#servers.get(request.question)?.(request);
    return reply && encode(reply);
  }

  async #serve<R>(
    { mode, scope, assigned }: PeerQuery,
    withTexts: boolean,
    answer: (asked: Asked) => Promise<R>,
  ): Promise<Served<R>> {
    const named = assigned.flatMap(({ buckets }) => buckets);
    if (coverable(named, scope).length < named.length) return undefined;
    // The member that asks has another view of the switches, and would take an empty answer for a whole one.
    const { off } = this.#init.switches;
    if (named.some((bucket) => off.has(bucket))) return undefined;
    const accepted = assigned.map((one) => ({ buckets: one.buckets, partitions: this.#heldOf(one) }));
    if (accepted.every(({ partitions }) => partitions.length === 0)) return undefined;
    const { search } = this.#init;
    // The asker waits for a build. Waiting here would hold up its further queries until this member seems unavailable.
    if (!(await search.isBuilt({ withTexts }))) return INDEXING;
    if (!(await search.linkIndex().catchUp(TIMES[mode].catchUpMs))) return undefined;
    const result = await answer({ share: shareOf(accepted, false), scope, isLocal: false });
    // A partition may have been handed off in the meantime, or a bucket's search turned off.
    if (off !== this.#init.switches.off || !accepted.every((one) => this.#holds(one))) return undefined;
    return { covered: accepted.map(({ partitions }) => partitions), result };
  }

  /** The assigned partitions that this member holds in all of the buckets. */
  #heldOf({ buckets, partitions }: Assignment): number[] {
    const layouts = this.#init.ring.layouts(buckets);
    return ascending(partitions).filter((partition) => layouts.every(({ held }) => held.has(partition)));
  }

  #holds({ buckets, partitions }: Assignment): boolean {
    return this.#init.ring.layouts(buckets).every(({ held }) => partitions.every((partition) => held.has(partition)));
  }
}

/** Removes duplicates, internal buckets, and those outside the scope. */
function coverable(buckets: readonly string[], scope: AskOptions['scope']): readonly string[] {
  const allowed = new Set(scope ?? buckets);
  return [...new Set(buckets)].filter((bucket) => allowed.has(bucket) && !isInternalBucket(bucket));
}

function bucketsOf(layouts: readonly BucketLayout[]): readonly string[] {
  return layouts.flatMap(({ buckets }) => buckets).sort();
}

function ascending(partitions: readonly number[]): number[] {
  return [...new Set(partitions)].sort((a, b) => a - b);
}

function shareOf(assigned: readonly Assignment[], withOthers: boolean): Share {
  const entries = assigned.flatMap(({ buckets, partitions }) => buckets.map((bucket) => [bucket, partitions] as const));
  return { partitions: new Map(entries), withOthers };
}
