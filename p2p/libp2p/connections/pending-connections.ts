/**
 * Limits the connections that are not admitted yet. One instance tracks unauthenticated connections, another
 * authenticated non-members. At the limit, the new connection is accepted, and the oldest one from the address with the
 * most connections is evicted. An attacker that holds idle connections open thus evicts its own, however many addresses
 * it uses.
 *
 * Without contention one address may use every slot, because many members may share a NAT or a machine. Before
 * authentication, a known member address gets a larger share, so that members can connect during a flood, and addresses
 * are compared in full, because devices on a LAN share an IPv6 prefix. Authenticated non-members are grouped by that
 * prefix (`networkOf`), since its owner controls every address in it.
 */
import type { MultiaddrConnection } from '@libp2p/interface';
import type { Multiaddr } from '@multiformats/multiaddr';
import { hostOf } from '../dialling/addresses.ts';

/** This many connections from a member's address weigh as much as one from any other. */
const MEMBER_SHARE = 8;

export type Arrival = Pick<MultiaddrConnection, 'remoteAddr' | 'abort' | 'addEventListener'>;

export interface PendingConnectionsInit {
  readonly max: number;
  /** Whether the host is a known address of a member. */
  readonly isMemberHost: (host: string) => boolean;
  /** Groups addresses for eviction. Defaults to `hostOf`. */
  readonly shareOf?: (address: Multiaddr) => string;
}

export class PendingConnections {
  readonly #max: number;
  readonly #isMemberHost: (host: string) => boolean;
  readonly #shareOf: (address: Multiaddr) => string;
  /** Grouped by address, oldest first. */
  readonly #pending = new Map<string, Set<Arrival>>();
  #count = 0;

  constructor({ max, isMemberHost, shareOf = hostOf }: PendingConnectionsInit) {
    this.#max = max;
    this.#isMemberHost = isMemberHost;
    this.#shareOf = shareOf;
  }

  get count(): number {
    return this.#count;
  }

  /** @returns false if the new connection itself is the one to evict. */
  add(arrival: Arrival): boolean {
    const host = this.#shareOf(arrival.remoteAddr);
    const ofHost = this.#pending.get(host) ?? new Set();
    this.#pending.set(host, ofHost.add(arrival));
    this.#count += 1;
    arrival.addEventListener('close', () => {
      this.remove(arrival);
    });
    const loser = this.#count > this.#max ? this.#loser(arrival) : undefined;
    if (loser !== undefined) this.remove(loser);
    if (loser !== arrival) loser?.abort(new Error('too many pending connections'));
    return loser !== arrival;
  }

  /** Stops tracking a connection that has authenticated, been admitted or closed. */
  remove(arrival: Arrival): void {
    const host = this.#shareOf(arrival.remoteAddr);
    const ofHost = this.#pending.get(host);
    if (ofHost?.delete(arrival) !== true) return;
    this.#count -= 1;
    if (ofHost.size === 0) this.#pending.delete(host);
  }

  #loser(newest: Arrival): Arrival {
    let most = 0;
    let loser = newest;
    for (const [host, ofHost] of this.#pending) {
      const share = ofHost.size / (this.#isMemberHost(host) ? MEMBER_SHARE : 1);
      if (share <= most) continue;
      most = share;
      // The new connection is the last in its group, so it is evicted only if it is alone there.
      loser = ofHost.values().next().value ?? newest;
    }
    return loser;
  }
}
