/** The statements of the access log as a directed acyclic graph, and the one order in which all members apply them. */
import { compareText } from '../bytes/text-order.ts';
import type { MemberId } from '../types.ts';
import type { Statement, StatementId } from './statement.ts';

/** Orders members from the most senior. */
export type Seniority = (a: MemberId, b: MemberId) => number;

export class StatementGraph {
  /** In the order of arrival, in which parents precede their children. */
  readonly #statements = new Map<StatementId, Statement>();
  /** The length of the longest path to a statement without parents. */
  readonly #depths = new Map<StatementId, number>();

  get size(): number {
    return this.#statements.size;
  }

  get(id: StatementId): Statement | undefined {
    return this.#statements.get(id);
  }

  /** Parents precede their children. */
  all(): readonly Statement[] {
    return [...this.#statements.values()];
  }

  hasParentsOf({ parents }: Statement): boolean {
    return parents.every((parent) => this.#statements.has(parent));
  }

  /** The statement's parents must be present. */
  add(statement: Statement): void {
    this.#statements.set(statement.id, statement);
    this.#depths.set(statement.id, 1 + Math.max(0, ...statement.parents.map((parent) => this.#depthOf(parent))));
  }

  /** Whether the signer of `later` knew `earlier`. */
  precedes(earlier: Statement, later: Statement): boolean {
    const depth = this.#depthOf(earlier.id);
    return this.#ancestors(later, ({ id }) => this.#depthOf(id) >= depth).has(earlier);
  }

  /** The statements that the signer knew. The statement's parents must be present. */
  pastOf(statement: Statement): StatementGraph {
    const ancestors = this.#ancestors(statement, () => true);
    const past = new StatementGraph();
    for (const one of this.#statements.values()) if (ancestors.has(one)) past.add(one);
    return past;
  }

  /**
   * Orders the statements so that each follows its ancestors. The statements of the most senior signer come as early as
   * they can, so a statement that a senior signer did not know follows all of that signer's.
   *
   * A statement that descends from all others comes last, and leaves their order as it is. Confirmations are left out,
   * or a senior reader could choose the winner of a conflict between administrators.
   */
  ordered(seniority: Seniority): readonly Statement[] {
    const signers = [...new Set(this.all().map(({ by }) => by))].sort(seniority);
    const ranks = new Map(signers.map((signer, rank) => [signer, rank]));
    const compare = (a: Statement, b: Statement): number =>
      (ranks.get(a.by) ?? 0) - (ranks.get(b.by) ?? 0) ||
      this.#depthOf(a.id) - this.#depthOf(b.id) ||
      compareText(a.id, b.id);
    const ordered = new Set<Statement>();
    // Each level of recursion has only more junior signers left, so its depth is at most the number of signers.
    const place = (statements: Iterable<Statement>): void => {
      for (const statement of [...statements].sort(compare)) {
        if (ordered.has(statement) || statement.kind === 'confirm') continue;
        place(this.#ancestors(statement, (ancestor) => !ordered.has(ancestor)));
        ordered.add(statement);
      }
    };
    place(this.#statements.values());
    return [...ordered];
  }

  /** The ancestors that can be reached through statements for which `isFollowed` holds. */
  #ancestors(statement: Statement, isFollowed: (ancestor: Statement) => boolean): ReadonlySet<Statement> {
    const found = new Set([statement]);
    for (const { parents } of found) {
      for (const id of parents) {
        const parent = this.#statements.get(id);
        if (parent !== undefined && isFollowed(parent)) found.add(parent);
      }
    }
    found.delete(statement);
    return found;
  }

  #depthOf(id: StatementId): number {
    return this.#depths.get(id) ?? 0;
  }
}
