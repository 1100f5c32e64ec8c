/** Separate from `copies-text.ts`, so that the command line loads no message catalogue. */
import type { Redundancy } from '../contract/index.ts';

/** Whether some data may exist only on the absent devices. Removing them would lose it, so no advice suggests that. */
export function isStranded(copies: Redundancy | undefined): boolean {
  return copies?.fewest === 0;
}
