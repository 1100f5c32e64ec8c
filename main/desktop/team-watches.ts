/** Keeps one `MemberWatch` for each team, and combines them for the tray and for quitting. */
import * as v from 'valibot';
import { FIRST_TEAM, isTeamId } from '../base/device/team-list.ts';
import { systemClock } from '../base/runtime/clock.ts';
import { retryLockedTeam } from './locked-store.ts';
import { MemberLink, type LinkPort } from './member-link.ts';
import { MemberWatch, type MemberWatchParts } from './member-watch.ts';
import { t } from './messages.ts';
import { mostPressing, type Waiting } from './quit-plan.ts';
import type { DesktopFacts, MemberPhase, TeamFacts } from './tray-model.ts';

const teamSchema = v.object({
  id: v.custom<string>(isTeamId),
  name: v.nullable(v.string()),
  state: v.picklist(['starting', 'running', 'locked', 'failed']),
});
export const teamsSchema = v.pipe(v.array(teamSchema), v.nonEmpty());

export type RunningTeam = v.InferOutput<typeof teamSchema>;

export interface TeamWatchesParts {
  readonly partsOf: (team: string) => MemberWatchParts;
  /** Opens a port to a team. Returns `null` while the member process is not serving. */
  readonly connect: (team: string) => LinkPort | null;
  /** Called when the store of one of several teams stays locked. Resolves to whether the user wants to try again. */
  readonly onStoreLocked: (team: string) => Promise<boolean>;
}

export class TeamWatches {
  readonly #parts: TeamWatchesParts;
  readonly #watches = new Map<string, MemberWatch>();
  readonly #links = new Map<string, MemberLink>();
  /** The links of the teams whose failure has been handled. */
  readonly #retried = new WeakSet<MemberLink>();
  #teams: readonly RunningTeam[] = [{ id: FIRST_TEAM, name: null, state: 'running' }];

  constructor(parts: TeamWatchesParts) {
    this.#parts = parts;
    this.#watches.set(FIRST_TEAM, new MemberWatch(parts.partsOf(FIRST_TEAM)));
  }

  get facts(): readonly TeamFacts[] {
    return this.#teams.flatMap((team) => {
      const facts = this.#watches.get(team.id)?.facts;
      return facts === undefined
        ? []
        : [{ id: team.id, facts: this.#teams.length > 1 ? withState(facts, team) : facts }];
    });
  }

  /** Whether any team is encrypted. `undefined` while the answer depends on a team that has not responded. */
  get isAnyEncrypted(): boolean | undefined {
    const states = [...this.#watches.values()].map(({ isEncrypted }) => isEncrypted);
    return states.includes(true) || (states.includes(undefined) ? undefined : false);
  }

  of(team: string): MemberWatch | undefined {
    return this.#watches.get(team);
  }

  /** Prefixes a text with its team's name if there are several teams. */
  titled(team: string, text: string): string {
    const name = this.#teams.length > 1 ? this.#teams.find(({ id }) => id === team)?.name : null;
    return typeof name === 'string' ? t('inTeam', { team: name, text }) : text;
  }

  setTeams(teams: readonly RunningTeam[]): void {
    this.#teams = teams;
    for (const [id, watch] of this.#watches) {
      if (teams.some((team) => team.id === id)) continue;
      this.#watches.delete(id);
      this.#links.delete(id);
      watch.close();
    }
    for (const { id } of teams)
      if (!this.#watches.has(id)) this.#watches.set(id, new MemberWatch(this.#parts.partsOf(id)));
    this.attach();
  }

  /** Connects the watches that have no port yet, and retries the teams whose store was locked. */
  attach(): void {
    for (const [id, watch] of this.#watches) {
      const port = this.#links.has(id) ? null : this.#parts.connect(id);
      if (port === null) continue;
      const link = new MemberLink(port, (event) => watch.onEvent(event));
      this.#links.set(id, link);
      watch.attach(link);
    }
    for (const { id, state } of this.#teams) if (state === 'failed') void this.#retryIfLocked(id);
  }

  /** Runs once for a team in each run of the member process. */
  async #retryIfLocked(team: string): Promise<void> {
    const link = this.#links.get(team);
    if (link === undefined || this.#retried.has(link)) return;
    this.#retried.add(link);
    // A call fails if the process has exited. The next process starts the team again.
    const retry = (): Promise<boolean> => retryLockedTeam(team, link.call.bind(link), systemClock).catch(() => false);
    while (await retry()) if (!(await this.#parts.onStoreLocked(team))) return;
  }

  /** Call when the member process has exited. */
  detach(phase: MemberPhase, safeModeReason: string | null = null): void {
    this.#links.clear();
    for (const watch of this.#watches.values()) watch.detach(phase, safeModeReason);
  }

  checkInbox(): void {
    for (const watch of this.#watches.values()) watch.checkInbox();
  }

  /** The team that quitting has most reason to wait for. Returns `null` if no team responds. */
  async waiting(): Promise<Waiting | null> {
    const all = await Promise.all(
      this.#teams
        .filter(({ state }) => state === 'running')
        .map(async ({ id }) => {
          const waiting = (await this.#watches.get(id)?.waiting()) ?? null;
          return waiting === null ? [] : [{ ...waiting, words: this.titled(id, waiting.words) }];
        }),
    );
    return mostPressing(all.flat());
  }
}

function withState(facts: DesktopFacts, { name, state }: RunningTeam): DesktopFacts {
  if (facts.phase !== 'running' || state === 'running') return facts;
  if (state === 'starting') return { ...facts, team: name, phase: 'starting' };
  return { ...facts, team: name, problem: state === 'locked' ? t('teamLocked') : t('teamFailed') };
}
