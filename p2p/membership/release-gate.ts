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
/** 0.11 has stored such a row for each member that it last met with 0.10. That member may have been updated since. */
const OLDER_ROW = 'self/older-release/';

export class ReleaseGate {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #persister: RecordPersister;
  readonly #refused = new Set<MemberId>();
  readonly #older = new Set<MemberId>();

  constructor(kernel: Kernel, team: TeamState) {
    this.#kernel = kernel;
    this.#team = team;
    this.#persister = new RecordPersister(kernel, () => false);
  }

  /** Call once the roster is loaded. */
  start(remembered: readonly { readonly name: string }[]): void {
    for (const { name } of remembered) {
      if (name.startsWith(REFUSED_ROW)) this.#exclude(name.slice(REFUSED_ROW.length));
      if (name.startsWith(OLDER_ROW)) this.#older.add(name.slice(OLDER_ROW.length));
    }
    this.forgetDeparted();
  }

  /** Also true while the member is off. */
  isRefused(member: MemberId): boolean {
    return this.#refused.has(member);
  }

  /** Whether the member is refused, or is offline and was last met with a release that would be refused. */
  needsUpdate(member: MemberId): boolean {
    return this.#refused.has(member) || (this.#older.has(member) && this.#team.liveness(member) !== 'alive');
  }

  /** Call for every refused hello. Only the first has effects. */
  refuse(member: MemberId): void {
    if (this.#refused.has(member) || !this.#team.isPeer(member)) return;
    this.#exclude(member);
    this.#save(REFUSED_ROW + member, Uint8Array.of(1));
  }

  /** Call when the member has connected. */
  forget(member: MemberId): void {
    if (this.#older.delete(member)) this.#save(OLDER_ROW + member, undefined);
    if (!this.#refused.delete(member)) return;
    this.#team.detector.include(member);
    this.#save(REFUSED_ROW + member, undefined);
  }

  /** Call when the roster has changed. */
  forgetDeparted(): void {
    for (const member of this.#refused.union(this.#older)) if (!this.#team.roster.isMember(member)) this.forget(member);
  }

  #exclude(member: MemberId): void {
    this.#refused.add(member);
    this.#team.detector.exclude(member);
  }

  #save(row: string, bytes: Uint8Array | undefined): void {
    this.#persister.keep(row, bytes);
    this.#kernel.notify(() => ({ kind: 'members' }));
  }
}
