/**
 * Limits the resources that each peer can use on this member. A request counts from its arrival until it is answered
 * and its disk work is done (`kernel/reservations.ts`), even if its connection closes. Requests over the limit get
 * `overloaded-reply` before any work is done. The sender then redirects foreground requests, and backs off with
 * background ones (`kernel/request-with-retry.ts`).
 *
 *     request ── within limits? ──yes──► reserved ──► served ──► reply, if any ──► released
 *                     └──no──► overloaded-reply         └ queued if the reply may be large: `response-budget.ts`
 *
 * During foreground activity, replies that scan many keys are delayed briefly. Otherwise a peer fetching its partitions
 * would keep this member fully busy. Each peer has separate budgets for foreground and background requests.
 *
 * Invariants: no account exceeds its limits, except for a single oversized request; a reservation is released once,
 * however often `answer` is called.
 */
import type { Answer, Kernel, ReplyMessage } from '../kernel/kernel.ts';
import type { Usage } from '../kernel/reservations.ts';
import { Reservation } from '../kernel/reservations.ts';
import type { MemberId } from '../types.ts';
import { PARTS_BUCKET } from '../buckets.ts';
import type { RequestCost } from '../wire/declare.ts';
import { SERVED_KEY_BYTES } from '../wire/limits.ts';
import type { CountedRequest } from '../wire/message.ts';
import { costOf } from '../wire/message.ts';
import type { PartPacer } from './part-pacer.ts';
import type { Grant } from './response-budget.ts';
import { ResponseBudget } from './response-budget.ts';

/**
 * Delay of scan replies during foreground activity. With 2 × 16 keys in flight, it allows about 1,200 keys per second.
 */
const PAUSE_MS = 25;

type Work = (request: CountedRequest, answer: Answer) => void;

interface Costed {
  readonly request: CountedRequest;
  readonly cost: RequestCost;
}

/** The part of an admission that each of its requests needs. */
interface Admission {
  readonly answered: () => void;
  readonly grant: Grant | undefined;
}

export class PeerLimiter {
  readonly #kernel: Kernel;
  readonly #pace: PartPacer;
  /** Contains only accounts with requests in progress. */
  readonly #loads = new Map<string, Usage>();
  readonly #all: Usage = { requests: 0, bytes: 0 };
  readonly #budget: ResponseBudget;

  constructor(kernel: Kernel, pace: PartPacer) {
    this.#kernel = kernel;
    this.#pace = pace;
    this.#budget = new ResponseBudget(kernel);
  }

  /** Requests in progress from all peers. */
  get inFlight(): number {
    return this.#all.requests;
  }

  /**
   * Admits the requests of one message. The writes of an account count as one request, and so do its reads.
   * @param work Must call `answer`, now or in a later step. Over the limit it does not run, and the peer is notified.
   */
  take(from: MemberId, requests: readonly CountedRequest[], work: Work): void {
    const all = requests.map((request) => ({ request, cost: costOf(request, this.#kernel.config.objectBytesMax) }));
    if (all.length <= 1) return this.#admit(from, all, work);
    // Reads may wait for the response budget. Writes must neither wait with them nor be overtaken.
    for (const isRead of [false, true])
      for (const account of ['people', 'upkeep'])
        this.#admit(
          from,
          all.filter(({ cost }) => cost.account === account && cost.answerBytes > 0 === isRead),
          work,
        );
  }

  #admit(from: MemberId, all: readonly Costed[], work: Work): void {
    const [first] = all;
    if (first === undefined) return;
    const { account } = first.cost;
    const name = `${account} ${from}`;
    const load = this.#loads.get(name) ?? { requests: 0, bytes: 0 };
    const bytes = all.reduce((sum, { cost }) => sum + cost.bytes, (all.length - 1) * SERVED_KEY_BYTES);
    if (!this.#fits(load, bytes)) return this.#refuse(from, all);
    this.#loads.set(name, load);
    const reservation = new Reservation(bytes, [load, this.#all], () => {
      if (load.requests === 0) this.#loads.delete(name);
    });
    if (account === 'people') this.#kernel.markForeground();
    let grant: Grant | undefined;
    let endPart: (() => void) | undefined;
    let unanswered = all.length;
    const answered = (): void => {
      unanswered -= 1;
      if (unanswered > 0) return;
      reservation.release();
      grant?.end();
      endPart?.();
    };
    const run = (): void =>
      this.#kernel.reservations.within(reservation, () => {
        for (const one of all) this.#run(from, one, work, { answered, grant });
      });
    // The driver reads the objects of a step a few at a time, so a batch needs no more memory than its largest reply.
    const answerBytes = all.reduce((most, { cost }) => Math.max(most, cost.answerBytes), 0);
    if (answerBytes === 0) {
      this.#pace.take(partBytesIn(first.request), (done) => {
        endPart = done;
        run();
      });
    } else {
      this.#budget.take(name, answerBytes, (granted) => {
        grant = granted;
        run();
      });
    }
  }

  #refuse(from: MemberId, all: readonly Costed[]): void {
    this.#kernel.emit({ kind: 'trace', event: { kind: 'overloaded', from } });
    for (const { request, cost } of all)
      if (request.id !== 0) this.#kernel.send(from, cost.lane, { kind: 'overloaded-reply', id: request.id });
  }

  #run(from: MemberId, { request, cost }: Costed, work: Work, { answered, grant }: Admission): void {
    let isDone = false;
    const respond: Answer = (reply) => {
      if (isDone) return;
      isDone = true;
      if (reply !== undefined && request.id !== 0) this.#kernel.send(from, cost.lane, reply);
      answered();
    };
    const answerAndPause: Answer = (reply) => {
      grant?.resize(objectBytesIn(reply));
      if (this.#kernel.isServingForeground) this.#kernel.after(PAUSE_MS, () => respond(reply));
      else respond(reply);
    };
    try {
      work(request, cost.isScan ? answerAndPause : respond);
    } catch (error) {
      respond();
      this.#kernel.reject(from, error);
    }
  }

  /** A peer's first request always fits, or an oversized one could never be served. */
  #fits({ requests, bytes }: Usage, more: number): boolean {
    const { peerRequestsMax, peerBytesMax, peersBytesMax } = this.#kernel.config;
    if (requests >= peerRequestsMax) return false;
    return requests === 0 || (bytes + more <= peerBytesMax && this.#all.bytes + more <= peersBytesMax);
  }
}

/**
 * The size of a file part to be written here. Forwarded parts are exempt: they were throttled at their origin, and
 * wait for peers that may be waiting for this member.
 */
function partBytesIn(request: CountedRequest): number {
  return request.kind === 'replicate' && request.bucket === PARTS_BUCKET ? request.object.length : 0;
}

function objectBytesIn(reply: ReplyMessage | undefined): number {
  return reply?.kind === 'fetch-keys-reply' ? reply.objects.reduce((sum, { object }) => sum + object.length, 0) : 0;
}
