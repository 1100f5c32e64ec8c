/**
 * Which writes were made here since each other member was last heard.
 *
 * Purpose. No file tells that a machine was put back to an earlier snapshot. Its store takes writes until it hears a member
 * that has collected deletions since, and is then set aside (`collection-epoch.ts`). Of all that is in it, only those writes
 * are sure to be news. That member was last heard before the machine was put back, or the store would have been set aside then. Others
 * that were heard since prove nothing: they may have been put back as well.
 *
 *     writes    a1 a2 a3     b1 b2     c1           a, b, c: the actors of three openings
 *     heard          └ Ben      └ Ada               set aside when Ben comes: a3, b1, b2, c1; when Ada comes: b2, c1
 *
 * Invariant: the row on disk may name writes that a member has long had, and never lacks one. So it says that more may come before the
 * first write is committed. A minute later it says which was the last, if somebody was heard since.
 */
import { ACTOR_BYTES_MAX, MEMBER_BYTES_MAX } from '../bounds.ts';
import { ByteReader } from '../bytes/byte-reader.ts';
import { ByteWriter } from '../bytes/byte-writer.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { ActorId, Dot, MemberId, WritesOfActor } from '../types.ts';

export const OWN_WRITES_ROW = 'reaping/own-writes';
/** Above all counters of an opening. So writes of all openings are in one order, by `boots * COUNTERS + counter`. */
const COUNTERS = 2 ** 32;
/** Openings with writes that are remembered: some months of a device that is alone all that time. The oldest goes. */
const ACTORS_MAX = 256;
const KEEP_EVERY_MS = 60_000;

interface Span {
  readonly actor: ActorId;
  readonly boots: number;
  /** No write of the actor comes later in the order. */
  readonly last: number;
}

export class OwnWrites {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  #spans: readonly Span[] = [];
  /** The last write that was made before each member was last heard. */
  readonly #heard = new Map<MemberId, number>();
  #last = 0;
  /** The row says that the last actor may have written more. */
  #isOpen = false;
  #keptMs = 0;

  constructor(kernel: Kernel, team: TeamState) {
    this.#kernel = kernel;
    this.#team = team;
  }

  start(remembered: readonly { readonly name: string; readonly bytes: Uint8Array }[]): void {
    this.#last = this.#kernel.identity.boots * COUNTERS;
    const row = remembered.find(({ name }) => name === OWN_WRITES_ROW);
    if (row !== undefined) this.#recall(row.bytes);
  }

  /** Call before the write is committed. */
  made({ actor, counter }: Dot): void {
    const { boots } = this.#kernel.identity;
    const isNamed = this.#isOpen && this.#spans.at(-1)?.actor === actor;
    if (!isNamed) {
      const others = this.#closed().filter((span) => span.actor !== actor);
      this.#spans = [...others, { actor, boots, last: (boots + 1) * COUNTERS - 1 }].slice(-ACTORS_MAX);
      this.#isOpen = true;
    }
    this.#last = Math.max(this.#last, boots * COUNTERS + counter);
    if (!isNamed) this.#keep();
  }

  /** A member that takes part finds this store recent enough. */
  heard(member: MemberId): void {
    this.#heard.set(member, this.#last);
  }

  /** At each beat. */
  settle(): void {
    const isDue = this.#isOpen && this.#kernel.now.nowMs - this.#keptMs >= KEEP_EVERY_MS;
    if (!isDue || ![...this.#heard.values()].includes(this.#last)) return;
    this.#spans = this.#closed();
    this.#isOpen = false;
    this.#keep();
  }

  /** Made since `member` was last heard; all that are remembered if it never was. */
  since(member: MemberId): readonly WritesOfActor[] {
    const heard = this.#heard.get(member) ?? 0;
    return this.#closed()
      .filter(({ last }) => last > heard)
      .map(({ actor, boots }) => ({ actor, after: Math.max(0, heard - boots * COUNTERS) }));
  }

  #closed(): readonly Span[] {
    return this.#isOpen
      ? this.#spans.map((span, index) => (index === this.#spans.length - 1 ? { ...span, last: this.#last } : span))
      : this.#spans;
  }

  #keep(): void {
    this.#keptMs = this.#kernel.now.nowMs;
    const heard = [...this.#heard].filter(([member]) => this.#team.roster.isMember(member));
    const writer = new ByteWriter().varint(this.#spans.length);
    for (const { actor, boots, last } of this.#spans) writer.text(actor).varint(boots).varint(last);
    writer.varint(heard.length);
    for (const [member, last] of heard) writer.text(member).varint(last);
    // The request with the first write takes no longer for it.
    this.#kernel.reservations.within(undefined, () => {
      this.#kernel.commit([{ kind: 'meta', name: OWN_WRITES_ROW, bytes: writer.finish() }], ({ ok }) => {
        // The next write asks the disk again.
        this.#isOpen &&= ok;
      });
    });
  }

  #recall(bytes: Uint8Array): void {
    const reader = new ByteReader(bytes);
    this.#spans = Array.from({ length: reader.varint() }, () => ({
      actor: reader.text(ACTOR_BYTES_MAX),
      boots: reader.varint(),
      last: reader.varint(),
    }));
    for (let left = reader.varint(); left > 0; left -= 1)
      this.#heard.set(reader.text(MEMBER_BYTES_MAX), reader.varint());
  }
}
