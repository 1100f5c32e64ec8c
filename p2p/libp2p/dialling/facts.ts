/** The network's observations. The doctor's report contains them, so these types are part of the HTTP interface. */

/**
 * - `knocking`: connected, but not admitted yet.
 * - `reached`: admitted by both sides.
 * - `turned-away`: a Ringleaf peer refused us.
 * - `silent`: connected, but the peer sends nothing.
 * - `other-peer`: a different peer answers at this address.
 * - `not-ringleaf`: some other service answers.
 */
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
  /** The member that was dialled or that answered, or `null` if unknown. */
  readonly member: string | null;
  readonly addresses: readonly string[];
  /** True if the user entered the address. */
  readonly byHand: boolean;
  readonly outcome: DialOutcome;
  /** Consecutive failures. */
  readonly failures: number;
  readonly agoMs: number;
}

/** Network observations since startup. */
export interface NetworkSeen {
  readonly sinceMs: number;
  /** `deafOn` lists the local addresses that do not even receive their own mDNS queries. */
  readonly mdns: {
    readonly on: boolean;
    readonly heard: number;
    readonly lastAgoMs: number | null;
    readonly deafOn: readonly string[];
  };
  readonly dials: readonly DialFact[];
  /** Members that refused this device, with their reasons. */
  readonly refusals: readonly {
    readonly member: string;
    readonly reason: 'removed' | 'copy';
    readonly agoMs: number;
  }[];
  /** Connection attempts by devices of other teams. */
  readonly otherTeams: { readonly devices: number; readonly lastAgoMs: number | null };
}
