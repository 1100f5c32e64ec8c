/** Determines which addresses are on this device's own subnets. */
import { BlockList, isIP } from 'node:net';
import { networkInterfaces } from 'node:os';
import { familyOf, ipOf, isLoopback } from '../../base/formats/multiaddr.ts';
import type { InterfaceFact } from '../../contract/status/doctor-facts.ts';

/** Names of VPN interfaces on Linux, macOS and Windows. */
const TUNNEL = /^(tun|tap|wg|utun|ppp|ipsec|tailscale|zt|nordlynx|proton|gpd|cscotun|vpn)/i;

/** `prefix` is `NaN` for an address without a valid netmask. */
export function interfacesNow(): readonly InterfaceFact[] {
  return Object.entries(networkInterfaces()).flatMap(([name, addresses = []]) =>
    addresses.map(({ address, cidr, internal }) => ({ name, address, prefix: Number(cidr?.split('/')[1]), internal })),
  );
}

export function tunnels(interfaces: readonly InterfaceFact[]): readonly string[] {
  return [
    ...new Set(interfaces.filter(({ internal, name }) => !internal && TUNNEL.test(name)).map(({ name }) => name)),
  ];
}

/** The distinct IP addresses at which another machine could be reached. */
export function routableIps(addresses: readonly string[]): readonly string[] {
  const ips = addresses.filter((address) => !isLoopback(address)).flatMap((address) => ipOf(address) ?? []);
  return [...new Set(ips)].filter((ip) => !isLinkLocal(ip));
}

/** True if there are routable addresses and none is on a local subnet. */
export function isOutsideSubnets(addresses: readonly string[], interfaces: readonly InterfaceFact[]): boolean {
  const ips = routableIps(addresses);
  const here = subnetsOf(interfaces);
  return ips.length > 0 && here !== undefined && !ips.some((ip) => here.check(ip, familyOf(ip)));
}

/** Skips invalid subnets, and returns `undefined` if none is left. */
function subnetsOf(interfaces: readonly InterfaceFact[]): BlockList | undefined {
  const list = new BlockList();
  let isEmpty = true;
  for (const { address, prefix, internal } of interfaces) {
    const bits = isIP(address) === 6 ? 128 : 32;
    if (internal || isIP(address) === 0 || !Number.isInteger(prefix) || prefix < 0 || prefix > bits) continue;
    list.addSubnet(address, prefix, familyOf(address));
    isEmpty = false;
  }
  return isEmpty ? undefined : list;
}

/** Link-local addresses look the same on every network, so they prove nothing. */
function isLinkLocal(ip: string): boolean {
  return ip.startsWith('169.254.') || /^fe[89ab]/i.test(ip);
}
