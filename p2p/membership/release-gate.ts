/**
 * Refuses peers that run a release before 0.10. Those and 0.10 all send hello version 1, so such a peer is held until
 * it has reported its release:
 *
 *     hello 2 ─────────────────────────────────────► connected
 *     hello 1 ──► held ─┬─ reports 0.10 or later ──► connected, and its held messages are delivered
 *                       └─ reports an earlier one ─► refused: nothing passes until it restarts
 *
 * Gossip and `about` pass while a peer is held, because a new or restored store of 0.10 answers nothing else before it
 * has gossiped. To the rest of the engine, a held or refused peer is offline.
 */
import { MEMBER_BYTES_MAX } from '../bounds.ts';
import { ByteReader, MalformedError } from '../bytes/byte-reader.ts';
import { ByteWriter } from '../bytes/byte-writer.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { UPGRADED_ROW } from '../ports.ts';
import type { MemberId } from '../types.ts';
import { decodeMessage, encodeMessage } from '../wire/codec.ts';
import { RELEASE_BYTES } from '../wire/limits.ts';
import { isGossip, type Message } from '../wire/message.ts';
import { decodeEach } from './decode-each.ts';
import { RecordPersister } from './record-persister.ts';
import type { TeamState } from './team-state.ts';

/** Prefix of the meta rows that remember each refused member's release. */
const REFUSED_RELEASE_ROW = 'self/refused-release/';
/** Prefix of the meta rows that remember the members with release 0.10. */
const OLDER_RELEASE_ROW = 'self/older-release/';
const ROW_VERSION = 1;
const RELEASE = /^(\d+)\.(\d+)\./;
const OLDEST_MINOR = 10;
/** Bounds of one peer's held messages. Further ones are dropped, as on a full lane. */
export const HELD_FRAMES_MAX = 1_024;
export const HELD_BYTES_MAX = 4 * 1024 * 1024;
const FIRST_PAUSE_MS = 250;
const PAUSE_MAX_MS = 5_000;

/** Whether a release such as `0.9.0` is too old to sync with this one. False if the release is unknown. */
export function isReleaseTooOld(release: string | undefined): boolean {
  const [, major, minor] = RELEASE.exec(release ?? '') ?? [];
  return major === '0' && Number(minor) < OLDEST_MINOR;
}

export interface GateEvents {
  /** Starts an exchange of gossip with a held peer. */
  readonly contact: (member: MemberId) => void;
  /** Called once a peer may take part. */
  readonly connected: (member: MemberId, address: string) => void;
  readonly deliver: (from: MemberId, message: Message) => void;
}

interface MemberRelease {
  readonly member: MemberId;
  readonly release: string;
}

interface Hold {
  address: string;
  heardMs: number;
  firstHeldMs?: number;
  bytes: number;
  /** Encoded again, so that a message retains no more memory than it counts. */
  readonly frames: Uint8Array[];
}

export class ReleaseGate {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #on: GateEvents;
  readonly #persister: RecordPersister;
  readonly #holds = new Map<MemberId, Hold>();
  /** The release that each refused member last reported. */
  readonly #refused = new Map<MemberId, string>();
  /** The members that run 0.10, also while they are off, or that this device has not met since its own update. */
  readonly #older: Set<MemberId>;

  constructor(kernel: Kernel, team: TeamState, on: GateEvents) {
    this.#kernel = kernel;
    this.#team = team;
    this.#on = on;
    this.#older = team.buckets.sloppyByDefault;
    this.#persister = new RecordPersister(kernel, () => false);
  }

  /** Call once the roster is loaded. */
  start(remembered: readonly { readonly name: string; readonly bytes: Uint8Array }[]): void {
    const releasesIn = (prefix: string): readonly MemberRelease[] => {
      const rows = remembered.filter(({ name }) => name.startsWith(prefix)).map(({ bytes }) => bytes);
      return decodeEach(this.#kernel, this.#team.self, rows, decodeRelease);
    };
    for (const { member } of releasesIn(OLDER_RELEASE_ROW)) this.#older.add(member);
    for (const { member, release } of releasesIn(REFUSED_RELEASE_ROW)) {
      this.#refused.set(member, release);
      this.#team.detector.exclude(member);
    }
    if (remembered.some(({ name }) => name === UPGRADED_ROW)) {
      // The teammates may have written with 0.10, and be off since.
      for (const member of this.#team.others()) this.#rememberOlder(member, `0.${OLDEST_MINOR}.0`);
      this.#persister.keep(UPGRADED_ROW, undefined);
    }
    this.forgetDeparted();
  }

  /** The release for which the member is refused, also while it is off. */
  refusedRelease(member: MemberId): string | undefined {
    return this.#refused.get(member);
  }

  isHeld(member: MemberId): boolean {
    return this.#holds.has(member);
  }

  /** Whether the message may be sent to the member, or handled if it comes from the member. */
  passes(member: MemberId, message: Pick<Message, 'kind'>): boolean {
    return this.#holds.has(member) ? isGossip(message) : !this.#refused.has(member);
  }

  /** Handles a peer's first connection. */
  opened(member: MemberId, address: string, mayBeTooOld: boolean): void {
    if (!mayBeTooOld) {
      this.#forgetOlder(member);
      return this.#admit(member, address);
    }
    const hold: Hold = { address, heardMs: this.#kernel.now.nowMs, bytes: 0, frames: [] };
    this.#holds.set(member, hold);
    this.#team.detector.exclude(member);
    this.#ask(member, hold, FIRST_PAUSE_MS);
  }

  moved(member: MemberId, address: string): void {
    const hold = this.#holds.get(member);
    if (hold !== undefined) hold.address = address;
  }

  closed(member: MemberId): void {
    if (this.#holds.delete(member) && !this.#refused.has(member)) this.#team.detector.include(member);
  }

  /** Returns true if the message is to be handled now. Otherwise it was held, dropped, or answered the question. */
  receive(from: MemberId, message: Message): boolean {
    const hold = this.#holds.get(from);
    if (hold === undefined) return !this.#refused.has(from);
    // A heartbeat is a broadcast, which proves nothing about this connection.
    if (message.kind !== 'heartbeat') hold.heardMs = this.#kernel.now.nowMs;
    if (message.kind === 'about-reply') this.#decide(from, hold, message.release);
    else if (isGossip(message)) return true;
    else this.#keep(hold, message);
    return false;
  }

  /** Call when the roster has changed. */
  forgetDeparted(): void {
    for (const member of this.#refused.keys()) if (!this.#team.roster.isMember(member)) this.#forget(member);
    for (const member of this.#older) if (!this.#team.roster.isMember(member)) this.#forgetOlder(member);
  }

  /** The beat goes first on the lane, so a store that only waits for gossip answers the first question. */
  #ask(member: MemberId, hold: Hold, pauseMs: number): void {
    const kernel = this.#kernel;
    if (this.#holds.get(member) !== hold || !this.#team.isPeer(member)) return;
    // The failure detector drops only the dead connections of connected peers.
    if (kernel.now.nowMs - hold.heardMs > kernel.config.downAfterMs) kernel.emit({ kind: 'drop', member });
    this.#on.contact(member);
    kernel.send(member, 'quorum', { kind: 'about', id: 0 });
    kernel.after(pauseMs, () => this.#ask(member, hold, Math.min(2 * pauseMs, PAUSE_MAX_MS)));
  }

  #keep(hold: Hold, message: Message): void {
    if (hold.frames.length >= HELD_FRAMES_MAX) return;
    const frame = encodeMessage(message);
    if (hold.bytes + frame.length > HELD_BYTES_MAX) return;
    hold.bytes += frame.length;
    hold.firstHeldMs ??= this.#kernel.now.nowMs;
    hold.frames.push(frame);
  }

  #decide(member: MemberId, { address, frames, firstHeldMs }: Hold, release: string): void {
    if (!RELEASE.test(release)) return;
    this.#holds.delete(member);
    if (isReleaseTooOld(release)) return this.#refuse(member, release);
    this.#rememberOlder(member, release);
    this.#admit(member, address);
    const { now, config } = this.#kernel;
    if (now.nowMs - (firstHeldMs ?? now.nowMs) > config.probeTimeoutMs) this.#team.detector.markLate(member);
    for (const frame of frames) this.#on.deliver(member, decodeMessage(frame));
  }

  #admit(member: MemberId, address: string): void {
    if (this.#refused.has(member)) this.#forget(member);
    this.#team.detector.include(member);
    this.#on.connected(member, address);
  }

  #refuse(member: MemberId, release: string): void {
    this.#kernel.emit({ kind: 'drop', member, untilRestart: true });
    if (this.#refused.get(member) === release) return;
    this.#refused.set(member, release);
    this.#persister.keep(REFUSED_RELEASE_ROW + member, encodeRelease({ member, release }));
    this.#kernel.notify(() => ({ kind: 'members' }));
  }

  #rememberOlder(member: MemberId, release: string): void {
    if (!this.#older.has(member)) this.#persister.keep(OLDER_RELEASE_ROW + member, encodeRelease({ member, release }));
    this.#older.add(member);
  }

  #forgetOlder(member: MemberId): void {
    if (this.#older.delete(member)) this.#persister.keep(OLDER_RELEASE_ROW + member, undefined);
  }

  #forget(member: MemberId): void {
    this.#refused.delete(member);
    this.#team.detector.include(member);
    this.#persister.keep(REFUSED_RELEASE_ROW + member, undefined);
    this.#kernel.notify(() => ({ kind: 'members' }));
  }
}

function encodeRelease({ member, release }: MemberRelease): Uint8Array {
  return new ByteWriter().u8(ROW_VERSION).text(member).text(release).finish();
}

/** @throws MalformedError */
function decodeRelease(bytes: Uint8Array): MemberRelease {
  const reader = new ByteReader(bytes);
  if (reader.u8() !== ROW_VERSION) throw new MalformedError('unsupported version of a member’s release');
  const [member, release] = [reader.text(MEMBER_BYTES_MAX), reader.text(RELEASE_BYTES)];
  reader.end();
  return { member, release };
}
