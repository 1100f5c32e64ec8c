/**
 * Runs the members of all teams of this device in one process. The lead is the member of the data folder that the
 * process was started with. It gets the start options, and the others inherit only those about the device.
 */
import { randomBytes } from 'node:crypto';
import { existsSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { adapterCache } from '../../../p2p/libp2p/adapters.ts';
import type { Dispatch } from '../api/dispatch.ts';
import type { TeamDispatches } from '../api/team-dispatch.ts';
import { ApiError, errorWithPhrase } from '../../contract/api-error.ts';
import type { LocalTeam, Params, Result, TeamList } from '../../contract/index.ts';
import { makeDataDir } from '../../base/device/data-dir.ts';
import { validateRecoveryInput } from '../../base/device/recovery-input.ts';
import type { AskPassphrase, KeySources } from '../../base/device/key-secrets.ts';
import { furtherOptions, type StartOptions } from '../../base/device/options.ts';
import {
  encodeTeamList,
  FIRST_TEAM,
  oldTitlesPath,
  parseTeamDir,
  readTeamList,
  teamDirOf,
  teamListPath,
  teamsDirOf,
  teamsNamed,
  type ListedTeam,
} from '../../base/device/team-list.ts';
import { writeDurably } from '../../base/disk/durable.ts';
import type { Parts, Recovery } from '../../base/engine/engine.ts';
import type { Log } from '../../base/runtime/scope.ts';
import { StartError } from '../../base/engine/start-error.ts';
import { t as encryptionText } from '../../shared/messages/encryption.ts';
import { t } from '../../shared/messages/teams.ts';
import { SerialQueue } from '../../shared/serial-queue.ts';
import type { Teams } from '../../exchange/other-teams/calls.ts';
import { startMember, type Member } from './member.ts';
import { realParts } from './parts.ts';
import { offer, TeamSlot } from './team-slot.ts';
import { messageOf } from '../../shared/message-of.ts';

export interface GroupInit {
  readonly options: StartOptions;
  readonly log: Log;
  readonly keychain: KeySources['keychain'];
  readonly parts?: Parts;
}

const TEAMS_MAX = 8;

export class MemberGroup implements TeamDispatches {
  readonly #init: GroupInit;
  readonly #firstDir: string;
  readonly #lead: TeamSlot;
  readonly #handlers = new Set<() => void>();
  #slots: readonly TeamSlot[];
  /** Set if the list is unreadable. The file is then never written. */
  readonly #listError: ApiError | undefined;
  /** The list as it is on disk; `undefined` while there is no file. */
  #saved: string | undefined;
  readonly #saving = new SerialQueue();
  readonly #changing = new SerialQueue();
  #isStopped = false;
  #isHidden = false;

  constructor(init: GroupInit) {
    this.#init = init;
    const { firstDir, id } = parseTeamDir(init.options.dataDir);
    this.#firstDir = firstDir;
    let listed: readonly ListedTeam[] = [];
    try {
      listed = readTeamList(firstDir);
    } catch (error) {
      init.log('error', 'The list of teams cannot be read.', { err: error });
      this.#listError = new ApiError('TEAM_UNAVAILABLE', t.phrase('listUnreadable', { reason: messageOf(error) }));
    }
    if (listed.length > 0) this.#saved = encodeTeamList(listed);
    // Starting with the folder of a team that was taken off the list puts it back.
    const ids = new Set([FIRST_TEAM, ...listed.map((one) => one.id), id]);
    const slotOf = (one: string): TeamSlot =>
      this.#slotOf(listed.find((team) => team.id === one) ?? { id: one, name: null });
    this.#lead = slotOf(id);
    this.#slots = [...ids].map((one) => (one === id ? this.#lead : slotOf(one)));
  }

  get teams(): readonly Pick<TeamSlot, 'id' | 'name' | 'title' | 'state' | 'dataDir'>[] {
    return this.#slots;
  }

  /**
   * Starts the lead, and then each other team, even if the lead fails.
   * @param ask Asks for the lead's passphrase. The other teams try its last answer, or else `given`.
   * @param recovery Restores the lead's key file.
   * @throws StartError of the lead.
   */
  start(ask: AskPassphrase, given?: string, recovery?: Recovery): Promise<Member> {
    let passphrase = recovery?.passphrase ?? given;
    const lead = this.#lead.start(async (wasWrong) => (passphrase = await ask(wasWrong)), undefined, recovery);
    let previous: Promise<unknown> = lead.catch(() => undefined);
    for (const slot of this.#slots.filter((one) => one !== this.#lead))
      previous = slot
        .start((wasWrong) => offer(passphrase)(wasWrong), previous)
        .catch((error: unknown) => {
          if (!this.#isStopped) this.#init.log('warn', 'A team is not open.', { localTeam: slot.id, err: error });
        });
    return lead;
  }

  get isLeadLocked(): boolean {
    return this.#lead.isLocked;
  }

  /** Resolves when `openTeam` has started the lead after a failure. */
  leadOpened(): Promise<Member> {
    return new Promise((resolve) => {
      const stop = this.onChange(() => {
        if (this.#lead.member === undefined) return;
        stop();
        resolve(this.#lead.member);
      });
    });
  }

  /** Resolves when every team has started or failed. */
  async settled(): Promise<void> {
    await Promise.allSettled(this.#slots.map(async (slot) => (await slot.running()).online));
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    await Promise.all(this.#slots.map((slot) => slot.closeCopies()));
    await Promise.all(this.#slots.map((slot) => slot.stop()));
    await this.#saving.settled();
  }

  /** Signs off in every team before the computer sleeps, and revokes that when it wakes. Never rejects. */
  async setAsleep(isAsleep: boolean): Promise<void> {
    if (!isAsleep) adapterCache.noteWake();
    const engines = this.#slots.flatMap(({ member }) => member?.backend.engine() ?? []);
    await Promise.allSettled(
      engines.map((engine) => engine.execute(isAsleep ? { kind: 'sign-off', isSleep: true } : { kind: 'resume' })),
    );
  }

  /** Reports whether the desktop app is without a visible window. Also applies to teams that start later. */
  setHidden(isHidden: boolean): void {
    this.#isHidden = isHidden;
    for (const { member } of this.#slots) member?.backend.attendance.setHidden(isHidden);
  }

  reloadCertificates(): void {
    for (const { member } of this.#slots) for (const one of member?.backend.certificates() ?? []) one.reload();
  }

  async awaitDispatch(id: string): Promise<Dispatch> {
    return (await this.#slot(id).running()).dispatch;
  }

  running(): readonly Dispatch[] {
    return this.#slots.flatMap(({ member }) => member?.dispatch ?? []);
  }

  onChange(handler: () => void): () => void {
    this.#handlers.add(handler);
    return () => void this.#handlers.delete(handler);
  }

  teamsFor(id: string): Teams {
    const readSlotInfo = (slot: TeamSlot): Promise<LocalTeam> => slot.info(slot.id === id, this.#slots.length > 1);
    return {
      list: async (): Promise<TeamList> => {
        const teams = await Promise.all(this.#slots.map(readSlotInfo));
        const isSafe = teams.every(({ closing }) => closing?.isSafe !== false);
        return { teams, isSafe, ...(this.#listError && { error: errorWithPhrase(this.#listError) }) };
      },
      add: async (params) => readSlotInfo(await this.#changing.run(() => this.#add(params, id))),
      open: async (params) => readSlotInfo(await this.#open(params)),
      remove: (team) => this.#changing.run(() => this.#remove(this.#named(team))),
      takeReminders: async (team) => (await this.#named(team).running()).dispatch.call('takeReminders', {}),
      plainDirs: async () => {
        const others = this.#slots.filter((slot) => slot.id !== id && slot.name !== null);
        const areEncrypted = await Promise.all(others.map((slot) => slot.hasEncryptedData()));
        return others.filter((_, at) => areEncrypted[at] === false).map(({ dataDir }) => dataDir);
      },
      hasEncryptedTeam: () => this.#hasEncryptedTeam(),
      copies: () => this.#slot(id).copies(),
      incomingCopies: async () =>
        (await Promise.all(this.#slots.map((slot) => slot.loadedCopies()))).flat().filter(({ team }) => team === id),
      launchDir: this.#init.options.dataDir,
    };
  }

  #slotOf({ id, name, title }: ListedTeam, isNew = false): TeamSlot {
    const { options, keychain, parts = realParts } = this.#init;
    const dataDir = teamDirOf(this.#firstDir, id);
    const log: Log =
      id === FIRST_TEAM
        ? this.#init.log
        : (level, text, facts) => this.#init.log(level, text, { ...facts, localTeam: id });
    const start = (passphrase: AskPassphrase, recovery?: Recovery): Promise<Member> => {
      if (this.#isStopped) throw new StartError(5, 'Ringleaf is stopping.');
      const isLead = dataDir === options.dataDir;
      // An empty member in its place would hide the loss.
      if (!isLead && !isNew && id !== FIRST_TEAM && !existsSync(dataDir))
        throw new StartError(5, `The data folder ${dataDir} is missing.`);
      const own = isLead ? options : furtherOptions(options, dataDir);
      return startMember(own, log, { passphrase, keychain, recovery }, parts, { id, all: this });
    };
    const idOf = (team: string): string => this.#named(team).id;
    const ports = {
      id,
      dataDir,
      idOf,
      team: async (other: string) => this.#slot(other).copyTeam(),
      hasEncryptedTeam: () => this.#hasEncryptedTeam(),
    };
    return new TeamSlot({ id, name, title, ports, start, onChange: () => this.#onChange() });
  }

  async #hasEncryptedTeam(): Promise<boolean> {
    return (await Promise.all(this.#slots.map((slot) => slot.hasEncryptedData()))).includes(true);
  }

  async #add(params: Params<'addTeam'>, from: string): Promise<TeamSlot> {
    const { name, invite, encrypt } = params;
    if (this.#listError !== undefined) throw this.#listError;
    const asking = (this.#slots.find(({ id }) => id === from) ?? this.#lead).member?.backend;
    const invitedTo = invite === undefined ? undefined : asking?.readInvite(invite).teamId;
    const present = this.#slots.find((slot) => slot.isInTeam && slot.member?.ready.teamId === invitedTo);
    if (present !== undefined)
      throw new ApiError('ALREADY_IN_TEAM', t.phrase('alreadyAdded', { team: present.title ?? present.name ?? '' }));
    const unused = await this.#unusedSlot(params);
    const slot = unused ?? (await this.#create());
    try {
      const { dispatch } = await slot.running();
      if (asking !== undefined) await dispatch.call('rename', { name: asking.name, person: asking.person });
      if (encrypt === false) await dispatch.call('setDataEncryption', { enabled: false });
      if (name !== undefined) await dispatch.call('createTeam', { name });
      if (invite !== undefined) await dispatch.call('join', { invite });
    } catch (error) {
      if (unused === undefined && !slot.isInTeam) await this.#remove(slot);
      throw error;
    }
    await this.#save();
    return slot;
  }

  /**
   * Finds a member that has never had a team. An encrypted one comes first, unless encryption is declined.
   * @throws ApiError `BAD_REQUEST` if the team needs an encrypted one, and there is none.
   */
  async #unusedSlot({ name: team, invite, encrypt }: Params<'addTeam'>): Promise<TeamSlot | undefined> {
    const unused = this.#slots.filter(
      ({ id, name, state }) => id !== FIRST_TEAM && name === null && state === 'running',
    );
    const areEncrypted = await Promise.all(unused.map((slot) => slot.hasEncryptedData()));
    const plain = unused[areEncrypted.indexOf(false)];
    const encrypted = unused[areEncrypted.indexOf(true)];
    if (encrypt === false) return plain;
    if (encrypted === undefined && (team ?? invite) !== undefined && (encrypt ?? (await this.#hasEncryptedTeam())))
      throw new ApiError('BAD_REQUEST', encryptionText.phrase('teamNeedsChoice'));
    return encrypted ?? plain;
  }

  async #create(): Promise<TeamSlot> {
    if (this.#slots.length >= TEAMS_MAX)
      throw new ApiError('BAD_REQUEST', t.phrase('tooManyTeams', { max: TEAMS_MAX }));
    const slot = this.#slotOf({ id: randomBytes(4).toString('hex'), name: null }, true);
    try {
      await makeDataDir(teamsDirOf(this.#firstDir));
      await slot.start(offer(undefined));
      this.#slots = [...this.#slots, slot];
      await this.#save();
    } catch (error) {
      this.#slots = this.#slots.filter((one) => one !== slot);
      await slot.stop();
      await rm(slot.dataDir, { recursive: true, force: true }).catch(() => undefined);
      throw new ApiError('TEAM_UNAVAILABLE', t.phrase('notAdded', { reason: messageOf(error) }));
    }
    this.#onChange();
    return slot;
  }

  async #open({ team, passphrase, words }: Params<'openTeam'>): Promise<TeamSlot> {
    const slot = this.#named(team);
    const recovery =
      words === undefined ? undefined : await validateRecoveryInput(slot.dataDir, words, passphrase ?? '');
    const isDown = slot.state === 'locked' || slot.state === 'failed';
    await (isDown ? slot.start(offer(passphrase), undefined, recovery) : slot.running()).catch(() => undefined);
    if (slot.state === 'locked' && passphrase !== undefined)
      throw new ApiError('BAD_REQUEST', t.phrase('wrongPassphrase'));
    return slot;
  }

  async #remove(slot: TeamSlot): Promise<Result<'removeTeam'>> {
    if (slot.id === FIRST_TEAM || slot === this.#lead) throw new ApiError('BAD_REQUEST', t.phrase('firstStays'));
    const member = await slot.running().catch(() => undefined);
    if (slot.isInTeam)
      throw new ApiError('ALREADY_IN_TEAM', t.phrase('leaveFirst', { team: slot.title ?? slot.name ?? '' }));
    const status = await member?.dispatch.call('status', {});
    const isEmpty = slot.name === null && status?.counts.keys === 0 && status.setAside === undefined;
    const before = this.#slots;
    this.#slots = before.filter((one) => one !== slot);
    await this.#save().catch((error: unknown) => {
      this.#slots = before;
      throw error;
    });
    await slot.closeCopies();
    await slot.stop();
    if (isEmpty) await rm(slot.dataDir, { recursive: true, force: true });
    this.#onChange();
    return { keptAt: isEmpty ? null : slot.dataDir };
  }

  #slot(id: string): TeamSlot {
    const slot = this.#slots.find((one) => one.id === id);
    if (slot === undefined) throw new ApiError('TEAM_UNAVAILABLE', t.phrase('unknownTeam', { team: id }));
    return slot;
  }

  #named(team: string): TeamSlot {
    const [slot, other] = teamsNamed(this.#slots, team);
    if (slot === undefined) throw new ApiError('NOT_FOUND', t.phrase('unknownTeam', { team }));
    if (other !== undefined) throw new ApiError('BAD_REQUEST', t.phrase('ambiguousTeam', { team }));
    return slot;
  }

  #onChange(): void {
    if (this.#isStopped) return;
    this.setHidden(this.#isHidden);
    // A second process on the same folders holds no lock, and must not write.
    if (this.#slots.some(({ state }) => state === 'running'))
      this.#save().catch((error: unknown) =>
        this.#init.log('warn', 'The list of teams was not saved.', { err: error }),
      );
    for (const handler of this.#handlers) handler();
  }

  /** A device that has only ever had one team has no file. */
  #save(): Promise<void> {
    return this.#saving.run(async () => {
      const text = encodeTeamList(this.#slots);
      const isUnneeded = this.#saved === undefined && this.#slots.length === 1;
      if (this.#listError !== undefined || isUnneeded || text === this.#saved) return;
      await writeDurably(teamListPath(this.#firstDir), text);
      await rm(oldTitlesPath(this.#firstDir), { force: true });
      this.#saved = text;
    });
  }
}
