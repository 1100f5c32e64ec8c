/**
 * I5 for "safe to close?": when a member reports no pending writes, each write that it has stored since startup must
 * also be on another machine. The check requires only one other copy, because the number needed is unknown if a disk
 * was rejecting writes.
 */
import { covers } from '../../../p2p/causality/causal-context.ts';
import type { KeyRef } from '../../../p2p/types.ts';
import type { History } from './history.ts';
import type { SimMember } from '../world/member.ts';
import type { Simulator } from '../world/simulator.ts';
import { demand } from './violation.ts';
import { isRingMoving } from './copies.ts';

const LOOK_EVERY_MS = 1_000;

export class Closing {
  readonly #sim: Simulator;
  readonly #history: History;
  /**
   * Records that a disk has already lost, by process and key. The check skips them, because closing cannot lose them
   * again.
   */
  readonly #lost = new Set<string>();

  constructor(sim: Simulator, history: History) {
    this.#sim = sim;
    this.#history = history;
  }

  start(): void {
    this.#sim.queue.after(LOOK_EVERY_MS, () => {
      // Skip the check while owners or settings change, because the required number of copies changes with them.
      if (!this.#sim.hadClones && !isRingMoving(this.#sim))
        for (const member of this.#sim.running()) this.#look(member);
      this.start();
    });
  }

  /** @param keyId `undefined` if the whole disk was lost. */
  lost(process: string, keyId: string | undefined): void {
    if (keyId !== undefined) this.#lost.add(`${process} ${keyId}`);
  }

  #look(member: SimMember): void {
    const { node } = member;
    if (node === undefined || member.isFrozen) return;
    const { underWay, unconfirmed, isWhole } = node.handoff.confirmations.snapshot();
    if (underWay > 0 || unconfirmed > 0 || !isWhole) return;
    const { actor } = node.core.kernel.identity;
    for (const { id, ref, dots } of this.#history.writes.values()) {
      if (this.#history.settings.get(ref.bucket)?.length !== 1 || this.#lost.has(`${member.name} ${ref.id}`)) continue;
      for (const { dot } of dots.values()) {
        if (
          dot.actor !== actor ||
          !covers(this.#history.seenBy(member.name, ref), dot) ||
          this.#sim.isForgotten(ref.id, dot)
        )
          continue;
        // A write that was retried on another member may be stored under that attempt's dot.
        const others = [...this.#sim.members.keys()].filter((name) =>
          [...dots.values()].some((one) => covers(this.#history.seenBy(name, ref), one.dot)),
        );
        const machines = this.#machinesBeside(member, others);
        demand(
          machines > 0 || !this.#hasOthers(member, ref),
          'I5',
          () => `${member.name} reports "Safe to close", but no other machine ever had ${id} of ${ref.key}`,
        );
      }
    }
  }

  #hasOthers({ name, node }: SimMember, ref: KeyRef): boolean {
    return this.#machinesBeside({ name }, node?.core.team.preferenceList(ref).primaries ?? []) > 0;
  }

  #machinesBeside({ name }: Pick<SimMember, 'name'>, members: readonly string[]): number {
    const { machines } = this.#sim;
    return new Set(members.map((member) => machines.get(member)).filter((machine) => machine !== machines.get(name)))
      .size;
  }
}
