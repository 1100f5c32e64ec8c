/**
 * Tracks who is currently merging which key, so that two people do not unknowingly do the same work.
 *
 * Presence is advisory: it is sent best-effort to online members, is never stored, and affects no write. A window
 * repeats its announcement while it merges, and an entry expires after `MERGING_FORGET_MS` without one.
 *
 * Invariant: at most `MERGING_PER_MEMBER_MAX` keys per current member.
 */
import type { Kernel } from '../kernel/kernel.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { BucketName, KeyRef, MemberId } from '../types.ts';
import type { MessageOf } from '../wire/message.ts';

/** How often a window reannounces that it is merging. */
export const MERGING_ANNOUNCE_MS = 10_000;
/** Long enough to tolerate two lost announcements. */
export const MERGING_FORGET_MS = 35_000;
export const MERGING_PER_MEMBER_MAX = 16;

export interface MergingKey {
  readonly bucket: BucketName;
  readonly key: string;
  /** The peers merging this key, in the order they started. */
  readonly by: readonly MemberId[];
}

interface Merger {
  readonly bucket: BucketName;
  readonly key: string;
  readonly member: MemberId;
  seenMs: number;
}

export class MergePresenceGossip {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #mergers = new Map<string, Merger>();
  #isTimed = false;

  constructor(kernel: Kernel, team: TeamState) {
    this.#kernel = kernel;
    this.#team = team;
  }

  /**
   * Announces that a local user has started, continues or has finished merging.
   * @returns The peers merging the same key.
   */
  publish({ bucket, key }: KeyRef, isOn: boolean): readonly MemberId[] {
    for (const member of this.#team.alivePeers())
      this.#kernel.send(member, 'quorum', { kind: 'merging', bucket, key, isOn });
    return this.by(bucket, key);
  }

  receive(from: MemberId, { bucket, key, isOn }: MessageOf<'merging'>): void {
    const id = idOf(bucket, key, from);
    const known = this.#mergers.get(id);
    if (!isOn) {
      if (this.#mergers.delete(id)) this.#notify(bucket, key);
      return;
    }
    if (known !== undefined) {
      known.seenMs = this.#kernel.now.nowMs;
      return;
    }
    if (this.#keysOf(from) >= MERGING_PER_MEMBER_MAX) return;
    this.#mergers.set(id, { bucket, key, member: from, seenMs: this.#kernel.now.nowMs });
    this.#notify(bucket, key);
    this.#scheduleExpiry();
  }

  by(bucket: BucketName, key: string): readonly MemberId[] {
    return this.#present()
      .filter((merger) => merger.bucket === bucket && merger.key === key)
      .map(({ member }) => member);
  }

  snapshot(): readonly MergingKey[] {
    const keys = new Map<string, { readonly bucket: BucketName; readonly key: string; readonly by: MemberId[] }>();
    for (const { bucket, key, member } of this.#present()) {
      const id = `${bucket}\0${key}`;
      const known = keys.get(id);
      if (known === undefined) keys.set(id, { bucket, key, by: [member] });
      else known.by.push(member);
    }
    return [...keys.values()];
  }

  #present(): readonly Merger[] {
    return [...this.#mergers.values()].filter((merger) => this.#isOn(merger));
  }

  #isOn({ member, seenMs }: Merger): boolean {
    return (
      this.#kernel.now.nowMs - seenMs < MERGING_FORGET_MS &&
      this.#team.isPeer(member) &&
      this.#team.liveness(member) !== 'down'
    );
  }

  #keysOf(member: MemberId): number {
    let count = 0;
    for (const merger of this.#mergers.values()) if (merger.member === member) count += 1;
    return count;
  }

  /** Schedules the single expiry timer, which runs only while a peer is merging. */
  #scheduleExpiry(): void {
    if (this.#isTimed) return;
    this.#isTimed = true;
    this.#kernel.after(MERGING_ANNOUNCE_MS, () => {
      this.#isTimed = false;
      this.#forgetSilent();
      if (this.#mergers.size > 0) this.#scheduleExpiry();
    });
  }

  #forgetSilent(): void {
    for (const [id, merger] of this.#mergers) {
      if (this.#isOn(merger)) continue;
      this.#mergers.delete(id);
      this.#notify(merger.bucket, merger.key);
    }
  }

  #notify(bucket: BucketName, key: string): void {
    this.#kernel.notify(() => ({ kind: 'merging', bucket, key, by: this.by(bucket, key) }));
  }
}

function idOf(bucket: BucketName, key: string, member: MemberId): string {
  return `${bucket}\0${key}\0${member}`;
}
