/** The team: its members, its ring, invites and pairing. */
import type { DialResult } from './doctor-report.ts';
import type { Phrase } from './phrase.ts';

export interface TeamCalls {
  /** @param params `person`: who founds it. */
  createTeam: (params: {
    readonly name: string;
    readonly partitions?: number;
    readonly person?: string | null;
  }) => TeamInfo;
  join: (params: { readonly invite: string; readonly person?: string | null }) => TeamInfo;
  /** Hands over and leaves; waits at most `timeoutMs`. `force`: leaves at once, whatever others lack. */
  leave: (params: { readonly force?: boolean; readonly timeoutMs?: number }) => LeaveResult;
  members: (params: Record<string, never>) => readonly MemberInfo[];
  /** Takes another member out for good. Again changes nothing. */
  removeMember: (params: { readonly member: string }) => MemberInfo;
  ring: (params: Record<string, never>) => RingInfo;
  /** The newest first; those made on this device. */
  invites: (params: Record<string, never>) => readonly InviteInfo[];
  invite: (params: { readonly expiresInS?: number; readonly role?: string }) => NewInvite;
  /** Nobody gets in by it from then on, also after a crash. */
  withdrawInvite: (params: { readonly inviteId: string }) => readonly InviteInfo[];
  /** Reads a link or its code, without any network. Also for a device with no team. */
  readInvite: (params: { readonly invite: string }) => InviteFacts;
  /** Who lets somebody in nearby. Without a team; the search goes on for 15 s after each call. */
  neighbours: (params: Record<string, never>) => NeighboursInfo;
  /** Asks one of them, and joins when its person says yes. Answers once there are words to compare. */
  /** With `confirms`, this device joins no sooner than its own person has said that the words are the same. */
  askNeighbour: (params: {
    readonly id: string;
    readonly person?: string | null;
    readonly confirms?: boolean;
  }) => NeighboursInfo;
  confirmWords: (params: Record<string, never>) => NeighboursInfo;
  stopAsking: (params: Record<string, never>) => NeighboursInfo;
  /** Whether this member lets somebody in, and who asks. */
  door: (params: Record<string, never>) => DoorInfo;
  /** Lets devices nearby ask, for 10 minutes or less. */
  openDoor: (params: { readonly forS?: number }) => DoorInfo;
  closeDoor: (params: Record<string, never>) => DoorInfo;
  /** The device that asks is let in, or not. */
  answerDoor: (params: { readonly member: string; readonly isWelcome: boolean }) => DoorInfo;
  /** Dials `HOST:PORT` or a multiaddr now, and from now on if it may lead to a member. */
  dial: (params: { readonly address: string }) => DialResult;
  /** An address that was kept is no longer dialled. */
  forgetAddress: (params: { readonly address: string }) => { readonly keptAddresses: readonly string[] };
}

export interface TeamInfo {
  readonly teamId: string;
  readonly name: string;
  readonly partitions: number;
}

export interface MemberInfo {
  readonly memberId: string;
  readonly name: string;
  /** The person at it; `null`: it does not say. */
  readonly person: string | null;
  /** Six, of its key: what people compare. */
  readonly words: readonly string[];
  readonly role: 'founder' | 'member';
  readonly machine: string;
  readonly zone: string | null;
  readonly weight: number;
  readonly status: MemberStatus;
  readonly removed: RemovedBy | null;
  readonly liveness: 'alive' | 'suspect' | 'down';
  readonly heartbeat: number;
  /** `null` = this member, or never heard. */
  readonly lastHeardMs: number | null;
  readonly incarnation: number;
  readonly partitionsOwned: number;
  /** Hints that this device keeps for that member. */
  readonly hintsFor: number;
  readonly address: string | null;
  /** `null`: this member, or not connected. */
  readonly roundTripMs: number | null;
  /** Its wall clock less this device's, as last known; `null`: this member, or it did not say. */
  readonly clockOffsetMs: number | null;
  /** The release that it runs, as last known; `null`: it did not say. */
  readonly release: string | null;
  readonly self: boolean;
}

export interface RingInfo {
  readonly partitions: number;
  readonly tokensPerMember: number;
  /** Changes with the ring: equal on members that know the same records. */
  readonly version: string;
  /** Preference list of each partition, for the default `n`. */
  readonly owners: readonly (readonly string[])[];
}

export type MemberStatus = 'joining' | 'up' | 'leaving' | 'left' | 'removed';

/** The member that took another one out of the team. */
export interface RemovedBy {
  readonly by: string;
  readonly byName: string;
  readonly byPerson: string | null;
  /** ISO 8601, by the remover's clock. */
  readonly at: string;
}

/** The place of this device in its team. */
export interface MembershipInfo {
  readonly status: MemberStatus;
  /** `null` also for a removed device whose inviter had been removed before. */
  readonly removed: RemovedBy | null;
}

/** How far a leave is. It goes on by itself, also after a restart. */
export interface LeaveResult {
  readonly status: 'leaving' | 'left';
  /** Where this device's records are kept now; `null` while it is leaving. */
  readonly setAside: string | null;
  /** Members that are to take over, and are not here or have not taken all, as with a full disk. */
  readonly waitingFor: readonly string[];
}

/** An invite of this device that is open, or was used. The secret in it is told nobody again. */
export interface InviteInfo {
  /** 16 hex digits; says which, lets nobody in. */
  readonly inviteId: string;
  /** ISO 8601, by this device's clock; `null` for one of an earlier version. */
  readonly madeAt: string | null;
  readonly expiresAt: string;
  /** `null` = open. `byName` is empty while the member's record is not known here. */
  readonly used: {
    readonly by: string;
    readonly byName: string;
    readonly byPerson: string | null;
    readonly at: string | null;
  } | null;
}

/** A new invite: its link, and what `InviteInfo` says of it. */
export interface NewInvite {
  /** `ringleaf://join/…`. Whoever has it can join, once. */
  readonly invite: string;
  readonly inviteId: string;
  readonly expiresAt: string;
}

/** The content of an invite. Nobody was asked, so it proves nothing: compare the words. */
export interface InviteFacts {
  readonly teamId: string;
  readonly teamName: string;
  /** Member id of the inviting device, and its words. */
  readonly inviter: string;
  readonly words: readonly string[];
  readonly expiresAt: string;
}

/** A member nearby lets somebody in, as it says. Nobody vouches for it but the words, compared by people. */
export interface NeighbourInfo {
  /** Member id. */
  readonly id: string;
  readonly team: string;
  /** The person at it; `null`: it does not say. */
  readonly person: string | null;
}

export interface NeighboursInfo {
  /** False: mDNS is off (`--no-mdns`), so nobody is found. */
  readonly isLooking: boolean;
  readonly neighbours: readonly NeighbourInfo[];
  /** The neighbour that was asked last; `null`: none, or this device has come in. */
  readonly asked: AskedNeighbour | null;
}

export interface AskedNeighbour extends NeighbourInfo {
  /** `comparing`: people are to say that both screens show the same words. */
  readonly state: 'reaching' | 'comparing' | 'joining' | 'failed';
  /** Six; none while it is being reached. */
  readonly words: readonly string[];
  /** The person here has yet to say that the words are the same. */
  readonly toConfirm: boolean;
  /** Why it failed. */
  readonly message: string | null;
  /** Translatable form of `message`. Not sent over HTTP. */
  readonly phrase?: Phrase;
}

/** Whether this member lets somebody in. */
export interface DoorInfo {
  /** ISO 8601, by this device's clock; `null`: nobody can ask. */
  readonly openUntil: string | null;
  /** The device that asks now. */
  readonly asking: AskingDevice | null;
}

export interface AskingDevice {
  readonly memberId: string;
  readonly name: string;
  /** The person at it; `null`: it does not say. */
  readonly person: string | null;
  /** Six: the same as on its screen, or somebody is in between. */
  readonly words: readonly string[];
}
