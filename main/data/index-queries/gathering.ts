/**
 * Assigns the partitions that this member cannot answer for to their owners, and collects the answers. A declined, failed
 * or late request passes its partitions to the next owners. A late request stays open, in case no other owner answers.
 *
 * Invariant: for display, no partition is in two answers. A result cannot be split, so one that overlaps an earlier
 * answer is discarded, and its other partitions are assigned again.
 */
import { type BucketLayout, extendCover, type MemberId, type OnlinePeer } from '../../../p2p/index.ts';
import { append } from '../../../p2p/maps.ts';
import { type Cancel, type Clock, within } from '../../base/runtime/clock.ts';
import type { Assignment, Reply } from './protocol.ts';
import type { Mode } from './question.ts';

export interface GatheringInit<R> {
  readonly clock: Clock;
  readonly self: MemberId;
  readonly mode: Mode;
  readonly layouts: readonly BucketLayout[];
  readonly peers: readonly OnlinePeer[];
  /** Resolves with `undefined` if the peer gives no valid answer in time. */
  readonly ask: (member: MemberId, assigned: readonly Assignment[]) => Promise<Reply<R> | undefined>;
}

/** One partition of a layout's buckets. */
interface Slot {
  readonly layout: BucketLayout;
  readonly partition: number;
  /** The online owners that have not been asked for it. */
  unasked: readonly MemberId[];
  /** Answers still needed. */
  lacking: number;
  /** Open requests that are not late. */
  expected: number;
}

interface OpenRequest {
  readonly member: MemberId;
  /** The slots of each assignment. */
  readonly groups: readonly (readonly Slot[])[];
  readonly cancelTimer: Cancel;
  isExpected: boolean;
}

/** After this time, a request's partitions are also assigned to other owners. */
const LATE_MS = 500;

export class Gathering<R> {
  readonly #init: GatheringInit<R>;
  readonly #slots: readonly Slot[];
  readonly #slow: Set<MemberId>;
  readonly #open = new Set<OpenRequest>();
  readonly #results: R[] = [];
  readonly #ended = Promise.withResolvers<void>();

  constructor(init: GatheringInit<R>) {
    this.#init = init;
    const { self, mode, layouts, peers } = init;
    const online = new Set(peers.map(({ member }) => member));
    this.#slow = new Set(peers.filter(({ isSlow }) => isSlow).map(({ member }) => member));
    this.#slots = layouts.flatMap((layout) =>
      layout.owners.flatMap((owners, partition) => {
        const isOwn = layout.held.has(partition) && (mode === 'display' || owners.includes(self));
        const lacking = (mode === 'display' ? 1 : layout.overlap) - Number(isOwn);
        if (lacking === 0) return [];
        return { layout, partition, lacking, expected: 0, unasked: owners.filter((one) => online.has(one)) };
      }),
    );
  }

  /** Whether enough owners of every partition are online. Call before `run`. */
  isCoverable(): boolean {
    return this.#slots.every(({ unasked, lacking }) => unasked.length >= lacking);
  }

  /** Resolves when every partition is covered, no owner is left to ask, or the time is up. */
  async run(timeoutMs: number): Promise<readonly R[]> {
    this.#assign();
    try {
      await within(this.#init.clock, timeoutMs, this.#ended.promise);
    } finally {
      for (const { cancelTimer } of this.#open) cancelTimer();
      this.#open.clear();
    }
    return this.#results;
  }

  /** The layout's partitions that have too few answers. */
  uncovered(layout: BucketLayout): readonly number[] {
    return this.#slots.filter((slot) => slot.layout === layout && isLacking(slot)).map(({ partition }) => partition);
  }

  #assign(): void {
    const wanted = this.#slots.filter(needsRequest);
    const isSlow = (member: MemberId): boolean => this.#slow.has(member);
    const members = extendCover(
      wanted.map(({ unasked, lacking, expected }) => ({
        primaries: unasked,
        fallbacks: [],
        lacking: lacking - expected,
      })),
      () => true,
      isSlow,
    );
    for (const member of members.toSorted((a, b) => Number(isSlow(a)) - Number(isSlow(b)))) {
      const slots = wanted.filter((slot) => needsRequest(slot) && slot.unasked.includes(member));
      if (slots.length > 0) this.#send(member, slots);
    }
    if (![...this.#open].some(({ groups }) => groups.some((slots) => slots.some(isLacking)))) this.#ended.resolve();
  }

  #send(member: MemberId, slots: readonly Slot[]): void {
    for (const slot of slots) {
      slot.unasked = slot.unasked.filter((one) => one !== member);
      slot.expected += 1;
    }
    const byLayout = new Map<BucketLayout, Slot[]>();
    for (const slot of slots) append(byLayout, slot.layout, slot);
    const cancelTimer = this.#init.clock.after(LATE_MS, () => {
      this.#slow.add(member);
      stopExpecting(request);
      this.#assign();
    });
    const request: OpenRequest = { member, groups: [...byLayout.values()], cancelTimer, isExpected: true };
    this.#open.add(request);
    const assigned = [...byLayout].map(([{ buckets }, group]) => ({
      buckets,
      partitions: group.map(({ partition }) => partition),
    }));
    this.#init.ask(member, assigned).then((reply) => this.#receive(request, reply), this.#ended.reject);
  }

  #receive(request: OpenRequest, reply: Reply<R> | undefined): void {
    if (!this.#open.delete(request)) return;
    stopExpecting(request);
    if (reply === undefined) this.#slow.add(request.member);
    else this.#accept(request, reply);
    this.#assign();
  }

  #accept({ member, groups }: OpenRequest, reply: Reply<R>): void {
    const covered = groups.flatMap((slots, at) => {
      const partitions = new Set(reply.covered[at]);
      return slots.filter(({ partition }) => partitions.has(partition));
    });
    if (this.#init.mode === 'display' && !covered.every(isLacking)) {
      for (const slot of covered) slot.unasked = [...slot.unasked, member];
      return;
    }
    for (const slot of covered) slot.lacking -= 1;
    this.#results.push(reply.result);
  }
}

function isLacking({ lacking }: Slot): boolean {
  return lacking > 0;
}

function needsRequest({ lacking, expected }: Slot): boolean {
  return lacking > expected;
}

function stopExpecting(request: OpenRequest): void {
  if (request.isExpected) for (const slot of request.groups.flat()) slot.expected -= 1;
  request.isExpected = false;
  request.cancelTimer();
}
