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
 * contact with a peer since. The first contact after a write is stored sooner: a removed device is offered only the
 * writes since its last contact with any peer, and it may be shut down at any moment.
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
const CLOSE_AFTER_MS = 60_000;
const PERSIST_CONTACT_EVERY_MS = 5_000;

interface Span {
  readonly actor: ActorId;
  readonly boots: number;
  /** Upper bound on the position of this actor's writes in that order. */
  readonly last: number;
}

/** The writes that a stored row places after the last contact with any peer. */
export function unsyncedWrites(row: Uint8Array): readonly WritesOfActor[] {
  const { spans, lastAtContact } = decodeRow(row);
  return writesAfter(spans, Math.max(0, ...lastAtContact.values()));
}

export class OwnWrites {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  #spans: readonly Span[] = [];
  /** For each peer, the last local write before the most recent contact. */
  #lastAtContact = new Map<MemberId, number>();
  #last = 0;
  /** The stored row is open-ended: the last actor may have made further writes. */
  #isOpen = false;
  #openedMs = 0;
  #persistedMs = 0;
  /** The value of `#lastContact` when the row was stored. */
  #persistedContact = 0;

  constructor(kernel: Kernel, team: TeamState) {
    this.#kernel = kernel;
    this.#team = team;
  }

  start(remembered: readonly { readonly name: string; readonly bytes: Uint8Array }[]): void {
    this.#last = this.#kernel.identity.boots * COUNTERS;
    const row = remembered.find(({ name }) => name === OWN_WRITES_ROW);
    if (row === undefined) return;
    const { spans, lastAtContact } = decodeRow(row.bytes);
    this.#spans = spans;
    this.#lastAtContact = lastAtContact;
    this.#persistedContact = this.#lastContact;
  }

  /** Call before the write is committed. */
  recordWrite({ actor, counter }: Dot): void {
    const { boots } = this.#kernel.identity;
    const isNamed = this.#isOpen && this.#spans.at(-1)?.actor === actor;
    if (!isNamed) {
      const others = this.#closed().filter((span) => span.actor !== actor);
      this.#spans = [...others, { actor, boots, last: (boots + 1) * COUNTERS - 1 }].slice(-ACTORS_MAX);
      this.#isOpen = true;
      this.#openedMs = this.#kernel.now.nowMs;
    }
    this.#last = Math.max(this.#last, boots * COUNTERS + counter);
    if (!isNamed) this.#persist();
  }

  /** Records contact with an up-to-date (`sure`) peer that accepts this store's epoch. */
  recordContact(member: MemberId): void {
    this.#lastAtContact.set(member, this.#last);
  }

  /** Called every gossip round. When due, closes the open-ended range at the last write, or stores a new contact. */
  tick(): void {
    const { nowMs } = this.#kernel.now;
    if (this.#isOpen && nowMs - this.#openedMs >= CLOSE_AFTER_MS && this.#lastContact === this.#last) {
      this.#spans = this.#closed();
      this.#isOpen = false;
      this.#persist();
      return;
    }
    const hasNewContact = Math.min(this.#lastContact, this.#spans.at(-1)?.last ?? 0) > this.#persistedContact;
    if (hasNewContact && nowMs - this.#persistedMs >= PERSIST_CONTACT_EVERY_MS) this.#persist();
  }

  /** The writes made since the last contact with `member`, or all tracked writes if there was none. */
  since(member: MemberId): readonly WritesOfActor[] {
    return writesAfter(this.#closed(), this.#lastAtContact.get(member) ?? 0);
  }

  /** The last local write before the most recent contact with any peer. */
  get #lastContact(): number {
    return Math.max(0, ...this.#lastAtContact.values());
  }

  #closed(): readonly Span[] {
    return this.#isOpen
      ? this.#spans.map((span, index) => (index === this.#spans.length - 1 ? { ...span, last: this.#last } : span))
      : this.#spans;
  }

  #persist(): void {
    this.#persistedMs = this.#kernel.now.nowMs;
    this.#persistedContact = this.#lastContact;
    const contacts = [...this.#lastAtContact].filter(([member]) => this.#team.roster.isMember(member));
    const writer = new ByteWriter().varint(this.#spans.length);
    for (const { actor, boots, last } of this.#spans) writer.text(actor).varint(boots).varint(last);
    writer.varint(contacts.length);
    for (const [member, last] of contacts) writer.text(member).varint(last);
    // Commit outside the current request's reservation, so that the first write does not wait for this row.
    this.#kernel.reservations.within(undefined, () => {
      this.#kernel.commit([{ kind: 'meta', name: OWN_WRITES_ROW, bytes: writer.finish() }], ({ ok }) => {
        // After a failure, the next write retries the commit.
        this.#isOpen &&= ok;
      });
    });
  }
}

function writesAfter(spans: readonly Span[], position: number): readonly WritesOfActor[] {
  return spans
    .filter(({ last }) => last > position)
    .map(({ actor, boots }) => ({ actor, after: Math.max(0, position - boots * COUNTERS) }));
}

function decodeRow(bytes: Uint8Array): { spans: readonly Span[]; lastAtContact: Map<MemberId, number> } {
  const reader = new ByteReader(bytes);
  const spans = Array.from({ length: reader.varint() }, () => ({
    actor: reader.text(ACTOR_BYTES_MAX),
    boots: reader.varint(),
    last: reader.varint(),
  }));
  const lastAtContact = new Map<MemberId, number>();
  for (let left = reader.varint(); left > 0; left -= 1)
    lastAtContact.set(reader.text(MEMBER_BYTES_MAX), reader.varint());
  return { spans, lastAtContact };
}
