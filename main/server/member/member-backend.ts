/** Implements the API's `Backend` by delegating to the member's components. */
import { join } from 'node:path';
import { expect, toIso } from '../../base/engine/outcomes.ts';
import type { MemberId, StoreCounts } from '../../../p2p/index.ts';
import { withoutKept } from '../../team/access/kept-writes.ts';
import { ApiError } from '../../contract/api-error.ts';
import type { Backend } from '../api/dispatch.ts';
import { Tokens, type TokensFile } from '../api/tokens/tokens.ts';
import type { NetworkFacts } from '../../contract/status/doctor-facts.ts';
import type {
  Access,
  AccessInfo,
  InviteFacts,
  KeyChoice,
  LeaveResult,
  MachineInfo,
  MembershipInfo,
  NewInvite,
  Params,
  PhoneRegistry,
  PlainPlace,
  Status,
  TeamInfo,
} from '../../contract/index.ts';
import type { Certificate } from '../api/tls/certificate.ts';
import { memberWords } from '../../base/formats/member-words.ts';
import { Editing } from '../../exchange/working-copies/editing.ts';
import { WindowTransfers } from '../../base/engine/open-transfers.ts';
import { zipExport } from '../../exchange/exports/zip-transfer.ts';
import { roomForFiles } from '../../data/files/disk-room.ts';
import { FileLinks } from '../../data/files/file-links.ts';
import type { Manifest } from '../../base/formats/manifest.ts';
import type { Text } from '../../shared/phrases.ts';
import { sheetExport } from '../../exchange/sheets/sheet-export.ts';
import type { ActivityLog } from '../status/activity.ts';
import { fileMode, httpTokenFile } from '../../base/device/data-dir.ts';
import type { TeamCredentials, Engine } from '../../base/engine/engine.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import { Attendance } from './attendance.ts';
import { Entering } from './entering.ts';
import { type Keychain, createKeyProtection } from '../../base/device/key-secrets.ts';
import { createMetrics, type Metrics } from '../status/metrics.ts';
import type { NewTeam } from '../../team/calls.ts';
import { IDENTITY_KEY_FILE } from '../../base/device/new-identity.ts';
import { PairingGuest } from '../../team/pairing-guest.ts';
import type { NameChange } from '../../base/device/own-names.ts';
import { WindowKeyring } from '../../base/device/window-keys.ts';
import { peerWarnings } from '../../base/device/peer-address.ts';
import type { ArchivedStores } from '../../exchange/backup/archive.ts';
import { DailyBackups } from '../../exchange/backup/daily/daily-backups.ts';
import { unreadableWarnings } from '../status/unreadable.ts';
import { unstoredFilesOf } from '../status/unstored-files.ts';
import type { UnstoredSaves } from '../../base/disk/saves.ts';
import type { DiskState } from '../../team/health/disk-watch.ts';
import { leaveWarnings, removedPhrase } from '../../team/membership.ts';
import type { Teams } from '../../exchange/other-teams/calls.ts';
import { TeamLifecycle, type LifecycleInit } from './team-lifecycle.ts';
import type { TeamSession } from './team-session.ts';
import { t } from '../../shared/messages/errors.ts';
import { SerialQueue } from '../../shared/serial-queue.ts';
import type { SettingsFile } from '../../base/device/settings-file.ts';
import { isCopyRunning, isRunning } from '../../shared/jobs.ts';
import type { CallGate } from '../encryption/gate.ts';
import type { Interrupted } from '../encryption/settle.ts';
import { EncryptionSwitch } from '../encryption/switch.ts';
import { closingWhileConverting } from '../status/closing.ts';
import { statusFrom } from '../status/status.ts';

export interface BackendInit extends Omit<LifecycleInit, 'backups' | 'trace' | 'onStarted'> {
  readonly phones: PhoneRegistry & { readonly certificate: Certificate | undefined };
  readonly phonesFile: Pick<SettingsFile<unknown>, 'unreadable'>;
  readonly tokensFile: TokensFile;
  readonly interrupted: Interrupted | undefined;
  /** `undefined` if no keychain is available. */
  readonly keychain: Keychain | undefined;
  /** `undefined` for a member that was started outside a `MemberGroup`. */
  readonly teams: Teams | undefined;
}

export interface MemberBackend extends Backend {
  readonly scope: Scope;
  readonly attendance: Attendance;
  readonly isConverting: boolean;
  readonly diskState: DiskState | undefined;
  /** @throws ApiError `NO_TEAM`, also after this device was removed. */
  readonly activeSession: TeamSession;
  /** Records the address of the HTTP server, and the certificate whose warnings the status shows. */
  servesAt(http: string, certificate?: Certificate): void;
  certificates(): readonly Certificate[];
  /** Resolves when the network has started, or at once without a team. Rejects if an address cannot be bound. */
  online(): Promise<void>;
}

/** Creates the backend, and resumes the stored team if there is one. */
export async function openBackend(scope: Scope, init: BackendInit): Promise<MemberBackend> {
  const backend = new LocalBackend(scope, init);
  await backend.resume();
  return backend;
}

class LocalBackend implements MemberBackend {
  readonly scope: Scope;
  readonly attendance = new Attendance(() => this.engine());
  readonly metrics: Metrics;
  readonly encryption: EncryptionSwitch;
  readonly gate: CallGate;
  readonly editing: Editing;
  readonly backups: DailyBackups;
  readonly activity: ActivityLog;
  readonly onEvent: Backend['onEvent'];
  readonly links: FileLinks;
  readonly tokens: Tokens;
  readonly manifests = new Map<string, Manifest>();
  readonly transfers: WindowTransfers;
  readonly phones: PhoneRegistry;
  readonly version: string;
  readonly dataDir: string;
  readonly setAside: ArchivedStores;
  readonly exportSheet: Backend['exportSheet'] = (engine, selection) => sheetExport(engine, selection);
  readonly exportZip: Backend['exportZip'] = (engine, selection) =>
    zipExport({ engine, files: this.session.files }, selection);
  readonly #init: BackendInit;
  readonly #pairingGuest: PairingGuest;
  readonly #lifecycle: TeamLifecycle;
  readonly #entering: Entering;
  readonly #windowKeys: WindowKeyring;
  readonly #renames = new SerialQueue();
  #certificate: Certificate | undefined;
  #http: string | undefined;
  /** The last status before a conversion stopped the session. The device is still in its team. */
  #suspended: Status | undefined;
  /** The calls of `createTeam` and `join` that are running. */
  #entries = 0;

  constructor(scope: Scope, init: BackendInit) {
    this.onEvent = init.onEvent;
    this.#init = init;
    const { parts, options, localState, names, log } = init;
    this.scope = scope;
    this.#windowKeys = new WindowKeyring(scope.files);
    this.phones = init.phones;
    this.version = init.version;
    this.dataDir = options.dataDir;
    this.setAside = localState.setAside;
    this.transfers = new WindowTransfers(scope.clock);
    this.metrics = createMetrics(this);
    this.#lifecycle = new TeamLifecycle(scope, {
      ...init,
      backups: { archives: init.localState.setAside, daily: { open: (backup) => this.backups.open(backup) } },
      trace: (event) => this.metrics.observeTrace(event),
      onStarted: () => {
        this.#pairingGuest.stopDiscovery();
        this.attendance.engineStarted();
      },
    });
    this.activity = this.#lifecycle.activity;
    this.links = new FileLinks(scope.clock);
    this.tokens = new Tokens(scope, {
      file: init.tokensFile,
      // The credentials outlast the session while a stale store is being replaced.
      issuer: () => {
        const team = this.membership()?.status === 'removed' ? undefined : localState.credentials?.team;
        return team && `${team.id}/${this.memberId}`;
      },
    });
    this.editing = new Editing(scope, {
      dataDir: options.dataDir,
      roomBytes: () => roomForFiles(options.dataDir),
      team: () => {
        const { session } = this.#lifecycle;
        if (session === undefined || this.membership()?.status === 'removed') return undefined;
        const { credentials, engine, moves, files, presence } = session;
        return { id: credentials.team.id, engine, moves, files, presence };
      },
    });

    this.backups = new DailyBackups(scope, {
      dataDir: options.dataDir,
      team: () => {
        const { session } = this.#lifecycle;
        if (session === undefined || this.membership()?.status === 'removed') return undefined;
        const { id, name } = session.credentials.team;
        return { id, name, memberId: this.memberId, deviceName: this.name, engine: session.engine };
      },
    });

    this.#pairingGuest = new PairingGuest(scope, {
      parts,
      mdns: options.mdns,
      identity: () => localState.identity,
      asker: () => ({ name: names.current.name, person: names.current.person ?? '' }),
      assertCanJoin: () => this.encryption.requireChoice(),
      onFailure: () => this.encryption.forgetDecline(),
      join: (invitation) => this.join(invitation),
    });
    this.#entering = new Entering({
      parts,
      options,
      localState,
      log,
      lifecycle: this.#lifecycle,
      namePerson: (person) => this.rename({ person, samePerson: false }),
    });
    this.encryption = this.#openSwitch();
    this.gate = this.encryption.gate;
  }

  get isConverting(): boolean {
    return this.encryption.converting !== undefined;
  }

  get diskState(): DiskState | undefined {
    return this.#lifecycle.session?.health.disk;
  }

  status(): Status {
    const { converting } = this.encryption;
    const windowKeys = this.#windowKeys.keys;
    const status = this.#suspended ?? statusFrom(this);
    return {
      ...status,
      ...(converting && {
        converting,
        closing: closingWhileConverting(status.closing, converting),
        safety: closingWhileConverting(status.safety, converting),
      }),
      ...(windowKeys && { windowKeys }),
    };
  }

  /** @throws ApiError `NO_TEAM`. */
  get session(): TeamSession {
    return this.#lifecycle.present;
  }

  get activeSession(): TeamSession {
    // Another team's copy arrives without a call.
    this.gate.check();
    return this.#lifecycle.activeSession;
  }

  get teams(): Teams {
    if (this.#init.teams === undefined)
      throw new ApiError('TEAM_UNAVAILABLE', 'This member runs without a list of teams.');
    return this.#init.teams;
  }

  get memberId(): string {
    return this.#init.localState.identity.signer.member;
  }

  get name(): string {
    return this.#init.names.current.name;
  }

  get person(): string | null {
    return this.#init.names.current.person ?? null;
  }

  servesAt(http: string, certificate?: Certificate): void {
    this.#certificate = certificate;
    this.#http = http;
  }

  certificates(): readonly Certificate[] {
    return [this.#certificate, this.#init.phones.certificate].filter((one) => one !== undefined);
  }

  access(): AccessInfo {
    const keyFile = join(this.dataDir, IDENTITY_KEY_FILE);
    const { protectedBy } = this.#init.localState.key;
    return {
      http: this.#http === undefined ? null : { address: this.#http, tokenFile: httpTokenFile(this.dataDir) },
      key: { file: keyFile, mode: fileMode(keyFile), isProtected: protectedBy !== null, protectedBy },
    };
  }

  async protectKey(choice: KeyChoice): Promise<AccessInfo> {
    const protection = await createKeyProtection(choice, this.#init.keychain);
    await this.encryption.changeKey(() => this.#init.localState.key.protect(protection));
    return this.access();
  }

  async resume(): Promise<void> {
    await this.encryption.cleanUp();
    await this.#windowKeys.load();
    await this.#lifecycle.resume();
    const { names, log } = this.#init;
    if (names.formerPerson !== undefined) {
      this.#lifecycle.session?.people.renamed({ from: names.formerPerson, to: this.person });
      await names.save({}).catch((error: unknown) => log('warn', 'The names could not be kept.', { err: error }));
    }
    this.scope.onStop(this.onEvent(({ type }) => type === 'team' && void this.tokens.revokeOrphans()));
    await this.tokens.revokeOrphans();
    await this.editing.resume();
    await this.backups.resume();
    // `--create-team` and `--join` apply next, unless there is a session.
    await this.#lifecycle.renewing;
  }

  async online(): Promise<void> {
    await this.#lifecycle.session?.network.online;
  }

  listen(): readonly string[] {
    return this.#lifecycle.session?.network.addresses() ?? [];
  }

  team(): TeamInfo | undefined {
    const { session } = this.#lifecycle;
    return this.#suspended?.team ?? (session && infoOf(session.credentials, session.teamTitle.current));
  }

  founder(): MemberId | undefined {
    return this.#lifecycle.session?.credentials.team.founder;
  }

  engine(): Engine | undefined {
    return this.#lifecycle.session?.engine;
  }

  membership(): MembershipInfo | undefined {
    return this.#suspended?.membership ?? this.#lifecycle.membership();
  }

  counts(): StoreCounts {
    return withoutKept(this.#init.localState.store.counts(), this.memberId);
  }

  unstoredFiles(): UnstoredSaves {
    return unstoredFilesOf(this.editing.list(), this.#lifecycle.session?.mirrors.unstored);
  }

  warnings(): readonly Text[] {
    const { localState, options, names, phonesFile, tokensFile } = this.#init;
    const standing = this.membership();
    return [
      ...(standing?.status === 'removed' ? [removedPhrase(standing)] : []),
      ...leaveWarnings(this.engine()),
      ...localState.warnings,
      ...this.encryption.warnings,
      ...peerWarnings(options.peers),
      ...(this.#certificate?.warnings() ?? []),
      ...this.phones.warnings(),
      ...(this.#lifecycle.session?.network.warnings() ?? []),
      ...unreadableWarnings({
        jobs: this.#lifecycle.session?.jobs.unreadable ?? [],
        settings: [
          ...names.unreadable,
          ...phonesFile.unreadable(),
          ...tokensFile.unreadable(),
          ...(this.#lifecycle.session?.relay.unreadable ?? []),
        ],
        workingCopies: this.editing.unreadable,
      }),
    ];
  }

  network(): NetworkFacts | null {
    return this.#lifecycle.session?.network.facts() ?? null;
  }

  keptAddresses(): readonly string[] {
    return this.#lifecycle.session?.network.savedAddresses ?? [];
  }

  /** Changes are serialized, because each builds on the previous names. */
  rename(change: NameChange): Promise<void> {
    return this.#renames.run(() => this.#rename(change));
  }

  machine(): MachineInfo {
    return this.#init.machine.current;
  }

  setMachine(own: boolean): Promise<MachineInfo> {
    return this.#renames.run(async () => {
      // Saved first, so that a crash cannot take back a ring that the team already follows.
      await this.#init.machine.save(own).catch((error: unknown) => {
        this.#init.log('warn', 'The machine id could not be saved.', { err: error });
        throw new ApiError('STORE_READ_ONLY', t.phrase('machineNotSaved'));
      });
      const info = this.machine();
      await this.#lifecycle.renewing;
      const engine = this.engine();
      if (engine !== undefined) expect(await engine.execute({ kind: 'set-machine', machine: info.machine }), 'renamed');
      return info;
    });
  }

  async createTeam(choices: NewTeam): Promise<TeamInfo> {
    return this.#enter(() => this.#entering.create(choices));
  }

  async join(invitation: Params<'join'>): Promise<TeamInfo> {
    return this.#enter(() => this.#entering.join(invitation));
  }

  pairingGuest(): PairingGuest {
    if (this.#lifecycle.session !== undefined) throw new ApiError('ALREADY_IN_TEAM', t.phrase('alreadyInTeam'));
    return this.#pairingGuest;
  }

  readInvite(invite: string): InviteFacts {
    const reading = this.#init.parts.readInvite(invite);
    if (!reading.ok) throw new ApiError('INVITE_INVALID', t.phrase('inviteInvalid', { reason: reading.message }));
    const { teamId, teamName, inviter, expiresAt, access } = reading;
    return {
      teamId,
      teamName,
      inviter,
      words: memberWords(inviter),
      expiresAt: toIso(expiresAt),
      ...(access && { access }),
    };
  }

  async invite(expiresInMs: number, access: Access | undefined): Promise<NewInvite> {
    return this.#lifecycle.activeSession.invite(expiresInMs, access);
  }

  leave(choice: Required<Params<'leave'>>): Promise<LeaveResult> {
    return this.#lifecycle.leave(choice);
  }

  async #enter(enter: () => Promise<TeamCredentials>): Promise<TeamInfo> {
    // Pairing joins without a call.
    this.gate.check();
    this.#entries += 1;
    try {
      await this.encryption.requireChoice();
      this.encryption.forgetDecline();
      return infoOf(await enter());
    } finally {
      this.#entries -= 1;
    }
  }

  #openSwitch(): EncryptionSwitch {
    const { parts, localState, interrupted, teams } = this.#init;
    const lifecycle = this.#lifecycle;
    return new EncryptionSwitch(this.scope, {
      dataDir: this.dataDir,
      launchDir: teams?.launchDir ?? this.dataDir,
      disk: parts.conversion,
      deviceKey: localState.key,
      interrupted,
      activity: async () => {
        if ((await teams?.incomingCopies())?.some(isCopyRunning) === true) return 'jobRunning';
        const isLeaving = lifecycle.isLeaving || this.membership()?.status === 'leaving';
        if (this.#entries > 0 || isLeaving || lifecycle.renewing !== undefined) return 'busy';
        const hasJob = lifecycle.session?.jobs.list().some(isRunning) === true;
        return hasJob || this.backups.state().running !== undefined ? 'jobRunning' : undefined;
      },
      isNewBesideEncrypted: async () => {
        // A new identity can only rejoin the team whose records it has, and keeps that team's setting.
        const isNew =
          this.team() === undefined ? localState.former === undefined : this.membership()?.status === 'removed';
        return isNew && (await teams?.hasEncryptedTeam()) === true;
      },
      plainOutside: async () => {
        const mirrors = (await lifecycle.session?.mirrors.list()) ?? [];
        const places = [
          ...mirrors.map(({ dir }): PlainPlace => ({ kind: 'mirror', path: dir })),
          ...((await teams?.plainDirs()) ?? []).map((path): PlainPlace => ({ kind: 'team', path })),
        ];
        const { dir, encrypted, plainSets = [] } = this.backups.state();
        const backups = dir === null || encrypted ? plainSets : [dir];
        return [...places, ...backups.map((path): PlainPlace => ({ kind: 'backups', path }))];
      },
      suspend: async () => {
        this.#suspended = statusFrom(this);
        await this.#windowKeys.keepCurrent();
        await lifecycle.end();
        await localState.close();
      },
      resume: async () => {
        await this.#windowKeys.load();
        await lifecycle.end();
        await localState.reopen();
        await lifecycle.resume();
        // Watchers subscribe to the new engine before it hears from other devices.
        lifecycle.emitTeam();
        await this.online();
        this.#suspended = undefined;
      },
    });
  }

  async #rename(change: NameChange): Promise<void> {
    const { names } = this.#init;
    const engine = this.engine();
    if (engine !== undefined) expect(await engine.execute({ kind: 'rename', ...names.with(change) }), 'renamed');
    const to = names.with(change).person ?? null;
    this.#lifecycle.session?.people.renamed({ from: this.person, to, samePerson: change.samePerson });
    try {
      await names.save(change);
    } catch (error) {
      this.#init.log('warn', 'The names could not be kept.', { err: error });
      throw new ApiError('STORE_READ_ONLY', t.phrase('nameNotSaved'));
    }
  }
}

function infoOf({ team }: TeamCredentials, title = team.name): TeamInfo {
  return { teamId: team.id, name: team.name, ...(title !== team.name && { title }), partitions: team.partitions };
}
