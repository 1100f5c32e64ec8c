/** The calls that a host program sends to its member's process, over Node's IPC channel. */
import type { ErrorCode } from '../contract/error-code.ts';
import type { InviteOptions, MemberDetails } from './member-types.ts';

/** The process's only argument, as JSON. Other users can read arguments, so secrets travel in calls. */
export interface Launch {
  readonly logLevel: string;
  /** The process deletes this folder if its host dies. */
  readonly temporaryDir: string | undefined;
}

export interface OpenRequest {
  readonly flags: readonly string[];
  readonly passphrase: string | undefined;
  /** The ids of the members that are beyond a partition. */
  readonly blocked: readonly string[];
}

/** Another member of the cluster. */
export interface Peer extends Pick<MemberDetails, 'memberId' | 'listen'> {
  readonly name: string;
  /** Whether the peer runs, and is in this member's group. */
  readonly isReachable: boolean;
}

export interface Comparison {
  /** Each difference is a sentence without its subject, which is this member. */
  readonly differences: readonly string[];
  /** The state that gossip spreads, by its description. It must be equal within a group. */
  readonly view: Readonly<Record<string, string>>;
}

export interface Calls {
  open(request: OpenRequest): Promise<{ readonly hasTeam: boolean }>;
  createTeam(name: string): Promise<void>;
  join(invite: string): Promise<void>;
  /** Waits, up to a bound, until a new or restored store accepts writes (RP-7). */
  waitForFirstSync(): Promise<void>;
  /** Waits for the network to start. */
  details(): Promise<MemberDetails>;
  /** False if the member has left, was removed, or has entered a team under other ids since its start. */
  isInTeam(started: Pick<MemberDetails, 'teamId' | 'memberId'>): Promise<boolean>;
  invite(options: InviteOptions): Promise<string>;
  block(members: readonly string[]): Promise<void>;
  /** Opens and closes connections, and returns those that still differ from `isReachable`. */
  reconnect(peers: readonly Peer[]): Promise<readonly string[]>;
  compare(peers: readonly Peer[]): Promise<Comparison>;
  /** Runs automatic merges ahead of their schedule, and returns the buckets that changed. */
  merge(): Promise<readonly string[]>;
}

export type Request = 'stop' | { readonly id: number; readonly name: keyof Calls; readonly args: readonly unknown[] };

export interface Failure {
  readonly code: ErrorCode | 'BAD_OPTION';
  readonly message: string;
}

export interface Reply {
  readonly id: number;
  readonly result?: unknown;
  readonly failure?: Failure;
}

/** A member that takes longer to stop is killed. Its store is crash-safe. */
export const STOP_TIMEOUT_MS = 10_000;
