/**
 * The ground that every mechanism of a node stands on: the time of the running step, timers, and the
 * ways to ask a peer or the store for something and go on when the answer comes. It knows no mechanism,
 * and none holds an effect back: each appends to the list that the running `step` returns.
 *
 * Invariants: a token is answered at most once; a continuation runs only inside a step.
 */
import { MalformedError } from '../bytes/byte-reader.ts';
import { invariant } from '../bytes/invariant.ts';
import { HybridClock } from '../causality/hybrid-clock.ts';
import type { NodeConfig } from '../config.ts';
import type { Lane, Mutation, Random, StoreIdentity } from '../ports.ts';
import type { KeyRef, MemberId } from '../types.ts';
import type { Message } from '../wire/message.ts';
import type { Notice, Outcome } from './commands.ts';
import type { Effect, Now, StoreAnswer, StoreFailure, StoreQuery, Token } from './events.ts';
import { Calendar } from './calendar.ts';
import { Reservations } from './reservations.ts';
import { TimerQueue } from './timer-queue.ts';

export type CommitResult =
  | { readonly ok: true }
  | { readonly ok: false; readonly readOnly: boolean; readonly message: string; readonly isReserve?: true };
export type ReplyMessage = Extract<Message, { readonly kind: `${string}-reply` }>;
export type RequestMessage = Exclude<Extract<Message, { readonly id: number }>, ReplyMessage>;
type WithoutId<M> = M extends unknown ? Omit<M, 'id'> : never;
/** A request before it is given its id. */
export type RequestBody = WithoutId<RequestMessage>;

export interface KernelInit {
  readonly identity: StoreIdentity;
  readonly random: Random;
  readonly config: NodeConfig;
}

/** The kernel knows nothing of peers, and asks through these. */
export interface PeerHooks {
  /** A store that may not take part says little. */
  readonly maySend: (message: Pick<Message, 'kind'>) => boolean;
  readonly isConnected: (member: MemberId) => boolean;
  readonly replied: (member: MemberId, kind: ReplyMessage['kind'], tookMs: number) => void;
}

/**
 * Why a record was not read. `damaged`: it is lost here, and others may have it. `unreadable`: nobody
 * knows what is there, so it is neither absent nor damaged.
 */
export type ReadFailure = 'damaged' | 'unreadable';
export type ReadDone = (object: Uint8Array | undefined, failure: ReadFailure | undefined) => void;

type Continuation =
  | { readonly kind: 'read'; readonly done: ReadDone }
  | { readonly kind: 'query'; readonly done: (answer: StoreAnswer | undefined) => void }
  | { readonly kind: 'commit'; readonly done: (result: CommitResult) => void };

/** `undefined`: the peer is lost, or too much of ours is under way there and nothing was done. */
export type Replied = (reply: ReplyMessage | undefined, isOverloaded: boolean) => void;

/** Says the reply to a peer, once; without one there is nothing to say. Either way the request is done with. */
export type Answer = (reply?: ReplyMessage) => void;

interface PendingRequest {
  readonly to: MemberId;
  readonly lane: Lane;
  readonly message: RequestBody;
  readonly sentMs: number;
  readonly done: Replied;
}

/** So long after a request of people this member counts as serving them. */
const PEOPLE_FOR_MS = 100;

export class Kernel {
  readonly config: NodeConfig;
  /** Identity of the store, as it was opened. */
  readonly identity: StoreIdentity;
  readonly random: Random;
  readonly timers = new TimerQueue();
  readonly reservations = new Reservations();
  readonly clock = new HybridClock(this);
  readonly calendar = new Calendar(this);
  /** Why the store takes no writes now. */
  readOnly: string | undefined;
  /** Somebody listens to notices. */
  isWatched = false;
  now: Now = { nowMs: 0, wallMs: 0 };
  /** Counts people's requests, here and of peers: repair makes way for them. */
  foreground = 0;
  #peopleMs = Number.NEGATIVE_INFINITY;
  /** Told of each batch before the store is. */
  onBatch: (batch: readonly Mutation[]) => void = () => undefined;
  readonly #peers: PeerHooks;
  #effects: Effect[] = [];
  #token = 0;
  #request: number;
  readonly #waiting = new Map<Token, Continuation>();
  readonly #requests = new Map<number, PendingRequest>();
  /** When what takes long on the way to or from a peer was last seen to get on. */
  readonly #movingMs = new Map<MemberId, number>();

  constructor({ config, identity, random }: KernelInit, peers: PeerHooks) {
    this.config = config;
    this.identity = identity;
    this.random = random;
    this.#peers = peers;
    this.#request = random.uint32();
  }

  /** Requests to peers, questions to the store and timers that are under way. */
  load(): { readonly requests: number; readonly storeOperations: number; readonly timers: number } {
    return { requests: this.#requests.size, storeOperations: this.#waiting.size, timers: this.timers.size };
  }

  emit(effect: Effect): void {
    this.#effects.push(effect);
  }

  /** Hands over the effects of this step so far. */
  takeEffects(): Effect[] {
    const effects = this.#effects;
    this.#effects = [];
    return effects;
  }

  send(to: MemberId, lane: Lane, message: Message): void {
    if (this.#peers.maySend(message)) this.emit({ kind: 'send', to, lane, message });
  }

  reply(token: Token, outcome: Outcome): void {
    this.emit({ kind: 'reply', token, outcome });
  }

  /** Says a notice to whoever listens; it is not even made when nobody does. */
  notify(notice: () => Notice): void {
    if (this.isWatched) this.emit({ kind: 'notify', notice: notice() });
  }

  read(ref: KeyRef, done: ReadDone): void {
    const token = this.#await({ kind: 'read', done: this.reservations.held(done) });
    this.emit({ kind: 'read', token, ref });
  }

  query(query: StoreQuery, done: (answer: StoreAnswer | undefined) => void): void {
    const token = this.#await({ kind: 'query', done: this.reservations.held(done) });
    this.emit({ kind: 'query', token, query });
  }

  commit(batch: readonly Mutation[], done: (result: CommitResult) => void): void {
    this.onBatch(batch);
    const token = this.#await({ kind: 'commit', done: this.reservations.held(done) });
    this.emit({ kind: 'commit', token, batch });
  }

  /** Asks a peer. The caller sets its own timer. */
  request(to: MemberId, lane: Lane, message: RequestBody, done: Replied): number {
    this.#request += 1;
    const id = this.#request;
    this.#requests.set(id, { to, lane, message, done: this.reservations.bound(done), sentMs: this.now.nowMs });
    if (this.#peers.maySend(message) && this.#peers.isConnected(to)) this.send(to, lane, { ...message, id });
    else this.after(0, () => this.#lose(id));
    return id;
  }

  /** What was asked, while its answer is wanted. */
  asked(requestId: number): RequestBody | undefined {
    return this.#requests.get(requestId)?.message;
  }

  /** The answer is no longer wanted. */
  forget(requestId: number): void {
    this.#requests.delete(requestId);
  }

  /** Somebody waits for this. */
  servePeople(): void {
    this.foreground += 1;
    this.#peopleMs = this.now.nowMs;
  }

  /** Did people ask for something just now? */
  get servesPeople(): boolean {
    return this.now.nowMs - this.#peopleMs < PEOPLE_FOR_MS;
  }

  /** Calls `run` in a later step, once. */
  after(delayMs: number, run: () => void): ReturnType<TimerQueue['set']> {
    return this.timers.set(this.now.nowMs + delayMs, this.reservations.bound(run));
  }

  /** A long transfer to or from a peer makes progress, for whoever waits for it (`request-with-retry.ts`). */
  moving(peer: MemberId): void {
    this.#movingMs.set(peer, this.now.nowMs);
  }

  /** When it was seen last that it does. */
  movingMs(peer: MemberId): number {
    return this.#movingMs.get(peer) ?? Number.NEGATIVE_INFINITY;
  }

  finishRead(token: Token, object: Uint8Array | undefined, failure: ReadFailure | undefined): void {
    const continuation = this.#take(token);
    invariant(continuation.kind === 'read', 'a read was answered as something else');
    continuation.done(object, failure);
  }

  finishQuery(token: Token, answer: StoreAnswer | undefined): void {
    const continuation = this.#take(token);
    invariant(continuation.kind === 'query', 'a query was answered as something else');
    continuation.done(answer);
  }

  finishCommit(token: Token, result: CommitResult): void {
    const continuation = this.#take(token);
    invariant(continuation.kind === 'commit', 'a commit was answered as something else');
    if (!result.ok) this.readOnly = result.readOnly ? result.message : this.readOnly;
    else this.readOnly = undefined;
    continuation.done(result);
  }

  /** A store operation of any kind failed. */
  failStore(token: Token, failure: StoreFailure, message: string): void {
    this.emit({ kind: 'trace', event: { kind: 'store-failed', message } });
    const kind = this.#waiting.get(token)?.kind;
    if (kind === 'read') this.finishRead(token, undefined, failure === 'damaged' ? 'damaged' : 'unreadable');
    else if (kind === 'query') this.finishQuery(token, undefined);
    else if (kind === 'commit') this.finishCommit(token, { ok: false, readOnly: failure === 'read-only', message });
  }

  /** A reply from a peer: runs what waited for it, if it is the peer that was asked. */
  finishRequest(from: MemberId, reply: ReplyMessage): void {
    const pending = this.#requests.get(reply.id);
    if (pending === undefined || pending.to !== from) return;
    this.#requests.delete(reply.id);
    const tookMs = this.now.nowMs - pending.sentMs;
    this.#peers.replied(from, reply.kind, tookMs);
    const isOverloaded = reply.kind === 'overloaded-reply';
    try {
      pending.done(isOverloaded ? undefined : reply, isOverloaded);
    } catch (error) {
      if (!(error instanceof MalformedError)) throw error;
      // Continuations decode before they do anything else: it is as if there had been no answer.
      this.emit({ kind: 'trace', event: { kind: 'rejected', from, reason: error.message } });
      pending.done(undefined, false);
    }
  }

  /** A peer answered what cannot be used. */
  abandon(from: MemberId, requestId: number): void {
    if (this.#requests.get(requestId)?.to === from) this.#lose(requestId);
  }

  /** One of several connections of a peer is gone, and what was on it with it. A request that arrives twice does what it does once. */
  askAgain(member: MemberId): void {
    for (const [id, { to, lane, message }] of this.#requests)
      if (to === member) this.send(to, lane, { ...message, id });
  }

  /** Everything asked of a peer whose connection is gone will not be answered. */
  failRequestsTo(member: MemberId): void {
    const lost = [...this.#requests].filter(([, { to }]) => to === member);
    for (const [id] of lost) this.#lose(id);
  }

  #lose(requestId: number): void {
    const pending = this.#requests.get(requestId);
    this.#requests.delete(requestId);
    pending?.done(undefined, false);
  }

  #await(continuation: Continuation): Token {
    this.#token += 1;
    this.#waiting.set(this.#token, continuation);
    return this.#token;
  }

  #take(token: Token): Continuation {
    const continuation = this.#waiting.get(token);
    invariant(continuation !== undefined, `token ${token} is not waited for`);
    this.#waiting.delete(token);
    return continuation;
  }
}
