/**
 * Writes the markers without which 0.11 takes a device for outdated, and finds the devices that need an update. Levels are
 * recorded as the settings of empty marker buckets, which every release replicates and never deletes:
 *
 *     .ringleaf-level-4-TEAM-MEMBER    the member understands level 4
 *     .ringleaf-level-4-TEAM           the team is at level 4
 *
 * The team id keeps a marker from applying to another team that imports an older release's backup.
 */
import { DEFAULT_SETTINGS, isActive, LEVEL, LEVEL_BUCKETS, type MemberId } from '../../p2p/index.ts';
import type { LevelInfo } from '../contract/index.ts';
import type { Engine } from '../base/engine/engine.ts';
import { toIso } from '../base/engine/outcomes.ts';
import type { Scope } from '../base/runtime/scope.ts';

export interface LevelInit {
  readonly engine: Pick<Engine, 'execute' | 'bucketsWithSettings' | 'members'>;
  readonly team: string;
  readonly self: MemberId;
}

/** Delay before a marker is written again after a refusal. */
const RETRY_MS = 2_000;
/** How long the status reports a refused joiner. */
const REFUSAL_SHOWN_MS = 15 * 60_000;
/** From this level on, a member marks the keys that it creates in a moved folder, and writes a file's notes at home. */
const MARKING_LEVEL = 2;

export class TeamLevel {
  readonly #scope: Scope;
  readonly #init: LevelInit;
  #refused: { readonly joiner: MemberId; readonly wallMs: number } | undefined;

  constructor(scope: Scope, init: LevelInit) {
    this.#scope = scope;
    this.#init = init;
  }

  /** Writes this member's marker and the team's, unless they exist. Retries while the member refuses writes. */
  async announce(): Promise<void> {
    const marked = await Promise.all([this.mark(this.#init.self), this.mark(undefined)]);
    if (marked.includes(false)) this.#scope.after(RETRY_MS, () => void this.announce());
  }

  /** Writes a member's marker, or the team's. Resolves with true once the marker is on disk. */
  async mark(member: MemberId | undefined): Promise<boolean> {
    const { engine, team } = this.#init;
    const isMarked = (): boolean => (this.#levels().get(member) ?? 0) >= LEVEL;
    if (isMarked()) return true;
    const bucket = `${LEVEL_BUCKETS}${LEVEL}-${team}${member === undefined ? '' : `-${member}`}`;
    await engine.execute({ kind: 'import-bucket', bucket, settings: DEFAULT_SETTINGS, dryRun: false });
    return isMarked();
  }

  /** Decides whether a device that understands `level` may join. */
  admits(joiner: MemberId, level: number): boolean {
    if (level < LEVEL) this.#refused = { joiner, wallMs: this.#scope.clock.wallMs() };
    else if (this.#refused?.joiner === joiner) this.#refused = undefined;
    return level >= LEVEL;
  }

  /** The writers that last ran 0.3 or earlier. Their unsynced keys and files lack today's marks and notes. */
  earlyWriters(): MemberId[] {
    const levels = this.#levels();
    return this.#others()
      .filter(({ record, access }) => access !== 'reader' && (levels.get(record.member) ?? 0) < MARKING_LEVEL)
      .map(({ record }) => record.member);
  }

  info(): LevelInfo {
    const levels = this.#levels();
    const refusedMs = this.#refused?.wallMs ?? Number.NEGATIVE_INFINITY;
    return {
      current: LEVEL,
      understood: LEVEL,
      behind: this.#others().flatMap(({ record: { member, name }, liveness, access, needsUpdate }) => {
        const understood = levels.get(member) ?? 0;
        // A reader cannot renew its marker, and an online device's marker may still be on its way.
        const wasOld = understood < LEVEL && access !== 'reader' && liveness !== 'alive';
        return needsUpdate === true || wasOld ? { memberId: member, name, understood, release: null } : [];
      }),
      refusedAt: this.#scope.clock.wallMs() - refusedMs < REFUSAL_SHOWN_MS ? toIso(refusedMs) : null,
    };
  }

  #others(): ReturnType<Engine['members']> {
    const { engine, self } = this.#init;
    return engine.members().filter(({ record }) => isActive(record.status) && record.member !== self);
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
}
