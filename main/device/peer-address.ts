/**
 * Addresses of other devices that the command line or a service file names. One that cannot be dialled keeps no member
 * from starting, which may find its team by other ways: people are told instead.
 */
import { isIP } from 'node:net';

const PORT_MAX = 65_535;

/** A `dnsaddr` finds its port by its name. */
export function canBeDialled(address: string): boolean {
  const [, family, host = '', port] =
    /^(?:\/ip6zone\/[^/\s]+)?\/(?:ip([46])|dns(?:[46]|addr)?)\/([^/%\s]+)\/tcp\/([1-9]\d{0,4})(?:\/p2p\/\w+)?$/.exec(
      address,
    ) ?? [];
  const hasPort = (family === undefined || isIP(host) === Number(family)) && Number(port) <= PORT_MAX;
  return hasPort || /^\/dnsaddr\/[^/\s]+(?:\/p2p\/\w+)?$/.test(address);
}

/** A sentence for each that never connects. */
export function peerWarnings(addresses: readonly string[]): readonly string[] {
  return addresses
    .filter((address) => !canBeDialled(address))
    .map(
      (address) =>
        `--peer: "${address}" is no address with a TCP port, such as /ip4/192.168.1.20/tcp/4001, and never connects.`,
    );
}
