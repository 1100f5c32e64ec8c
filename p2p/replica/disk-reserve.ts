/**
 * Keeps teammates from filling this device's disk. Free space decides what the device stores for others:
 *
 *     free space        level      stored for teammates
 *     256 MiB or more   ample      everything
 *     96 MiB or more    low        objects of up to 64 KiB, such as notes
 *     less              critical   deletions of keys that are here, and the records with which the Trash is emptied
 *
 * A refusal is a failed commit, which does not count as a copy. Peers are told the level, and leave out of repair and
 * handoff what would be refused. Writes made on this device are not limited here.
 */
import { RESERVE_BYTES } from '../bounds.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { KeyRef, MemberId } from '../types.ts';
import { CLEANUP_BYTES_MAX } from '../buckets.ts';
import type { MessageOf } from '../wire/message.ts';
import { decodeStored } from './object-summary.ts';

export type SpaceLevel = MessageOf<'disk-space'>['level'];

const MIB = 1024 * 1024;
/** Free space left to this device's own writes, and to LevelDB, which writes new tables before it deletes old ones. */
const FLOOR_BYTES = 96 * MIB;
/** Free space must exceed a level's limit by this much before the level rises, so that it does not flap. */
const HYSTERESIS_BYTES = 16 * MIB;
const OBJECT_BYTES_MAX: Readonly<Record<SpaceLevel, number>> = { ample: Infinity, low: 64 * 1024, critical: 0 };
/** Total size of the objects of `CLEANUP_BYTES_MAX` that is accepted until the level rises. */
const CLEANUP_BUDGET_BYTES = 32 * MIB;
const ANNOUNCE_EVERY_MS = 15_000;
const ANNOUNCEMENT_VALID_MS = 3 * ANNOUNCE_EVERY_MS;
const REFUSALS_MAX = 100_000;

export class DiskReserve {
  level: SpaceLevel = 'ample';
  /** Called when the level rises. */
  onSpace: () => void = () => undefined;
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  #freeBytes = Infinity;
  /** Bytes of admitted commits that the last measurement does not include. */
  #pendingBytes = 0;
  #cleanupBytes = 0;
  #timer: ReturnType<Kernel['after']> | undefined;
  readonly #peers = new Map<MemberId, { readonly level: SpaceLevel; readonly contactMs: number }>();
  /** Peers that acknowledged our free space level. */
  readonly #informed = new Set<MemberId>();
  readonly #refusals = new Set<string>();

  constructor(kernel: Kernel, team: TeamState) {
    this.#kernel = kernel;
    this.#team = team;
  }

  /** `Infinity` if it is unknown. */
  get freeBytes(): number {
    return this.#freeBytes;
  }

  measured(freeBytes: number): void {
    this.#freeBytes = freeBytes;
    this.#update();
  }

  /** Whether an object of this size may be stored for a teammate. */
  admits(objectBytes: number): boolean {
    return objectBytes <= OBJECT_BYTES_MAX[this.level];
  }

  /** Whether a commit that `admits` refuses is needed to free space. If so, it is counted against a fixed budget. */
  admitsCleanup(ref: KeyRef, sizes: readonly number[]): boolean {
    const total = sizes.reduce((sum, size) => sum + size, this.#cleanupBytes);
    if (total > CLEANUP_BUDGET_BYTES || sizes.some((size) => size > bytesMaxAt(this.level, ref))) return false;
    this.#cleanupBytes = total;
    return true;
  }

  /** Counts a commit against the free space until the returned function is called. */
  hold(bytes: number): () => void {
    this.#pendingBytes += bytes;
    this.#update();
    return () => {
      this.#pendingBytes -= bytes;
      this.#update();
    };
  }

  /** Remembers a refused download until the level rises, so that it is not fetched again. */
  noteRefused(name: string): void {
    if (this.#refusals.size < REFUSALS_MAX) this.#refusals.add(name);
  }

  wasRefused(name: string): boolean {
    return this.#refusals.has(name);
  }

  levelOf(member: MemberId): SpaceLevel {
    if (member === this.#team.self) return this.level;
    const known = this.#peers.get(member);
    return known !== undefined && this.#kernel.now.nowMs - known.contactMs < ANNOUNCEMENT_VALID_MS
      ? known.level
      : 'ample';
  }

  /** Whether the peer would store this object, by its last announcement. */
  fitsAt(peer: MemberId, ref: KeyRef, object: Uint8Array): boolean {
    return (
      object.length <= bytesMaxAt(this.levelOf(peer), ref) ||
      decodeStored(object)?.siblings.every(({ value }) => value === undefined) === true
    );
  }

  /** Reads an object that is to be sent, unless the peer would refuse it. The index is asked first, so large values stay unread. */
  readFor(peer: MemberId, ref: KeyRef, done: (object: Uint8Array | undefined) => void): void {
    const read = (): void =>
      this.#kernel.read(ref, (object) =>
        done(object !== undefined && this.fitsAt(peer, ref, object) ? object : undefined),
      );
    const level = this.levelOf(peer);
    if (level === 'ample') return read();
    this.#kernel.query(
      { kind: 'list', bucket: ref.bucket, prefix: ref.key, after: undefined, limit: 1, conflictsOnly: false },
      (answer) => {
        const [entry] = answer?.kind === 'list' ? answer.entries : [];
        if (entry?.key === ref.key && entry.size > bytesMaxAt(level, ref)) done(undefined);
        else read();
      },
    );
  }

  /**
   * Whether the peer may send objects that this device would refuse, because it has not acknowledged our free space
   * level.
   */
  isUninformed(peer: MemberId): boolean {
    return this.level !== 'ample' && !this.#informed.has(peer);
  }

  connected(peer: MemberId): void {
    if (this.level !== 'ample') this.#announceTo(peer);
  }

  disconnected(peer: MemberId): void {
    this.#peers.delete(peer);
    this.#informed.delete(peer);
  }

  receive(from: MemberId, { id, level }: MessageOf<'disk-space'>): void {
    if (level !== this.levelOf(from)) this.#kernel.notify(() => ({ kind: 'members' }));
    this.#peers.set(from, { level, contactMs: this.#kernel.now.nowMs });
    this.#kernel.send(from, 'quorum', { kind: 'disk-space-reply', id });
  }

  /** One message for each device that refuses its teammates' data. */
  warnings(): readonly string[] {
    return this.#team.peers().length === 0 ? [] : [...this.#warningsAbout([this.#team.self]), ...this.peerWarnings()];
  }

  peerWarnings(): readonly string[] {
    return this.#warningsAbout(this.#team.peers());
  }

  #warningsAbout(members: readonly MemberId[]): readonly string[] {
    return members.flatMap((member) => {
      const level = this.levelOf(member);
      if (level === 'ample') return [];
      const name = member === this.#team.self ? 'This device' : this.#team.roster.get(member)?.name || 'A device';
      const effect =
        level === 'low'
          ? 'It stores notes, but no files or large values from teammates'
          : 'It stores no changes from teammates';
      return [
        `${name} is low on disk space. ${effect}, so these have one copy fewer. It catches up once ${(RESERVE_BYTES + HYSTERESIS_BYTES) / MIB} MiB are free.`,
      ];
    });
  }

  #update(): void {
    const freeBytes = this.#freeBytes - this.#pendingBytes;
    const rises = OBJECT_BYTES_MAX[levelAt(freeBytes)] > OBJECT_BYTES_MAX[this.level];
    const level = levelAt(rises ? freeBytes - HYSTERESIS_BYTES : freeBytes);
    if (level === this.level) return;
    this.level = level;
    this.#kernel.notify(() => ({ kind: 'members' }));
    this.#announce();
    if (!rises) return;
    this.#refusals.clear();
    this.#cleanupBytes = 0;
    this.#kernel.after(0, () => this.onSpace());
  }

  #announce(): void {
    this.#kernel.timers.cancel(this.#timer);
    for (const peer of this.#team.alivePeers()) this.#announceTo(peer);
    this.#timer = this.level === 'ample' ? undefined : this.#kernel.after(ANNOUNCE_EVERY_MS, () => this.#announce());
  }

  #announceTo(peer: MemberId): void {
    const id = this.#kernel.request(peer, 'quorum', { kind: 'disk-space', level: this.level }, (reply) => {
      if (reply?.kind === 'disk-space-reply') this.#informed.add(peer);
    });
    this.#kernel.after(this.#kernel.config.requestTimeoutMs, () => this.#kernel.forget(id));
  }
}

function bytesMaxAt(level: SpaceLevel, { bucket }: KeyRef): number {
  return Math.max(OBJECT_BYTES_MAX[level], CLEANUP_BYTES_MAX.get(bucket) ?? 0);
}

function levelAt(freeBytes: number): SpaceLevel {
  if (freeBytes >= RESERVE_BYTES) return 'ample';
  return freeBytes >= FLOOR_BYTES ? 'low' : 'critical';
}
