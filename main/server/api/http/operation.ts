/** The description that every route gives of itself. `api/openapi/` turns these into the OpenAPI document. */
import type { CallName, HttpBodies } from '../../../contract/index.ts';
import type { JsonRoute, QueryType } from '../../../base/engine/call.ts';

export interface Operation extends Pick<JsonRoute<CallName>, 'summary' | 'errors'> {
  /** The `operationId`. Generated clients name their functions after it, so it must not change. */
  readonly id: string;
  readonly description?: string;
  /** Groups operations. Default: the name of the contract's file that has `call`. */
  readonly tag?: string;
  /** The call whose declaration and doc comments describe the parameters. */
  readonly call?: CallName;
  /** The same object that the handler passes to `pick`. */
  readonly query?: Readonly<Record<string, QueryType | undefined>>;
  /** Describes the parameters that `call` does not have. */
  readonly parameters?: Readonly<Record<string, { readonly description: string; readonly enum?: readonly string[] }>>;
  readonly headers?: Readonly<Partial<Record<RequestHeader, 'required' | 'optional'>>>;
  /** `params` stands for the parameters of `call` that are in neither the path nor the query. */
  readonly body?: Readonly<Record<string, Body | 'params'>>;
  readonly responses: Readonly<Record<number, Answer>>;
  /** The route needs no token. */
  readonly isPublic?: true;
}

export interface Answer {
  readonly description: string;
  readonly content?: Content;
  readonly headers?: readonly ResponseHeader[];
}

/** Bodies by media type. */
export type Content = Readonly<Record<string, Body>>;

/** `result` is the result of the operation's `call`, and `any` is any JSON value. */
export type Body = keyof HttpBodies | 'result' | 'any' | 'bytes' | 'text';

export type RequestHeader =
  | 'X-Causal-Context'
  | 'Idempotency-Key'
  | 'X-Scope'
  | 'Content-Range'
  | 'Range'
  | 'If-Range'
  | 'If-Match'
  | 'If-None-Match'
  | 'Accept';

export type ResponseHeader =
  | 'X-Causal-Context'
  | 'X-Maybe-Stale'
  | 'X-Away'
  | 'X-Partial'
  | 'X-Scope'
  | 'X-Written-By'
  | 'X-Written-At'
  | 'X-Stored-At'
  | 'X-Left-Out'
  | 'X-In-Conflict'
  | 'X-Conflict-Keys'
  | 'X-Cells-Left-Out'
  | 'X-Stored-Names'
  | 'X-Without-Base'
  | 'X-Formula-Risks'
  | 'X-Accel-Buffering'
  | 'ETag'
  | 'Content-Range'
  | 'Retry-After'
  | 'WWW-Authenticate';

export const STALE_HEADERS = ['X-Maybe-Stale', 'X-Away'] as const;

export function json<Name extends string>(body: Name): Readonly<Record<string, Name>> {
  return { 'application/json': body };
}
