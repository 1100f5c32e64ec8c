/** The facts from which the network doctor draws its findings: plain values, gathered by `gather.ts` and `folder.ts`. */
import type { MemberStatus } from '../../p2p/index.ts';

export interface InterfaceFact {
  readonly name: string;
  readonly address: string;
  /** Length of the subnet's prefix, bits. */
  readonly prefix: number;
  /** Loopback. */
  readonly internal: boolean;
}

/** `p2p/libp2p/dial-failure.ts` says what each is. */
export type DialOutcome =
  | 'reached'
  | 'knocking'
  | 'turned-away'
  | 'silent'
  | 'other-peer'
  | 'not-ringleaf'
  | 'self'
  | 'refused'
  | 'unreachable'
  | 'no-such-name'
  | 'timed-out'
  | 'no-address'
  | 'failed';

export interface DialFact {
  /** The member that was to be reached, or that answered; `null`: nobody is known to be there. */
  readonly member: string | null;
  readonly addresses: readonly string[];
  /** A person gave the address. */
  readonly byHand: boolean;
  readonly outcome: DialOutcome;
  /** In a row. */
  readonly failures: number;
  readonly agoMs: number;
}

/** The host's observations since it started. */
export interface NetworkSeen {
  readonly sinceMs: number;
  /** `deafOn`: addresses of this device's interfaces on which not even its own questions come back. */
  readonly mdns: {
    readonly on: boolean;
    readonly heard: number;
    readonly lastAgoMs: number | null;
    readonly deafOn: readonly string[];
  };
  readonly dials: readonly DialFact[];
  /** Members that do not let this device in, and say why. */
  readonly refusals: readonly {
    readonly member: string;
    readonly reason: 'removed' | 'copy';
    readonly agoMs: number;
  }[];
  /** Devices that knocked and are of another team. */
  readonly otherTeams: { readonly devices: number; readonly lastAgoMs: number | null };
}

export interface NetworkFacts extends NetworkSeen {
  /** Ports on which others knew this device, and that something else held when it started. */
  readonly portsLost: readonly number[];
}

export interface MemberFact {
  readonly memberId: string;
  readonly name: string;
  readonly self: boolean;
  /** Id of its computer: members of one machine count as one copy. */
  readonly machine: string;
  readonly status: MemberStatus;
  readonly liveness: 'alive' | 'suspect' | 'down';
  readonly lastHeardMs: number | null;
  readonly addresses: readonly string[];
  readonly roundTripMs: number | null;
  readonly clockOffsetMs: number | null;
  readonly release: string | null;
}

export interface DoctorFacts {
  readonly release: string;
  /** As `process.platform` names it. */
  readonly platform: string;
  readonly team: { readonly standing: MemberStatus; readonly removedBy: string | null } | null;
  readonly quarantine: string | null;
  readonly interfaces: readonly InterfaceFact[];
  /** Multiaddrs that others can dial. */
  readonly listen: readonly string[];
  /** Addresses given by a person, dialled now and at each start. */
  readonly keptAddresses: readonly string[];
  readonly members: readonly MemberFact[];
  /** `null`: this device is in no team, or was removed. */
  readonly network: NetworkFacts | null;
  /** `refused` are the records found damaged since the start that nobody reachable could mend. */
  readonly disk: {
    readonly readOnly: string | null;
    readonly corruptRecords: number;
    readonly refusedRecords: number;
    readonly freeBytes: number | null;
  };
  /** One message for each other device that is low on disk space. */
  readonly lowPeerDisks?: readonly string[];
  /** Partitions that are still to be fetched, and keys that have moved since the start. */
  readonly sync: { readonly owed: number; readonly keysMoved: number };
}

/** Facts about a data folder that can be seen when no member answers there. */
export interface FolderFacts {
  readonly dataDir: string;
  readonly folder: 'there' | 'missing' | 'no-folder' | 'denied' | 'read-only';
  readonly freeBytes: number | null;
  /** The result of a knock at the member's socket. `too-long`: the path allows no socket. */
  readonly socket: 'missing' | 'nobody' | 'denied' | 'silent' | 'too-long';
  /** Lock of the store. */
  readonly lock: 'held' | 'free' | 'unknown';
  /** The process that holds it, where that can be told. */
  readonly lockedBy: number | null;
  /** It has been started before. */
  readonly hasStore: boolean;
  /** Protection of the device's key. */
  readonly keyBy: 'passphrase' | 'keychain' | null;
}
