/** Turns the options of `connect` into the socket or address of a member. */
import type { RequestOptions } from 'node:https';
import { URL, urlToHttpOptions } from 'node:url';
import { isDeepStrictEqual } from 'node:util';
import { memberDataDir, socketPath } from '../base/device/data-dir-name.ts';
import { newError } from './error-kinds.ts';
import type { Address, ConnectOptions } from './types.ts';

export interface Endpoint {
  /** The data folder or the origin, for messages. */
  readonly name: string;
  readonly target: Pick<RequestOptions, 'socketPath' | 'protocol' | 'hostname' | 'port' | 'ca'>;
  readonly headers: Readonly<Record<string, string>>;
}

export type Locate = () => Promise<Endpoint>;

export function isSameEndpoint(a: Endpoint, b: Endpoint): boolean {
  return a === b || isDeepStrictEqual(a, b);
}

/** Returns one function for each member. @throws TypeError for contradictory options. */
export function locatorsOf(options: ConnectOptions): readonly Locate[] {
  if (typeof options !== 'object') throw new TypeError('connect takes an object, such as { dataDir }.');
  const { dataDir, url, token, locate, members, ca } = options;
  if ([dataDir, url ?? token, locate, members].filter((given) => given !== undefined).length > 1)
    throw new TypeError('connect takes only one of dataDir, url, members and locate.');
  if (members?.length === 0) throw new TypeError('members is empty.');
  if (locate !== undefined) return [async () => tcpEndpoint(await located(locate), ca)];
  const endpoints = members?.map((member) => tcpEndpoint(member, ca)) ?? [
    (url ?? token) === undefined ? socketEndpoint(dataDir) : tcpEndpoint(options, ca),
  ];
  return endpoints.map((endpoint) => async () => endpoint);
}

/** A failure counts as a lost connection, because `locate` may read files that a restarting member has yet to write. */
async function located(locate: () => Address | Promise<Address>): Promise<Address> {
  try {
    return await locate();
  } catch (cause) {
    throw newError('NO_CONNECTION', `locate failed: ${String(cause)}`, { cause });
  }
}

function socketEndpoint(dataDir: string | undefined): Endpoint {
  const name = memberDataDir(dataDir, process.env);
  const path = socketPath(name);
  if (path === undefined)
    throw newError('NO_CONNECTION', `The path ${name} is too long for a socket: pass url and token.`);
  return { name, target: { socketPath: path }, headers: { host: 'localhost' } };
}

function tcpEndpoint({ url, token }: Partial<Address>, ca: ConnectOptions['ca']): Endpoint {
  if (url === undefined || token === undefined) throw new TypeError('An address needs both url and token.');
  const parsed = URL.canParse(url) ? new URL(url) : undefined;
  if (parsed?.pathname !== '/' || !/^https?:$/.test(parsed.protocol))
    throw new TypeError('url must be http(s)://HOST:PORT.');
  const { protocol, hostname, port } = urlToHttpOptions(parsed);
  return {
    name: parsed.origin,
    target: { protocol, hostname, port, ca },
    headers: { authorization: `Bearer ${token.trim()}` },
  };
}
