/** Forwards to `schemas.ts` and `api/calls.ts`. */
import type { CallName, Params } from '../contract/index.ts';

export { isCallName, PARAMS } from '../api/calls.ts';
export { checkParams, KEYS_LIMIT_MAX } from './schemas.ts';
export type Checked<C extends CallName> = Params<C>;
