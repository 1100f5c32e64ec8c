/** The input of the network doctor's checks. `member-report.ts` and `folder.ts` in `main/server/status` collect it. */
import type { MemberStatus, NetworkSeen } from '../../../p2p/index.ts';
import type { LevelInfo } from '../team/level.ts';
import type { RelayInfo } from '../team/relay.ts';
import type { Redundancy } from './redundancy.ts';

export type { DialFact, DialOutcome } from '../../../p2p/index.ts';

export interface InterfaceFact {
  readonly name: string;
  readonly address: string;
  /** Subnet prefix length in bits. */
  readonly prefix: number;
  /** True for loopback interfaces. */
  readonly internal: boolean;
}

/** The system's route to an IP address. */
export interface RouteFact {
  readonly address: string;
  /** The name of the outgoing interface, or `null` if there is no route. */
  readonly interface: string | null;
}

export interface RelayFacts {
  readonly own: RelayInfo;
  /** The other members that relay. `unreached` means that there is no direct connection to the relay. */
  readonly relays: readonly {
    readonly member: string;
    readonly reservation: 'held' | 'asking' | 'refused' | 'unreached';
  }[];
  /** The members that are connected through a relay. */
  readonly routes: readonly { readonly member: string; readonly via: string }[];
}

export interface NetworkFacts extends NetworkSeen {
  readonly relaying?: RelayFacts;
  /** Previously advertised ports that another program held at startup. */
  readonly portsLost: readonly number[];
}

export interface MemberFact {
  readonly memberId: string;
  readonly name: string;
  readonly self: boolean;
  /** Members with the same machine id count as one replica. */
  readonly machine: string;
  readonly status: MemberStatus;
  readonly liveness: 'alive' | 'suspect' | 'down';
  readonly lastHeardMs: number | null;
  readonly addresses: readonly string[];
  /** Only for a member that is not reached, and as far as the system tells them. */
  readonly routes?: readonly RouteFact[];
  readonly roundTripMs: number | null;
  readonly clockOffsetMs: number | null;
  readonly release: string | null;
  /** Absent if nothing is slow or stuck. */
  readonly symptoms?: readonly Symptom[];
  readonly slowLink?: SlowLink;
}

/** `silent`: the device accepts connections, but its process does not answer. */
export type Symptom = 'disk-hung' | 'disk-slow' | 'link-slow' | 'silent';

/** The evidence for `link-slow`. A measure that shows no slowness is `null`. */
export interface SlowLink {
  /** The shortest of the recent round trips. */
  readonly roundTripMs: number | null;
  /** The rate at which a backlog drains. */
  readonly bytesPerSecond: number | null;
}

export interface DoctorFacts {
  readonly release: string;
  /** The value of `process.platform`. */
  readonly platform: string;
  /** Present if the member runs in a Docker or Podman container. */
  readonly isContainer?: boolean;
  readonly team: { readonly standing: MemberStatus; readonly removedBy: string | null } | null;
  readonly quarantine: string | null;
  readonly interfaces: readonly InterfaceFact[];
  /** Multiaddrs that others can dial. */
  readonly listen: readonly string[];
  /** Addresses that the user entered. They are dialled at every start. */
  readonly keptAddresses: readonly string[];
  readonly members: readonly MemberFact[];
  readonly level?: LevelInfo;
  /** `null` if this device is in no team or was removed. */
  readonly network: NetworkFacts | null;
  /** `refusedRecords` counts the damaged records found since startup that no reachable member could repair. */
  readonly disk: {
    readonly readOnly: string | null;
    readonly corruptRecords: number;
    readonly refusedRecords: number;
    readonly freeBytes: number | null;
  };
  /** One message for each other device that is low on disk space. */
  readonly lowPeerDisks?: readonly string[];
  /** Partitions left to fetch, keys transferred since startup, and the ids of the offline sources that are needed. */
  readonly sync: {
    readonly owed: number;
    readonly keysMoved: number;
    readonly waitingFor?: readonly string[];
    readonly caughtUp?: boolean;
    readonly mayHaveOnlyCopies?: boolean;
  };
  /** As in the status. `total` is the number of the team's partitions. */
  readonly copies?: Redundancy & { readonly total: number };
}

/** Facts about a data folder whose member does not respond. */
export interface FolderFacts {
  readonly dataDir: string;
  readonly folder: 'there' | 'missing' | 'no-folder' | 'denied' | 'read-only';
  readonly freeBytes: number | null;
  /** The result of connecting to the member's socket. `too-long` means that the path exceeds the limit for sockets. */
  readonly socket: 'missing' | 'nobody' | 'denied' | 'silent' | 'too-long';
  /** State of the store's lock file. */
  readonly lock: 'held' | 'free' | 'unknown';
  /** Id of the process that holds the lock, if known. */
  readonly lockedBy: number | null;
  /** True if a member has run in this folder before. */
  readonly hasStore: boolean;
  /** How the device key is encrypted, or `null` if it is not. */
  readonly keyBy: 'passphrase' | 'keychain' | null;
}
