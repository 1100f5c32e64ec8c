/** Matches requests to routes by path segment. `:name` matches any one segment. */
import { ApiError } from '../../../contract/api-error.ts';
import type { Access } from '../../../contract/index.ts';
import type { Method } from '../../../base/engine/call.ts';
import type { Exchange } from './exchange.ts';
import type { Operation } from './operation.ts';

export type Handler = (exchange: Exchange, args: Readonly<Record<string, string>>) => Promise<void> | void;

export interface Route {
  readonly method: Method;
  readonly path: string;
  /** The least access that the route needs, checked before the body is read. With `call`, the route's call checks it. */
  readonly needs: Access | 'call';
  /**
   * Allows the route with a scoped token. The parameter `bucket` and the dispatcher's calls are checked. A handler that
   * uses the engine, the session or events must itself keep to the exchange's `grant`.
   */
  readonly scoped?: true;
  readonly operation: Operation;
  readonly handle: Handler;
}

type Patterned = Route & { readonly pattern: readonly string[] };

/** Routes by the number of segments in their paths. */
export type RouteTable = ReadonlyMap<number, readonly Patterned[]>;

export function buildRouteTable(routes: readonly Route[]): RouteTable {
  const table = new Map<number, Patterned[]>();
  for (const one of routes) {
    const pattern = one.path.slice(1).split('/');
    table.getOrInsert(pattern.length, []).push({ ...one, pattern });
  }
  return table;
}

/** @throws ApiError `NOT_FOUND`, `METHOD_NOT_ALLOWED`. */
export async function route(routes: RouteTable, exchange: Exchange): Promise<void> {
  const { segments } = exchange;
  const candidates = routes.get(segments.length) ?? [];
  // HEAD runs as GET; node:http leaves out the body.
  const method = exchange.method === 'HEAD' ? 'GET' : exchange.method;
  for (const one of candidates)
    if (one.method === method && fits(one.pattern, segments))
      return one.handle(exchange, argsIn(one.pattern, segments));
  const fitting = candidates.filter(({ pattern }) => fits(pattern, segments));
  const advice = continuesAfterKey(routes, segments) ? ' If the key contains a slash, encode it as %2F.' : '';
  if (fitting.length === 0) throw new ApiError('NOT_FOUND', `There is nothing at this address.${advice}`);
  const allowed = [...new Set(fitting.map((candidate) => candidate.method))].join(', ');
  exchange.response.setHeader('Allow', allowed);
  throw new ApiError('METHOD_NOT_ALLOWED', `This address takes ${allowed}.${advice}`);
}

function continuesAfterKey(routes: RouteTable, segments: readonly string[]): boolean {
  return [...routes.values()]
    .flat()
    .some(({ pattern }) => pattern.at(-1) === ':key' && pattern.length < segments.length && fits(pattern, segments));
}

function fits(pattern: readonly string[], segments: readonly string[]): boolean {
  return pattern.every((part, index) => part === segments[index] || part.startsWith(':'));
}

function argsIn(pattern: readonly string[], segments: readonly string[]): Readonly<Record<string, string>> {
  const args: Record<string, string> = {};
  for (const [index, part] of pattern.entries()) if (part.startsWith(':')) args[part.slice(1)] = segments[index] ?? '';
  return args;
}
