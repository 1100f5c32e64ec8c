/** The team: its members, its ring, invites and pairing. */
import type { Symptom } from '../status/doctor-facts.ts';
import type { DialResult } from '../status/doctor-report.ts';
import type { DiskEncryption } from '../device/encryption.ts';
import type { Phrase } from '../phrase.ts';
import type { MemberConnection } from './relay.ts';

/** An `editor` changes records. An `admin` also admits, removes, grants and changes bucket settings. */
export type Access = 'admin' | 'editor' | 'reader';

export interface TeamCalls {
  createTeam: (params: {
    readonly name: string;
    readonly partitions?: number;
    readonly person?: string | null;
  }) => TeamInfo;
  teamTitle: (params: Record<string, never>) => TeamNames;
  /** Renames the team, also offline. Of concurrent renames, the latest wins. */
  setTeamTitle: (params: { readonly title: string }) => TeamNames;
  /** `invite` is a link or its code. Spaces and line breaks in it are ignored. */
  join: (params: { readonly invite: string; readonly person?: string | null }) => TeamInfo;
  /** Hands off this device's data and leaves, waiting at most `timeoutMs`. `force` leaves without the handoff. */
  leave: (params: { readonly force?: boolean; readonly timeoutMs?: number }) => LeaveResult;
  members: (params: Record<string, never>) => readonly MemberInfo[];
  /** Removes another member permanently. Idempotent. The last owner of some data is removed only with `force`. */
  removeMember: (params: { readonly member: string; readonly force?: boolean }) => RemovedMember;
  /** Counts the partitions whose only copies may be on these members, or on long absent ones. */
  removalRisk: (params: { readonly members: readonly string[] }) => { readonly partitions: number };
  ring: (params: Record<string, never>) => RingInfo;
  /** Lists the invites created on this device, newest first. */
  invites: (params: Record<string, never>) => readonly InviteInfo[];
  /**
   * The invite expires after a day by default, and after 30 days at most. `access` defaults to `editor`. While access
   * is off, it can only be `admin`.
   */
  invite: (params: { readonly expiresInS?: number; readonly role?: 'member'; readonly access?: Access }) => NewInvite;
  /** Revokes an invite durably. */
  withdrawInvite: (params: { readonly inviteId: string }) => readonly InviteInfo[];
  /** Decodes an invite link or code without using the network. Also works without a team. */
  readInvite: (params: { readonly invite: string }) => InviteFacts;
  /**
   * Lists nearby members that accept pairing. Only for a device without a team. The search runs for 15 s after each
   * call.
   */
  neighbours: (params: Record<string, never>) => NeighboursInfo;
  /**
   * Requests pairing with a nearby member, and joins once its user accepts, but not within 5 s. Returns when the
   * verification words are ready. `confirms` must be given. If it is true, this device also waits for `confirmWords`,
   * which rules out an impostor.
   */
  askNeighbour: (params: {
    readonly id: string;
    readonly person?: string | null;
    readonly confirms?: boolean;
  }) => NeighboursInfo;
  confirmWords: (params: Record<string, never>) => NeighboursInfo;
  stopAsking: (params: Record<string, never>) => NeighboursInfo;
  /** Returns whether this member accepts pairing, and the pending request. */
  door: (params: Record<string, never>) => DoorInfo;
  /** Accepts pairing requests from nearby devices for up to 10 minutes. */
  openDoor: (params: { readonly forS?: number }) => DoorInfo;
  closeDoor: (params: Record<string, never>) => DoorInfo;
  /** Accepts or declines the pending pairing request. `access` is as for `invite`. */
  answerDoor: (params: { readonly member: string; readonly isWelcome: boolean; readonly access?: Access }) => DoorInfo;
  /** Dials `HOST:PORT` or a multiaddr, and remembers the address if it may lead to a member. */
  dial: (params: { readonly address: string }) => DialResult;
  /** Stops dialling a remembered address. */
  forgetAddress: (params: { readonly address: string }) => { readonly keptAddresses: readonly string[] };
}

export interface TeamInfo {
  readonly teamId: string;
  readonly name: string;
  /** The name that windows show. Present in the status while a rename makes it differ from `name`. */
  readonly title?: string;
  readonly partitions: number;
}

export interface TeamNames {
  /** The name that the team was created with. It never changes. */
  readonly name: string;
  /** The name that windows show. It equals `name` until the team is renamed. */
  readonly title: string;
}

export interface MemberInfo {
  readonly memberId: string;
  readonly name: string;
  /** The device's user; `null` if unset. */
  readonly person: string | null;
  /** Six words derived from the member's key, which people compare to verify it. */
  readonly words: readonly string[];
  readonly role: 'founder' | 'member';
  /** `admin` for all members while access is off. */
  readonly access: Access;
  /** The member was made a reader, and still hands its teammates' writes to the new owners. */
  readonly handingOver?: true;
  /** The member that signed a removal which does not count. An administrator can repeat the removal. */
  readonly removalAskedBy?: string;
  readonly machine: string;
  readonly zone: string | null;
  readonly weight: number;
  readonly status: MemberStatus;
  /** ISO 8601, by the inviter's clock. */
  readonly admittedAt?: string;
  /** The id of the member that admitted this one. Absent for the founder. */
  readonly admittedBy?: string;
  /** Present in the list of members while this one is joining, if its progress is known. */
  readonly joinProgress?: JoinProgress;
  readonly removed: RemovedBy | null;
  readonly liveness: 'alive' | 'suspect' | 'down';
  /** Present while a `suspect` member is running, but only other members reach it. */
  readonly indirect?: boolean;
  readonly heartbeat: number;
  /** Time since this device or a teammate last saw the member. `null` for this member, and if it is unknown. */
  readonly lastHeardMs: number | null;
  readonly incarnation: number;
  readonly partitionsOwned: number;
  /** Hints that this device keeps for that member. */
  readonly hintsFor: number;
  readonly address: string | null;
  /** `null` for this member, and while not connected. */
  readonly connection: MemberConnection | null;
  /** Whether the member relays for the team. */
  readonly relay: boolean;
  /** `null` for this member, and while not connected. */
  readonly roundTripMs: number | null;
  /** The member's wall clock minus this device's, as last measured. `null` for this member, or if unknown. */
  readonly clockOffsetMs: number | null;
  /** The member's last known release; `null` if unknown. */
  readonly release: string | null;
  readonly encryption?: DiskEncryption;
  /** What is slow or stuck, as this device sees it. Absent if nothing is. */
  readonly symptoms?: readonly Symptom[];
  readonly self: boolean;
}

export interface RemovedMember extends MemberInfo {
  /** Present if the request has removed the last owner of some data. */
  readonly warning?: string;
}

/** A join ends after all partitions are received, once a majority of their former owners has confirmed them. */
export interface JoinProgress {
  /** Partitions received. A partition counts in part while only some of its buckets have arrived. */
  readonly received: number;
  /** Partitions that the member will own, in any bucket. */
  readonly total: number;
}

export interface RingInfo {
  readonly partitions: number;
  readonly tokensPerMember: number;
  /** Identifies the ring. Members with the same member records have the same version. */
  readonly version: string;
  /** Preference list of each partition, for the default `n`. */
  readonly owners: readonly (readonly string[])[];
}

export type MemberStatus = 'joining' | 'up' | 'leaving' | 'left' | 'removed';

/** Who removed a member, and when. */
export interface RemovedBy {
  readonly by: string;
  readonly byName: string;
  readonly byPerson: string | null;
  /** ISO 8601, by the remover's clock. */
  readonly at: string;
}

/** The author and time of this device's removal. */
export interface OwnRemoval {
  readonly by: string;
  readonly byName: string;
  readonly byPerson: string | null;
  /** ISO 8601, by the remover's clock. With access on, a device may learn only who removed it, and this is `null`. */
  readonly at: string | null;
}

/** This device's membership status. */
export interface MembershipInfo {
  readonly status: MemberStatus;
  /** `null` unless removed, and also if the device is out only because its inviter could no longer admit it. */
  readonly removed: OwnRemoval | null;
}

/** The progress of leaving, which continues in the background and survives restarts. */
export interface LeaveResult {
  readonly status: 'leaving' | 'left';
  /** The path of the archived store; `null` while still leaving. */
  readonly setAside: string | null;
  /** New owners that are offline or have not accepted all data, for example because their disk is full. */
  readonly waitingFor: readonly string[];
}

/** An open or used invite from this device. Its secret is never returned again. */
export interface InviteInfo {
  /** 16 hex digits. The id alone does not admit anyone. */
  readonly inviteId: string;
  /** ISO 8601, by this device's clock; `null` if an earlier release created the invite. */
  readonly madeAt: string | null;
  readonly expiresAt: string;
  /** The access that the invite grants. */
  readonly access: Access;
  /** `null` while the invite is open. `byName` is empty until the member's record arrives. */
  readonly used: {
    readonly by: string;
    readonly byName: string;
    readonly byPerson: string | null;
    readonly at: string | null;
  } | null;
  /** ISO 8601. When a device was last refused because its release is too old. */
  readonly tooOldAt?: string;
}

export interface NewInvite {
  /** A single-use `ringleaf://join/…` link. Anyone who has it can join. */
  readonly invite: string;
  readonly inviteId: string;
  readonly expiresAt: string;
  /** The access that the invite grants. */
  readonly access: Access;
}

/** The unverified content of an invite. Only comparing the verification words authenticates the inviter. */
export interface InviteFacts {
  readonly teamId: string;
  readonly teamName: string;
  /** Member id of the inviting device. `words` are its verification words. */
  readonly inviter: string;
  readonly words: readonly string[];
  readonly expiresAt: string;
  /** The access that the invite grants. Absent if access was off when the invite was created. */
  readonly access?: Access;
}

/** A nearby member that advertises pairing. These details are unverified until the users compare verification words. */
export interface NeighbourInfo {
  /** Member id. */
  readonly id: string;
  readonly team: string;
  /** The device's user; `null` if unset. */
  readonly person: string | null;
}

export interface NeighboursInfo {
  /** False if mDNS is off (`--no-mdns`). */
  readonly isLooking: boolean;
  readonly neighbours: readonly NeighbourInfo[];
  /** The latest pairing attempt; `null` if there is none or it succeeded. */
  readonly asked: AskedNeighbour | null;
}

export interface AskedNeighbour extends NeighbourInfo {
  /** `comparing`: waiting for people to confirm that both screens show the same words. */
  readonly state: 'reaching' | 'comparing' | 'joining' | 'failed';
  /** The six verification words; empty while connecting. */
  readonly words: readonly string[];
  /** True until the local user confirms the verification words. */
  readonly toConfirm: boolean;
  /** Why it failed. */
  readonly message: string | null;
  /** @internal Translatable form of `message`. Not sent over HTTP. */
  readonly phrase?: Phrase;
}

/** The state of pairing on the member that admits. */
export interface DoorInfo {
  /** ISO 8601, by this device's clock; `null` while pairing is off. */
  readonly openUntil: string | null;
  /** The pending request. */
  readonly asking: AskingDevice | null;
}

export interface AskingDevice {
  readonly memberId: string;
  readonly name: string;
  /** The device's user; `null` if unset. */
  readonly person: string | null;
  /** The six verification words. If the other screen shows different words, the connection is being intercepted. */
  readonly words: readonly string[];
}
