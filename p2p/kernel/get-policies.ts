/**
 * The named policies of a get. A policy says where a get looks first, whom it waits for, and what justifies "not
 * found". The quorum, `sloppy` and the timeout are separate options of the command.
 */

export interface GetPolicy {
  /** Return the local copy immediately if it has a value. The caller should read again to see remote writes. */
  readonly prefersLocal?: true;
  /** Return the local copy, also if it is a deletion. Refuse if it cannot be read in time. */
  readonly requiresLocal?: true;
  /**
   * After a local miss, a device that stores the key's whole partition reports "not found" without asking peers. The
   * caller must read again when the key changes on this device.
   */
  readonly acceptsOwnMiss?: true;
  /**
   * Report "not found" once a quorum replies, even if offline devices alone may have acknowledged a write. The result
   * lists the owners that did not reply. If this is unset, the bucket's W decides, and the member may answer from its
   * local copies of files.
   */
  readonly acceptsMiss?: boolean;
  /** With R = 1, answer from the local store if no owner replies, even if the store has yet to fetch the key. */
  readonly acceptsUnfetched?: true;
  /** Wait for every online owner, even after finding a value. */
  readonly isThorough?: true;
  /** With enough evidence, report "not found" without waiting for slow owners. */
  readonly skipsSlow?: true;
  /** The get counts as opening a file, so the member keeps a local copy of it. The engine ignores this. */
  readonly opensFile?: true;
}

const GET_POLICIES = {
  /** A quorum read. */
  default: {},
  /** For previews and the notes of an upload, which may treat slow owners as offline. */
  'default-prompt': { skipsSlow: true },
  /** For a read with R = 1 that must not settle for the first copy. */
  'default-thorough': { isThorough: true },
  /** "Not found" needs replies that overlap every write quorum, in any bucket. For collectors and complete exports. */
  strict: { acceptsMiss: false },

  /** Goes on while owners are offline. The member's features use the policies of this group. */
  available: { acceptsMiss: true },
  /** Also treats slow owners as offline. */
  prompt: { acceptsMiss: true, skipsSlow: true },
  /** Merges the copies of all online owners. Exports and imports would treat missed siblings as absent. */
  thorough: { acceptsMiss: true, isThorough: true },
  /** Also works on an offline device that is still joining. */
  unfetched: { acceptsMiss: true, acceptsUnfetched: true },
  /** Asks peers only if this device has no value, or its disk is slow. */
  local: { acceptsMiss: true, prefersLocal: true },
  /** Combines `local` and `unfetched`. */
  'local-unfetched': { acceptsMiss: true, prefersLocal: true, acceptsUnfetched: true },
  /** Like `local`, but trusts a local miss. For keys that are usually absent. */
  'local-miss': { acceptsMiss: true, prefersLocal: true, acceptsOwnMiss: true },
  /** Trusts a local miss, and waits for a slow disk. For reads that every member makes after a change. */
  own: { acceptsMiss: true, requiresLocal: true, acceptsOwnMiss: true },

  /** A client's get or page of rows. The suffixes stand for the public options `here`, `ownCopy` and `skipsSlow`. */
  client: { opensFile: true },
  'client-prompt': { opensFile: true, skipsSlow: true },
  'client-local': { opensFile: true, prefersLocal: true },
  'client-local-prompt': { opensFile: true, prefersLocal: true, skipsSlow: true },
  'client-own': { opensFile: true, requiresLocal: true },
  'client-own-prompt': { opensFile: true, requiresLocal: true, skipsSlow: true },
  'client-local-own': { opensFile: true, prefersLocal: true, requiresLocal: true },
  'client-local-own-prompt': { opensFile: true, prefersLocal: true, requiresLocal: true, skipsSlow: true },
} as const satisfies Record<string, GetPolicy>;

export type GetPolicyName = keyof typeof GET_POLICIES;

/** The policies that accept a miss in every bucket. */
export type AvailablePolicyName = {
  [Name in GetPolicyName]: (typeof GET_POLICIES)[Name] extends { acceptsMiss: true } ? Name : never;
}[GetPolicyName];

export function getPolicy(name: GetPolicyName = 'default'): GetPolicy {
  return GET_POLICIES[name];
}
