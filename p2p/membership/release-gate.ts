/**
 * Remembers the members whose release the transport has refused, until they connect with a later one. To the rest of
 * the engine, such a member is offline, even if other peers relay its heartbeats.
 */
import type { Kernel } from '../kernel/kernel.ts';
import type { MemberId } from '../types.ts';
import { RecordPersister } from './record-persister.ts';
import type { TeamState } from './team-state.ts';

/** Prefix of one meta row per refused member. Only a row's name matters; 0.11 stored the member's release in it. */
const REFUSED_ROW = 'self/refused-release/';

export class ReleaseGate {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #persister: RecordPersister;
  readonly #refused = new Set<MemberId>();

  constructor(kernel: Kernel, team: TeamState) {
    this.#kernel = kernel;
    this.#team = team;
    this.#persister = new RecordPersister(kernel, () => false);
  }

  /** Call once the roster is loaded. */
  start(remembered: readonly { readonly name: string }[]): void {
    for (const { name } of remembered) if (name.startsWith(REFUSED_ROW)) this.#exclude(name.slice(REFUSED_ROW.length));
    this.forgetDeparted();
  }

  /** Also true while the member is off. */
  isRefused(member: MemberId): boolean {
    return this.#refused.has(member);
  }

  /** Call for every refused hello. Only the first has effects. */
  refuse(member: MemberId): void {
    if (this.#refused.has(member) || !this.#team.isPeer(member)) return;
    this.#exclude(member);
    this.#save(member, Uint8Array.of(1));
  }

  /** Call when the member has connected. */
  forget(member: MemberId): void {
    if (!this.#refused.delete(member)) return;
    this.#team.detector.include(member);
    this.#save(member, undefined);
  }

  /** Call when the roster has changed. */
  forgetDeparted(): void {
    for (const member of this.#refused) if (!this.#team.roster.isMember(member)) this.forget(member);
  }

  #exclude(member: MemberId): void {
    this.#refused.add(member);
    this.#team.detector.exclude(member);
  }

  #save(member: MemberId, bytes: Uint8Array | undefined): void {
    this.#persister.keep(REFUSED_ROW + member, bytes);
    this.#kernel.notify(() => ({ kind: 'members' }));
  }
}
