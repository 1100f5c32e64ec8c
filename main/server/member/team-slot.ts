/** One entry of the list of teams, and its member, which may fail to start without affecting the others. */
import { existsSync } from 'node:fs';
import { ApiError } from '../../contract/api-error.ts';
import type { LocalTeam } from '../../contract/index.ts';
import type { AskPassphrase } from '../../base/device/key-secrets.ts';
import type { ListedTeam } from '../../base/device/team-list.ts';
import { folderKeyCheck, FolderLockedError } from '../../base/device/folder-keys.ts';
import type { Recovery } from '../../base/engine/engine.ts';
import { StartError } from '../../base/engine/start-error.ts';
import type { Jobs } from '../../base/runtime/jobs.ts';
import { placeOfJobs } from '../../base/runtime/jobs.ts';
import { t } from '../../shared/messages/teams.ts';
import { ConflictCount } from '../../exchange/other-teams/conflict-count.ts';
import type { Copies } from '../../exchange/other-teams/copies.ts';
import type { CopyPorts, CopyTeam } from '../../exchange/other-teams/ports.ts';
import type { Member } from './member.ts';
import { messageOf } from '../../shared/message-of.ts';

export interface SlotInit extends ListedTeam {
  readonly ports: CopyPorts;
  readonly start: (passphrase: AskPassphrase, recovery?: Recovery) => Promise<Member>;
  /** Called when the state, the name or the title has changed. */
  readonly onChange: () => void;
}

/** The same limit as in the window's list of conflicts. */
const CONFLICTS_COUNTED = 200;

export class TeamSlot implements ListedTeam {
  readonly id: string;
  readonly dataDir: string;
  name: string | null;
  title: string | undefined;
  state: LocalTeam['state'] = 'starting';
  readonly #init: SlotInit;
  readonly #conflicts = new ConflictCount(async () => {
    const page = await this.#member?.dispatch.call('conflicts', { limit: CONFLICTS_COUNTED });
    return page?.conflicts.length ?? 0;
  });
  #member: Member | undefined;
  #error: string | undefined;
  #takesWords = false;
  #settled: Promise<unknown> = Promise.resolve();
  /** The copies belong to the member's current session. */
  #copies: { readonly jobs: Jobs; readonly opened: Promise<Copies> } | undefined;

  constructor(init: SlotInit) {
    this.#init = init;
    this.id = init.id;
    this.name = init.name;
    this.title = init.title;
    this.dataDir = init.ports.dataDir;
  }

  get member(): Member | undefined {
    return this.#member;
  }

  /** Whether the start failed for lack of a passphrase, a keychain or the unlock words. */
  get isLocked(): boolean {
    return this.state === 'locked' || this.#takesWords;
  }

  /** Whether this device is a member of a team here, and was not removed. */
  get isInTeam(): boolean {
    const status = this.#member?.dispatch.membership()?.status;
    return status !== undefined && status !== 'removed';
  }

  /**
   * @param passphrase Without an answer from it, an encrypted key leaves the team `locked`.
   * @param after The start waits for this.
   * @throws the cause, which also becomes the team's state.
   */
  start(passphrase: AskPassphrase, after: Promise<unknown> = Promise.resolve(), recovery?: Recovery): Promise<Member> {
    let isLocked = false;
    const ask: AskPassphrase = (wasWrong) =>
      passphrase(wasWrong).catch((error: unknown) => {
        isLocked = true;
        throw error;
      });
    this.state = 'starting';
    this.#error = undefined;
    const started = after
      .then(() => this.#init.start(ask, recovery))
      .then((member) => this.#resumeCopies(member))
      .then(
        (member) => this.#onStarted(member),
        (error: unknown) => {
          this.#onFailed(error, isLocked);
          throw error;
        },
      );
    this.#settled = started.catch(() => undefined);
    return started;
  }

  /** Waits for a start. @throws ApiError `TEAM_UNAVAILABLE`. */
  async running(): Promise<Member> {
    if (this.#member === undefined) await this.#settled;
    if (this.#member !== undefined) return this.#member;
    throw new ApiError('TEAM_UNAVAILABLE', t.phrase('unavailable', { team: this.title ?? this.name ?? this.id }));
  }

  /** @throws ApiError `TEAM_UNAVAILABLE`, `NO_TEAM`. */
  async copyTeam(): Promise<CopyTeam> {
    const { backend, dispatch, online } = await this.running();
    await online.catch(() => undefined);
    const isReader = (await dispatch.call('status', {})).teamAccess.own === 'reader';
    const session = backend.activeSession;
    const { id: teamId, name } = session.credentials.team;
    return { ...session, teamId, name, isReader, isEncrypted: await this.hasEncryptedData() };
  }

  /** A folder that is missing or unreadable counts as unencrypted. */
  async hasEncryptedData(): Promise<boolean> {
    if (this.#member !== undefined) return this.#member.backend.scope.files.key !== undefined;
    return (await folderKeyCheck(this.dataDir).catch(() => undefined)) !== undefined;
  }

  /** @throws ApiError `TEAM_UNAVAILABLE`, `NO_TEAM`. */
  async copies(): Promise<Copies> {
    return this.#loadCopies(await this.running());
  }

  /** Lists the copies of the current session, without waiting for a start. */
  async loadedCopies(): Promise<ReturnType<Copies['list']>> {
    const backend = this.#member?.backend;
    if (backend?.engine() === undefined || this.#copies?.jobs !== backend.session.jobs) return [];
    return (await this.#copies.opened.catch(() => undefined))?.list() ?? [];
  }

  /**
   * Loads the saved copies, so that they continue and are listed among the jobs. Never rejects: a call that needs the
   * copies reports a failure to load them.
   */
  async #resumeCopies(member: Member): Promise<Member> {
    if (member.backend.team() && existsSync(placeOfJobs(this.dataDir, 'copy').root))
      await this.#loadCopies(member).catch(() => undefined);
    return member;
  }

  async #loadCopies({ backend }: Member): Promise<Copies> {
    const { jobs } = backend.session;
    if (this.#copies?.jobs !== jobs) {
      const loading = import('../../exchange/other-teams/copies.ts');
      this.#copies = { jobs, opened: loading.then(({ startCopies }) => startCopies(jobs, this.#init.ports)) };
    }
    return this.#copies.opened;
  }

  /** @param countsConflicts Counting asks the team's other devices. */
  async info(current: boolean, countsConflicts: boolean): Promise<LocalTeam> {
    const status = await this.#member?.dispatch.call('status', {}).catch(() => undefined);
    return {
      id: this.id,
      name: this.name,
      ...(this.title !== undefined && { title: this.title }),
      current,
      state: this.state,
      hasEncryptedData: await this.hasEncryptedData(),
      dataDir: this.dataDir,
      http: this.#member?.ready.http ?? null,
      teamId: status?.team?.teamId ?? null,
      membership: status?.membership?.status ?? null,
      conflicts:
        countsConflicts && this.isInTeam && this.#member
          ? await this.#conflicts.read(this.#member.backend.scope.clock)
          : 0,
      closing: status?.closing ?? null,
      safety: status?.safety ?? null,
      ...(this.#error !== undefined && { error: this.#error }),
      ...(this.#takesWords && { isEncrypted: true }),
    };
  }

  /** Call this for all teams before `stop`, because a copy uses two of them. */
  async closeCopies(): Promise<void> {
    await (await this.#copies?.opened)?.close();
  }

  async stop(): Promise<void> {
    await this.#settled;
    const member = this.#member;
    this.#member = undefined;
    await member?.stop();
  }

  #onStarted(member: Member): Member {
    this.#member = member;
    this.state = 'running';
    this.#takesWords = false;
    const onTeam = (): void => {
      const { name, title } = member.backend.team() ?? this;
      this.name = name;
      this.title = title;
      // Each session has its own jobs.
      void this.#resumeCopies(member);
      this.#init.onChange();
    };
    member.dispatch.onTeam(onTeam);
    member.backend.onEvent(({ type }) => {
      if (type === 'members' && (member.backend.team() ?? this).title !== this.title) onTeam();
    });
    onTeam();
    member.online.catch((error: unknown) => {
      if (this.#member !== member) return;
      this.#member = undefined;
      this.#settled = member.stop().then(() => this.#onFailed(error, false));
    });
    return member;
  }

  #onFailed(error: unknown, isLocked: boolean): void {
    this.state = isLocked ? 'locked' : 'failed';
    this.#takesWords ||= error instanceof FolderLockedError;
    if (!isLocked) this.#error = error instanceof FolderLockedError ? error.reason : messageOf(error);
    this.#init.onChange();
  }
}

/** Offers one passphrase, if there is one, and asks nobody. */
export function offer(passphrase: string | undefined): AskPassphrase {
  return (wasWrong) =>
    passphrase === undefined || wasWrong
      ? Promise.reject(new StartError(5, 'Enter the passphrase to unlock this team.'))
      : Promise.resolve(passphrase);
}
