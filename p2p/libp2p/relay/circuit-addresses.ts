/** Builds and reads `/p2p-circuit` addresses. */
import type { Connection } from '@libp2p/interface';
import type { Multiaddr } from '@multiformats/multiaddr';
import type { MemberId } from '../../types.ts';

/** The address of `member` through the relay at the other end of `toRelay`. */
export function circuitAddress(toRelay: Connection, member: MemberId): Multiaddr {
  const relay = toRelay.remotePeer.toString();
  const { remoteAddr } = toRelay;
  const base = remoteAddr.toString().endsWith(relay) ? remoteAddr : remoteAddr.encapsulate(`/p2p/${relay}`);
  return base.encapsulate(`/p2p-circuit/p2p/${member}`);
}

/** The relay that an address leads through, or `undefined` for a direct address. */
export function relayOf(address: Multiaddr): MemberId | undefined {
  return /\/p2p\/(\w+)\/p2p-circuit/.exec(address.toString())?.[1];
}
