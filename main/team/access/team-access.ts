/** This device's access as clients see it. */
import type { TeamAccess } from '../../contract/index.ts';
import type { EngineHost } from '../../base/engine/call.ts';
import type { KeptWrites } from './kept-writes.ts';

export interface AccessSource extends EngineHost {
  readonly session: { readonly kept: Pick<KeptWrites, 'count'> };
}

export function teamAccessOf(source: AccessSource): TeamAccess {
  const standing = source.engine()?.standing();
  if (standing === undefined) return { enabled: false, own: 'admin', handingOver: false, hasCopy: true, kept: 0 };
  const { isAccessOn, access, isHandingOver, hasCopy, isFormerReader, status } = standing;
  return {
    enabled: isAccessOn,
    own: access,
    handingOver: isHandingOver,
    hasCopy,
    kept: source.session.kept.count,
    ...(isFormerReader && status === 'joining' && { promoted: true }),
  };
}
