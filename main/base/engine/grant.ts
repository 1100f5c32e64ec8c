/** The buckets to which a scoped token or the header `X-Scope` restricts a request. */
import { ApiError } from '../../contract/api-error.ts';

export interface Grant {
  /** Sorted, distinct and not empty. */
  readonly buckets: readonly string[];
  readonly write: boolean;
  readonly mayRead: (bucket: string) => boolean;
}

export function grantOf(buckets: readonly string[], write: boolean): Grant {
  const names = new Set(buckets);
  return { buckets: [...names].sort(), write, mayRead: (bucket) => names.has(bucket) };
}

export function outOfScope(what: string): ApiError {
  return new ApiError('FORBIDDEN', `The scope does not include ${what}.`);
}
