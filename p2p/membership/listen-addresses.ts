/**
 * Chooses the addresses that a member advertises. A machine with containers, tunnels and temporary IPv6 addresses
 * listens on dozens, and peers dial only the first few, so the most likely reachable come first.
 */
import { ADDRESS_BYTES_MAX, ADVERTISED_ADDRESSES_MAX } from '../bounds.ts';
import { utf8Encode } from '../bytes/utf8.ts';
import type { MemberId, MemberRecord } from '../types.ts';

/** The entry among a member's addresses which says that it relays. It has no host, so nobody dials it. */
export function relayMark(member: MemberId): string {
  return `/p2p/${member}/p2p-circuit`;
}

export function isRelayMark(address: string): boolean {
  return /^\/p2p\/\w+\/p2p-circuit$/.test(address);
}

/**
 * The last entry among the addresses of a member that has left after a complete handoff. It has no host, so nobody dials
 * it.
 */
export const HANDOVER_MARK = '/p2p-circuit';

/**
 * The prefix of the entry that lists a member's intact boots (`fencing/intact-boots.ts`). It is no valid multiaddr,
 * and is hidden like a relayed address.
 */
export const BOOTS_MARK = '/p2p-circuit/p2p/';

/** The addresses that the member has announced, without the list of its boots. */
export function announcedAddresses({ addresses }: MemberRecord): readonly string[] {
  return addresses.filter((address) => !address.startsWith(BOOTS_MARK));
}

/**
 * Alternates between IPv4, IPv6 and link-local addresses (RFC 8305, section 4), so that a shortened list still has each
 * kind. Loopback and the relay mark come last. The result fits into a member record.
 */
export function addressesToAdvertise(listened: readonly string[]): readonly string[] {
  const addresses = [...new Set(listened)].filter((address) => utf8Encode(address).length <= ADDRESS_BYTES_MAX);
  const ofKind = (kind: AddressKind): readonly string[] => addresses.filter((address) => kindOf(address) === kind);
  const external = [ofKind('ipv4'), ofKind('ipv6'), ofKind('link-local')];
  const alternating = addresses.flatMap((_, turn) => external.flatMap((group) => group[turn] ?? []));
  const mark = ofKind('mark').slice(0, 1);
  return [...[...alternating, ...ofKind('loopback')].slice(0, ADVERTISED_ADDRESSES_MAX - mark.length), ...mark];
}

type AddressKind = 'ipv4' | 'ipv6' | 'link-local' | 'loopback' | 'mark';

function kindOf(address: string): AddressKind {
  if (isRelayMark(address)) return 'mark';
  if (/^\/ip4\/127\.|^\/ip6\/::1\//.test(address)) return 'loopback';
  if (/^\/ip4\/169\.254\.|^\/ip6(?:zone)?\/fe[89ab]/i.test(address)) return 'link-local';
  return address.startsWith('/ip6') ? 'ipv6' : 'ipv4';
}
