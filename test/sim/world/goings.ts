/** Simulates departures: a member leaves and may rejoin, or is lost and then removed by a remaining member. */
import type { Grants } from '../access/grants.ts';
import type { SimMember } from './member.ts';
import { isHeldElsewhere, saysGone, versionsOnlyOn } from './other-copies.ts';
import type { Simulator } from './simulator.ts';

const LOOK_EVERY_MS = 500;

export class Goings {
  readonly #sim: Simulator;
  readonly #grants: Grants;
  readonly #left = new Set<string>();

  constructor(sim: Simulator, grants: Grants) {
    this.#sim = sim;
    this.#grants = grants;
  }

  /**
   * Makes a member leave. Its device is switched off only once its peers have stored the departure, because a peer with
   * a full disk would forget it on power loss. Does nothing while undetected damage exists, since the member may hold
   * the last good copy.
   */
  leave(name: string): void {
    const member = this.#sim.members.get(name);
    const isDamaged = [...this.#sim.members.values()].some(({ disk }) => disk.damaged.size > 0);
    if (member === undefined || !member.isRunning || member.isFrozen || isDamaged || !this.#grants.mayLeave(member))
      return;
    member.execute({ kind: 'leave', force: false }, (outcome) => {
      if (outcome?.kind === 'departing') this.#seeOff(member);
    });
  }

  /**
   * Rejoins with an empty store and a new invitation. Does nothing unless every peer knows of the departure, because a
   * peer that has just lost its disk would not admit the member.
   */
  comeBack(name: string): void {
    if (!this.#isKnownToAll(name) || !this.#left.delete(name)) return;
    this.#grants.invite(name, 'editor', () => this.#seeIn(name));
  }

  /** Loses a device permanently, unless it holds the only copy of something. */
  lose(name: string): void {
    const member = this.#sim.members.get(name);
    if (member === undefined || this.#sim.members.size < 2 || !isHeldElsewhere(this.#sim, member)) return;
    if (!this.#grants.mayLose(name)) return;
    for (const version of versionsOnlyOn(this.#sim, member)) this.#sim.lostVersions.add(version);
    this.#sim.retire(member);
    this.#takeOut(name);
  }

  /** Waits for the member to be up. If it loses power before storing its return, it needs another invitation. */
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
      // Wait only for the peers, not for the member: one that lost its disk meanwhile cannot rejoin uninvited and is
      // retired too.
      if (!this.#isKnownToAll(member.name)) return this.#seeOff(member);
      this.#sim.retire(member);
      this.#left.add(member.name);
    });
  }

  /** Retries the removal until all members know of it, because the remover may lose its disk before gossiping it. */
  #takeOut(name: string): void {
    const [by] = this.#sim.running().filter(({ isFrozen, access }) => !isFrozen && access === 'admin');
    by?.execute({ kind: 'remove-member', member: name }, () => undefined);
    this.#sim.queue.after(LOOK_EVERY_MS, () => {
      if (!this.#isKnownToAll(name)) this.#takeOut(name);
    });
  }

  #isKnownToAll(name: string): boolean {
    // Members that have left receive no more gossip.
    const others = [...this.#sim.members.values()].filter(
      (other) => other.name !== name && other.node?.core.team.departed === undefined,
    );
    return others.length > 0 && others.every((other) => saysGone(other, name));
  }
}
