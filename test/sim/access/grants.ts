/**
 * Performs access steps as an administrator would. Grants are concurrent with each other, but not with admissions and
 * removals: a void admission removes a device with all that was handed to it, and a concurrent demotion may leave a
 * lost device as the only administrator. The engine recovers from neither, so such steps wait.
 */
import type { Command, Outcome } from '../../../p2p/kernel/commands.ts';
import type { Access } from '../../../p2p/types.ts';
import type { SimMember } from '../world/member.ts';
import type { Simulator } from '../world/simulator.ts';
import type { AccessStep } from '../plans/step.ts';
import { demand } from '../checkers/violation.ts';

const AGAIN_MS = 500;

export class Grants {
  /** When set, steps that are still waiting are dropped. */
  isStopped = false;
  /** Members whose handover an administrator has skipped or ended. */
  readonly forced = new Set<string>();
  /** Members that forge. They are never promoted, because a promoted member may write anything. */
  readonly forgers = new Set<string>();
  readonly #sim: Simulator;
  readonly #changed: () => void;
  #underWay = 0;
  #admitting = 0;

  /** @param changed Called whenever a command may change somebody's access. */
  constructor(sim: Simulator, changed: () => void) {
    this.#sim = sim;
    this.#changed = changed;
  }

  perform(step: AccessStep): void {
    const { kind, member, by, access = 'editor', force } = step;
    this.#sim.trace.add(member, kind);
    if (kind === 'enable') this.#enable(member);
    else if (kind === 'invite') this.invite(member, access);
    else if (kind === 'forge') this.forgers.add(member);
    else this.#grant(by ?? member, member, access, force);
  }

  /** Lets a device join: through an administrator once access is on anywhere, and as usual before that. */
  invite(name: string, access: Access, joined: () => void = () => undefined): void {
    const sim = this.#sim;
    const again = (): void => this.#later(() => this.invite(name, access, joined));
    const join = (inviter?: SimMember): void => {
      sim.hasRingChanged = true;
      this.#changed();
      sim.join(name, inviter);
      joined();
    };
    if (sim.members.has(name)) return;
    if (!sim.hasAccess && this.#underWay === 0) return join();
    const inviter = this.#available().find((member) => isAdmin(member) && this.#knowsTeam(member));
    if (inviter === undefined || !this.#isAgreed()) return again();
    const granted = this.forgers.has(name) ? 'reader' : access;
    if (granted === 'reader') sim.readers.add(name);
    this.#execute(inviter, { kind: 'admit', member: name, access: granted }, (outcome) =>
      outcome?.kind === 'granted' ? join(inviter) : again(),
    );
  }

  /** True if an administrator would remain to remove this device. */
  mayLose(name: string): boolean {
    const others = [...this.#sim.members.values()].filter((member) => member.name !== name);
    const stays = (member: SimMember): boolean =>
      isAdmin(member) && member.team?.roster.get(member.name)?.status === 'up';
    return this.#isAgreed() && (!this.#sim.hasAccess || others.some(stays));
  }

  /** False while the member may count on a lost device as the remaining administrator. */
  mayLeave(member: SimMember): boolean {
    return !this.#sim.hasAccess || this.#knowsTeam(member);
  }

  #enable(name: string): void {
    const available = this.#available();
    const member = available.find((one) => one.name === name) ?? available[0];
    const again = (): void => this.#later(() => this.#enable(name));
    if (member === undefined || !this.#knowsTeam(member)) return again();
    this.#execute(member, { kind: 'enable-access' }, (outcome) => {
      if (outcome?.kind !== 'granted' && outcome?.kind !== 'forbidden') again();
    });
  }

  #grant(by: string, member: string, access: Access, force: boolean): void {
    if (access !== 'reader' && this.forgers.has(member)) return;
    const available = this.#available().filter((one) => one.team?.access.isOn === true && this.#knowsTeam(one));
    const asked = available.find(({ name }) => name === by);
    const admin = asked !== undefined && isAdmin(asked) ? asked : available.find(isAdmin);
    if (admin === undefined || this.#admitting > 0) return this.#later(() => this.#grant(by, member, access, force));
    if (access === 'reader') this.#sim.readers.add(member);
    if (force) this.forced.add(member);
    this.#sim.hasRingChanged ||= this.#sim.readers.has(member);
    for (const one of new Set([asked ?? admin, admin]))
      this.#execute(one, { kind: 'grant', member, access, ...(force && { force }) }, () => undefined);
  }

  #execute(member: SimMember, command: Command, done: (outcome: Outcome | undefined) => void): void {
    const wasAdmin = isAdmin(member);
    const isAdmission = Number(command.kind === 'admit');
    this.#underWay += 1;
    this.#admitting += isAdmission;
    this.#changed();
    member.execute(command, (outcome) => {
      this.#underWay -= 1;
      this.#admitting -= isAdmission;
      this.#changed();
      const isWrong = wasAdmin === isAdmin(member) && outcome?.kind === (wasAdmin ? 'forbidden' : 'granted');
      demand(
        !isWrong,
        'A3',
        () => `${member.name} has ${member.access} access, but answers ${command.kind} with ${outcome?.kind}`,
      );
      done(outcome);
    });
  }

  #available(): readonly SimMember[] {
    return this.#sim.running().filter(({ isFrozen, team }) => !isFrozen && team?.departed === undefined);
  }

  /** True if the member has heard of every admission, departure and removal. */
  #knowsTeam({ team }: SimMember): boolean {
    const { members, gone } = this.#sim;
    const isKnown = (name: string): boolean =>
      team?.roster.isMember(name) === true || team?.roster.get(name)?.status === 'left';
    return [...members.keys()].every(isKnown) && ![...gone].some((name) => team?.roster.isMember(name));
  }

  /** True if no statement is being made, and every device has the same log. */
  #isAgreed(): boolean {
    const [first, ...others] = [...this.#sim.members.values()].map(({ team }) => String(team?.access.digest?.hash));
    return this.#underWay === 0 && others.every((digest) => digest === first);
  }

  #later(run: () => void): void {
    this.#sim.queue.after(AGAIN_MS, () => {
      if (!this.isStopped) run();
    });
  }
}

function isAdmin(member: SimMember): boolean {
  return member.access === 'admin';
}
