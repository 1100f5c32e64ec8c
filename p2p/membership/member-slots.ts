/**
 * Assigns each member a small integer, so that per-member data fits in flat arrays. At 10,000 members a numeric column
 * takes 80 KB, and a map of objects 1 MB. Slots are assigned on first use, never freed, and local to this process.
 */
import type { MemberId } from '../types.ts';

export class MemberSlots {
  readonly #slots = new Map<MemberId, number>();
  readonly #members: MemberId[] = [];

  get size(): number {
    return this.#members.length;
  }

  /** Returns the member's slot, assigning one if needed. */
  of(member: MemberId): number {
    const known = this.#slots.get(member);
    if (known !== undefined) return known;
    this.#slots.set(member, this.#members.length);
    return this.#members.push(member) - 1;
  }

  find(member: MemberId): number | undefined {
    return this.#slots.get(member);
  }

  member(slot: number): MemberId | undefined {
    return this.#members[slot];
  }
}

/** A number for each slot, `empty` until it is set. */
export class Column {
  readonly #empty: number;
  readonly #make: (length: number) => Float64Array | Uint8Array;
  #values: Float64Array | Uint8Array;

  /** @param kind `byte` stores integers up to 255, in an eighth of the memory. */
  constructor(empty: number, kind: 'number' | 'byte' = 'number') {
    this.#empty = empty;
    this.#make = (length) => (kind === 'byte' ? new Uint8Array(length) : new Float64Array(length));
    this.#values = this.#make(0);
  }

  get(slot: number | undefined): number {
    return slot === undefined ? this.#empty : (this.#values[slot] ?? this.#empty);
  }

  set(slot: number, value: number): void {
    if (slot >= this.#values.length) this.#grow(slot + 1);
    this.#values[slot] = value;
  }

  /** Replaces each value that was set. */
  update(change: (value: number) => number): void {
    for (const [slot, value] of this.#values.entries()) {
      if (!Object.is(value, this.#empty)) this.#values[slot] = change(value);
    }
  }

  #grow(length: number): void {
    const grown = this.#make(Math.max(length, Math.ceil(this.#values.length * 1.25), 16)).fill(this.#empty);
    grown.set(this.#values);
    this.#values = grown;
  }
}
