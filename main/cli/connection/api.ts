/** The member's calls, over the JSON routes that `npm run openapi` lists in `routes.json`. */
import type { CallName, Params, Result } from '../../contract/index.ts';
import type { MemberClient, MemberRequest } from './member-client.ts';
import ROUTES from './routes.json' with { type: 'json' };

/** The member validates what the user typed, so a number or a choice may be given as text. */
type Typed<Value> = Value extends number | string ? Value | string : Value;
type Given<Fields> = {
  readonly [Name in keyof Fields]: Typed<Fields[Name]> | (undefined extends Fields[Name] ? undefined : never);
};

/** A result lacks the fields that the contract tags `@internal`. */
export type MemberApi = {
  readonly [Name in keyof typeof ROUTES & CallName]: (
    params: Given<Params<Name>>,
    options?: Pick<MemberRequest, 'timeoutMs'>,
  ) => Promise<Result<Name>>;
};

export function apiOf(client: MemberClient): MemberApi {
  const calls = Object.entries(ROUTES).map(([name, route]) => [
    name,
    (params: Readonly<Record<string, unknown>>, options = {}) =>
      client.json({ ...requestOf(route, params), ...options }),
  ]);
  return Object.fromEntries(calls) as MemberApi;
}

/** Parameters that are not in the path go into the query string or into a JSON body. */
function requestOf(
  [method = '', pattern = '', place]: readonly string[],
  params: Readonly<Record<string, unknown>>,
): MemberRequest {
  const segments = pattern.split('/');
  const path = segments
    .map((one) => (one.startsWith(':') ? encodeURIComponent(String(params[one.slice(1)])) : one))
    .join('/');
  const rest = Object.fromEntries(Object.entries(params).filter(([name]) => !segments.includes(`:${name}`)));
  if (place === 'query' || Object.keys(rest).length === 0) return { method, path, query: rest };
  return { method, path, headers: { 'content-type': 'application/json' }, body: JSON.stringify(rest) };
}
