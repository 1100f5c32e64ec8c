/**
 * Tells which of a read's silent owners have signed off (`sign-off.ts`), in a bucket that every device stores. Such an
 * owner hides no write from a read that has heard a witness of its sign-off. It never counts towards the quorum.
 */
import type { CommandOf, Outcome } from '../kernel/commands.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { TeamState } from '../membership/team-state.ts';
import { couldFormWriteQuorum } from '../quorum/absent-owners.ts';
import { quorumSize } from '../quorum/quorum-size.ts';
import type { MemberId } from '../types.ts';
import type { Absences } from './absences.ts';

/** A peer's report is reused for this long, so that a crashed device does not cost each read a round trip. */
const REPORT_MS = 10_000;

interface Report {
  readonly askedMs: number;
  readonly about: readonly MemberId[];
  /** The incarnation that each member has signed off with. */
  readonly signOffs: Map<MemberId, number>;
  /** Defined until the peer has replied. */
  waiters: (() => void)[] | undefined;
}

export class SignedOffOwners {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #absences: Absences;
  readonly #reports = new Map<MemberId, Report>();

  constructor(kernel: Kernel, team: TeamState, absences: Absences) {
    this.#kernel = kernel;
    this.#team = team;
    this.#absences = absences;
  }

  /** @param isProvisional This device may lack writes of an earlier ring. */
  answer(query: CommandOf<'silent-owners'>, isProvisional: boolean, respond: (outcome: Outcome) => void): void {
    const team = this.#team;
    const settings = team.buckets.settings(query.bucket);
    const { primaries } = team.placement.preferenceList(0, settings.n);
    const heard = primaries.filter((owner) => !query.away.includes(owner) && query.replied?.includes(owner) !== false);
    const hasQuorum = heard.length >= quorumSize(query.r ?? settings.r, primaries.length);
    if (settings.n !== 'all' || team.departed !== undefined || !hasQuorum)
      return respond({ kind: 'silent-owners', signedOff: [], inAllRings: [], away: query.away });
    const silent = team.peers().filter((member) => !heard.includes(member));
    const offline = silent.filter((member) => query.away.includes(member) || team.liveness(member) !== 'alive');
    const own = heard.includes(team.self) ? this.#current(this.#absences.signOffs(offline)) : [];
    const finish = (reported: readonly MemberId[]): void => {
      const signedOff = [...new Set([...own, ...reported])];
      const rest = query.away.filter((member) => !signedOff.includes(member));
      // A demoted member is in no ring, and is reported by a rule of its own.
      const mayHideWrite =
        rest.some((member) => !primaries.includes(member)) || couldFormWriteQuorum(team, settings, primaries, rest);
      const inAllRings = isProvisional ? [] : this.#absences.inAllRings(own);
      respond({ kind: 'silent-owners', signedOff, inAllRings, away: mayHideWrite ? rest : [] });
    };
    const unknown = offline.filter((member) => primaries.includes(member) && !own.includes(member));
    const peers = unknown.length === 0 ? [] : heard.filter((member) => member !== team.self);
    this.#gather(peers, unknown, finish);
  }

  #gather(
    peers: readonly MemberId[],
    about: readonly MemberId[],
    done: (signedOff: readonly MemberId[]) => void,
  ): void {
    const reports = peers.map((peer) => this.#reportOf(peer, about));
    let pending = 1;
    const next = (): void => {
      pending -= 1;
      if (pending === 0) done(reports.flatMap(({ signOffs }) => this.#current(signOffs)));
    };
    for (const { waiters } of reports) {
      if (waiters === undefined) continue;
      pending += 1;
      waiters.push(next);
    }
    next();
  }

  #reportOf(peer: MemberId, about: readonly MemberId[]): Report {
    const { nowMs } = this.#kernel.now;
    const known = this.#reports.get(peer);
    const isRecent = known !== undefined && nowMs - known.askedMs < REPORT_MS;
    if (isRecent && about.every((member) => known.about.includes(member))) return known;
    const report: Report = { askedMs: nowMs, about, signOffs: new Map(), waiters: [] };
    this.#reports.set(peer, report);
    this.#absences.askSignOffs(peer, about, (signOffs) => {
      const { waiters = [] } = report;
      for (const [member, incarnation] of signOffs) report.signOffs.set(member, incarnation);
      report.waiters = undefined;
      for (const waiter of waiters) waiter();
    });
    return report;
  }

  /** A later start or wake voids a sign-off. */
  #current(signOffs: ReadonlyMap<MemberId, number>): readonly MemberId[] {
    const { roster } = this.#team;
    return [...signOffs].flatMap(([member, at]) => (at >= (roster.get(member)?.incarnation ?? Infinity) ? member : []));
  }
}
