import { PARTS_BUCKET } from '../buckets.ts';
import type { CausalContext } from '../causality/causal-context.ts';
import type { ReplacedWrite } from '../causality/sibling.ts';
import type { Refusal, WriteOutcome } from '../kernel/commands.ts';
import { GROUPED_BYTES_MAX } from '../replica/replica.ts';
import type { Dot, KeyRef, MemberId, WriteQuorumSpec } from '../types.ts';

/** The original metadata of a write imported from a backup. */
export interface Imported {
  /**
   * The original dot; nothing is written if the key's context covers it. `undefined` for a value edited in the backup.
   */
  readonly origin: Dot | undefined;
  readonly writtenAt: number;
  /** The original last-writer-wins stamp. */
  readonly stamp: number;
  /** The original writer's context. */
  readonly seen: CausalContext;
}

export interface PutRequest {
  readonly ref: KeyRef;
  readonly value: Uint8Array | undefined;
  readonly contentType: string;
  readonly seen: CausalContext;
  /** The latest stamp that the client was shown, or 0. */
  readonly seenStamp: number;
  /** The newest writes with ids that the client was shown. */
  readonly seenWrites: readonly ReplacedWrite[];
  readonly w: WriteQuorumSpec;
  readonly sloppy: boolean;
  readonly timeoutMs: number;
  /** The client chose no timeout, so a large value may take longer (`large-writes.ts`). */
  readonly hasDefaultTimeout?: boolean;
  /** The time already spent on forwarding the write. It counts towards the wait in `queued-writes.ts`. */
  readonly forwardingMs?: number;
  readonly writeId: string;
  readonly writtenBy: MemberId;
  readonly imported: Imported | undefined;
  /** Whether to notify local clients of copies that are acknowledged late. */
  readonly isLocal: boolean;
  /** Set if the write is a key of a batch on this member, to the bytes of that batch's puts. */
  readonly batchBytes?: number | undefined;
  /** Another member forwarded the write. */
  readonly isForwarded?: true;
  readonly respond: (outcome: WriteOutcome | Refusal) => void;
}

/** Whether only primaries count towards the quorum. */
export function isStrict({ sloppy, w }: Pick<PutRequest, 'sloppy' | 'w'>): boolean {
  return !sloppy && w !== 'any';
}

/** Whether the value can join a group of puts. */
export function isSmall({ ref, value }: Pick<PutRequest, 'ref' | 'value'>): boolean {
  return ref.bucket !== PARTS_BUCKET && (value?.length ?? 0) <= GROUPED_BYTES_MAX;
}
