/** Forwards to `schemas.ts` and `api/calls.ts`. */
export { PARAMS } from '../api/calls.ts';
export { checkParams, KEYS_LIMIT_MAX } from './schemas.ts';
