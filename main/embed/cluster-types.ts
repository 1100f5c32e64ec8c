/** The public types of `ringleaf/testing`. */
import type { AsyncClosable, StoreClient } from '../client/types.ts';
import type { MemberDetails, MemberOptions } from './member-types.ts';

export type ClusterMemberOptions = Pick<MemberOptions, 'name' | 'person' | 'zone' | 'weight' | 'onLog' | 'logLevel'>;

export interface ClusterOptions<Count extends number = number> {
  /** The number of members, or the options of each. Default: 3. */
  readonly members?: Count | (readonly [...ClusterMemberOptions[]] & { readonly length: Count }) | undefined;
  /** The team's name. Default: `Ringleaf`. */
  readonly createTeam?: string | undefined;
  /** The ring's partition count: a power of two. Default: 64. */
  readonly partitions?: number | undefined;
  /** Keeps the members' data in this folder, and reopens it. Default: a temporary folder, which `close` deletes. */
  readonly dir?: string | undefined;
}

export interface ClusterMember extends MemberDetails {
  /** Default: `member-1`, `member-2` and so on. */
  readonly name: string;
  readonly state: 'starting' | 'running' | 'stopping' | 'stopped';
  /** Talks only to this member, also during a partition and after a restart. */
  readonly client: StoreClient;
  readonly http: string;
  readonly ui: string;
}

export interface SettleOptions {
  /** Default: 60,000. */
  readonly timeoutMs?: number | undefined;
}

/** Operations run in the order of the calls. Each resolves once every running member has noticed the change. */
export interface Cluster<Count extends number = number> extends AsyncClosable {
  readonly members: Members<Count>;
  /** Blocks all traffic between the groups, and replaces any earlier partition. Unlisted members form one more group. */
  partition(...groups: readonly (readonly ClusterMember[])[]): Promise<void>;
  /** Ends the partition. Stopped members stay stopped. */
  heal(): Promise<void>;
  /** Stops members cleanly, and keeps their data. */
  stop(...members: readonly ClusterMember[]): Promise<void>;
  /** Starts members again, after stopping those that run. They stay in their groups. */
  restart(...members: readonly ClusterMember[]): Promise<void>;
  /**
   * Waits until the running members of each group agree: their settings and replicas are equal, their hints for each
   * other are delivered, and automatic merges are done. After the timeout, it rejects with the remaining differences.
   * It ignores members that have left the team or were removed.
   */
  settle(options?: SettleOptions): Promise<void>;
  /** Closes the clients, stops the members and deletes their temporary folder. Repeated calls are harmless. */
  close(): Promise<void>;
}

/** A tuple if the count is a small literal, so that destructuring needs no checks for `undefined`. */
type Members<Count extends number, Found extends readonly ClusterMember[] = readonly []> = Count extends Found['length']
  ? Found
  : Found['length'] extends 16
    ? readonly ClusterMember[]
    : Members<Count, readonly [...Found, ClusterMember]>;
