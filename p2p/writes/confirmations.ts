/**
 * Which writes made here are on enough other machines: what "safe to close this device?" needs.
 *
 * Enough is what the bucket's w asks for, or all others where there are fewer. Only writes that are
 * not there yet are remembered; a write that reaches its quorum at once costs a few counters.
 *
 *     begin ─► acks ─► enough ──────────────► forgotten
 *                └──► settled, not enough ──► remembered by key ─► others have it ─► enough ─► forgotten
 *
 * That others have it shows by an ack, by a hint that was delivered, also while the write is open,
 * and by asking them: copies get there in ways that this member does not see (`copy-check.ts`).
 *
 * Invariant: an ack is for the whole object as it was here, so one entry a key is enough, that of the latest
 * write. But others may have seen that write replaced elsewhere, and nothing of one that stood beside it here: so
 * the entry names those as well. In memory only: what waited before a restart shows as hints, and
 * nothing more is claimed.
 */
import type { CausalContext } from '../causality/causal-context.ts';
import { covers, EMPTY_CONTEXT } from '../causality/causal-context.ts';
import type { TeamState } from '../membership/team-state.ts';
import { PARTS_BUCKET } from '../ports.ts';
import { quorumSize } from '../quorum/quorum-size.ts';
import type { Placement } from '../ring/placement.ts';
import type { Dot, KeyRef, MachineId, MemberId } from '../types.ts';

/** One write, and the other machines that are known to have it on disk. */
export interface Confirmation {
  readonly ref: KeyRef;
  readonly dot: Dot;
  /** What its writer had seen, and itself. */
  readonly known: CausalContext;
  /** Earlier writes of the key that wait with it, and that it did not replace. */
  beside: readonly Dot[];
  readonly machines: Set<MachineId>;
  /** Rises from write to write. */
  readonly order: number;
  /** How many are enough. */
  wanted: number;
  isOpen: boolean;
}

export interface WritesSnapshot {
  /** Writes that are being copied, and are not on enough other machines yet. */
  readonly underWay: number;
  /** Keys whose latest write made here waits to be on enough other machines. */
  readonly unconfirmed: number;
  /** The part of them that is on no other machine at all. */
  readonly hereOnly: number;
  /** False: there were more of them than are remembered. */
  readonly isWhole: boolean;
}

/** Keys remembered: about 10 MB. */
export const UNCONFIRMED_MAX = 10_000;

export class Confirmations {
  readonly #team: TeamState;
  /** By key: the latest write that is settled and not on enough machines. Those looked at longest ago come first. */
  readonly #byKey = new Map<string, Confirmation>();
  /** By key: writes of which acks are awaited. */
  readonly #open = new Map<string, Set<Confirmation>>();
  /** The ring by which it was last decided how many are enough: one that comes back is another change. */
  #ringChangedMs: number;
  #revision: number;
  #order = 0;
  #underWay = 0;
  #isWhole = true;

  constructor(team: TeamState) {
    this.#team = team;
    this.#ringChangedMs = team.ringChangedMs;
    this.#revision = team.buckets.revision;
  }

  begin(ref: KeyRef, dot: Dot, known: CausalContext = EMPTY_CONTEXT): Confirmation {
    this.#order += 1;
    const begun = {
      ref,
      dot,
      known,
      beside: [],
      machines: new Set<MachineId>(),
      order: this.#order,
      wanted: this.#wanted(ref),
      isOpen: true,
    };
    this.#underWay += 1;
    const others = this.#open.get(ref.id);
    if (others === undefined) this.#open.set(ref.id, new Set([begun]));
    else others.add(begun);
    this.#closeIfEnough(begun);
    return begun;
  }

  confirm(confirmation: Confirmation, member: MemberId): void {
    const machine = this.#team.machineOf(member);
    if (machine === this.#team.machineOf(this.#team.self)) return;
    confirmation.machines.add(machine);
    this.#closeIfEnough(confirmation);
  }

  /** No more acks are awaited. @param isKeptHere False: this disk refused it, so nothing waits here. */
  settle(confirmation: Confirmation, isKeptHere: boolean): void {
    if (!confirmation.isOpen) return;
    this.#close(confirmation);
    if (isKeptHere) this.#remember(confirmation);
  }

  /** Is it of interest who has this key? */
  isWaiting({ id }: KeyRef): boolean {
    return this.#open.has(id) || this.#byKey.has(id);
  }

  /** Whether a write of this key, made since the start, has reached no other machine. */
  isHereOnly({ id }: KeyRef): boolean {
    return [this.#byKey.get(id), ...(this.#open.get(id) ?? [])].some((write) => write?.machines.size === 0);
  }

  /** A member has on its disk all that the context covers. */
  held({ id }: KeyRef, member: MemberId, context: CausalContext): void {
    const waiting = this.#byKey.get(id);
    if (waiting !== undefined && ![waiting.dot, ...waiting.beside].every((dot) => covers(context, dot))) return;
    for (const one of [...(this.#open.get(id) ?? []), ...(waiting === undefined ? [] : [waiting])]) {
      if (covers(context, one.dot)) this.confirm(one, member);
    }
  }

  /** Some that are settled and not on enough machines, in turn. */
  unconfirmed(limit: number): readonly Confirmation[] {
    const next: Confirmation[] = [];
    for (const waiting of this.#byKey.values()) {
      if (next.length === limit) break;
      next.push(waiting);
    }
    for (const waiting of next) {
      this.#byKey.delete(waiting.ref.id);
      this.#byKey.set(waiting.ref.id, waiting);
    }
    return next;
  }

  /**
   * What this disk has of the key covers this much. Writes that it does not cover are not waited for: the owners
   * took the key over, or all agreed to forget it, and what is there now was written since.
   */
  kept(waiting: Confirmation, context = EMPTY_CONTEXT): void {
    const { id } = waiting.ref;
    if (this.#byKey.get(id) !== waiting) return;
    const [dot, ...beside] = [waiting.dot, ...waiting.beside].filter((one) => covers(context, one));
    if (dot === undefined) this.#byKey.delete(id);
    else if (dot !== waiting.dot || beside.length < waiting.beside.length)
      this.#byKey.set(id, { ...waiting, dot, beside });
  }

  /** There were more than are remembered, and now there are none: what is left shows as hints. */
  get isToRecount(): boolean {
    return !this.#isWhole && this.#byKey.size === 0 && this.#underWay === 0;
  }

  /** No hints are left here either. */
  recounted(): void {
    if (this.isToRecount) this.#isWhole = true;
  }

  snapshot(): WritesSnapshot {
    this.#reconsider();
    const waiting = new Set<string>();
    const hereOnly = new Set<string>();
    for (const { ref, machines } of this.#byKey.values()) {
      const thing = thingOf(ref);
      waiting.add(thing);
      if (machines.size === 0) hereOnly.add(thing);
    }
    return { underWay: this.#underWay, unconfirmed: waiting.size, hereOnly: hereOnly.size, isWhole: this.#isWhole };
  }

  /** With other owners or settings, other numbers are enough: looked at once for each change. */
  #reconsider(): void {
    const {
      ringChangedMs,
      buckets: { revision },
    } = this.#team;
    if (this.#ringChangedMs === ringChangedMs && this.#revision === revision) return;
    this.#ringChangedMs = ringChangedMs;
    this.#revision = revision;
    for (const waiting of [...this.#byKey.values(), ...[...this.#open.values()].flatMap((open) => [...open])]) {
      waiting.wanted = this.#wanted(waiting.ref);
      this.#closeIfEnough(waiting);
    }
  }

  #closeIfEnough(confirmation: Confirmation): void {
    if (confirmation.machines.size < confirmation.wanted) return;
    this.#close(confirmation);
    // Whoever has this write has what it replaced, and nothing of a later one.
    const known = this.#byKey.get(confirmation.ref.id);
    if (known !== undefined && known.order <= confirmation.order) this.#byKey.delete(confirmation.ref.id);
  }

  #close(confirmation: Confirmation): void {
    if (!confirmation.isOpen) return;
    confirmation.isOpen = false;
    this.#underWay -= 1;
    const { id } = confirmation.ref;
    const open = this.#open.get(id);
    open?.delete(confirmation);
    if (open?.size === 0) this.#open.delete(id);
  }

  /** By those who keep the key now and by those who are to: a device that is about to be one may be off for long. */
  #wanted(ref: KeyRef): number {
    const { placement, pendingPlacement } = this.#team;
    const wanted = this.#wantedBy(placement, ref);
    return pendingPlacement === placement ? wanted : Math.max(wanted, this.#wantedBy(pendingPlacement, ref));
  }

  #wantedBy(placement: Placement, ref: KeyRef): number {
    const { n, w } = this.#team.buckets.settings(ref.bucket);
    const { primaries } = placement.preferenceList(ref.partition, n);
    const own = this.#team.machineOf(this.#team.self);
    const others = primaries.filter((member) => this.#team.machineOf(member) !== own).length;
    return Math.min(quorumSize(w, primaries.length), others);
  }

  #remember(confirmation: Confirmation): void {
    const known = this.#byKey.get(confirmation.ref.id);
    if (known !== undefined && known.order > confirmation.order) {
      putBeside(known, confirmation);
      return;
    }
    if (known !== undefined) putBeside(confirmation, known);
    if (known === undefined && this.#byKey.size >= UNCONFIRMED_MAX) {
      this.#isWhole = false;
      return;
    }
    this.#byKey.set(confirmation.ref.id, confirmation);
  }
}

function putBeside(later: Confirmation, earlier: Confirmation): void {
  later.beside = [...later.beside, ...earlier.beside, earlier.dot].filter((dot) => !covers(later.known, dot));
}

/** All parts of a file are one thing to people. */
function thingOf({ bucket, key, id }: KeyRef): string {
  return bucket === PARTS_BUCKET ? key.slice(0, key.lastIndexOf('/')) : id;
}
