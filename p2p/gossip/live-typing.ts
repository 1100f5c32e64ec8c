/**
 * What people type in a key that others have open, while it is not saved yet.
 *
 * It is told to the members where somebody has the same key open, and kept in memory alone: the
 * saves that follow are what counts. Each telling holds the whole of what a window has not saved, so
 * the next one makes up for any that got lost.
 *
 *     Ada opens the key ── open ──► everybody
 *     Ada ◄── what Ben has typed ── Ben, who has it open too
 *     each letter ──────────────── only between these two
 *
 * A table shows many records at once. It opens the bucket instead, under `ALL_KEYS`, and then hears
 * what is typed in each of its keys.
 *
 * Invariants: nothing is held of keys that nobody has open here; at most `WINDOWS_PER_KEY_MAX`
 * windows of a key, and `WINDOWS_PER_MEMBER_MAX` of each member.
 */
import type { OpenWindow } from '../kernel/commands.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { BucketName, KeyRef, MemberId } from '../types.ts';
import type { MessageOf } from '../wire/message.ts';

/** In place of a key: all keys of the bucket. No key has this name, so releases that do not know it ignore it. */
export const ALL_KEYS = '';
/** How often a window says again that it has a key open. */
export const OPEN_SAY_MS = 10_000;
/** One telling may get lost. */
export const OPEN_FORGET_MS = 25_000;
export const WINDOWS_PER_KEY_MAX = 16;
export const WINDOWS_PER_MEMBER_MAX = 32;
/** Faster changes are joined: a window shows no more pictures than that. */
export const TYPING_TELL_MS = 20;

interface Watched {
  readonly bucket: BucketName;
  readonly key: string;
  readonly member: MemberId;
  readonly window: string;
  unsaved: string;
  saidMs: number;
  /** When everybody was told of it; of windows here. */
  announcedMs: number;
  /** When the windows here were told. */
  toldMs: number;
  isOwed: boolean;
}

export class LiveTyping {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #windows = new Map<string, Watched>();
  #isTimed = false;

  constructor(kernel: Kernel, team: TeamState) {
    this.#kernel = kernel;
    this.#team = team;
  }

  /** @param unsaved `undefined`: the window has closed the key. @returns the other windows that have it open, or a key of the bucket, or the bucket. */
  say(ref: KeyRef, window: string, unsaved: string | undefined): readonly OpenWindow[] {
    const { self } = this.#team;
    const id = idOf(ref, self, window);
    const known = this.#windows.get(id);
    if (unsaved === undefined) {
      if (known !== undefined) this.#closeHere(id, known);
      return [];
    }
    const others = this.#of(ref).filter((one) => one !== known);
    if (known === undefined && this.#countOf(self) >= WINDOWS_PER_MEMBER_MAX) return [];
    const { nowMs } = this.#kernel.now;
    const own = known ?? watched(ref, self, window, Number.NEGATIVE_INFINITY);
    const isAnnounced = nowMs - own.announcedMs < OPEN_SAY_MS / 2;
    const isSame = own.unsaved === unsaved;
    Object.assign(own, { unsaved, saidMs: nowMs, ...(!isAnnounced && { announcedMs: nowMs }) });
    this.#windows.set(id, own);
    const openAt = new Set(others.map(({ member }) => member));
    for (const member of this.#team.alivePeers()) {
      if (openAt.has(member)) this.#send(member, own);
      else if (!isAnnounced) this.#send(member, { ...own, unsaved: '' });
    }
    if (!isSame || known === undefined) this.#tellOwn(own, others);
    this.#lookLater();
    return others.map(({ key, member, window: other, unsaved: typed }) => ({
      key,
      member,
      window: other,
      unsaved: typed,
    }));
  }

  heard(from: MemberId, { bucket, key, window, isOpen, unsaved }: MessageOf<'typing'>): void {
    const here = this.#of({ bucket, key });
    const own = here.filter(({ member }) => member === this.#team.self);
    if (own.length === 0) return;
    const id = idOf({ bucket, key }, from, window);
    const known = this.#windows.get(id);
    if (!isOpen) {
      if (known !== undefined) this.#forget(id, known);
      return;
    }
    if (
      known === undefined &&
      (here.filter((one) => one.key === key).length >= WINDOWS_PER_KEY_MAX ||
        this.#countOf(from) >= WINDOWS_PER_MEMBER_MAX)
    )
      return;
    const { nowMs } = this.#kernel.now;
    const other = known ?? watched({ bucket, key }, from, window, nowMs);
    const isNews = known === undefined || known.unsaved !== unsaved;
    Object.assign(other, { unsaved, saidMs: nowMs });
    this.#windows.set(id, other);
    if (isNews) this.#tellSoon(other);
    if (known === undefined) for (const one of own) this.#send(from, one);
  }

  #closeHere(id: string, own: Watched): void {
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
    if (others.some(({ member }) => member === own.member)) this.#tell(own, undefined);
    for (const other of others)
      if (!this.#isWatched(other)) this.#windows.delete(idOf(other, other.member, other.window));
  }

  #isWatched(ref: KeyName): boolean {
    return this.#of(ref).some(({ member }) => member === this.#team.self);
  }

  #send(to: MemberId, { bucket, key, window, unsaved }: Watched): void {
    this.#kernel.send(to, 'quorum', { kind: 'typing', bucket, key, window, isOpen: true, unsaved });
  }

  /** Another window of this device may have the key open. */
  #tellOwn(own: Watched, others: readonly Watched[]): void {
    if (others.some(({ member }) => member === own.member)) this.#tellSoon(own);
  }

  /** At once after a pause; of what comes faster, the latest. */
  #tellSoon(one: Watched): void {
    if (one.isOwed) return;
    const waitMs = one.toldMs + TYPING_TELL_MS - this.#kernel.now.nowMs;
    if (waitMs <= 0) return this.#tell(one, one.unsaved);
    one.isOwed = true;
    this.#kernel.after(waitMs, () => {
      one.isOwed = false;
      if (this.#windows.get(idOf(one, one.member, one.window)) === one) this.#tell(one, one.unsaved);
    });
  }

  #tell(one: Watched, unsaved: string | undefined): void {
    const { bucket, key, member, window } = one;
    one.toldMs = this.#kernel.now.nowMs;
    this.#kernel.notify(() => ({ kind: 'typing', bucket, key, member, window, unsaved }));
  }

  #forget(id: string, one: Watched): void {
    this.#windows.delete(id);
    this.#tell(one, undefined);
  }

  /** The windows that hear what is typed there, and those that a window there hears. */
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

  /** One timer for all, and only while somebody has a key open here. */
  #lookLater(): void {
    if (this.#isTimed) return;
    this.#isTimed = true;
    this.#kernel.after(OPEN_SAY_MS, () => {
      this.#isTimed = false;
      for (const [id, one] of this.#windows) if (!this.#isOpen(one)) this.#drop(id, one);
      if (this.#windows.size > 0) this.#lookLater();
    });
  }

  #drop(id: string, one: Watched): void {
    if (one.member === this.#team.self) this.#closeHere(id, one);
    else this.#forget(id, one);
  }

  #isOpen({ member, saidMs }: Watched): boolean {
    if (this.#kernel.now.nowMs - saidMs >= OPEN_FORGET_MS) return false;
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
    saidMs: announcedMs,
    announcedMs,
    toldMs: Number.NEGATIVE_INFINITY,
    isOwed: false,
  };
}

function idOf({ bucket, key }: KeyName, member: MemberId, window: string): string {
  return `${bucket}\0${key}\0${member}\0${window}`;
}
