/** Turns the options of `connect` into the socket or address of a member. */
import type { RequestOptions } from 'node:http';
import { urlToHttpOptions } from 'node:url';
import { memberDataDir, socketPath } from '../base/device/data-dir-name.ts';
import { RingleafError } from './error.ts';
import type { Address, ConnectOptions } from './types.ts';

export interface Endpoint {
  /** The data folder or the origin, for messages. */
  readonly name: string;
  readonly target: Pick<RequestOptions, 'socketPath' | 'hostname' | 'port'>;
  readonly headers: Readonly<Record<string, string>>;
}

export type Locate = () => Promise<Endpoint>;

/** @throws TypeError for contradictory options. */
export function locatorOf(options: ConnectOptions): Locate {
  if (typeof options !== 'object') throw new TypeError('connect takes an object, such as { dataDir }.');
  const { dataDir, url, token, locate } = options;
  if ([dataDir, url ?? token, locate].filter((given) => given !== undefined).length > 1)
    throw new TypeError('connect takes only one of dataDir, url and locate.');
  if (locate !== undefined) return async () => tcpEndpoint(await located(locate));
  const fixed = (url ?? token) === undefined ? socketEndpoint(dataDir) : tcpEndpoint(options);
  return async () => fixed;
}

/** A failure counts as a lost connection, because `locate` may read files that a restarting member has yet to write. */
async function located(locate: () => Address | Promise<Address>): Promise<Address> {
  try {
    return await locate();
  } catch (cause) {
    throw new RingleafError('NO_CONNECTION', `locate failed: ${String(cause)}`, { cause });
  }
}

function socketEndpoint(dataDir: string | undefined): Endpoint {
  const name = memberDataDir(dataDir, process.env);
  const path = socketPath(name);
  if (path === undefined)
    throw new RingleafError('NO_CONNECTION', `The path ${name} is too long for a socket: pass url and token.`);
  return { name, target: { socketPath: path }, headers: { host: 'localhost' } };
}

function tcpEndpoint({ url, token }: Partial<Address>): Endpoint {
  if (url === undefined || token === undefined) throw new TypeError('An address needs both url and token.');
  const parsed = URL.canParse(url) ? new URL(url) : undefined;
  if (parsed?.protocol !== 'http:' || parsed.pathname !== '/') throw new TypeError('url must be http://HOST:PORT.');
  const { hostname, port } = urlToHttpOptions(parsed);
  return { name: parsed.origin, target: { hostname, port }, headers: { authorization: `Bearer ${token.trim()}` } };
}
