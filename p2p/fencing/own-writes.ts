/**
 * Tracks which local writes were made since the last contact with each peer.
 *
 * A machine that was rolled back to a snapshot cannot detect that from its files. Its store accepts writes until it
 * meets a peer that has collected tombstones since, and is then archived (`collection-epoch.ts`). Only the writes made
 * after the last contact with that peer are certain to be new. That contact preceded the rollback, or the store would
 * have been archived then. Later contacts with other peers prove nothing, since they may have been rolled back too.
 *
 *     writes    a1 a2 a3     b1 b2     c1           a, b, c: the actors of three boots
 *     contact        └ Ben      └ Ada               new if Ben causes archiving: a3, b1, b2, c1; if Ada: b2, c1
 *
 * Invariant: the stored row may include writes that a peer already has, but never omits a write. It is therefore marked
 * open-ended before the first write is committed. A minute later it is closed at the last write, if there has been
 * contact with a peer since.
 */
import { ACTOR_BYTES_MAX, MEMBER_BYTES_MAX } from '../bounds.ts';
import { ByteReader } from '../bytes/byte-reader.ts';
import { ByteWriter } from '../bytes/byte-writer.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { ActorId, Dot, MemberId, WritesOfActor } from '../types.ts';

export const OWN_WRITES_ROW = 'reaping/own-writes';
/** Exceeds every counter of a boot, so `boots * COUNTERS + counter` orders the writes of all boots. */
const COUNTERS = 2 ** 32;
/** Most boots with writes to track; the oldest is evicted. Covers several months of isolation. */
const ACTORS_MAX = 256;
const PERSIST_EVERY_MS = 60_000;

interface Span {
  readonly actor: ActorId;
  readonly boots: number;
  /** Upper bound on the position of this actor's writes in that order. */
  readonly last: number;
}

export class OwnWrites {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  #spans: readonly Span[] = [];
  /** For each peer, the last local write before the most recent contact. */
  readonly #lastAtContact = new Map<MemberId, number>();
  #last = 0;
  /** The stored row is open-ended: the last actor may have made further writes. */
  #isOpen = false;
  #persistedMs = 0;

  constructor(kernel: Kernel, team: TeamState) {
    this.#kernel = kernel;
    this.#team = team;
  }

  start(remembered: readonly { readonly name: string; readonly bytes: Uint8Array }[]): void {
    this.#last = this.#kernel.identity.boots * COUNTERS;
    const row = remembered.find(({ name }) => name === OWN_WRITES_ROW);
    if (row !== undefined) this.#restore(row.bytes);
  }

  /** Call before the write is committed. */
  recordWrite({ actor, counter }: Dot): void {
    const { boots } = this.#kernel.identity;
    const isNamed = this.#isOpen && this.#spans.at(-1)?.actor === actor;
    if (!isNamed) {
      const others = this.#closed().filter((span) => span.actor !== actor);
      this.#spans = [...others, { actor, boots, last: (boots + 1) * COUNTERS - 1 }].slice(-ACTORS_MAX);
      this.#isOpen = true;
    }
    this.#last = Math.max(this.#last, boots * COUNTERS + counter);
    if (!isNamed) this.#persist();
  }

  /** Records contact with an up-to-date (`sure`) peer that accepts this store's epoch. */
  recordContact(member: MemberId): void {
    this.#lastAtContact.set(member, this.#last);
  }

  /** Called every gossip round. When due, replaces the open-ended stored range with one that ends at the last write. */
  settle(): void {
    const isDue = this.#isOpen && this.#kernel.now.nowMs - this.#persistedMs >= PERSIST_EVERY_MS;
    if (!isDue || ![...this.#lastAtContact.values()].includes(this.#last)) return;
    this.#spans = this.#closed();
    this.#isOpen = false;
    this.#persist();
  }

  /** The writes made since the last contact with `member`, or all tracked writes if there was none. */
  since(member: MemberId): readonly WritesOfActor[] {
    const heard = this.#lastAtContact.get(member) ?? 0;
    return this.#closed()
      .filter(({ last }) => last > heard)
      .map(({ actor, boots }) => ({ actor, after: Math.max(0, heard - boots * COUNTERS) }));
  }

  #closed(): readonly Span[] {
    return this.#isOpen
      ? this.#spans.map((span, index) => (index === this.#spans.length - 1 ? { ...span, last: this.#last } : span))
      : this.#spans;
  }

  #persist(): void {
    this.#persistedMs = this.#kernel.now.nowMs;
    const heard = [...this.#lastAtContact].filter(([member]) => this.#team.roster.isMember(member));
    const writer = new ByteWriter().varint(this.#spans.length);
    for (const { actor, boots, last } of this.#spans) writer.text(actor).varint(boots).varint(last);
    writer.varint(heard.length);
    for (const [member, last] of heard) writer.text(member).varint(last);
    // Commit outside the current request's reservation, so that the first write does not wait for this row.
    this.#kernel.reservations.within(undefined, () => {
      this.#kernel.commit([{ kind: 'meta', name: OWN_WRITES_ROW, bytes: writer.finish() }], ({ ok }) => {
        // After a failure, the next write retries the commit.
        this.#isOpen &&= ok;
      });
    });
  }

  #restore(bytes: Uint8Array): void {
    const reader = new ByteReader(bytes);
    this.#spans = Array.from({ length: reader.varint() }, () => ({
      actor: reader.text(ACTOR_BYTES_MAX),
      boots: reader.varint(),
      last: reader.varint(),
    }));
    for (let left = reader.varint(); left > 0; left -= 1)
      this.#lastAtContact.set(reader.text(MEMBER_BYTES_MAX), reader.varint());
  }
}
