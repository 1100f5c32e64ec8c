/**
 * Decides when a get repairs its stale owners. On a busy key, most of them are about to commit the write's own copy
 * (`replica/writes-in-transit.ts`), and a repair would only queue behind it.
 *
 *     stale owner ─┬─ the key is idle here, or a read quorum could miss the write ─► repair
 *                  ├─ this member ─► repair, unless the write is queued here, or was committed during the get
 *                  └─ a peer ─► recheck after the hedge delay ─► repair, if it still lacks that write
 *
 * A recheck is a get of all owners. It looks only for the writes that the earlier get saw, so it also ends on a key that
 * never becomes idle. The gets of a key share one recheck at a time.
 */
import { type CausalContext, covers, EMPTY_CONTEXT, includes, union } from '../causality/causal-context.ts';
import { getPolicy } from '../kernel/get-policies.ts';
import { quorumSize } from '../quorum/quorum-size.ts';
import type { Replica } from '../replica/replica.ts';
import type { Transit } from '../replica/writes-in-transit.ts';
import type { Dot, KeyRef, MemberId } from '../types.ts';
import type { GetRequest } from './get-request.ts';
import type { Get, MemberView } from './get.ts';

/** Further keys are repaired at once. */
const RECHECKS_MAX = 1_024;

export class RepairTiming {
  readonly #view: MemberView;
  readonly #replica: Replica;
  readonly #coordinate: (request: GetRequest) => void;
  /** For each key with a pending recheck, the writes that later gets have left to the next one. */
  readonly #rechecks = new Map<string, CausalContext>();

  constructor(view: MemberView, replica: Replica, coordinate: (request: GetRequest) => void) {
    this.#view = view;
    this.#replica = replica;
    this.#coordinate = coordinate;
  }

  /** Returns the stale owners to repair now, and schedules a recheck for the other peers. */
  selectDue(get: Get, stale: readonly MemberId[]): readonly MemberId[] {
    const { self } = this.#view.team;
    const { replies, request } = get;
    const transit = this.#replica.transits.get(request.ref);
    if (transit === undefined || !this.#isSeenByEveryQuorum(get, transit)) return stale;
    const { context } = replies.merged();
    const mayHaveChanged = this.#replica.isWriting(request.ref) || transit.committedMs >= get.startedMs;
    const due = stale.filter((member) => {
      const stored = replies.contextOf(member);
      // The copy has every write, so none in transit explains its difference.
      if (includes(stored, context)) return true;
      if (member === self) return !mayHaveChanged || !includes(union(stored, transit.arrived), context);
      return !includes(stored, request.rechecks ?? EMPTY_CONTEXT);
    });
    const isDeferred = stale.some((member) => member !== self && !due.includes(member));
    if (!isDeferred || request.rechecks !== undefined) return due;
    return this.#schedule(request.ref, context) ? due : stale;
  }

  /**
   * Whether later gets see every merged write without the deferred repairs. That holds if a write quorum has it, or if
   * this member has sent it to all owners without a failure: a peer that has replied since has received that copy.
   */
  #isSeenByEveryQuorum({ replies, request }: Get, { sent }: Transit): boolean {
    const { team } = this.#view;
    const { primaries } = team.preferenceList(request.ref);
    const { r, w } = team.buckets.settings(request.ref.bucket);
    const writeQuorum = quorumSize(w, primaries.length);
    if (Math.min(replies.needed, quorumSize(r, primaries.length)) + writeQuorum <= primaries.length) return false;
    if (!primaries.includes(team.self) || replies.silentOwners().length > 0) return false;
    if (team.pendingPlacement !== team.placement) return false;
    // This member's own copy is never deferred.
    const holders = (dot: Dot): number =>
      primaries.filter((member) => member === team.self || covers(replies.contextOf(member), dot)).length;
    return replies.merged().siblings.every(({ dot }) => covers(sent, dot) || holders(dot) >= writeQuorum);
  }

  /** Returns false if too many rechecks are pending. */
  #schedule(ref: KeyRef, context: CausalContext): boolean {
    const { kernel } = this.#view;
    const later = this.#rechecks.get(ref.id);
    if (later === undefined && this.#rechecks.size >= RECHECKS_MAX) return false;
    this.#rechecks.set(ref.id, later === undefined ? EMPTY_CONTEXT : union(later, context));
    // Unlike `kernel.after`, this timer does not run under the client's reservation.
    if (later === undefined)
      kernel.timers.set(kernel.now.nowMs + kernel.config.hedgeAfterMs, () => this.#recheck(ref, context));
    return true;
  }

  #recheck(ref: KeyRef, context: CausalContext): void {
    const { kernel, team } = this.#view;
    this.#coordinate({
      ref,
      r: 'all',
      w: team.buckets.settings(ref.bucket).w,
      sloppy: false,
      acceptsStale: false,
      policy: getPolicy(undefined),
      timeoutMs: kernel.config.requestTimeoutMs,
      rechecks: context,
      respond: () => {
        const later = this.#rechecks.get(ref.id) ?? EMPTY_CONTEXT;
        this.#rechecks.delete(ref.id);
        if (later !== EMPTY_CONTEXT) this.#schedule(ref, later);
      },
    });
  }
}
