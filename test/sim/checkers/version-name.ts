import { dotName } from '../../../p2p/causality/dot.ts';
import type { Dot } from '../../../p2p/types.ts';

/** Identifies one version of a key. */
export function versionName(keyId: string, dot: Dot): string {
  return `${keyId} ${dotName(dot)}`;
}
