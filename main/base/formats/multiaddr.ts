/** Reads the parts of multiaddrs as text, without loading libp2p. */
import { isIP } from 'node:net';

export const PORT_MAX = 65_535;

/** Removes `/p2p/…` and everything after it. */
export function withoutPeer(address: string): string {
  return address.replace(/\/p2p\/.*$/, '');
}

export function ipOf(address: string): string | undefined {
  const ip = /^\/ip[46]\/([^/]+)\//.exec(address)?.[1];
  return ip !== undefined && isIP(ip) !== 0 ? ip : undefined;
}

export function isLoopback(address: string): boolean {
  return address.startsWith('/ip4/127.') || address.startsWith('/ip6/::1/');
}

export function familyOf(ip: string): 'ipv4' | 'ipv6' {
  return isIP(ip) === 6 ? 'ipv6' : 'ipv4';
}
