/** A key's state, and the one kind of sibling that yields to others. The operations are in `key-object.ts`. */
import type { Dot, MemberId } from '../types.ts';
import type { CausalContext } from './causal-context.ts';

export interface ReplacedWrite {
  /** The first 6 bytes of the write id's SHA-256, then a 2-byte checksum of the value. */
  readonly tag: Uint8Array;
  readonly dot: Dot;
}

export interface StoredSibling {
  readonly dot: Dot;
  /** `undefined` for a deletion. */
  readonly value: Uint8Array | undefined;
  readonly contentType: string;
  readonly writtenBy: MemberId;
  /** The coordinator's wall time in ms, taken once per write. For display. */
  readonly writtenAt: number;
  /** Shared by all retries of a write, so that they can be recognized. Empty if unknown. */
  readonly writeId: string;
  /** The writer's context, used to find the common ancestor of siblings. */
  readonly seen: CausalContext;
  /** Orders concurrent writes in last-writer-wins buckets (`stamp.ts`). Absent in data from early versions. */
  readonly stamp?: number;
  /** The writes this one replaced, for recognizing late retries (`replaced-writes.ts`). Never empty. */
  readonly replaced?: readonly ReplacedWrite[];
  /** The encoded fields that a later release has added. */
  readonly unknownFields?: Uint8Array;
}

/** A sibling before it is written; `write` fills in the omitted fields. */
export type NewSibling = Omit<StoredSibling, 'seen' | 'replaced' | 'unknownFields'>;

export interface KeyObject {
  readonly context: CausalContext;
  readonly siblings: readonly StoredSibling[];
}

/** The content type of the deletion that expiry writes. Clients cannot give a deletion a content type. */
export const EXPIRED_TYPE = 'application/x.ringleaf-expired';

export function isExpiry({ value, contentType }: Pick<StoredSibling, 'value' | 'contentType'>): boolean {
  return value === undefined && contentType === EXPIRED_TYPE;
}

export function hidesExpiry(siblings: readonly StoredSibling[]): boolean {
  return siblings.some(isExpiry) && siblings.some(({ value }) => value !== undefined);
}

/** Reads hide an expiry beside a value. It stays stored until a write replaces both. */
export function withoutOverruledExpiries(siblings: readonly StoredSibling[]): readonly StoredSibling[] {
  return hidesExpiry(siblings) ? siblings.filter((sibling) => !isExpiry(sibling)) : siblings;
}
