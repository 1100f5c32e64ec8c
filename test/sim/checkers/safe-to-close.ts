/**
 * I5 for the window's "Safe to close", across restarts, ring changes and shared machine ids. While a member says so,
 * another machine has had every write that the member ever coordinated and still holds, and every hint that it held at
 * its start. Its acknowledged writes since the start have also met their bucket's `w`.
 */
import { covers } from '../../../p2p/causality/causal-context.ts';
import { dotName } from '../../../p2p/causality/dot.ts';
import type { Node } from '../../../p2p/node/node.ts';
import { quorumSize } from '../../../p2p/quorum/quorum-size.ts';
import { decodeStored } from '../../../p2p/replica/object-summary.ts';
import type { Dot, KeyRef } from '../../../p2p/types.ts';
import type { SimMember } from '../world/member.ts';
import type { Simulator } from '../world/simulator.ts';
import { isRingMoving } from './copies.ts';
import type { History } from './history.ts';
import { demand } from './violation.ts';

const LOOK_EVERY_MS = 250;

interface Boot {
  readonly startedMs: number;
  /** The stored bytes of the hints at the start. */
  readonly hints: ReadonlySet<Uint8Array>;
}

export class SafeToClose {
  readonly #sim: Simulator;
  readonly #history: History;
  readonly #boots = new Map<string, Boot>();
  /** The member that writes under each actor. */
  readonly #actors = new Map<string, string>();
  /** The copies that have passed. No check can fail later, because the history forgets no copy. */
  readonly #passed = new WeakMap<Node, WeakSet<Uint8Array>>();

  constructor(sim: Simulator, history: History) {
    this.#sim = sim;
    this.#history = history;
  }

  start(): void {
    this.#sim.queue.after(LOOK_EVERY_MS, () => {
      // A cloned data folder answers for its original from another machine.
      if (!this.#sim.hadClones) for (const member of this.#sim.running()) this.#look(member);
      this.start();
    });
  }

  started(process: string): void {
    const member = this.#sim.members.get(process);
    if (member?.node === undefined) return;
    this.#actors.set(member.node.core.kernel.identity.actor, process);
    const hints = new Set(hintsOf(member).map(({ object }) => object));
    this.#boots.set(process, { startedMs: this.#sim.queue.nowMs, hints });
  }

  #look(member: SimMember): void {
    const { name, node, disk } = member;
    const boot = this.#boots.get(name);
    if (node === undefined || boot === undefined || member.isFrozen) return;
    this.#actors.set(node.core.kernel.identity.actor, name);
    const { underWay, unconfirmed, isChecked, hasOnlyCopy } = node.handoff.safety.snapshot();
    if (underWay > 0 || unconfirmed > 0 || !isChecked || hasOnlyCopy) return;
    const passed = this.#passed.get(node) ?? new WeakSet();
    this.#passed.set(node, passed);
    for (const { ref, object } of hintsOf(member))
      if (boot.hints.has(object)) for (const dot of dotsOf(object)) this.#demandCopies(name, ref, dot, 1);
    for (const { ref, bytes } of disk.objects.values()) {
      if (passed.has(bytes)) continue;
      passed.add(bytes);
      for (const dot of dotsOf(bytes))
        if (this.#actors.get(dot.actor) === name)
          this.#demandCopies(name, ref, dot, this.#needed(node, boot, ref, dot));
    }
  }

  /** The other machines that must have had the write. */
  #needed({ core: { team } }: Node, { startedMs }: Boot, ref: KeyRef, dot: Dot): number {
    const [settings, later] = this.#history.settings.get(ref.bucket) ?? [];
    if (settings === undefined || later !== undefined || isRingMoving(this.#sim)) return 1;
    // A retried write may have met its `w` under another dot.
    const isNew = this.#history
      .writesOf(ref)
      .some(
        ({ isAcknowledged, dots }) =>
          isAcknowledged && dots.size === 1 && (dots.get(dotName(dot))?.madeMs ?? 0) > startedMs,
      );
    return isNew ? Math.max(1, quorumSize(settings.w, team.preferenceList(ref).primaries.length) - 1) : 1;
  }

  #demandCopies(name: string, ref: KeyRef, dot: Dot, needed: number): void {
    const { machines } = this.#sim;
    const others = new Set<string>();
    for (const [other, machine] of machines)
      if (machine !== machines.get(name) && covers(this.#history.everSeenBy(other, ref.id), dot)) others.add(machine);
    demand(
      others.size >= needed,
      'I5',
      () =>
        `${name} reports "Safe to close", but only ${others.size} of ${needed} other machines have had ${dotName(dot)} of ${ref.key}`,
    );
  }
}

/** A reader's hints for itself are the writes that it keeps from the team. */
function hintsOf({ name, disk }: SimMember): readonly { readonly ref: KeyRef; readonly object: Uint8Array }[] {
  return [...disk.hints].flatMap(([target, hints]) => (target === name ? [] : [...hints.values()]));
}

function dotsOf(bytes: Uint8Array): readonly Dot[] {
  return decodeStored(bytes)?.siblings.map(({ dot }) => dot) ?? [];
}
