/**
 * When this device was last together with each member that is away: what a record was at that moment both have, and
 * whatever they make of it apart comes from it. `causality/retention.ts` keeps the versions of these moments for the merge.
 *
 *     together ────┬──── this device goes on ───────────┬──── one again
 *                  └──── the other one goes on ─────────┘
 *               parted                               returned, and forgotten once both know all
 */
import { MEMBER_BYTES_MAX } from '../bounds.ts';
import { ByteReader } from '../bytes/byte-reader.ts';
import { ByteWriter } from '../bytes/byte-writer.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { Mutation } from '../ports.ts';
import type { MemberId } from '../types.ts';
import { decodeEach } from './decode-each.ts';

/** Names of the rows by which a start knows of partings before it. */
export const PARTING_ROW = 'parted/';
/** Repair has compared all that both keep by then, and a conflict that it found keeps its base by itself. */
const REPAIRED_MS = 60 * 60_000;
/** Somebody who comes and goes more often has been given most things meanwhile. */
const PARTINGS_MAX = 3;
/** Back for less, it was given little: many short visits count as one, so that the parting before them is not forgotten. */
const BRIEFLY_MS = 60_000;
/** A large team loses many at once: their rows go to the disk together. */
const SAVED_AFTER_MS = 1_000;
/** Handed on of all: what stood at the latest of them is most likely what the next conflict comes from. */
const TIMES_MAX = 64;

interface Parted {
  /** Wall ms of this device, the latest first. */
  readonly atMs: readonly number[];
  /** Monotonic ms; `undefined` while it is away. */
  readonly returnedMs?: number;
  /** The latest visit was a short one. */
  readonly isBrief?: boolean;
}

export class Partings {
  readonly #kernel: Kernel;
  readonly #parted = new Map<MemberId, Parted>();
  /** `undefined`: to be gathered anew. */
  #times: readonly number[] | undefined;
  readonly #unsaved = new Set<MemberId>();
  /** Those with a row on the disk. */
  readonly #stored = new Set<MemberId>();

  constructor(kernel: Kernel) {
    this.#kernel = kernel;
  }

  /** Wall ms of this device, the latest first: of those who are away, and of those who returned lately. */
  get times(): readonly number[] {
    this.#times ??= [...new Set([...this.#parted.values()].flatMap(({ atMs }) => atMs))]
      .sort((a, b) => b - a)
      .slice(0, TIMES_MAX);
    return this.#times;
  }

  /**
   * @param remembered Rows of an earlier run.
   * @param peers Others of the team. Nothing was written here since this device stopped: for those who were there then, now is as good.
   */
  start(
    remembered: readonly { readonly name: string; readonly bytes: Uint8Array }[],
    self: MemberId,
    peers: readonly MemberId[],
  ): void {
    const rows = remembered.filter(({ name }) => name.startsWith(PARTING_ROW)).map(({ bytes }) => bytes);
    const known = new Map(decodeEach(this.#kernel, self, rows, decodeParting).map((row) => [row.member, row]));
    for (const member of known.keys()) this.#stored.add(member);
    const now = this.#kernel.calendar.latestMs;
    for (const member of peers) {
      const { atMs = [], isBack = true } = known.get(member) ?? {};
      this.#parted.set(member, { atMs: isBack ? [now, ...atMs].slice(0, PARTINGS_MAX) : atMs });
    }
    this.#times = undefined;
  }

  /** @param heardMs When it was heard last, monotonic. */
  lost(member: MemberId, heardMs: number): void {
    const {
      now: { nowMs },
      calendar,
    } = this.#kernel;
    const { atMs, returnedMs, isBrief: wasBrief = false } = this.#parted.get(member) ?? { atMs: [] };
    const isBrief = returnedMs !== undefined && nowMs - returnedMs < BRIEFLY_MS;
    const before = isBrief && wasBrief ? atMs.slice(1) : atMs;
    this.#set(member, {
      atMs: [calendar.latestMs - Math.max(0, nowMs - heardMs), ...before].slice(0, PARTINGS_MAX),
      isBrief,
    });
  }

  returned(member: MemberId): void {
    const parted = this.#parted.get(member);
    if (parted === undefined) return;
    const back = { ...parted, returnedMs: this.#kernel.now.nowMs };
    this.#set(member, back);
    this.#kernel.after(REPAIRED_MS, () => {
      if (this.#parted.get(member) === back) this.#set(member, undefined);
    });
  }

  #set(member: MemberId, parted: Parted | undefined): void {
    if (parted === undefined) this.#parted.delete(member);
    else this.#parted.set(member, parted);
    this.#times = undefined;
    // Without a row, a start takes it that they were together until then.
    if (parted?.returnedMs !== undefined && !this.#stored.has(member)) return;
    if (this.#unsaved.size === 0) this.#kernel.after(SAVED_AFTER_MS, () => this.#save());
    this.#unsaved.add(member);
  }

  #save(): void {
    const rows = [...this.#unsaved].map((member): Mutation => {
      const parted = this.#parted.get(member);
      if (parted === undefined) this.#stored.delete(member);
      else this.#stored.add(member);
      return { kind: 'meta', name: PARTING_ROW + member, bytes: parted && encodeParting(member, parted) };
    });
    this.#unsaved.clear();
    this.#kernel.commit(rows, () => undefined);
  }
}

function encodeParting(member: MemberId, { atMs, returnedMs }: Parted): Uint8Array {
  const writer = new ByteWriter()
    .text(member)
    .u8(returnedMs === undefined ? 0 : 1)
    .varint(atMs.length);
  for (const ms of atMs) writer.f64(ms);
  return writer.finish();
}

/** @throws MalformedError */
function decodeParting(bytes: Uint8Array): {
  readonly member: MemberId;
  readonly isBack: boolean;
  readonly atMs: readonly number[];
} {
  const reader = new ByteReader(bytes);
  const [member, isBack] = [reader.text(MEMBER_BYTES_MAX), reader.flag()];
  const atMs = Array.from({ length: Math.min(PARTINGS_MAX, reader.varint()) }, () => reader.f64());
  reader.end();
  return { member, isBack, atMs };
}
