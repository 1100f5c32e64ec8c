/**
 * Records when this device lost contact with each offline member. The version that a key had at that time is the common
 * ancestor of whatever both sides write afterwards, so `causality/retention.ts` keeps it as a merge base.
 *
 *     connected ───┬──── this device continues ─────────┬──── reconnected
 *                  └──── the peer continues ────────────┘
 *               parted                               forgotten once both have synced
 */
import { MEMBER_BYTES_MAX } from '../bounds.ts';
import { ByteReader } from '../bytes/byte-reader.ts';
import { ByteWriter } from '../bytes/byte-writer.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { Mutation } from '../ports.ts';
import type { MemberId } from '../types.ts';
import { decodeEach } from './decode-each.ts';

/** Prefix of the meta rows that persist partings. */
export const DISCONNECTION_ROW = 'parted/';
/**
 * How long a parting is kept after the member returns. By then anti-entropy has run, and any conflict retains its own
 * base.
 */
const REPAIRED_MS = 60 * 60_000;
/** Disconnections kept per member. A member that reconnects more often has received most changes in between. */
const DISCONNECTIONS_MAX = 3;
/**
 * A shorter connection syncs little data. Consecutive short connections count as one, so that they do not evict an
 * earlier disconnection time.
 */
const BRIEF_RECONNECTION_MS = 60_000;
/** Batches the writes, since a large team may lose many members at once. */
const SAVED_AFTER_MS = 1_000;
/** Most parting times reported. The latest are the likeliest bases of the next conflict. */
const TIMES_MAX = 64;

interface Disconnection {
  /** Local wall times in ms, newest first. */
  readonly atMs: readonly number[];
  /** When the member returned (monotonic ms), or `undefined` while it is offline. */
  readonly returnedMs?: number;
  /** The latest reconnection was shorter than `BRIEF_RECONNECTION_MS`. */
  readonly isBrief?: boolean;
}

export class Disconnections {
  readonly #kernel: Kernel;
  readonly #byMember = new Map<MemberId, Disconnection>();
  /** Cached result of `times`. */
  #times: readonly number[] | undefined;
  readonly #unsaved = new Set<MemberId>();
  /** The members that have a stored row. */
  readonly #stored = new Set<MemberId>();

  constructor(kernel: Kernel) {
    this.#kernel = kernel;
  }

  /** Parting times (local wall ms, newest first) of members that are offline or returned recently. */
  get times(): readonly number[] {
    this.#times ??= [...new Set([...this.#byMember.values()].flatMap(({ atMs }) => atMs))]
      .sort((a, b) => b - a)
      .slice(0, TIMES_MAX);
    return this.#times;
  }

  /**
   * @param remembered The meta rows loaded at startup.
   * @param peers Peers that were online at shutdown get a parting at the current time, which is equivalent because
   * nothing was written since.
   */
  start(
    remembered: readonly { readonly name: string; readonly bytes: Uint8Array }[],
    self: MemberId,
    peers: readonly MemberId[],
  ): void {
    const rows = remembered.filter(({ name }) => name.startsWith(DISCONNECTION_ROW)).map(({ bytes }) => bytes);
    const known = new Map(decodeEach(this.#kernel, self, rows, decodeDisconnection).map((row) => [row.member, row]));
    for (const member of known.keys()) this.#stored.add(member);
    const now = this.#kernel.calendar.latestMs;
    for (const member of peers) {
      const { atMs = [], hasReturned = true } = known.get(member) ?? {};
      this.#byMember.set(member, { atMs: hasReturned ? [now, ...atMs].slice(0, DISCONNECTIONS_MAX) : atMs });
    }
    this.#times = undefined;
  }

  /** @param contactMs Monotonic time of the last contact. */
  lost(member: MemberId, contactMs: number): void {
    const {
      now: { nowMs },
      calendar,
    } = this.#kernel;
    const { atMs, returnedMs, isBrief: wasBrief = false } = this.#byMember.get(member) ?? { atMs: [] };
    const isBrief = returnedMs !== undefined && nowMs - returnedMs < BRIEF_RECONNECTION_MS;
    const before = isBrief && wasBrief ? atMs.slice(1) : atMs;
    this.#set(member, {
      atMs: [calendar.latestMs - Math.max(0, nowMs - contactMs), ...before].slice(0, DISCONNECTIONS_MAX),
      isBrief,
    });
  }

  returned(member: MemberId): void {
    const disconnection = this.#byMember.get(member);
    if (disconnection === undefined) return;
    const reconnected = { ...disconnection, returnedMs: this.#kernel.now.nowMs };
    this.#set(member, reconnected);
    this.#kernel.after(REPAIRED_MS, () => {
      if (this.#byMember.get(member) === reconnected) this.#set(member, undefined);
    });
  }

  #set(member: MemberId, disconnection: Disconnection | undefined): void {
    if (disconnection === undefined) this.#byMember.delete(member);
    else this.#byMember.set(member, disconnection);
    this.#times = undefined;
    // Skip the write: if a member has no row, a restart assumes that it was online.
    if (disconnection?.returnedMs !== undefined && !this.#stored.has(member)) return;
    if (this.#unsaved.size === 0) this.#kernel.after(SAVED_AFTER_MS, () => this.#save());
    this.#unsaved.add(member);
  }

  #save(): void {
    const rows = [...this.#unsaved].map((member): Mutation => {
      const disconnection = this.#byMember.get(member);
      if (disconnection === undefined) this.#stored.delete(member);
      else this.#stored.add(member);
      return {
        kind: 'meta',
        name: DISCONNECTION_ROW + member,
        bytes: disconnection && encodeDisconnection(member, disconnection),
      };
    });
    this.#unsaved.clear();
    this.#kernel.commit(rows, () => undefined);
  }
}

function encodeDisconnection(member: MemberId, { atMs, returnedMs }: Disconnection): Uint8Array {
  const writer = new ByteWriter()
    .text(member)
    .u8(returnedMs === undefined ? 0 : 1)
    .varint(atMs.length);
  for (const ms of atMs) writer.f64(ms);
  return writer.finish();
}

/** @throws MalformedError */
function decodeDisconnection(bytes: Uint8Array): {
  readonly member: MemberId;
  readonly hasReturned: boolean;
  readonly atMs: readonly number[];
} {
  const reader = new ByteReader(bytes);
  const [member, hasReturned] = [reader.text(MEMBER_BYTES_MAX), reader.flag()];
  const atMs = Array.from({ length: Math.min(DISCONNECTIONS_MAX, reader.varint()) }, () => reader.f64());
  reader.end();
  return { member, hasReturned, atMs };
}
