/**
 * Chooses the addresses that a member advertises. A machine with containers, tunnels and temporary IPv6 addresses
 * listens on dozens, and peers dial only the first few, so the most likely reachable come first.
 */
import { ADDRESS_BYTES_MAX, ADVERTISED_ADDRESSES_MAX } from '../bounds.ts';
import { utf8Encode } from '../bytes/utf8.ts';

/**
 * Alternates between IPv4, IPv6 and link-local addresses (RFC 8305, section 4), so that a shortened list still has each
 * kind. Loopback comes last. The result fits into a member record.
 */
export function addressesToAdvertise(listened: readonly string[]): readonly string[] {
  const addresses = [...new Set(listened)].filter((address) => utf8Encode(address).length <= ADDRESS_BYTES_MAX);
  const ofKind = (kind: AddressKind): readonly string[] => addresses.filter((address) => kindOf(address) === kind);
  const external = [ofKind('ipv4'), ofKind('ipv6'), ofKind('link-local')];
  const alternating = addresses.flatMap((_, turn) => external.flatMap((group) => group[turn] ?? []));
  return [...alternating, ...ofKind('loopback')].slice(0, ADVERTISED_ADDRESSES_MAX);
}

type AddressKind = 'ipv4' | 'ipv6' | 'link-local' | 'loopback';

function kindOf(address: string): AddressKind {
  if (/^\/ip4\/127\.|^\/ip6\/::1\//.test(address)) return 'loopback';
  if (/^\/ip4\/169\.254\.|^\/ip6(?:zone)?\/fe[89ab]/i.test(address)) return 'link-local';
  return address.startsWith('/ip6') ? 'ipv6' : 'ipv4';
}
