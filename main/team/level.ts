/**
 * The team's level: the newest formats that members may write. Levels are recorded as the settings of empty marker
 * buckets, which every release replicates to all members, keeps on disk and never deletes:
 *
 *     .ringleaf-level-1-TEAM-MEMBER    the member understands level 1
 *     .ringleaf-level-1-TEAM           the team is at level 1
 *
 * Only a marker's existence counts, so a level never falls. The team id keeps a marker from applying to another team
 * that imports an older release's backup.
 */
import {
  DEFAULT_SETTINGS,
  EARLIER_TOKEN_CHARS_MAX,
  FEATURE_LEVELS,
  isActive,
  LEVEL,
  LEVEL_BUCKETS,
  levelOfOlderRelease,
} from '../../p2p/index.ts';
import type { Feature, MemberId } from '../../p2p/index.ts';
import { ApiError } from '../contract/api-error.ts';
import type { LevelInfo } from '../contract/index.ts';
import type { Engine, MemberSnapshot } from '../base/engine/engine.ts';
import { toIso } from '../base/engine/outcomes.ts';
import type { EngineStep } from '../base/engine/steps.ts';
import { t } from '../shared/messages/errors.ts';
import { nameList } from '../shared/phrases.ts';
import type { Scope } from '../base/runtime/scope.ts';

export interface LevelInit {
  readonly engine: Pick<Engine, 'execute' | 'bucketsWithSettings' | 'members'>;
  readonly team: string;
  readonly self: MemberId;
  /** The level that this release understands. */
  readonly own?: number;
}

/** Delay before a member's marker is written again after a refusal. */
const RETRY_MS = 2_000;
/** How long an admitted device counts as a member before its record arrives. */
const ARRIVAL_MS = 60_000;
/** How long the status reports a refused device. */
const REFUSAL_SHOWN_MS = 15 * 60_000;
const REFUSALS = {
  access: 'accessNeedsUpdate',
  comments: 'commentsNeedUpdate',
  counts: 'countsNeedUpdate',
  expiry: 'expiryNeedsUpdate',
  exportBases: 'basesNeedUpdate',
  keyFormulas: 'keyFormulasNeedUpdate',
  people: 'peopleNeedUpdate',
  reminderRules: 'reminderRulesNeedUpdate',
  titles: 'titlesNeedUpdate',
  trash: 'trashNeedsUpdate',
} as const;

export class TeamLevel {
  readonly #scope: Scope;
  readonly #init: LevelInit;
  readonly #own: number;
  /** Older devices that this member has admitted. */
  readonly #admitted = new Map<MemberId, { readonly level: number; readonly atMs: number }>();
  #refused: { readonly joiner: MemberId; readonly wallMs: number } | undefined;
  /** The team's markers that are being written, by level. */
  readonly #raising = new Map<number, Promise<boolean>>();
  /** Caches `current`, which reads the settings of all buckets. */
  #reached = 0;

  constructor(scope: Scope, init: LevelInit) {
    this.#scope = scope;
    this.#init = init;
    this.#own = init.own ?? LEVEL;
  }

  /** Records the level that this member understands. Retries while the member refuses writes. */
  async announce(): Promise<void> {
    const { self } = this.#init;
    if ((this.#levels().get(self) ?? 0) >= this.#own || (await this.#mark(self))) return;
    this.#scope.after(RETRY_MS, () => void this.announce());
  }

  /**
   * Records the level of a device that this member admits, so that the level is known before the device's record is. If
   * that fails, the device's own announcement follows.
   */
  async announceFor(joiner: MemberId, level: number): Promise<void> {
    if (level > 0) await this.#mark(joiner, level);
  }

  /** The team's level, as far as this device knows. */
  current(): number {
    return this.#levels().get(undefined) ?? 0;
  }

  /** Whether the team has reached the feature's level. Raises nothing. */
  isAt(feature: Feature): boolean {
    if (this.#reached < FEATURE_LEVELS[feature]) this.#reached = this.current();
    return this.#reached >= FEATURE_LEVELS[feature];
  }

  /**
   * Returns true if the team is at the feature's level. Raises the level first if all members are known to understand
   * it. Call this before writing a format that older releases would damage.
   */
  async reach(feature: Feature): Promise<boolean> {
    const level = FEATURE_LEVELS[feature];
    if (this.isAt(feature)) return true;
    if (!this.isWithinReach(feature)) return false;
    const raising = this.#raising.get(level) ?? this.#mark(undefined, level).finally(() => this.#raising.delete(level));
    this.#raising.set(level, raising);
    return raising;
  }

  /** Whether `reach` would succeed, unless the disk refuses. Raises nothing. */
  isWithinReach(feature: Feature): boolean {
    const level = FEATURE_LEVELS[feature];
    return this.#committed() >= level || (this.behind(feature).length === 0 && !this.#awaitsDeviceBelow(level));
  }

  /** Like `reach`. @throws ApiError `NEEDS_UPDATE`, naming the devices. */
  async require(feature: keyof typeof REFUSALS): Promise<void> {
    if (await this.reach(feature)) return;
    const behind = this.behind(feature);
    const nameOf = (member: MemberId): string =>
      this.#init.engine.members().find(({ record }) => record.member === member)?.record.name || member;
    throw new ApiError(
      'NEEDS_UPDATE',
      t.phrase(REFUSALS[feature], { names: nameList(behind.map(nameOf)), count: behind.length }),
      { behind },
    );
  }

  /**
   * The writers that are not known to understand the feature's level, or without a feature this release's. They need an
   * update, or to be online once.
   */
  behind(feature?: Feature): MemberId[] {
    const level = feature === undefined ? this.#own : FEATURE_LEVELS[feature];
    const levels = this.#levels();
    return this.#otherWriters()
      .map(({ record }) => record.member)
      .filter((member) => (levels.get(member) ?? 0) < level);
  }

  /**
   * Decides whether a device that understands `level` may join. An older device that is admitted blocks `reach` from
   * now on, before its record arrives.
   */
  admits(joiner: MemberId, level: number): boolean {
    if (level < this.#committed()) {
      this.#refused = { joiner, wallMs: this.#scope.clock.wallMs() };
      return false;
    }
    if (this.#refused?.joiner === joiner) this.#refused = undefined;
    if (level < this.#own) this.#admitted.set(joiner, { level, atMs: this.#scope.clock.nowMs() });
    return true;
  }

  info(): LevelInfo {
    const levels = this.#levels();
    const current = this.current();
    const refusedMs = this.#refused?.wallMs ?? Number.NEGATIVE_INFINITY;
    const understoodBy = ({ record, release }: MemberSnapshot): number => {
      const marked = levels.get(record.member) ?? 0;
      // A marker outlasts a downgrade, which matters only below the team's level.
      const running = levelOfOlderRelease(release) ?? marked;
      return running < current ? Math.min(running, marked) : marked;
    };
    return {
      current,
      understood: this.#own,
      behind: this.#otherWriters()
        // The record of a device that is joining may arrive a moment before its marker.
        .filter(({ record, liveness }) => record.status !== 'joining' || liveness !== 'alive')
        .map((one) => ({ memberId: one.record.member, name: one.record.name, understood: understoodBy(one) }))
        .filter(({ understood }) => understood < this.#own),
      refusedAt: this.#scope.clock.wallMs() - refusedMs < REFUSAL_SHOWN_MS ? toIso(refusedMs) : null,
    };
  }

  #otherWriters(): readonly MemberSnapshot[] {
    const { engine, self } = this.#init;
    return engine
      .members()
      .filter(({ record, access }) => isActive(record.status) && record.member !== self && access !== 'reader');
  }

  /** The team's level, including a raise that is under way. */
  #committed(): number {
    return Math.max(this.current(), ...this.#raising.keys());
  }

  #awaitsDeviceBelow(level: number): boolean {
    for (const { record } of this.#init.engine.members()) this.#admitted.delete(record.member);
    for (const [member, { atMs }] of this.#admitted)
      if (this.#scope.clock.nowMs() - atMs > ARRIVAL_MS) this.#admitted.delete(member);
    return [...this.#admitted.values()].some((device) => device.level < level);
  }

  /** The highest marker of each member. The team's own is listed under `undefined`. */
  #levels(): ReadonlyMap<MemberId | undefined, number> {
    const levels = new Map<MemberId | undefined, number>();
    for (const { bucket } of this.#init.engine.bucketsWithSettings()) {
      if (!bucket.startsWith(LEVEL_BUCKETS)) continue;
      const [, level, team, member] = /^(\d+)-([^-]+)(?:-(.+))?$/.exec(bucket.slice(LEVEL_BUCKETS.length)) ?? [];
      if (team === this.#init.team) levels.set(member, Math.max(Number(level), levels.get(member) ?? 0));
    }
    return levels;
  }

  /** Writes a member's marker, or the team's. Resolves with true once the marker is on disk. */
  async #mark(member: MemberId | undefined, level = this.#own): Promise<boolean> {
    const { engine, team } = this.#init;
    const bucket = `${LEVEL_BUCKETS}${level}-${team}${member === undefined ? '' : `-${member}`}`;
    await engine.execute({ kind: 'import-bucket', bucket, settings: DEFAULT_SETTINGS, dryRun: false });
    return (this.#levels().get(member) ?? 0) >= level;
  }
}

/** Keeps tokens whole while an older member could accept them. */
export function delayPacking(level: TeamLevel): EngineStep {
  return (command, next) =>
    command.kind === 'pack-token' &&
    command.token.length <= EARLIER_TOKEN_CHARS_MAX &&
    !level.isWithinReach('packedContexts')
      ? Promise.resolve({ kind: 'token', token: command.token })
      : next.execute(command);
}
