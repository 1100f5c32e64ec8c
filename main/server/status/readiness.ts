/** Whether this member can serve requests with the default quorums. */
import { isActive, type StoreCounts } from '../../../p2p/index.ts';
import type { Engine } from '../../base/engine/engine.ts';
import type { Readiness } from '../../contract/http.ts';

export interface ReadinessSource {
  readonly isConverting?: boolean;
  counts(): StoreCounts;
  engine(): Engine | undefined;
}

/** The messages name no team, device or path, because `/readyz` needs no token. */
export function readinessOf(source: ReadinessSource): Readiness {
  if (source.isConverting === true)
    return { status: 'converting', message: 'This member is encrypting or decrypting its data.' };
  const engine = source.engine();
  const status = engine?.standing().status;
  if (status === 'removed') return { status, message: 'This member was removed from its team.' };
  if (engine === undefined || !isActive(status)) return { status: 'no-team', message: 'This member is in no team.' };
  if (engine.condition().quarantine !== undefined)
    return { status: 'quarantined', message: 'This member is quarantined.' };
  if (source.counts().readOnly !== undefined)
    return { status: 'read-only', message: 'The disk of this member accepts no writes.' };
  if (engine.standing().areWritesPaused)
    return { status: 'read-only', message: 'This member accepts no writes while it catches up or leaves.' };
  if (!engine.meetsDefaultQuorums())
    return { status: 'no-quorum', message: 'Too few members are reachable for the default quorums.' };
  return { status: 'ready' };
}
