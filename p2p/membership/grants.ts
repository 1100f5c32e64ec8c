/**
 * This member's part in the access log (`access/access-log.ts`): it signs the statements that its user asks for or that
 * it owes, and stores those of its peers.
 */
import type { Claim, Statement } from '../access/statement.ts';
import { decodeStatement, decodeStatements, encodeStatement, STATEMENT_MEMBERS_MAX } from '../access/statement.ts';
import { badRequest, type Command, type Outcome, type Refusal } from '../kernel/commands.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { Signer } from '../ports.ts';
import type { MemberId } from '../types.ts';
import { decodeEach } from './decode-each.ts';
import type { DurableChange, DurableChanges } from './durable-changes.ts';
import { fetchAccessLogs, sendAccessLog } from './record-delta.ts';
import type { RecordPersister } from './record-persister.ts';
import type { TeamState } from './team-state.ts';

/** Prefix of the meta rows that hold one statement each. */
export const STATEMENT_ROW = 'access/statement/';

export interface GrantParts {
  readonly durable: DurableChanges;
  readonly persister: RecordPersister;
  /** Called when the log has changed, to update the members' statuses and the ring. */
  readonly changed: () => void;
}

type AccessCommand = Extract<Command, { readonly kind: 'enable-access' | 'grant' | 'admit' | 'set-recovery-key' }>;

export const NOT_ADMIN: Refusal = { kind: 'forbidden', message: 'Only a team admin can do this.' };
export const LAST_ADMIN: Refusal = badRequest('A team needs at least one admin. Make another device an admin first.');

const ACCESS_OFF: Refusal = badRequest('Permissions are off, so every device has full access. Turn them on first.');
const NO_SUCCESSOR: Refusal = badRequest(
  'No other admin has synced its new permissions yet. Try again when one is online.',
);
/** How long stepping down waits for the confirmation of a device that has just been promoted. */
const SUCCESSOR_WAIT = { everyMs: 250, times: 12 } as const;

export class Grants {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #parts: GrantParts;
  /** Devices admitted while access is off, whose records may not have arrived yet. */
  readonly #arriving = new Set<MemberId>();
  /** True while a statement is signed and not yet in the log. */
  #isSigning = false;
  /** True once this member is about to leave. It then accepts no promotion, because it would not resign again. */
  #isResigned = false;

  constructor(kernel: Kernel, team: TeamState, parts: GrantParts) {
    this.#kernel = kernel;
    this.#team = team;
    this.#parts = parts;
  }

  /** @param introduced The log that came with this member's admission. */
  start(rows: readonly Uint8Array[], introduced: Uint8Array | undefined): void {
    const { id, self, access } = this.#team;
    access.offer(decodeEach(this.#kernel, self, rows, (bytes) => decodeStatement(id, bytes)));
    const lists = decodeEach(this.#kernel, self, introduced ? [introduced] : [], (bytes) =>
      decodeStatements(id, bytes),
    );
    this.#keep(access.offer(lists.flat()));
  }

  /** Merges a peer's statements. */
  offer(from: MemberId, statements: readonly Statement[]): void {
    const { access, roster } = this.#team;
    const wasOn = access.isOn;
    const added = access.offer(statements, from);
    const [first] = added;
    if (first === undefined) return;
    this.#keep(added);
    if (added.some(({ kind, by }) => kind === 'confirm' && by === this.#team.self))
      this.#forget(access.withdraw(statements));
    this.#forget(access.withdrawRecovery(statements, added));
    // The statuses still date from before this log, so they show which members were admitted apart.
    if (!wasOn && !this.#isSigning && !added.some(({ by }) => by === this.#team.self)) {
      const known = new Set([...roster.members(), ...this.#arriving]);
      const members = [...known]
        .filter((member) => access.standing(member) === undefined)
        .slice(0, STATEMENT_MEMBERS_MAX);
      if (access.standing(this.#team.self)?.isEarlier === true) this.#sign({ kind: 'confirm', of: first.id, members });
    }
    this.#parts.changed();
  }

  /** Signs what this member owes after a team change. A reader confirms in `read-only-members/reader-role.ts`. */
  signPending(): void {
    const { access, roster, self, departed } = this.#team;
    if (!access.isOn || departed !== undefined || this.#isResigned) return;
    if (!access.isReader(self)) this.confirm();
    if (access.of(self) !== 'admin') return;
    // Naming the members that were admitted apart keeps them in the team if their inviter is demoted later.
    for (const member of roster.members())
      if (access.standing(member) === undefined) this.#sign({ kind: 'grant', member, access: 'editor', force: false });
    if (this.#isSigning || access.isFull) return;
    for (const { key, isLapsed } of access.recoveryKeys) if (isLapsed) this.#sign({ kind: 'remove', member: key });
  }

  /**
   * Confirms the statement that set this member's access, unless it has done so. The confirmation waits for this
   * member's statement that is being stored, because peers refuse one that it does not follow.
   */
  confirm(): void {
    const statement = this.#team.access.unconfirmed(this.#team.self);
    if (statement === undefined || this.#isSigning) return;
    this.#sign({ kind: 'confirm', of: statement.id, members: [] });
    this.#kernel.notify(() => ({ kind: 'members' }));
  }

  /** Whether this member is the only administrator of a team that has other members. */
  get isLastAdmin(): boolean {
    const { access, self } = this.#team;
    const others = this.#team.others();
    return access.of(self) === 'admin' && others.length > 0 && others.every((member) => access.of(member) !== 'admin');
  }

  /** Gives up this member's administration as it leaves, and names an heir in case the others leave at the same time. */
  resign(): void {
    const { access, roster, self } = this.#team;
    this.#isResigned = true;
    if (!access.isOn || access.of(self) !== 'admin') return;
    const others = this.#team.others().toSorted((a, b) => roster.seniority(a, b));
    const successor =
      others.find((member) => access.of(member) === 'editor') ?? others.find((one) => access.isReader(one));
    for (const revocation of this.#revocations()) this.#sign(revocation);
    this.#sign({ kind: 'resign', member: successor ?? self });
  }

  /** @param respond Called once the change is durable and in effect. */
  execute(command: AccessCommand, respond: (outcome: Outcome) => void, waited = 0): void {
    let claim: Claim | Outcome | undefined;
    this.change(
      () => (claim = this.#claimOf(command)),
      (refusal) => {
        // Stepping down continues after each revocation.
        if (refusal === undefined && claim?.kind === 'remove') this.execute(command, respond, waited);
        else if (refusal !== NO_SUCCESSOR || waited >= SUCCESSOR_WAIT.times) respond(refusal ?? { kind: 'granted' });
        else this.#kernel.after(SUCCESSOR_WAIT.everyMs, () => this.execute(command, respond, waited + 1));
      },
    );
  }

  /** Promotes this member with a recovery key. Fetches the peers' logs first, since a grant that misses one is void. */
  recover(signer: Signer, respond: (outcome: Outcome) => void): void {
    const { access, self } = this.#team;
    const make = (): Claim | Outcome | undefined => {
      const isValid = access.recoveryKeys.some(({ key, isLapsed }) => key === signer.member && !isLapsed);
      if (!isValid || this.#team.departed !== undefined || this.#isResigned) return NOT_ADMIN;
      return access.of(self) === 'admin' ? undefined : { kind: 'grant', member: self, access: 'admin', force: true };
    };
    fetchAccessLogs(this.#kernel, this.#team, () =>
      this.change(make, (refusal) => respond(refusal ?? { kind: 'granted' }), signer),
    );
  }

  /** @param make Returns the claim to sign, a refusal, or `undefined` if nothing has to change. */
  change(
    make: () => Claim | Outcome | undefined,
    done: (refusal: Outcome | undefined) => void,
    signer = this.#team.signer,
  ): void {
    const { access } = this.#team;
    let refusal: Outcome | undefined;
    const prepare = (): DurableChange | undefined => {
      const claim = access.of(signer.member) === 'admin' ? make() : NOT_ADMIN;
      if (claim === undefined || !isClaim(claim) || access.isFull) {
        refusal =
          claim && (isClaim(claim) ? badRequest('The team has reached its limit of permission changes.') : claim);
        return undefined;
      }
      const statement = access.sign(claim, signer);
      this.#isSigning = true;
      return {
        row: `${STATEMENT_ROW}${statement.id}`,
        bytes: encodeStatement(statement),
        // Statements never replace each other. One that a peer's overtook is concurrent with it.
        isCurrent: () => true,
        failed: () => {
          this.#isSigning = false;
          this.signPending();
        },
        apply: () => {
          this.#isSigning = false;
          access.offer([statement]);
          this.#parts.changed();
          this.#announce();
        },
      };
    };
    this.#parts.durable.change(prepare, (failure) => done(failure ?? refusal));
  }

  #claimOf(command: AccessCommand): Claim | Outcome | undefined {
    const { access, roster, self } = this.#team;
    if (command.kind === 'enable-access') return access.isOn ? undefined : this.#enabling();
    if (command.kind === 'set-recovery-key')
      return access.isOn ? { kind: 'grant', member: command.publicKey, access: 'admin', force: false } : ACCESS_OFF;
    const { member, access: wanted } = command;
    if (command.kind === 'admit') {
      if (!access.isOn) return void this.#arriving.add(member);
      // A member that is in the team already keeps its access, or a reader could promote itself with any invite.
      if (roster.isMember(member)) return undefined;
      return { kind: 'grant', member, access: wanted, force: true };
    }
    if (!access.isOn) return ACCESS_OFF;
    if (!roster.isMember(member)) return { kind: 'not-found', message: 'No team member has this ID.' };
    const force = command.force === true && wanted === 'reader';
    if (access.of(member) === wanted && !(force && access.isHandingOver(member))) return undefined;
    const first = member === self ? (this.#refuseStepDown() ?? this.#revocations()[0]) : undefined;
    return first ?? { kind: 'grant', member, access: wanted, force };
  }

  /**
   * Removes the recovery keys whose words this member has seen. It signs these before it gives up its administration,
   * because the log would count such a key as the last administrator, and then keep no device as one.
   */
  #revocations(): readonly Claim[] {
    const { access, self } = this.#team;
    const seen = access.recoveryKeys.filter(({ seenBy }) => seenBy.includes(self));
    return seen.map(({ key }) => ({ kind: 'remove', member: key }));
  }

  /** A device that has not confirmed its promotion may have left the team, and would then have named no heir. */
  #refuseStepDown(): Refusal | undefined {
    const { access } = this.#team;
    const admins = this.#team.others().filter((other) => access.of(other) === 'admin');
    if (admins.length === 0) return LAST_ADMIN;
    return admins.some((admin) => access.unconfirmed(admin) === undefined) ? undefined : NO_SUCCESSOR;
  }

  #enabling(): Claim | Outcome {
    const records = this.#team.roster.all();
    const removed = records.filter(({ status }) => status === 'removed').map(({ member }) => member);
    const known = new Set([...records.map(({ member }) => member), ...this.#arriving]);
    if (known.size > STATEMENT_MEMBERS_MAX)
      return badRequest(
        `Permissions are only available in teams that have had up to ${STATEMENT_MEMBERS_MAX} devices.`,
      );
    return { kind: 'enable', members: [...known].filter((member) => !removed.includes(member)), removed };
  }

  #sign(claim: Claim): void {
    const { access } = this.#team;
    this.#keep(access.offer([access.sign(claim)]));
    this.#announce();
  }

  /** Sends the log to the connected members at once, since a change binds each only from when it hears of it. */
  #announce(): void {
    for (const member of this.#team.detector.connectedMembers())
      if (this.#team.isPeer(member)) sendAccessLog(this.#kernel, this.#team, member);
  }

  #forget(statements: readonly Statement[]): void {
    for (const { id } of statements) this.#parts.persister.keep(`${STATEMENT_ROW}${id}`, undefined);
  }

  #keep(statements: readonly Statement[]): void {
    for (const statement of statements)
      this.#parts.persister.keep(`${STATEMENT_ROW}${statement.id}`, encodeStatement(statement));
  }
}

function isClaim(made: Claim | Outcome): made is Claim {
  return made.kind === 'enable' || made.kind === 'grant' || made.kind === 'remove';
}
