/**
 * Reports changes to members that do not store the changed key. A member follows buckets, and each owner of a key in
 * them sends it the key's name after a commit. Notices are lost while a connection is down, so a new connection is
 * reported as a gap, after which the follower compares what it has. Nothing is stored.
 */
import type { Kernel } from '../kernel/kernel.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { BucketName, KeyRef, MemberId } from '../types.ts';
import { FOLLOWED_BUCKETS_MAX } from '../wire/limits.ts';
import type { MessageOf } from '../wire/message.ts';

export class ChangeFeed {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #followers = new Map<MemberId, ReadonlySet<BucketName>>();
  #followed: readonly BucketName[] = [];

  constructor(kernel: Kernel, team: TeamState) {
    this.#kernel = kernel;
    this.#team = team;
  }

  /** Replaces the buckets that this member follows. */
  follow(buckets: readonly BucketName[]): void {
    this.#followed = buckets.slice(0, FOLLOWED_BUCKETS_MAX);
    for (const member of this.#team.peers()) if (this.#team.detector.isConnected(member)) this.#subscribe(member);
  }

  peerConnected(member: MemberId): void {
    if (this.#followed.length === 0) return;
    this.#subscribe(member);
    this.#kernel.emit({ kind: 'notify', notice: { kind: 'elsewhere', name: undefined } });
  }

  /** Call after each commit that changed a key. */
  committed({ bucket, key, partition }: KeyRef): void {
    for (const [member, buckets] of this.#followers) {
      if (!buckets.has(bucket) || !this.#team.detector.isConnected(member) || !this.#team.isPeer(member)) continue;
      if (!this.#team.isOwner(member, partition, this.#team.buckets.settings(bucket).n))
        this.#kernel.send(member, 'quorum', { kind: 'changed', bucket, key });
    }
  }

  receiveFollow(from: MemberId, { buckets }: MessageOf<'follow'>): void {
    this.#followers.set(from, new Set(buckets));
  }

  receiveChange(from: MemberId, { bucket, key }: MessageOf<'changed'>): void {
    // The sender may still have the subscription of this member's previous run.
    if (!this.#followed.includes(bucket)) this.#subscribe(from);
    else this.#kernel.emit({ kind: 'notify', notice: { kind: 'elsewhere', name: { bucket, key } } });
  }

  #subscribe(member: MemberId): void {
    this.#kernel.send(member, 'quorum', { kind: 'follow', buckets: this.#followed });
  }
}
