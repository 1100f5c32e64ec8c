/** Relaying for members that cannot reach each other. */

export interface RelayCalls {
  /** Whether this device relays, and where it is reached. */
  relay: (params: Record<string, never>) => RelayInfo;
  /**
   * Switches relaying on or off, at once and for later starts. `address` is the public host name or IP address, with an
   * optional port. `null` clears it, and without it the address stays.
   */
  setRelay: (params: { readonly enabled: boolean; readonly address?: string | null }) => RelayInfo;
}

export interface RelayInfo {
  readonly enabled: boolean;
  /** The public address, as it was entered. */
  readonly address: string | null;
  /** The TCP port that a router must forward to this device. `null` while the device does not listen. */
  readonly port: number | null;
  /** This device's IPv4 addresses in its own networks. */
  readonly localHosts: readonly string[];
  /** The multiaddrs that this device names beside those it listens on: `address`, and those of `--announce`. */
  readonly announced: readonly string[];
  /** Members that can be reached through this device now. */
  readonly reservations: number;
  /** Connections between other devices that this device carries now. */
  readonly circuits: number;
}

/** The way that frames take to a member. `via` is the member id of the relay. */
export type MemberConnection = { readonly kind: 'direct' } | { readonly kind: 'relayed'; readonly via: string };
