/** Members that go: by their own will, until they come back, or lost, and then taken out of the team by somebody who stays. */
import type { SimMember } from './member.ts';
import { isHeldElsewhere, saysGone, versionsOnlyOn } from './other-copies.ts';
import type { Simulator } from './simulator.ts';

const LOOK_EVERY_MS = 500;

export class Goings {
  readonly #sim: Simulator;
  readonly #left = new Set<string>();

  constructor(sim: Simulator) {
    this.#sim = sim;
  }

  /**
   * Its device is switched off once the disks of the others know that it has left: a full one would forget it with the
   * power. It does not go while a record is damaged that nobody has looked at yet: it may take the last good copy with it.
   */
  leave(name: string): void {
    const member = this.#sim.members.get(name);
    const isDamaged = [...this.#sim.members.values()].some(({ disk }) => disk.damaged.size > 0);
    if (member === undefined || !member.isRunning || member.isFrozen || isDamaged) return;
    member.execute({ kind: 'leave', force: false }, (outcome) => {
      if (outcome?.kind === 'departing') this.#seeOff(member);
    });
  }

  /** With an empty store, by another invite. Whoever has just lost its disk does not know that it had left, and lets nobody in. */
  comeBack(name: string): void {
    if (!this.#isKnownToAll(name) || !this.#left.delete(name)) return;
    this.#sim.join(name);
    this.#seeIn(name);
  }

  /** It never comes back. What only it has would be lost with it. */
  lose(name: string): void {
    const member = this.#sim.members.get(name);
    if (member === undefined || this.#sim.members.size < 2 || !isHeldElsewhere(this.#sim, member)) return;
    for (const version of versionsOnlyOn(this.#sim, member)) this.#sim.lostVersions.add(version);
    this.#sim.retire(member);
    this.#takeOut(name);
  }

  /** One that loses its power before its disk knows of the return is out of the team, and needs another invite. */
  #seeIn(name: string): void {
    this.#sim.queue.after(LOOK_EVERY_MS, () => {
      const member = this.#sim.members.get(name);
      const team = member?.node?.core.team;
      if (member === undefined || team?.roster.get(name)?.status === 'up') return undefined;
      if (team?.departed !== 'left') return this.#seeIn(name);
      this.#sim.retire(member);
      this.#left.add(name);
    });
  }

  #seeOff(member: SimMember): void {
    this.#sim.queue.after(LOOK_EVERY_MS, () => {
      if (this.#sim.gone.has(member.name)) return undefined;
      // Also where its disk was lost meanwhile: it would need another invitation.
      if (!this.#isKnownToAll(member.name)) return this.#seeOff(member);
      this.#sim.retire(member);
      this.#left.add(member.name);
    });
  }

  /** Whoever removed it may lose its disk before it has told anybody. */
  #takeOut(name: string): void {
    const [by] = this.#sim.running().filter(({ isFrozen }) => !isFrozen);
    by?.execute({ kind: 'remove-member', member: name }, () => undefined);
    this.#sim.queue.after(LOOK_EVERY_MS, () => {
      if (!this.#isKnownToAll(name)) this.#takeOut(name);
    });
  }

  #isKnownToAll(name: string): boolean {
    // Who has left as well hears no more news.
    const others = [...this.#sim.members.values()].filter(
      (other) => other.name !== name && other.node?.core.team.departed === undefined,
    );
    return others.length > 0 && others.every((other) => saysGone(other, name));
  }
}
