/**
 * Asks the system which adapter leads to an address. Connecting a UDP socket sends no packet, but makes Linux, macOS
 * and Windows choose a route, whose source address identifies the adapter.
 */
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { isIPv6 } from 'node:net';
import type { InterfaceFact, MemberFact, RouteFact } from '../../contract/status/doctor-facts.ts';
import { foreignIps } from './subnets.ts';

const DISCARD_PORT = 9;
const ROUTES_PER_MEMBER_MAX = 16;

/** Adds `routes` to the members that are not reached. Only one socket is open at a time. */
export async function withRoutes(
  members: readonly MemberFact[],
  interfaces: readonly InterfaceFact[],
): Promise<readonly MemberFact[]> {
  const routed: MemberFact[] = [];
  for (const member of members) {
    const ips = member.self || member.liveness === 'alive' ? [] : foreignIps(member, interfaces);
    const routes: RouteFact[] = [];
    for (const address of ips.slice(0, ROUTES_PER_MEMBER_MAX)) {
      const name = await findAdapter(address, interfaces);
      if (name !== undefined) routes.push({ address, interface: name });
    }
    routed.push(routes.length === 0 ? member : { ...member, routes });
  }
  return routed;
}

/** Returns `null` if there is no route, and `undefined` if the system does not tell. */
async function findAdapter(ip: string, interfaces: readonly InterfaceFact[]): Promise<string | null | undefined> {
  const socket = createSocket(isIPv6(ip) ? 'udp6' : 'udp4');
  try {
    socket.connect(DISCARD_PORT, ip);
    await once(socket, 'connect');
    const source = socket.address().address;
    return interfaces.find(({ address }) => address === source)?.name;
  } catch (error) {
    // EHOSTUNREACH proves nothing: macOS also uses it to deny access to the local network.
    return (error as NodeJS.ErrnoException).code === 'ENETUNREACH' ? null : undefined;
  } finally {
    socket.close();
  }
}
