/** People: the users of the team's devices, and their former names. A name is a claim, and grants nothing. */
import type { PhoneAccess, PhoneRef } from '../device/device.ts';
import type { Access, MemberInfo, RemovedMember } from '../team/team.ts';

export interface PeopleCalls {
  people: (params: Record<string, never>) => PeopleList;
  /** Makes `from` a former name of the person `to`. No device may use `from`. */
  mergePeople: (params: { readonly from: string; readonly to: string }) => PeopleList;
  /** Takes a former name away from its person, which undoes a merge. Idempotent. */
  separatePerson: (params: { readonly name: string }) => PeopleList;
  /** Like `setAccess` for each member, this device last. An unknown member id changes nothing. Idempotent. */
  setMembersAccess: (
    params: DeviceSelection & { readonly access: Access; readonly force?: boolean },
  ) => readonly MemberInfo[];
  /** Like `removeMember` for each member. An unknown member id, or this device's, changes nothing. Idempotent. */
  removeMembers: (params: DeviceSelection & { readonly force?: boolean }) => readonly RemovedMember[];
}

/** At least one member or phone. */
export interface DeviceSelection {
  readonly members?: readonly string[];
  /** A phone changes when its computer hears of it. Phones that are no longer listed are skipped. */
  readonly phones?: readonly PhoneRef[];
}

export interface PeopleList {
  /** Sorted by name. */
  readonly people: readonly Person[];
  /** The devices that name no user. */
  readonly unnamed: readonly PersonDevice[];
  /** The user of this device, or of the calling phone, spelled as in `people`. */
  readonly me: string | null;
  /** Present if the team has restored a backup of another team. */
  readonly authors?: readonly BackupAuthor[];
}

/** A device whose writes a backup has, with the names that it had then. */
export interface BackupAuthor {
  readonly memberId: string;
  readonly name: string;
  readonly person: string | null;
}

export interface Person {
  readonly name: string;
  /** Former names. */
  readonly aliases: readonly string[];
  /** Empty for somebody who has left the team and has former names. */
  readonly devices: readonly PersonDevice[];
}

/** A change of the user of this device, or of its phone `phoneId`. */
export interface PersonChange {
  readonly from: string | null;
  readonly to: string | null;
  readonly samePerson?: boolean | undefined;
  readonly phoneId?: string;
}

export interface PersonDevice {
  readonly kind: 'computer' | 'phone';
  readonly name: string;
  /** For a phone, the computer that it connects to. */
  readonly memberId: string;
  /** Only for phones. */
  readonly phoneId?: string;
  /** A phone has `editor` or `reader`, and never more than its computer. */
  readonly access: Access;
  /** An administrator's change that the phone's computer has not confirmed yet. */
  readonly pending?: PhoneAccess;
}
