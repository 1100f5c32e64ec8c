/** Publishes the progress of this device's join, and finds that of its teammates. */
import { isDeepStrictEqual } from 'node:util';
import type { MemberId, Ticker } from '../../../p2p/index.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { within } from '../../base/runtime/clock.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import { startTicker } from '../../base/runtime/ticker.ts';
import type { JoinProgress, MemberInfo } from '../../contract/index.ts';
import type { DeviceReports } from './device-reports.ts';

const SAMPLE_MS = 2_000;
/** Every member offers a changed report to all others, so the interval between reports grows with the team. */
const REPORT_MS_PER_MEMBER = 400;
/** The longest time that the list of members waits for a joiner's answer. */
const ANSWER_WITHIN_MS = 500;

interface JoinReportsInit {
  readonly self: MemberId;
  readonly engine: Engine;
  readonly reports: Pick<DeviceReports, 'of' | 'publish'>;
}

export class JoinReports {
  readonly #scope: Scope;
  readonly #init: JoinReportsInit;
  readonly #ticker: Ticker;
  /** The last answers of joiners that publish no progress. */
  readonly #answers = new Map<MemberId, JoinProgress>();
  /** Joiners with a running or recent query. */
  readonly #asked = new Set<MemberId>();
  #nextReportMs = Number.NEGATIVE_INFINITY;

  constructor(scope: Scope, init: JoinReportsInit) {
    this.#scope = scope;
    this.#init = init;
    this.#ticker = startTicker(scope, { intervalMs: SAMPLE_MS, tick: () => this.#publish() });
    scope.onStop(init.engine.onNotice(({ kind }) => void (kind === 'members' && this.#ticker.request())));
  }

  /** Adds `joinProgress` if the member is joining and its progress is known. */
  async withProgress(member: MemberInfo): Promise<MemberInfo> {
    if (member.status !== 'joining') {
      this.#answers.delete(member.memberId);
      return member;
    }
    const joinProgress = member.self ? this.#init.engine.joinProgress() : await this.#progressOf(member);
    return { ...member, ...(joinProgress && { joinProgress }) };
  }

  async #progressOf({ memberId, liveness }: MemberInfo): Promise<JoinProgress | undefined> {
    const { join } = this.#init.reports.of(memberId);
    if (join !== undefined) return join;
    if (liveness === 'alive' && !this.#asked.has(memberId))
      await within(this.#scope.clock, ANSWER_WITHIN_MS, this.#ask(memberId));
    return this.#answers.get(memberId);
  }

  async #ask(member: MemberId): Promise<void> {
    this.#asked.add(member);
    const outcome = await this.#init.engine.execute({ kind: 'join-progress', member });
    if (outcome.kind === 'join-progress' && outcome.progress !== undefined) this.#answers.set(member, outcome.progress);
    this.#scope.after(SAMPLE_MS, () => this.#asked.delete(member));
  }

  #publish(): void {
    const { self, engine, reports } = this.#init;
    const nowMs = this.#scope.clock.nowMs();
    const isJoining = engine.standing().status === 'joining';
    if (isJoining || reports.of(self).join !== undefined) this.#ticker.request();
    if (nowMs < this.#nextReportMs) return;
    const join = isJoining ? engine.joinProgress() : undefined;
    if (isDeepStrictEqual(join, reports.of(self).join)) return;
    reports.publish({ join });
    this.#nextReportMs = nowMs + engine.overview().members * REPORT_MS_PER_MEMBER;
  }
}
