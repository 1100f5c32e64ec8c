/**
 * The state of one put, which `put-coordinator.ts` changes. The client gets its response after W copies, while
 * replication continues towards N, so a put has two states:
 *
 *     response      pending ──► sent, or retrying
 *     replication   running ──► awaiting-commit ──► done
 */
import type { Kernel } from '../kernel/kernel.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { ResponseState } from '../quorum/hedging.ts';
import { quorumSize } from '../quorum/quorum-size.ts';
import type { Retryable } from '../quorum/retry-on-ring-change.ts';
import { Tally } from '../quorum/tally.ts';
import { chooseTargets, type Target } from '../quorum/targets.ts';
import type { Changed } from '../replica/replica.ts';
import type { Copy, KeyRef, MemberId } from '../types.ts';
import type { AppliedPut } from './apply-put.ts';
import type { Confirmation } from './confirmations.ts';
import { isStrict, type PutRequest } from './put-request.ts';

type ReplicationState =
  | 'running'
  /** The put has stopped waiting for peers, but a stalled local disk may still commit it. */
  | 'awaiting-commit'
  /** Hints and anti-entropy deliver any copies that are still missing. */
  | 'done';

/** The acknowledgements that a put needs and has. */
export interface PutProgress {
  readonly request: Pick<PutRequest, 'ref' | 'w' | 'sloppy'>;
  /** The key's primaries when the put began, including offline ones. */
  readonly primaries: readonly MemberId[];
  readonly tally: Tally;
  /** The tally of the owners in the pending ring, if that ring adds any (`pending-replicas.ts`). */
  readonly pendingTally: Tally | undefined;
  /** The hedge delay has passed, so optional copies are not awaited. */
  isHedged: boolean;
}

export interface Put extends PutProgress, Retryable {
  readonly request: PutRequest;
  response: ResponseState;
  replication: ReplicationState;

  /** Set once the write has been applied to the key's object in memory. */
  applied: AppliedPut | undefined;
  /** The object to replicate. Set once it may be sent, usually as the local commit starts. */
  changed: Changed | undefined;
  /** The tombstone collection epoch in which `changed` was read. */
  readEpoch: number;
  /** Whether `changed` has large values. */
  isLarge: boolean;
  /** Whether the large value has left the bulk lane for the quorum lane. */
  isOvertaking: boolean;
  /** When a peer was last sent a copy, if any was. */
  sentMs: number | undefined;
  isRefused: boolean;
  /** Set in a retry, which must remain the same write. */
  readonly firstAttempt: Put | undefined;

  /** Pending owners that have not acknowledged the write. */
  readonly pendingOwners: Set<MemberId>;
  /** The members for which a hint is stored here, or is in the write's commit. */
  readonly hinted: Set<MemberId>;
  /** Tracks the other machines known to have the write. */
  confirmation: Confirmation | undefined;

  /** When the put times out. `large-writes.ts` and `queued-writes.ts` may extend it. */
  deadlineMs: number;
  readonly requestIds: number[];
  readonly timers: ReturnType<Kernel['after']>[];
  cancelDotWait: (() => void) | undefined;
}

export function createPut(team: TeamState, request: PutRequest, nowMs: number, firstAttempt: Put | undefined): Put {
  const { primaries } = team.preferenceList(request.ref);
  return {
    request,
    primaries,
    tally: createTally(team, targetsOf(team, request), quorumSize(request.w, primaries.length)),
    pendingTally: createPendingTally(team, request, primaries),
    isHedged: false,
    response: 'pending',
    replication: 'running',
    applied: undefined,
    changed: undefined,
    readEpoch: 0,
    isLarge: false,
    isOvertaking: false,
    sentMs: undefined,
    isRefused: false,
    attempt: firstAttempt === undefined ? 'first' : 'retry',
    firstAttempt,
    placementHash: team.placementHash(),
    pendingOwners: new Set(),
    hinted: new Set(),
    confirmation: undefined,
    startedMs: nowMs,
    deadlineMs: nowMs + request.timeoutMs,
    requestIds: [],
    timers: [],
    cancelDotWait: undefined,
  };
}

/** Creates the state of one put from that of its group. */
export function forkPut(team: TeamState, group: Put, { request, primaries }: Pick<Put, 'request' | 'primaries'>): Put {
  const tally = createTally(team, primaries.map(primaryTarget), group.tally.needed);
  for (const { member } of group.tally.answered()) tally.answer(member);
  return {
    ...group,
    request,
    primaries,
    tally,
    pendingOwners: new Set(),
    hinted: new Set(),
    requestIds: [],
    timers: [],
  };
}

/** The durable copies in the order of the key's preference list. A group's tally has the order of its first key. */
export function copiesOf({ tally, primaries }: Pick<PutProgress, 'tally' | 'primaries'>): readonly Copy[] {
  const rank = ({ member, role }: Copy): number => (role === 'primary' ? primaries.indexOf(member) : primaries.length);
  return tally.copies().toSorted((a, b) => rank(a) - rank(b));
}

export function primaryTarget(member: MemberId): Target {
  return { member, role: 'primary', standsFor: undefined };
}

/** A coordinator always stores the write. Unless the write is strict, that copy counts as a fallback's at least. */
function targetsOf(team: TeamState, request: PutRequest): readonly Target[] {
  const list = team.preferenceList(request.ref);
  const targets = chooseTargets(list, (member) => team.liveness(member), request.sloppy);
  if (isStrict(request) || targets.some(({ member }) => member === team.self)) return targets;
  const standsFor = list.primaries.find((member) => team.liveness(member) !== 'alive');
  return [{ member: team.self, role: 'fallback', standsFor }, ...targets];
}

function createPendingTally(
  team: TeamState,
  { ref, w }: PutRequest,
  primaries: readonly MemberId[],
): Tally | undefined {
  const pending = pendingPrimaries(team, ref);
  if (pending === primaries || pending.every((member) => primaries.includes(member))) return undefined;
  return createTally(team, pending.map(primaryTarget), quorumSize(w, pending.length));
}

function createTally(team: TeamState, targets: readonly Target[], needed: number): Tally {
  return new Tally(targets, needed, (member) => team.machineOf(member));
}

/** The key's primaries once all joins and leaves have completed. */
export function pendingPrimaries(team: TeamState, { bucket, partition }: KeyRef): readonly MemberId[] {
  return team.pendingPlacement.preferenceList(partition, team.buckets.settings(bucket).n).primaries;
}

/** The targets other than this device that have neither acknowledged nor failed. */
export function awaitedPeers({ tally }: PutProgress, self: MemberId): readonly MemberId[] {
  return tally.outstanding().flatMap(({ member }) => (member === self ? [] : member));
}
