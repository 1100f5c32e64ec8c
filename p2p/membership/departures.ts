/**
 * How members depart: by leaving after a handoff, or by being removed by another member.
 *
 *     up ──leave──► leaving ──handoff complete──► left      voluntary; undone by joining again
 *                      └──all are leaving──► up            for one of them
 *     any ──a member's signature──► removed                 permanent for this member id
 *
 * A member that is still joining takes the same steps outside the ring, and resumes its join if it has to stay.
 *
 * Before its final handoff check, a leaving member closes: it stops coordinating and accepting writes, so it never
 * acknowledges data that only it has. The `left` status is durable before it is announced. Otherwise a member that
 * crashed in between would consider itself an owner while peers ignored it.
 */
import { badRequest, type MemberRefusal, type Outcome } from '../kernel/commands.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { MemberId, MemberRecord, OwnStatus } from '../types.ts';
import type { DurableChanges, DurableChange } from './durable-changes.ts';
import type { Grants } from './grants.ts';
import { LAST_ADMIN } from './grants.ts';
import { sendRecords } from './record-delta.ts';
import type { TeamState } from './team-state.ts';

export interface DepartureEvents {
  readonly grants: Grants;
  /** The status that this member declares for itself. */
  readonly status: () => OwnStatus;
  /** False for a reader, and for a member that began to leave before its join had ended. */
  readonly hasJoined: () => boolean;
  /** Signs and publishes a new status for this member. */
  readonly declare: (status: OwnStatus) => void;
  /** Declares `left` once it is durable. If the commit fails, reports false and publishes nothing. */
  readonly declareLeft: (hasHandedOver: boolean, done: (isDurable: boolean) => void) => void;
  /** Called when records changed, to update the ring. */
  readonly changed: (records: readonly MemberRecord[]) => void;
  /** See `durable-changes.ts`. */
  readonly change: DurableChanges['change'];
  /** The meta row that stores a record. */
  readonly rowOf: (record: MemberRecord) => Pick<DurableChange, 'row' | 'bytes'>;
}

const ANNOUNCE_LEFT_EVERY_MS = 500;
const LEFT_ANNOUNCEMENTS = 8;
const DISK_RETRY_MS = 1_000;

export class Departures {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #on: DepartureEvents;
  #isClosed = false;
  #isDeparting = false;
  #awaited: readonly MemberId[] | undefined;
  /** Called when this member starts to leave. */
  onLeaving: () => void = () => undefined;
  /** Whether this member has yet to fetch a lost owner's writes. Its handoff then replaces no other source. */
  lacksLostWrites: () => boolean = () => false;

  constructor(kernel: Kernel, team: TeamState, on: DepartureEvents) {
    this.#kernel = kernel;
    this.#team = team;
    this.#on = on;
  }

  /**
   * Starts leaving. `handoff/partition-handoff.ts` moves the data and calls `handedOver`.
   * @param force Leave without waiting for the handoff.
   */
  leave(force: boolean): Outcome {
    if (this.#team.departed !== undefined) return departedRefusal(this.#team.departed);
    if (this.#on.grants.isLastAdmin) return LAST_ADMIN;
    if (!force && !this.hasSuccessors) {
      const message =
        'No remaining device can take over this device’s data. If you leave anyway, the data stays only in this device’s data folder.';
      return badRequest(message);
    }
    if (force) this.#depart(false);
    else if (this.#on.status() !== 'leaving') {
      this.#awaited = undefined;
      this.#on.declare('leaving');
      this.onLeaving();
    }
    return { kind: 'departing' };
  }

  /** @param respond Called once the removal is durable and in effect. */
  remove(member: MemberId, respond: (outcome: Outcome) => void): void {
    const refusal = this.#refusal(member);
    if (refusal !== undefined) {
      respond(refusal);
      return;
    }
    const { access, lostStores } = this.#team;
    lostStores.expectRemoval();
    if (!access.isOn) return this.#signRemoval(member, respond);
    // The statement removes the member. The removal in its record then says by whom and when.
    this.#on.grants.change(
      () => (access.standing(member)?.isRemoved === true ? undefined : { kind: 'remove', member }),
      (failure) => (failure === undefined ? this.#signRemoval(member, respond) : respond(failure)),
    );
  }

  #signRemoval(member: MemberId, respond: (outcome: Outcome) => void): void {
    const { now } = this.#kernel;
    const { roster } = this.#team;
    const make = (): DurableChange | undefined => {
      const [known, record] = [roster.get(member), roster.removal(member, now.wallMs)];
      return (
        record && {
          ...this.#on.rowOf(record),
          isCurrent: () => roster.get(member) === known,
          apply: () => this.#on.changed(roster.offer([record])),
        }
      );
    };
    this.#on.change(make, (failure) => respond(failure ?? { kind: 'removed', member }));
  }

  #refusal(member: MemberId): Outcome | undefined {
    if (this.#team.departed !== undefined) return departedRefusal(this.#team.departed);
    const record = this.#team.roster.get(member);
    if (record === undefined) return { kind: 'not-found', message: 'No team member has this ID.' };
    if (member === this.#team.self) {
      return {
        kind: 'bad-request',
        code: 'BAD_REQUEST',
        message: 'A device can’t remove itself. Leave the team instead.',
      };
    }
    return undefined;
  }

  get isLeaving(): boolean {
    return this.#on.status() === 'leaving' && this.#team.departed === undefined;
  }

  /** Whether this member has stopped accepting writes, as coordinator and as replica. */
  get isClosed(): boolean {
    return this.#isClosed || this.#team.isCopyOnly;
  }

  /** Stops accepting writes, before the final handoff check. */
  close(): void {
    this.#isClosed = true;
  }

  /** Resumes accepting writes while the handoff is incomplete. */
  open(): void {
    this.#isClosed = this.#isDeparting;
  }

  /** Completes the departure once enough successors have all of this member's data. */
  handedOver(): void {
    if (!this.isLeaving) return;
    // The other administrators have gone since this member began to leave.
    if (this.#on.grants.isLastAdmin) this.#stay();
    else if (this.hasSuccessors) this.#depart(this.#on.hasJoined() && !this.lacksLostWrites());
    else this.#stayIfFirst();
  }

  /** False if all members are leaving at once. The one with the lowest id then stays and takes over. */
  get hasSuccessors(): boolean {
    return this.#successors().length > 0;
  }

  #stayIfFirst(): void {
    if (this.#first() === this.#team.self) this.#stay();
    else this.open();
  }

  #stay(): void {
    this.open();
    this.#on.declare(this.#on.hasJoined() ? 'up' : 'joining');
  }

  #first(): MemberId {
    return this.#team.peers().reduce((first, other) => (other < first ? other : first), this.#team.self);
  }

  /** Records the members that the handoff waits for, or `undefined` if it cannot run. */
  setAwaited(members: readonly MemberId[] | undefined): void {
    this.#awaited = members;
  }

  /** The members that delay the leave. Until the handoff has named them, these are the offline successors. */
  waitingFor(): readonly MemberId[] {
    if (!this.isLeaving) return [];
    const isOffline = (member: MemberId): boolean => this.#team.liveness(member) !== 'alive';
    if (!this.hasSuccessors) return [this.#first()].filter(isOffline);
    const awaited = new Set(this.#awaited ?? this.#successors().filter(isOffline));
    return this.#team.peers().filter((member) => awaited.has(member));
  }

  /**
   * Sends a removed member the proof of its removal, since it gets no other gossip. After leaving, sends this member's
   * final record instead.
   */
  notify(member: MemberId): void {
    const own = this.#team.departed === 'left' ? this.#team.roster.get(this.#team.self) : undefined;
    const records = own === undefined ? this.#team.roster.verdict(member) : [own];
    if (records.length > 0) sendRecords(this.#kernel, this.#team, member, records);
  }

  #depart(hasHandedOver: boolean): void {
    if (this.#isDeparting) return;
    this.#isDeparting = true;
    this.close();
    this.#on.grants.resign();
    this.#go(hasHandedOver);
  }

  #go(hasHandedOver: boolean): void {
    this.#on.declareLeft(hasHandedOver, (isDurable) => {
      if (isDurable) this.#announceLeft(LEFT_ANNOUNCEMENTS);
      else if (this.#team.departed === undefined) this.#kernel.after(DISK_RETRY_MS, () => this.#go(hasHandedOver));
    });
  }

  /** Repeats the final record until connected peers confirm it by disconnecting. */
  #announceLeft(times: number): void {
    const own = this.#team.roster.get(this.#team.self);
    const connected = this.#team.roster.all().filter(({ member }) => this.#team.detector.isConnected(member));
    if (own === undefined || times === 0 || connected.length === 0) return;
    for (const { member } of connected) sendRecords(this.#kernel, this.#team, member, [own]);
    this.#kernel.after(ANNOUNCE_LEFT_EVERY_MS, () => this.#announceLeft(times - 1));
  }

  #successors(): readonly MemberId[] {
    return this.#team
      .peers()
      .filter((member) => ['joining', 'up'].includes(this.#team.roster.get(member)?.status ?? ''));
  }
}

/** The refusal for writes during the last phase of leaving. */
export const LEAVING_REFUSAL: MemberRefusal = {
  kind: 'no-team',
  message:
    'This device is leaving the team and can’t save changes. Use another device, or try again if it stays in the team.',
};

/** The refusal for commands that need a team, after leaving or removal. */
export function departedRefusal(why: 'left' | 'removed'): MemberRefusal {
  const message =
    why === 'left'
      ? 'This device has left the team.'
      : 'This device was removed from the team. You can still read and export its data, but not make changes.';
  return { kind: 'no-team', message };
}
