/** Members before 0.4 ignore the headers of a conditional write, so clients check the release before they send one. */
import type { ApiErrorBody } from '../contract/index.ts';

export const NO_CONDITIONS = {
  code: 'NEEDS_UPDATE',
  message: 'The member runs a release without conditional writes: update and restart it.',
} as const satisfies ApiErrorBody;

export function obeysConditions(status: { readonly version: string }): boolean {
  return !/^0\.[0-3]\./.test(status.version);
}
