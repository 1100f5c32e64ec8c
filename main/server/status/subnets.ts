/** Relates other members' addresses and routes to this device's adapters. */
import { BlockList, isIP } from 'node:net';
import { familyOf, ipOf, isLoopback } from '../../base/formats/multiaddr.ts';
import type { InterfaceFact, MemberFact } from '../../contract/status/doctor-facts.ts';

/** Names of VPN interfaces on Linux, macOS and Windows. */
const TUNNEL = /^(tun|tap|wg|utun|ppp|ipsec|tailscale|zt|nordlynx|proton|gpd|cscotun|vpn)/i;

export function tunnels(interfaces: readonly InterfaceFact[]): readonly string[] {
  return [...new Set(interfaces.filter(isRoutable).map(({ name }) => name))].filter((name) => TUNNEL.test(name));
}

/** A member's distinct routable addresses, without those that this device has too, such as a container bridge's. */
export function foreignIps(member: MemberFact, interfaces: readonly InterfaceFact[]): readonly string[] {
  return ipsOf(member).filter((ip) => !isLinkLocal(ip) && !interfaces.some(({ address }) => address === ip));
}

/** Whether an adapter can lead to another device. */
export function hasNetwork(others: readonly MemberFact[], interfaces: readonly InterfaceFact[]): boolean {
  // A member without an address of its own runs on this machine, has passed on its lease, or uses a direct cable.
  const elsewhere = others.filter((member) => foreignIps(member, interfaces).length > 0);
  const shared = new Set(elsewhere.flatMap(ipsOf));
  const used = new Set(others.flatMap(({ routes = [] }) => routes.map((route) => route.interface)));
  const hasCable = others.some((member) => !elsewhere.includes(member) && ipsOf(member).some(isLinkLocal));
  return interfaces.some((adapter) =>
    isRoutable(adapter)
      ? !shared.has(adapter.address) || used.has(adapter.name)
      : hasCable && !adapter.internal && isIP(adapter.address) === 4,
  );
}

/** Whether the system says that no adapter leads to the member. */
export function hasNoRoute(member: MemberFact, interfaces: readonly InterfaceFact[]): boolean {
  const unrouted = member.routes?.filter((route) => route.interface === null) ?? [];
  return unrouted.length > 0 && unrouted.length === foreignIps(member, interfaces).length;
}

/** True if both sides have routable addresses, and none of the member's own is on a local subnet. */
export function isOutsideSubnets(member: MemberFact, interfaces: readonly InterfaceFact[]): boolean {
  const ips = foreignIps(member, interfaces);
  return ips.length > 0 && interfaces.some(hasSubnet) && ips.every((ip) => adaptersOn(ip, interfaces).length === 0);
}

/** The tunnels that lead to a member, or all tunnels if its routes are unknown. */
export function tunnelsTo({ routes = [] }: MemberFact, interfaces: readonly InterfaceFact[]): readonly string[] {
  return tunnels(interfaces).filter((name) => routes.length === 0 || routes.some((route) => route.interface === name));
}

/**
 * The adapter that diverts all traffic for a member on a local subnet. It is taken for a VPN whatever its name, which
 * on Windows may be "Ethernet 3".
 */
export function capturingAdapter(
  { routes = [] }: MemberFact,
  interfaces: readonly InterfaceFact[],
): string | undefined {
  let capturing: string | undefined;
  for (const { address, interface: used } of routes) {
    const direct = adaptersOn(address, interfaces).filter((name) => !TUNNEL.test(name));
    if (used === null || direct.length === 0) continue;
    if (direct.includes(used)) return undefined;
    capturing = used;
  }
  return capturing;
}

function ipsOf({ addresses }: MemberFact): readonly string[] {
  return [...new Set(addresses.filter((address) => !isLoopback(address)).flatMap((address) => ipOf(address) ?? []))];
}

/** The names of the adapters whose subnet contains the address. */
function adaptersOn(ip: string, interfaces: readonly InterfaceFact[]): readonly string[] {
  return interfaces.filter(hasSubnet).flatMap(({ name, address, prefix }) => {
    const subnet = new BlockList();
    // Node aborts on a prefix of -0.
    subnet.addSubnet(address, Math.abs(prefix), familyOf(address));
    return subnet.check(ip, familyOf(ip)) ? name : [];
  });
}

function hasSubnet(adapter: InterfaceFact): boolean {
  const { address, prefix } = adapter;
  const bits = isIP(address) === 6 ? 128 : 32;
  return isRoutable(adapter) && isIP(address) !== 0 && Number.isInteger(prefix) && prefix >= 0 && prefix <= bits;
}

function isRoutable({ internal, address }: InterfaceFact): boolean {
  return !internal && !isLinkLocal(address);
}

/** Link-local addresses look the same on every network, so they prove nothing. */
function isLinkLocal(ip: string): boolean {
  return ip.startsWith('169.254.') || /^fe[89ab]/i.test(ip);
}
