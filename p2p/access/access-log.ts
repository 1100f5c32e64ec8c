/**
 * The access log: a grow-only set of signed statements, from which everybody's access follows (`standings.ts`). While
 * it is empty, access is off and every member may do everything. See main/team/access/README.md.
 *
 *     enable by Ada ◄── grant by Ada: Ben is an administrator ◄── grant by Ben: Cleo is a reader ◄── confirm by Cleo
 *
 * A set cannot tell a concurrent statement from one that a changed program backdates. A member therefore confirms each
 * change of access, and afterwards nobody takes a statement from it that ignores its confirmation. An unchanged program
 * never signs such a statement, so this rule keeps no honest members from agreeing.
 */
import { sha256 } from '@noble/hashes/sha2.js';
import { utf8Encode } from '../bytes/utf8.ts';
import type { Signer } from '../ports.ts';
import type { Access, MemberId } from '../types.ts';
import { createsKey, type RecoveryKey, recoveryKeysOf } from './recovery-keys.ts';
import type { Standing, Standings } from './standings.ts';
import { isAdmin, standingsOf } from './standings.ts';
import type { Seniority } from './statement-graph.ts';
import { StatementGraph } from './statement-graph.ts';
import type { Claim, Statement } from './statement.ts';
import { encodeStatements, PARENTS_MAX, signStatement, STATEMENTS_MAX } from './statement.ts';
import { append } from '../maps.ts';

/** The log's view of the member records. */
export interface Members {
  readonly seniority: Seniority;
  readonly isMember: (member: MemberId) => boolean;
}

/** The log as gossip compares it. A new object follows each change. */
export interface AccessDigest {
  readonly hash: Uint8Array;
}

/** Most statements that are taken from a signer that is no administrator, so that it cannot fill the log. */
const UNAUTHORIZED_MAX = 128;

export class AccessLog {
  /** `undefined` while access is off. */
  digest: AccessDigest | undefined;
  recoveryKeys: readonly RecoveryKey[] = [];
  readonly #team: string;
  readonly #signer: Signer;
  readonly #members: Members;
  #graph = new StatementGraph();
  /** Each signer's statements, in the order of their arrival. */
  readonly #signed = new Map<MemberId, Statement[]>();
  #standings: Standings = new Map();
  /** The members that were admitted apart, and who has listed each in its confirmation. */
  #listed = new Map<MemberId, MemberId[]>();

  constructor(team: string, signer: Signer, members: Members) {
    this.#team = team;
    this.#signer = signer;
    this.#members = members;
  }

  get isOn(): boolean {
    return this.#graph.size > 0;
  }

  get isFull(): boolean {
    return this.#graph.size >= STATEMENTS_MAX;
  }

  of(member: MemberId): Access {
    return this.isOn ? (this.#standings.get(member)?.access ?? 'editor') : 'admin';
  }

  isReader(member: MemberId): boolean {
    return this.#standings.get(member)?.access === 'reader';
  }

  /** `undefined` if no statement that counts names the member. */
  standing(member: MemberId): Standing | undefined {
    return this.#standings.get(member);
  }

  /** Whether the member was demoted to a reader, and may still hold the last copy of another member's write. */
  isHandingOver(member: MemberId): boolean {
    const standing = this.#standings.get(member);
    return standing?.access === 'reader' && !standing.isForced && this.unconfirmed(member) !== undefined;
  }

  /** The statement that set the member's access, unless the member has confirmed it or switched access on itself. */
  unconfirmed(member: MemberId): Statement | undefined {
    const standing = this.#standings.get(member);
    if (standing === undefined || standing.isRemoved) return undefined;
    if (standing.access === 'admin' && standing.setBy.by === member) return undefined;
    return this.#confirmations(member).some(({ of }) => of === standing.setBy.id) ? undefined : standing.setBy;
  }

  /**
   * Whether the log excludes the member. One that no statement names was admitted before its inviter heard that access
   * is on, and stays if an editor or administrator lists it. A device waits for that listing before it excludes itself.
   */
  excludes(member: MemberId): boolean {
    const standing = this.#standings.get(member);
    if (standing !== undefined) return standing.isRemoved;
    const listers = this.#listed.get(member);
    if (listers === undefined) return member !== this.#signer.member;
    return listers.every((lister) => this.isReader(lister) || this.excludes(lister));
  }

  /** Parents precede their children. */
  statements(): readonly Statement[] {
    return this.#graph.all();
  }

  encode(): Uint8Array {
    return encodeStatements(this.statements());
  }

  /** Signs a statement that follows all known ones. It takes effect once passed to `offer`. */
  sign(claim: Claim, signer = this.#signer): Statement {
    // A store that was restored, or that lost power, may have signed several statements that do not follow each other.
    const signed = this.#signed.get(signer.member) ?? [];
    const followed = new Set(signed.flatMap(({ parents }) => parents));
    const own = signed.map(({ id }) => id).filter((id) => !followed.has(id));
    const known = claim.kind === 'confirm' ? [claim.of] : this.#heads();
    return signStatement(
      this.#team,
      signer,
      [...new Set(claim.kind === 'confirm' ? [...known, ...own] : [...own, ...known])].slice(0, PARENTS_MAX),
      claim,
    );
  }

  /**
   * Adds the authentic statements, which may be in any order. Returns those that are new.
   * @param from The peer that sent them. `undefined` for this member's own, and for those that it has stored.
   */
  offer(statements: readonly Statement[], from?: MemberId): readonly Statement[] {
    const added: Statement[] = [];
    let waiting = statements;
    for (let before = -1; added.length > before;) {
      before = added.length;
      const left: Statement[] = [];
      for (const statement of waiting) {
        if (this.#graph.get(statement.id) !== undefined) continue;
        if (!this.#graph.hasParentsOf(statement) || (from !== undefined && !this.#accepts(statement, from)))
          left.push(statement);
        else if (this.#signer.verify(statement.by, statement.body, statement.signature))
          added.push(this.#add(statement));
      }
      waiting = left;
      // The new statements may authorize the signers of those that are left.
      if (added.length > before) this.resolve();
    }
    if (added.length > 0) this.#updateDigest();
    return added;
  }

  /**
   * Takes back this member's statements that a peer lacks and will refuse, because a copy of this data folder has signed
   * a confirmation concurrently. Returns them. One that another member has built on stays.
   * @param peerStatements The peer's statements.
   */
  withdraw(peerStatements: readonly Statement[]): readonly Statement[] {
    const self = this.#signer.member;
    const shared = new Set(peerStatements.map(({ id }) => id));
    const isRefused = (statement: Statement): boolean =>
      statement.by === self &&
      statement.kind !== 'confirm' &&
      !shared.has(statement.id) &&
      this.#confirmations(self).some(
        (own) => !this.#graph.precedes(own, statement) && !this.#graph.precedes(statement, own),
      );
    return this.#withdraw(isRefused);
  }

  /**
   * Takes back this reader's promotion by a recovery key that a peer has removed without knowing of the promotion. Peers
   * take no statement of a removed signer from a reader. Returns the withdrawn statements.
   * @param added The peer's statements that were new to this log.
   */
  withdrawRecovery(peerStatements: readonly Statement[], added: readonly Statement[]): readonly Statement[] {
    const self = this.#signer.member;
    const removals = added.filter((statement) => statement.kind === 'remove');
    return this.#withdraw((use) => {
      if (use.kind !== 'grant' || use.member !== self) return false;
      const isRevoked = removals.some((one) => one.member === use.by && !this.#graph.precedes(use, one));
      if (!isRevoked || peerStatements.some(({ id }) => id === use.id)) return false;
      const past = standingsOf(this.#graph.pastOf(use), this.#members.seniority);
      const signer = past.get(use.by);
      return past.get(self)?.access === 'reader' && signer !== undefined && createsKey(this.#graph, signer.setBy);
    });
  }

  /** Drops the refused statements and their descendants, unless another member has signed a descendant. */
  #withdraw(isRefused: (statement: Statement) => boolean): readonly Statement[] {
    const self = this.#signer.member;
    const all = this.statements();
    const ids = new Set<string>();
    for (const statement of all)
      if (statement.parents.some((parent) => ids.has(parent)) || isRefused(statement)) ids.add(statement.id);
    const withdrawn = all.filter(({ id }) => ids.has(id));
    if (withdrawn.length === 0 || withdrawn.some((one) => one.by !== self && !isRefused(one))) return [];
    this.#graph = new StatementGraph();
    this.#signed.clear();
    for (const statement of all) if (!ids.has(statement.id)) this.#add(statement);
    this.resolve();
    this.#updateDigest();
    return withdrawn;
  }

  /** Derives everybody's access again. Call when seniority may have changed. */
  resolve(): void {
    if (!this.isOn) return;
    this.#standings = standingsOf(this.#graph, this.#members.seniority);
    this.recoveryKeys = recoveryKeysOf(this.#graph, this.#standings);
    this.#listed = new Map();
    for (const [lister, { isEarlier }] of this.#standings) {
      const [first] = isEarlier ? this.#confirmations(lister) : [];
      for (const member of first?.members ?? []) append(this.#listed, member, lister);
    }
  }

  #add(statement: Statement): Statement {
    const { by } = statement;
    this.#graph.add(statement);
    append(this.#signed, by, statement);
    return statement;
  }

  /** Whether to take a statement from a peer. Taking it does not make it count. */
  #accepts(statement: Statement, from: MemberId): boolean {
    const { by } = statement;
    const sender = this.#standings.get(from);
    if (this.isFull || sender?.isRemoved === true) return false;
    if (!this.isOn) return statement.kind === 'enable' && this.#members.isMember(by) && this.#members.isMember(from);
    if (from !== by && sender?.access === 'admin') return true;
    if (statement.kind === 'enable') return this.#mayEnable(by, from);
    if (statement.kind !== 'confirm' && !this.#wasAuthorized(statement)) return false;
    // An editor passes on what it took before it heard of the signer's confirmation.
    return (from !== by && sender?.access === 'editor') || this.#isSignerEligible(statement);
  }

  /** Whether the signer is in the team, within its quota, and ignores none of its confirmations. */
  #isSignerEligible(statement: Statement): boolean {
    const { by } = statement;
    const signer = this.#standings.get(by);
    if (signer === undefined || signer.isRemoved) return false;
    if (
      signer.access !== 'admin' &&
      (this.#signed.get(by)?.length ?? 0) >= UNAUTHORIZED_MAX &&
      !this.#isRequiredConfirmation(statement)
    )
      return false;
    return this.#confirmations(by).every((confirmation) => this.#graph.precedes(confirmation, statement));
  }

  /** Whether the signer is an administrator, or was one by the statements that it knew. */
  #wasAuthorized(statement: Statement): boolean {
    const { by } = statement;
    if (isAdmin(this.#standings.get(by))) return true;
    return isAdmin(standingsOf(this.#graph.pastOf(statement), this.#members.seniority).get(by));
  }

  /** Whether the statement is the confirmation that its signer owes. */
  #isRequiredConfirmation(statement: Statement): boolean {
    return statement.kind === 'confirm' && this.unconfirmed(statement.by)?.id === statement.of;
  }

  /**
   * A second `enable` comes from a member that had not heard of the first. If the log does not name that member, the
   * sender must be an editor that had not heard of it either.
   */
  #mayEnable(by: MemberId, from: MemberId): boolean {
    const isUnaware = (member: MemberId): boolean => {
      const standing = this.#standings.get(member);
      return standing?.isEarlier === true && !standing.isRemoved && !this.#signed.has(member);
    };
    return this.#standings.has(by) ? isUnaware(by) : isUnaware(from) && !this.isReader(from);
  }

  #confirmations(member: MemberId): readonly Extract<Statement, { readonly kind: 'confirm' }>[] {
    return (this.#signed.get(member) ?? []).filter((statement) => statement.kind === 'confirm');
  }

  /**
   * The statements without successors, those of administrators first. Confirmations are left out, so that no
   * administrator's statement depends on one that a peer refuses.
   */
  #heads(): readonly string[] {
    const statements = this.statements().filter(({ kind }) => kind !== 'confirm');
    const parents = new Set(statements.flatMap((statement) => statement.parents));
    const rank = ({ by }: Statement): number => Number(this.of(by) !== 'admin');
    return statements
      .filter(({ id }) => !parents.has(id))
      .sort((a, b) => rank(a) - rank(b))
      .map(({ id }) => id);
  }

  #updateDigest(): void {
    const ids = this.statements().map(({ id }) => id);
    this.digest = { hash: sha256(utf8Encode(ids.sort().join())) };
  }
}
