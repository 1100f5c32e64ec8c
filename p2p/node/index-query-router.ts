/**
 * Carries queries of the search index between members, and bounds their size, number and time. The engine reads neither
 * query nor answer: see `main/data/index-queries/README.md`.
 */
import type { CommandOf, Outcome } from '../kernel/commands.ts';
import type { Answer, Kernel } from '../kernel/kernel.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { MemberId } from '../types.ts';
import { INDEX_ANSWER_BYTES, INDEX_QUERY_BYTES } from '../wire/limits.ts';
import type { MessageOf } from '../wire/message.ts';
import { ResponseBudget } from './response-budget.ts';

/** A connected member that takes part in replication. */
export interface OnlinePeer {
  readonly member: MemberId;
  /** The peer replies late, or is suspected. */
  readonly isSlow: boolean;
}

/** One peer's queries that run or wait. Further ones are declined. */
const PEER_QUERIES_MAX = 128;
/** A query is declined after this time, or after its own timeout. */
const SERVE_MS_MAX = 15_000;

export class IndexQueryRouter {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  /** Separate from the budget of reads, which must not wait for a busy index. */
  readonly #budget: ResponseBudget;
  readonly #serving = new Map<MemberId, number>();

  constructor(kernel: Kernel, team: TeamState) {
    this.#kernel = kernel;
    this.#team = team;
    this.#budget = new ResponseBudget(kernel);
  }

  onlinePeers(): readonly OnlinePeer[] {
    const team = this.#team;
    return team
      .peers()
      .filter((member) => team.detector.isConnected(member) && team.liveness(member) !== 'down')
      .map((member) => ({ member, isSlow: team.slowPeers.has(member) || team.liveness(member) !== 'alive' }));
  }

  ask({ kind, member, query, timeoutMs }: CommandOf<'index-query'>, respond: (outcome: Outcome) => void): void {
    const kernel = this.#kernel;
    if (query.length > INDEX_QUERY_BYTES) return respond({ kind, answer: undefined });
    const finish = kernel.within<Uint8Array | undefined>(timeoutMs, undefined, (answer) => {
      kernel.forget(id);
      respond({ kind, answer });
    });
    const id = kernel.request(member, 'quorum', { kind, query, timeoutMs }, (reply) =>
      finish(reply?.kind === 'index-query-reply' ? reply.answer : undefined),
    );
  }

  /** Sends a query that gets no reply to all online peers. */
  announce(query: Uint8Array): void {
    for (const { member } of this.onlinePeers())
      this.#kernel.send(member, 'quorum', { kind: 'index-query', id: 0, query, timeoutMs: SERVE_MS_MAX });
  }

  serve(from: MemberId, { kind, id, query, timeoutMs }: MessageOf<'index-query'>, respond: Answer): void {
    let isFinished = false;
    const reply = (answer: Uint8Array | undefined): void => {
      isFinished = true;
      const fits = answer !== undefined && answer.length <= INDEX_ANSWER_BYTES;
      respond({ kind: 'index-query-reply', id, answer: fits ? answer : undefined });
    };
    if ((this.#serving.get(from) ?? 0) >= PEER_QUERIES_MAX) return reply(undefined);
    this.#count(from, 1);
    const finish = this.#kernel.within<Uint8Array | undefined>(Math.min(timeoutMs, SERVE_MS_MAX), undefined, reply);
    // A query that has timed out keeps its place until its work has ended.
    this.#budget.take(from, INDEX_ANSWER_BYTES, (grant) => {
      const end = (answer: Uint8Array | undefined): void => {
        finish(answer);
        this.#count(from, -1);
        grant.end();
      };
      if (isFinished) return end(undefined);
      const isFromReader = this.#team.access.isReader(from);
      this.#kernel.query({ kind, query, isFromReader }, (found) =>
        end(found?.kind === kind ? found.answer : undefined),
      );
    });
  }

  #count(peer: MemberId, change: number): void {
    const count = (this.#serving.get(peer) ?? 0) + change;
    if (count === 0) this.#serving.delete(peer);
    else this.#serving.set(peer, count);
  }
}
