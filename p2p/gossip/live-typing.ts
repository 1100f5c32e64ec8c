/**
 * Shares unsaved text with other members that have the same key open.
 *
 * The text is kept in memory only; the saves that follow are authoritative. Each update contains a window's entire
 * unsaved text, so the next update makes up for a lost one.
 *
 *     Ada opens the key ── open ──► all members
 *     Ada ◄── Ben's unsaved text ── Ben, who also has it open
 *     each keystroke ────────────── only between these two
 *
 * A table shows many records at once, so it opens the whole bucket under `ALL_KEYS` and receives updates for every key.
 *
 * Invariants: no state is kept for keys that are not open locally; there are at most `WINDOWS_PER_KEY_MAX` windows per
 * key and `WINDOWS_PER_MEMBER_MAX` per member.
 */
import type { OpenWindow } from '../kernel/commands.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { BucketName, KeyRef, MemberId } from '../types.ts';
import type { MessageOf } from '../wire/message.ts';

/** A wildcard for all keys of a bucket. No real key is empty. */
export const ALL_KEYS = '';
/** How often a window reannounces an open key. */
export const OPEN_ANNOUNCE_MS = 10_000;
/** Long enough to tolerate one lost announcement. */
export const OPEN_FORGET_MS = 25_000;
export const WINDOWS_PER_KEY_MAX = 16;
/** Further windows of a member are not shown. */
export const WINDOWS_PER_MEMBER_MAX = 32;
/** Faster updates are coalesced, since a window cannot render more frames. */
export const TYPING_THROTTLE_MS = 20;

interface Watched {
  readonly bucket: BucketName;
  readonly key: string;
  readonly member: MemberId;
  readonly window: string;
  unsaved: string;
  seenMs: number;
  /** For local windows: when the window was last announced to all peers. */
  announcedMs: number;
  /** When local windows were last notified of this window's text. */
  notifiedMs: number;
  isNotifyPending: boolean;
}

export class TypingGossip {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #windows = new Map<string, Watched>();
  #isTimed = false;

  constructor(kernel: Kernel, team: TeamState) {
    this.#kernel = kernel;
    this.#team = team;
  }

  /**
   * Publishes a local window's unsaved text.
   * @param unsaved `undefined` if the window has closed the key.
   * @returns The other windows that have the same key open, with `ALL_KEYS` matching any key.
   */
  publish(ref: KeyRef, window: string, unsaved: string | undefined): readonly OpenWindow[] {
    const { self } = this.#team;
    const id = idOf(ref, self, window);
    const known = this.#windows.get(id);
    if (unsaved === undefined) {
      if (known !== undefined) this.#closeLocal(id, known);
      return [];
    }
    const others = this.#of(ref).filter((one) => one !== known);
    if (known === undefined && this.#countOf(self) >= WINDOWS_PER_MEMBER_MAX) return [];
    const { nowMs } = this.#kernel.now;
    const own = known ?? watched(ref, self, window, Number.NEGATIVE_INFINITY);
    const isAnnounced = nowMs - own.announcedMs < OPEN_ANNOUNCE_MS / 2;
    const isSame = own.unsaved === unsaved;
    Object.assign(own, { unsaved, seenMs: nowMs, ...(!isAnnounced && { announcedMs: nowMs }) });
    this.#windows.set(id, own);
    const openAt = new Set(others.map(({ member }) => member));
    for (const member of this.#team.others().filter((other) => this.#team.liveness(other) === 'alive')) {
      if (openAt.has(member)) this.#send(member, own);
      else if (!isAnnounced) this.#send(member, { ...own, unsaved: '' });
    }
    if (!isSame || known === undefined) this.#notifyLocal(own, others);
    this.#scheduleExpiry();
    return others.map(({ key, member, window: other, unsaved: typed }) => ({
      key,
      member,
      window: other,
      unsaved: typed,
    }));
  }

  receive(from: MemberId, { bucket, key, window, isOpen, unsaved }: MessageOf<'typing'>): void {
    const local = this.#of({ bucket, key });
    const own = local.filter(({ member }) => member === this.#team.self);
    if (own.length === 0) return;
    const id = idOf({ bucket, key }, from, window);
    const known = this.#windows.get(id);
    if (!isOpen) {
      if (known !== undefined) this.#forget(id, known);
      return;
    }
    if (
      known === undefined &&
      (local.filter((one) => one.key === key).length >= WINDOWS_PER_KEY_MAX ||
        this.#countOf(from) >= WINDOWS_PER_MEMBER_MAX)
    )
      return;
    const { nowMs } = this.#kernel.now;
    const other = known ?? watched({ bucket, key }, from, window, nowMs);
    const isChanged = known === undefined || known.unsaved !== unsaved;
    Object.assign(other, { unsaved, seenMs: nowMs });
    this.#windows.set(id, other);
    if (isChanged) this.#notifyThrottled(other);
    if (known === undefined) for (const one of own) this.#send(from, one);
  }

  #closeLocal(id: string, own: Watched): void {
    this.#windows.delete(id);
    const others = this.#of(own);
    for (const member of new Set(others.map((one) => one.member))) {
      if (member !== own.member)
        this.#kernel.send(member, 'quorum', {
          kind: 'typing',
          bucket: own.bucket,
          key: own.key,
          window: own.window,
          isOpen: false,
          unsaved: '',
        });
    }
    if (others.some(({ member }) => member === own.member)) this.#notify(own, undefined);
    for (const other of others)
      if (!this.#isWatched(other)) this.#windows.delete(idOf(other, other.member, other.window));
  }

  #isWatched(ref: KeyName): boolean {
    return this.#of(ref).some(({ member }) => member === this.#team.self);
  }

  #send(to: MemberId, { bucket, key, window, unsaved }: Watched): void {
    this.#kernel.send(to, 'quorum', { kind: 'typing', bucket, key, window, isOpen: true, unsaved });
  }

  /** Notifies other local windows that have the key open. */
  #notifyLocal(own: Watched, others: readonly Watched[]): void {
    if (others.some(({ member }) => member === own.member)) this.#notifyThrottled(own);
  }

  /** Throttles notifications: the first is immediate, and later ones are coalesced. */
  #notifyThrottled(one: Watched): void {
    if (one.isNotifyPending) return;
    const waitMs = one.notifiedMs + TYPING_THROTTLE_MS - this.#kernel.now.nowMs;
    if (waitMs <= 0) return this.#notify(one, one.unsaved);
    one.isNotifyPending = true;
    this.#kernel.after(waitMs, () => {
      one.isNotifyPending = false;
      if (this.#windows.get(idOf(one, one.member, one.window)) === one) this.#notify(one, one.unsaved);
    });
  }

  #notify(one: Watched, unsaved: string | undefined): void {
    const { bucket, key, member, window } = one;
    one.notifiedMs = this.#kernel.now.nowMs;
    this.#kernel.notify(() => ({ kind: 'typing', bucket, key, member, window, unsaved }));
  }

  #forget(id: string, one: Watched): void {
    this.#windows.delete(id);
    this.#notify(one, undefined);
  }

  /** The windows open on this key, with `ALL_KEYS` on either side matching any key. */
  #of({ bucket, key }: KeyName): readonly Watched[] {
    return [...this.#windows.values()].filter(
      (one) => one.bucket === bucket && (one.key === key || one.key === ALL_KEYS || key === ALL_KEYS),
    );
  }

  #countOf(member: MemberId): number {
    let count = 0;
    for (const one of this.#windows.values()) if (one.member === member) count += 1;
    return count;
  }

  /** Schedules the single expiry timer, which runs only while a key is open locally. */
  #scheduleExpiry(): void {
    if (this.#isTimed) return;
    this.#isTimed = true;
    this.#kernel.after(OPEN_ANNOUNCE_MS, () => {
      this.#isTimed = false;
      for (const [id, one] of this.#windows) if (!this.#isOpen(one)) this.#drop(id, one);
      if (this.#windows.size > 0) this.#scheduleExpiry();
    });
  }

  #drop(id: string, one: Watched): void {
    if (one.member === this.#team.self) this.#closeLocal(id, one);
    else this.#forget(id, one);
  }

  #isOpen({ member, seenMs }: Watched): boolean {
    if (this.#kernel.now.nowMs - seenMs >= OPEN_FORGET_MS) return false;
    return member === this.#team.self || (this.#team.isPeer(member) && this.#team.liveness(member) !== 'down');
  }
}

type KeyName = Pick<KeyRef, 'bucket' | 'key'>;

function watched({ bucket, key }: KeyName, member: MemberId, window: string, announcedMs: number): Watched {
  return {
    bucket,
    key,
    member,
    window,
    unsaved: '',
    seenMs: announcedMs,
    announcedMs,
    notifiedMs: Number.NEGATIVE_INFINITY,
    isNotifyPending: false,
  };
}

function idOf({ bucket, key }: KeyName, member: MemberId, window: string): string {
  return `${bucket}\0${key}\0${member}\0${window}`;
}
