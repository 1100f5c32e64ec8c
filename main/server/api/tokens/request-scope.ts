/** Finds the scope of a request, from its token and its header `X-Scope`. */
import type { IncomingMessage } from 'node:http';
import * as v from 'valibot';
import { type Grant, grantOf, outOfScope } from '../../../base/engine/grant.ts';
import { parseJson } from '../../../base/formats/parse.ts';
import { checkParams } from '../../../base/formats/schemas.ts';
import { ApiError } from '../../../contract/api-error.ts';
import type { Dispatch } from '../dispatch.ts';
import type { Exchange } from '../http/exchange.ts';
import { bearerOf, type Guard } from '../http/guard.ts';
import { scopeParams } from './calls.ts';
import { TOKEN_PREFIX } from './tokens.ts';

/** The outer object makes errors name the header. */
const scopeHeader = v.object({ 'X-Scope': scopeParams });

/**
 * Authenticates a request. Revoking its token later closes its connection.
 * @returns `undefined` if the request is unrestricted.
 * @throws ApiError `UNAUTHORIZED`, `BAD_REQUEST`, `FORBIDDEN`.
 */
export function authenticateRequest(
  { request, response, segments }: Exchange,
  guard: Guard,
  { tokens }: Pick<Dispatch, 'tokens'>,
): Grant | undefined {
  const token = scopedTokenOf(request);
  if (token === undefined) guard.checkToken(request);
  const bearer = token === undefined ? undefined : tokens.authenticate(token);
  if (bearer !== undefined) {
    if (bearer.grant === 'metrics' && segments[0] !== 'metrics') throw outOfScope('anything but /metrics');
    const end = (): void => void response.destroy();
    bearer.signal.addEventListener('abort', end);
    response.once('close', () => bearer.signal.removeEventListener('abort', end));
  }
  const grant = bearer?.grant === 'metrics' ? undefined : bearer?.grant;
  const header = request.headers['x-scope'];
  if (header === undefined) return grant;
  const asked = parseScope(String(header));
  response.setHeader('X-Scope', 'applied');
  const { mayRead, write } = grant ?? asked;
  const buckets = asked.buckets.filter(mayRead);
  if (buckets.length === 0) throw outOfScope('any bucket of X-Scope');
  return grantOf(buckets, asked.write && write);
}

/** @param given The token in the query string. @throws ApiError `FORBIDDEN` if the request has a scope. */
export function refuseScopedSocket(
  request: IncomingMessage,
  given: string | undefined,
  { tokens }: Pick<Dispatch, 'tokens'>,
): void {
  const token = given?.startsWith(TOKEN_PREFIX) === true ? given : scopedTokenOf(request);
  if (token !== undefined) tokens.authenticate(token);
  if (token !== undefined || request.headers['x-scope'] !== undefined) throw outOfScope('the WebSocket');
}

function scopedTokenOf(request: IncomingMessage): string | undefined {
  return request.headers.authorization?.includes(TOKEN_PREFIX) === true ? bearerOf(request) : undefined;
}

function parseScope(header: string): Grant {
  // node:http decodes headers as Latin-1.
  const json = parseJson(Buffer.from(header, 'latin1').toString());
  if (json === undefined) throw new ApiError('BAD_REQUEST', 'X-Scope: JSON such as {"buckets":["notes"]}');
  const { buckets, write = false } = checkParams(scopeHeader, { 'X-Scope': json })['X-Scope'];
  return grantOf(buckets, write);
}
