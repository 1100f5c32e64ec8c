/** Parses an untrusted address that a user typed or pasted: `HOST:PORT`, or a TCP multiaddr. */
import { isIP } from 'node:net';
import { ADDRESS_BYTES_MAX } from '../../../p2p/bounds.ts';
import { ApiError } from '../../contract/api-error.ts';
import { t } from '../../shared/messages/errors.ts';
import { PORT_MAX, withoutPeer } from './multiaddr.ts';

const MULTIADDR = /^\/(ip4|ip6|dns|dns4|dns6)\/([^/]+)\/tcp\/(\d{1,5})(?:\/p2p\/([1-9A-HJ-NP-Za-km-z]{40,64}))?\/?$/;
const HOST_PORT = /^(?:\[([0-9A-Fa-f:.]+)\]|([^\s:/[\]]+)):(\d{1,5})$/;
/** Leaves room for the relay's id and `/p2p-circuit`, which an invite appends. */
const PUBLIC_ADDRESS_BYTES_MAX = ADDRESS_BYTES_MAX - 80;
/** An RFC 1123 host name, optionally fully qualified. */
const NAME =
  /^(?=.{1,253}$)[A-Za-z0-9](?:[A-Za-z0-9-]{0,61}[A-Za-z0-9])?(?:\.[A-Za-z0-9](?:[A-Za-z0-9-]{0,61}[A-Za-z0-9])?)*\.?$/;

/** Returns the canonical multiaddr. @throws ApiError `BAD_REQUEST`. */
export function toDialAddress(typed: string): string {
  const text = typed.trim();
  const address = text.length > ADDRESS_BYTES_MAX ? undefined : (fromMultiaddr(text) ?? fromHostPort(text));
  if (address !== undefined) return address;
  throw new ApiError('BAD_REQUEST', t.phrase('invalidAddress'));
}

/**
 * Parses a public address as people write it: a host name or IP address, with or without a port, or a multiaddr. A URL
 * counts as its host, since dynamic DNS services show names that way.
 * @returns The multiaddr without `/p2p/…`, or `undefined` if the text is no address.
 */
export function publicMultiaddr(typed: string, defaultPort: number): string | undefined {
  const text = typed.trim().replace(/^https?:\/\/([^/]+)\/?$/i, '$1');
  const host = isIP(text) === 6 ? `[${text}]` : text;
  const address = tcpMultiaddr(text) ?? fromHostPort(host) ?? fromHostPort(`${host}:${defaultPort}`);
  return address !== undefined && address.length <= PUBLIC_ADDRESS_BYTES_MAX ? address : undefined;
}

/** Returns the canonical multiaddr without `/p2p/…`, or `undefined` if the text is no TCP multiaddr. */
export function tcpMultiaddr(text: string): string | undefined {
  const address = withoutPeer(fromMultiaddr(text) ?? '');
  return address !== '' && address.length <= PUBLIC_ADDRESS_BYTES_MAX ? address : undefined;
}

function fromMultiaddr(text: string): string | undefined {
  const [, kind = '', place = '', port = '', peer] = MULTIADDR.exec(text) ?? [];
  const isPlace = kind.startsWith('dns') ? isHostName(place) : isSomewhere(place, kind === 'ip4' ? 4 : 6);
  if (!isPlace || !isPort(port)) return undefined;
  return `/${kind}/${place.toLowerCase()}/tcp/${Number(port)}${peer === undefined ? '' : `/p2p/${peer}`}`;
}

function fromHostPort(text: string): string | undefined {
  const [, bracketed, host = '', port = ''] = HOST_PORT.exec(text) ?? [];
  if (!isPort(port)) return undefined;
  if (bracketed !== undefined)
    return isSomewhere(bracketed, 6) ? `/ip6/${bracketed.toLowerCase()}/tcp/${Number(port)}` : undefined;
  if (isSomewhere(host, 4)) return `/ip4/${host}/tcp/${Number(port)}`;
  return isHostName(host) ? `/dns/${host.toLowerCase()}/tcp/${Number(port)}` : undefined;
}

function isPort(text: string): boolean {
  return Number(text) >= 1 && Number(text) <= PORT_MAX;
}

/** Text made only of digits and dots is a mistyped IP address, not a host name. */
function isHostName(host: string): boolean {
  return NAME.test(host) && !/^[\d.]+$/.test(host);
}

/** Accepts only unicast addresses: not unspecified, multicast or broadcast. */
function isSomewhere(ip: string, family: 4 | 6): boolean {
  if (isIP(ip) !== family) return false;
  const first = Number(ip.split('.', 1)[0]);
  return family === 4 ? first > 0 && first < 224 : !/^[0:]+$/.test(ip) && !/^ff/i.test(ip);
}
