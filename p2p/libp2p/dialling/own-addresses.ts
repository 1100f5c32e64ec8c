/** The addresses of this machine, as its network adapters report them. */
import { multiaddr } from '@multiformats/multiaddr';
import type { Multiaddr } from '@multiformats/multiaddr';
import { adapterCache } from '../adapters.ts';
import { hostOf } from './addresses.ts';

/**
 * Every address at which the listeners accept connections. libp2p expands a wildcard to the adapters' addresses but
 * omits 169.254.0.0/16, which is all that a direct cable has. IPv6 link-local addresses stay omitted: they
 * cannot be dialled without the name of an adapter on the dialling machine. `::1` is omitted where 127.0.0.1 serves
 * the same port.
 *
 * @param listen The configured addresses.
 * @param bound The addresses that libp2p's listeners report.
 */
export function listeningAddresses(listen: readonly string[], bound: readonly Multiaddr[]): Multiaddr[] {
  const loopbackPorts = bound.flatMap(
    (address) => /^\/ip4\/127\.0\.0\.1\/tcp\/(\d+)$/.exec(address.toString())?.[1] ?? [],
  );
  const wildcardPorts = loopbackPorts.filter(
    (port) => listen.includes(`/ip4/0.0.0.0/tcp/${port}`) || listen.includes('/ip4/0.0.0.0/tcp/0'),
  );
  const linkLocal = wildcardPorts.flatMap((port) =>
    ownIps()
      .filter((ip) => ip.startsWith('169.254.'))
      .map((ip) => multiaddr(`/ip4/${ip}/tcp/${port}`)),
  );
  const redundant = wildcardPorts.map((port) => `/ip6/::1/tcp/${port}`);
  return [...bound.filter((address) => !redundant.includes(address.toString())), ...linkLocal];
}

/** Whether a dial of this address stays on this machine. */
export function isOwnAddress(address: Multiaddr): boolean {
  const host = hostOf(address);
  return host.startsWith('127.') || ownIps().includes(host);
}

function ownIps(): readonly string[] {
  return Object.values(adapterCache.read()).flatMap((addresses = []) => addresses.map(({ address }) => address));
}
