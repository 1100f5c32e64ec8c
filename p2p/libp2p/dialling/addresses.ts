/** Parses untrusted addresses from member records, invites and the command line. */
import { multiaddr } from '@multiformats/multiaddr';
import type { Multiaddr } from '@multiformats/multiaddr';
import { ADDRESS_BYTES_MAX, ADVERTISED_ADDRESSES_MAX } from '../../bounds.ts';
import type { MemberId } from '../../types.ts';
import { publicKeyOf } from '../keys/identity.ts';

/** Returns `undefined` if the text is not a multiaddr or has nothing to dial (multiaddr accepts empty text). */
export function parseAddress(text: string): Multiaddr | undefined {
  if (text.length > ADDRESS_BYTES_MAX) return undefined;
  try {
    const address = multiaddr(text);
    const first = address.getComponents()[0];
    return first === undefined || first.name === 'p2p' ? undefined : address;
  } catch {
    return undefined;
  }
}

/** The peer id that an address ends with. */
export function memberOf(address: Multiaddr): MemberId | undefined {
  return address.getComponents().findLast((part) => part.name === 'p2p')?.value;
}

/** The address's IP address or host name, or the whole address if it has neither. */
export function hostOf(address: Multiaddr): string {
  const host = address.getComponents().find(({ name }) => name === 'ip4' || name === 'ip6' || name.startsWith('dns'));
  return host?.value ?? address.toString();
}

/** The part of an address that one party typically controls: the /64 prefix for IPv6, otherwise the host. */
export function networkOf(address: Multiaddr): string {
  const host = hostOf(address);
  // An IPv4-mapped address is identified by its last bits, not by its prefix.
  if (!host.includes(':') || host.startsWith('::ffff:')) return host;
  const [head = '', tail = ''] = host.split('::');
  const [before, after] = [head, tail].map((part) => (part === '' ? [] : part.split(':'))) as [string[], string[]];
  const zeros = Array.from({ length: 8 - before.length - after.length }, () => '0');
  return `${[...before, ...zeros, ...after].slice(0, 4).join(':')}::/64`;
}

/** A member's usable addresses, each ending in its `/p2p/…`. Addresses that name another peer are dropped. */
export function memberMultiaddrs(member: MemberId, addresses: readonly string[]): Multiaddr[] {
  // multiaddr accepts any text after /p2p/; the dial would throw on it later.
  if (publicKeyOf(member) === undefined) return [];
  const usable: Multiaddr[] = [];
  for (const text of addresses.slice(0, ADVERTISED_ADDRESSES_MAX)) {
    const address = parseAddress(text);
    if (address === undefined) continue;
    const named = memberOf(address);
    if (named === undefined) usable.push(address.encapsulate(`/p2p/${member}`));
    else if (named === member) usable.push(address);
  }
  return usable;
}
