/** Whether this member can serve requests with the default quorums. */
import { isActive, type StoreCounts } from '../../../p2p/index.ts';
import { isReader } from '../../base/engine/access.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { ApiError } from '../../contract/api-error.ts';
import type { ApiErrorBody, ErrorCode } from '../../contract/error-code.ts';
import type { Readiness } from '../../contract/http.ts';
import type { DiskState } from '../../team/health/disk-watch.ts';

export interface ReadinessSource {
  readonly isConverting?: boolean;
  readonly diskState?: DiskState | undefined;
  counts(): StoreCounts;
  engine(): Engine | undefined;
}

type Unfit = NonNullable<ApiErrorBody['unfit']>;

interface Obstacle<Status> {
  readonly status: Status;
  readonly message: string;
}

const CODES: Readonly<Record<Unfit, ErrorCode>> = {
  'no-team': 'NO_TEAM',
  removed: 'NO_TEAM',
  quarantined: 'QUARANTINED',
  'read-only': 'STORE_READ_ONLY',
  'disk-hung': 'STORE_READ_ONLY',
  converting: 'CONVERTING',
  leaving: 'NO_TEAM',
};

export function readinessOf(source: ReadinessSource): Readiness {
  return (
    obstacleOf(source) ??
    (source.engine()?.meetsDefaultQuorums() === true
      ? { status: 'ready' }
      : { status: 'no-quorum', message: 'Too few members are reachable for the default quorums.' })
  );
}

/** Applies the request header `X-Require`. @throws ApiError with `unfit`, or `BAD_REQUEST` for an unknown value. */
export function requireFitness(source: ReadinessSource, required: unknown): void {
  if (required === undefined) return;
  if (required !== 'writable' && required !== 'member')
    throw new ApiError('BAD_REQUEST', 'X-Require: writable or member');
  const obstacle = obstacleOf(source) ?? obstacleWhileReady(source.engine());
  if (obstacle === undefined) return;
  const { status, message } = obstacle;
  if (required === 'writable' || status === 'removed' || status === 'no-team')
    throw new ApiError(CODES[status], message, { unfit: status });
}

/** Why a client should write at another member, although `/readyz` may report this member as ready. */
function obstacleWhileReady(engine: Engine | undefined): Obstacle<'leaving' | 'read-only'> | undefined {
  if (engine === undefined) return undefined;
  if (engine.standing().status === 'leaving') return { status: 'leaving', message: 'This member is leaving its team.' };
  return isReader(engine) ? { status: 'read-only', message: 'This member may only read.' } : undefined;
}

/** Why this member accepts no writes. The messages name no team, device or path, because `/readyz` needs no token. */
function obstacleOf(source: ReadinessSource): Obstacle<Exclude<Unfit, 'leaving'>> | undefined {
  if (source.isConverting === true)
    return { status: 'converting', message: 'This member is encrypting or decrypting its data.' };
  const engine = source.engine();
  const status = engine?.standing().status;
  if (status === 'removed') return { status, message: 'This member was removed from its team.' };
  if (engine === undefined || !isActive(status)) return { status: 'no-team', message: 'This member is in no team.' };
  if (engine.condition().quarantine !== undefined)
    return { status: 'quarantined', message: 'This member is quarantined.' };
  if (source.diskState === 'hung')
    return { status: 'disk-hung', message: 'The disk of this member is not responding.' };
  if (source.counts().readOnly !== undefined)
    return { status: 'read-only', message: 'The disk of this member accepts no writes.' };
  if (engine.standing().areWritesPaused)
    return { status: 'read-only', message: 'This member accepts no writes while it catches up or leaves.' };
  return undefined;
}
