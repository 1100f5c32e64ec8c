/** All that clients ask of this member, handed to whoever does it: the `Backend` of the API. */
import { join } from 'node:path';
import { expect, toIso, type InviteRecord } from '../engine/answers.ts';
import type { MemberId } from '../../p2p/index.ts';
import { ApiError } from '../contract/api-error.ts';
import type { Backend } from '../api/backend.ts';
import type { PhoneDesk } from '../contract/phones.ts';
import type {
  AccessInfo,
  InviteFacts,
  KeyChoice,
  KeyName,
  LeaveResult,
  MembershipInfo,
  NewInvite,
  TeamInfo,
} from '../contract/index.ts';
import { memberWords } from '../formats/member-words.ts';
import type { Files } from '../files/files.ts';
import { ActivityLog } from '../status/activity.ts';
import { fileMode, httpTokenFile } from '../device/data-dir.ts';
import type { Charter, Engine, Log, Parts, Profile } from '../engine/engine.ts';
import { Entering } from './entering.ts';
import { type Keychain, protectionOf } from '../device/key-asking.ts';
import { createMetrics, type Metrics } from '../status/metrics.ts';
import type { LettingIn } from '../team/pairing-host.ts';
import { KEY_FILE } from '../device/new-identity.ts';
import { Newcomer } from '../team/pairing-guest.ts';
import type { StartOptions } from '../device/options.ts';
import type { NameChange, OwnNames } from '../device/own-names.ts';
import type { Seat } from './local-state.ts';
import { peerWarnings } from '../device/peer-address.ts';
import type { SetAsideStores } from '../backup/archive.ts';
import { removedText } from '../team/status-messages.ts';
import { TeamStay } from './team-lifecycle.ts';

export interface DeskInit {
  readonly parts: Parts;
  readonly options: StartOptions;
  readonly seat: Seat;
  readonly names: OwnNames;
  readonly phones: PhoneDesk;
  /** Where this device stands, as its record says it. */
  readonly place: Pick<Profile, 'machine' | 'zone' | 'weight'>;
  /** `undefined` where nobody can ask one. */
  readonly keychain: Keychain | undefined;
  readonly version: string;
  readonly log: Log;
}

export interface TeamDesk extends Backend {
  /** HTTP is served at this address from now on. */
  servesAt(http: string): void;
  /** Once other devices can be reached, where there is a team. Rejects when an address cannot be listened on. */
  online(): Promise<void>;
  stop(): Promise<void>;
}

/** Goes on in the team that the seat knows, if any. */
export async function openTeamDesk(init: DeskInit): Promise<TeamDesk> {
  const desk = new Desk(init);
  await desk.resume();
  return desk;
}

class Desk implements TeamDesk {
  readonly metrics: Metrics;
  readonly activity = new ActivityLog(Date.now);
  readonly #init: DeskInit;
  readonly #doorHandlers = new Set<() => void>();
  readonly #newcomer: Newcomer;
  readonly #stay: TeamStay;
  readonly #entering: Entering;
  /** The last change of the names. */
  #renaming: Promise<unknown> = Promise.resolve();
  #http: string | undefined;

  constructor(init: DeskInit) {
    this.#init = init;
    const { parts, options, seat, names, log } = init;
    this.#newcomer = new Newcomer({
      parts,
      log,
      mdns: options.mdns,
      identity: () => seat.identity,
      asker: () => ({ name: names.now.name, person: names.now.person ?? '' }),
      join: (invitation) => this.join(invitation),
    });
    this.metrics = createMetrics({ counts: () => this.counts(), engine: () => this.engine() });
    this.#stay = new TeamStay({
      ...init,
      activity: this.activity,
      trace: (event) => this.metrics.observeTrace(event),
      onStarted: () => this.#newcomer.rest(),
      onDoor: () => {
        for (const handler of this.#doorHandlers) handler();
      },
    });
    this.#entering = new Entering({
      parts,
      options,
      seat,
      log,
      stay: this.#stay,
      namePerson: (person) => this.rename({ person }),
    });
  }

  get memberId(): string {
    return this.#init.seat.identity.signer.member;
  }

  get name(): string {
    return this.#init.names.now.name;
  }

  get person(): string | null {
    return this.#init.names.now.person ?? null;
  }

  get phones(): PhoneDesk {
    return this.#init.phones;
  }

  get version(): string {
    return this.#init.version;
  }

  get dataDir(): string {
    return this.#init.options.dataDir;
  }

  get setAside(): SetAsideStores {
    return this.#init.seat.setAside;
  }

  servesAt(http: string): void {
    this.#http = http;
  }

  access(): AccessInfo {
    const keyFile = join(this.dataDir, KEY_FILE);
    const { protectedBy } = this.#init.seat.key;
    return {
      http: this.#http === undefined ? null : { address: this.#http, tokenFile: httpTokenFile(this.dataDir) },
      key: { file: keyFile, mode: fileMode(keyFile), isProtected: protectedBy !== null, protectedBy },
    };
  }

  async protectKey(choice: KeyChoice): Promise<AccessInfo> {
    await this.#init.seat.key.protect(await protectionOf(choice, this.#init.keychain));
    return this.access();
  }

  resume(): Promise<void> {
    return this.#stay.resume();
  }

  async online(): Promise<void> {
    await this.#stay.session?.online;
  }

  listen(): readonly string[] {
    return this.#stay.session?.addresses() ?? [];
  }

  team(): TeamInfo | undefined {
    const { session } = this.#stay;
    return session && infoOf(session.charter);
  }

  founder(): MemberId | undefined {
    return this.#stay.session?.charter.team.founder;
  }

  engine(): Engine | undefined {
    return this.#stay.session?.engine;
  }

  membership(): MembershipInfo | undefined {
    return this.#stay.membership();
  }

  counts(): ReturnType<Backend['counts']> {
    return this.#init.seat.store.counts();
  }

  warnings(): readonly string[] {
    const { seat, options } = this.#init;
    const standing = this.membership();
    return [
      ...(standing?.status === 'removed' ? [removedText(standing)] : []),
      ...seat.warnings,
      ...peerWarnings(options.peers),
    ];
  }

  network(): ReturnType<Backend['network']> {
    return this.#stay.session?.network() ?? null;
  }

  keptAddresses(): readonly string[] {
    return this.#stay.session?.keptAddresses() ?? [];
  }

  async dial(address: string): ReturnType<Backend['dial']> {
    return this.#stay.present.dial(address);
  }

  async search(question: Parameters<Backend['search']>[0]): ReturnType<Backend['search']> {
    return this.#stay.present.search.find(question);
  }

  async mergeItself(name: KeyName): Promise<boolean> {
    return this.#stay.present.merging.merge(name);
  }

  files(): Files {
    return this.#stay.present.files;
  }

  async forgetAddress(address: string): Promise<void> {
    await this.#stay.present.forgetAddress(address);
  }

  /** One change after the other: each begins with the names that the one before left. */
  rename(change: NameChange): Promise<void> {
    const done = this.#renaming.then(() => this.#rename(change));
    this.#renaming = done.catch(() => undefined);
    return done;
  }

  async createTeam(choices: Parameters<Backend['createTeam']>[0]): Promise<TeamInfo> {
    return infoOf(await this.#entering.create(choices));
  }

  async join(invitation: Parameters<Backend['join']>[0]): Promise<TeamInfo> {
    return infoOf(await this.#entering.join(invitation));
  }

  newcomer(): Newcomer {
    if (this.#stay.session !== undefined) throw new ApiError('ALREADY_IN_TEAM', 'This device is in a team already.');
    return this.#newcomer;
  }

  lettingIn(): LettingIn {
    return this.#stay.present.lettingIn;
  }

  onDoor(handler: () => void): () => void {
    this.#doorHandlers.add(handler);
    return () => void this.#doorHandlers.delete(handler);
  }

  async invites(): Promise<readonly InviteRecord[]> {
    return this.#stay.present.invites.list();
  }

  async withdrawInvite(inviteId: string): Promise<void> {
    await this.#stay.present.invites.withdraw(inviteId);
  }

  readInvite(invite: string): InviteFacts {
    const reading = this.#init.parts.readInvite(invite);
    if (!reading.ok) throw new ApiError('INVITE_INVALID', reading.message);
    const { teamId, teamName, inviter, expiresAt } = reading;
    return { teamId, teamName, inviter, words: memberWords(inviter), expiresAt: toIso(expiresAt) };
  }

  async invite({ expiresInMs }: { readonly expiresInMs: number }): Promise<NewInvite> {
    return this.#stay.belonging.invite(expiresInMs);
  }

  leave(choice: Parameters<Backend['leave']>[0]): Promise<LeaveResult> {
    return this.#stay.leave(choice);
  }

  onTeam(handler: () => void): () => void {
    return this.#stay.onTeam(handler);
  }

  stop(): Promise<void> {
    this.#newcomer.stop();
    return this.#stay.stop();
  }

  async #rename(change: NameChange): Promise<void> {
    const { names } = this.#init;
    const engine = this.engine();
    if (engine !== undefined) expect(await engine.execute({ kind: 'rename', ...names.with(change) }), 'renamed');
    try {
      await names.keep(change);
    } catch (error) {
      this.#init.log('warn', 'The names could not be kept.', { err: error });
      throw new ApiError('STORE_READ_ONLY', 'The name counts now, but the disk did not keep it for the next start.');
    }
  }
}

function infoOf({ team }: Charter): TeamInfo {
  return { teamId: team.id, name: team.name, partitions: team.partitions };
}
