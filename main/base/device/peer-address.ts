/**
 * Checks `--peer` addresses. An invalid one only causes a warning, because the member may find its team in other ways.
 */
import { isIP } from 'node:net';
import { PORT_MAX } from '../formats/multiaddr.ts';

/** A `dnsaddr` needs no port, since DNS supplies it. */
export function canBeDialled(address: string): boolean {
  const [, family, host = '', port] =
    /^(?:\/ip6zone\/[^/\s]+)?\/(?:ip([46])|dns(?:[46]|addr)?)\/([^/%\s]+)\/tcp\/([1-9]\d{0,4})(?:\/p2p\/\w+)?$/.exec(
      address,
    ) ?? [];
  const hasPort = (family === undefined || isIP(host) === Number(family)) && Number(port) <= PORT_MAX;
  return hasPort || /^\/dnsaddr\/[^/\s]+(?:\/p2p\/\w+)?$/.test(address);
}

/** Returns one warning for each address that can never connect. */
export function peerWarnings(addresses: readonly string[]): readonly string[] {
  return addresses
    .filter((address) => !canBeDialled(address))
    .map(
      (address) =>
        `--peer: "${address}" will never connect. Use an address with a TCP port, such as /ip4/192.168.1.20/tcp/4001.`,
    );
}
