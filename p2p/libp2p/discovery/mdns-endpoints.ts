/** The network adapters on which mDNS runs, once for each IP version. */
import type { NetworkInterfaceInfo } from 'node:os';
import type { Adapters } from '../adapters.ts';

export interface Endpoint {
  readonly adapter: string;
  readonly type: 'udp4' | 'udp6';
  /** The source address of multicast packets sent through this adapter. */
  readonly address: string;
  /** Names the adapter in `addMembership` and `setMulticastInterface`. */
  readonly selector: string;
}

/** Per IP version. */
const ADAPTERS_MAX = 16;

/** Loopback is used only if no other adapter has an IPv4 address. */
export function endpointsOf(all: Adapters): readonly Endpoint[] {
  const adapters = Object.entries(all).map(([name, addresses = []]) => ({ name, addresses }));
  const external = adapters.filter(({ addresses }) => addresses.some(({ internal }) => !internal));
  const ipv4 = external.flatMap(ipv4Endpoint);
  return [ipv4.length > 0 ? ipv4 : adapters.flatMap(ipv4Endpoint), external.flatMap(ipv6Endpoint)].flatMap(
    (endpoints) => endpoints.slice(0, ADAPTERS_MAX),
  );
}

interface Adapter {
  readonly name: string;
  readonly addresses: readonly NetworkInterfaceInfo[];
}

function ipv4Endpoint({ name, addresses }: Adapter): readonly Endpoint[] {
  const address = addresses.find(({ family }) => family === 'IPv4')?.address;
  return address === undefined ? [] : [{ adapter: name, type: 'udp4', address, selector: address }];
}

/** Packets leave from the link-local address. An adapter that has no other IPv6 address cannot be dialled, and is skipped. */
function ipv6Endpoint({ name, addresses }: Adapter): readonly Endpoint[] {
  const ipv6 = addresses.filter((info) => info.family === 'IPv6');
  const linkLocal = ipv6.find(isLinkLocal);
  if (linkLocal === undefined || ipv6.every(isLinkLocal)) return [];
  const zone = process.platform === 'win32' ? linkLocal.scopeid : name;
  return [{ adapter: name, type: 'udp6', address: linkLocal.address, selector: `::%${zone}` }];
}

function isLinkLocal({ address }: NetworkInterfaceInfo): boolean {
  return /^fe[89ab]/i.test(address);
}
