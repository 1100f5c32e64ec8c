/**
 * libp2p's TCP transport, with listeners that expand a wildcard address from the adapter cache. The library's listener
 * lists the adapters on every `getAddrs()`, which libp2p calls whenever it needs its own addresses.
 */
import type { Listener } from '@libp2p/interface';
import { tcp } from '@libp2p/tcp';
import type { TCPOptions } from '@libp2p/tcp';
import { multiaddr } from '@multiformats/multiaddr';
import type { Multiaddr } from '@multiformats/multiaddr';
import { adapterCache } from '../adapters.ts';
import { hostOf } from '../dialling/addresses.ts';

const WILDCARDS = new Map([
  ['0.0.0.0', { family: 'IPv4', protocol: 'ip4' }],
  ['::', { family: 'IPv6', protocol: 'ip6' }],
]);
/** The library omits these addresses too. */
const LINK_LOCAL = /^(169\.254\.|fe80)/i;

export function cachedTcp(options: TCPOptions): ReturnType<typeof tcp> {
  return (components) => {
    const transport = tcp(options)(components);
    const createListener = transport.createListener.bind(transport);
    transport.createListener = (init) => withCachedAddresses(createListener(init));
    return transport;
  };
}

function withCachedAddresses(listener: Listener): Listener {
  const listen = listener.listen.bind(listener);
  const getAddrs = listener.getAddrs.bind(listener);
  let host = '';
  let port: string | undefined;
  listener.addEventListener('close', () => (port = undefined));
  listener.listen = (address): Promise<void> => {
    host = hostOf(address);
    return listen(address);
  };
  listener.getAddrs = (): Multiaddr[] => {
    const wildcard = WILDCARDS.get(host);
    if (wildcard === undefined) return getAddrs();
    const usable = Object.values(adapterCache.read())
      .flatMap((addresses) => addresses ?? [])
      .filter(({ family, address }) => family === wildcard.family && !LINK_LOCAL.test(address));
    if (usable.length === 0) return [];
    // The library reveals the bound port only as part of an address.
    port ??= getAddrs()[0]
      ?.getComponents()
      .find(({ name }) => name === 'tcp')?.value;
    if (port === undefined) return [];
    return usable.map(({ address }) => multiaddr(`/${wildcard.protocol}/${address}/tcp/${port}`));
  };
  return listener;
}
