/** Backs up the team each day into a folder of this device. Runs and changes of the settings take turns. */
import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { isActive } from '../../../../p2p/index.ts';
import { mayHoldWrites } from '../../../base/engine/access.ts';
import { ApiError, errorWithPhrase } from '../../../contract/api-error.ts';
import type { BackupState, BackupSummary, LastBackup, Params } from '../../../contract/index.ts';
import { noTeam } from '../../../base/engine/call.ts';
import type { Engine } from '../../../base/engine/engine.ts';
import { type Cancel, within } from '../../../base/runtime/clock.ts';
import { type SavedFile, savedValueOrUndefined } from '../../../base/runtime/saved.ts';
import type { Scope } from '../../../base/runtime/scope.ts';
import { t } from '../../../shared/messages/backups.ts';
import { SerialQueue } from '../../../shared/serial-queue.ts';
import type { OpenBackup, UnlockedBackup } from './restore.ts';
import { coverageAfter, haveReturned, isDue, warningOf, type BackupWarning } from './schedule.ts';
import { BACKUP_SETTINGS_FORMAT, settingsFile, type BackupSettings } from './settings.ts';
import type { WrittenBackup } from './write-backup.ts';

const KEEP_DEFAULT = 30;
/** The interval between checks. The first one waits as long, so that the other devices can connect. */
const CHECK_MS = 30_000;
/** A member that stops waits this long for a run, whose drive may hang. */
const STOP_MS = 2_000;

interface BackupTeam {
  readonly id: string;
  readonly name: string;
  readonly memberId: string;
  readonly deviceName: string;
  readonly engine: Engine;
}

export interface DailyBackupsInit {
  readonly dataDir: string;
  /** Returns `undefined` unless this device is a member. */
  readonly team: () => BackupTeam | undefined;
}

export class DailyBackups {
  readonly #scope: Scope;
  readonly #init: DailyBackupsInit;
  readonly #file: SavedFile<BackupSettings>;
  #settings: BackupSettings | undefined;
  #isUnreadable = false;
  /** Consecutive failures in the present set. */
  #failures = 0;
  #endedMs = -Infinity;
  #checkedWallMs: number;
  #cancelChecks: Cancel | undefined;
  readonly #queue = new SerialQueue();
  /** The run that has not begun. Further requests share it. */
  #waiting: Promise<void> | undefined;
  #running: { readonly abort: AbortController; keys: number } | undefined;
  #restores = 0;

  constructor(scope: Scope, init: DailyBackupsInit) {
    this.#scope = scope;
    this.#init = init;
    this.#file = settingsFile(scope.files, init.dataDir);
    this.#checkedWallMs = scope.clock.wallMs();
    scope.onStop(async () => {
      this.#running?.abort.abort();
      await within(scope.clock, STOP_MS, this.#queue.settled());
    });
  }

  async resume(): Promise<void> {
    const read = await this.#file.read();
    this.#use(savedValueOrUndefined(read));
    if (this.#settings?.failure !== undefined) this.#failures = 1;
    if ('value' in read || read.problem === 'missing') return;
    this.#scope.log('warn', 'The backup settings cannot be read.', { problem: read.problem, err: read.cause });
    this.#isUnreadable = true;
  }

  state(): BackupState {
    const { dir = null, keep = KEEP_DEFAULT, key } = this.#settings ?? {};
    const error = this.#problem();
    const plainSets = this.#plainSets();
    return {
      dir,
      keep,
      encrypted: key !== undefined,
      ...(this.#needsChoice() && { needsChoice: true }),
      ...(plainSets.length > 0 && { plainSets }),
      last: this.#last() ?? null,
      ...(this.#running && { running: { keys: this.#running.keys } }),
      ...(error && { error: errorWithPhrase(error) }),
    };
  }

  /** Returns `undefined` while backups are off. */
  summary(): BackupSummary | undefined {
    const warning = this.warning();
    if (this.#settings === undefined && warning === undefined) return undefined;
    return {
      at: this.#last()?.at ?? null,
      isRunning: this.#running !== undefined,
      ...(this.#own() !== undefined && this.#needsChoice() && { question: 'encryption' }),
      ...(this.#plainSets().length > 0 && { question: 'plainSets' }),
      ...(warning && { problem: warning.problem, warning: warning.text.text }),
    };
  }

  warning(): BackupWarning | undefined {
    return this.#init.team() && warningOf(this.#settings, this.#problem(), this.#scope.clock.wallMs());
  }

  /** @throws ApiError `BAD_REQUEST`, `NO_TEAM`. */
  configure(choice: Params<'setBackups'>): Promise<void> {
    const team = this.#team();
    const { dir, keep, passphrase } = choice;
    return this.#change(async () => {
      const own = this.#own();
      if (passphrase === undefined && dir !== undefined && dir !== own?.dir && this.#needsChoice())
        throw new ApiError('BAD_REQUEST', t.phrase('choiceNeeded'));
      return {
        ...(await this.#chooseSet(team, choice)),
        keep: keep ?? this.#settings?.keep ?? KEEP_DEFAULT,
        isPlainChosen: passphrase === undefined ? own?.isPlainChosen : passphrase === null && this.#isEncrypted(),
      };
    });
  }

  /** Leaves the backups in their folder. */
  switchOff(): Promise<void> {
    return this.#change(() => Promise.resolve(undefined));
  }

  /** @throws ApiError if a set cannot be deleted. It is then still offered, and the others are deleted. */
  answerPlain(action: Params<'answerPlainBackups'>['action']): Promise<void> {
    if (this.#plainSets().length === 0) throw new ApiError('NOT_FOUND', t.phrase('noPlainSets'));
    this.#running?.abort.abort();
    return this.#queue.run(async () => {
      const settings = this.#settings;
      if (settings === undefined || this.#plainSets().length === 0) return;
      if (action === 'keep') return this.#save({ ...settings, plainSets: [] });
      if (this.#restores > 0) throw new ApiError('OVERLOADED', t.phrase('restoring'));
      const failed = await (await import('./plain-sets.ts')).deletePlainSets(settings, this.#scope.signal);
      await this.#save({ ...settings, plainSets: [...failed.keys()] });
      if (failed.size > 0) throw [...failed.values()][0];
    });
  }

  /** Resolves when a run that began after this call has ended, or after `waitMs`. `state()` has its failure. */
  run(waitMs?: number): Promise<void> {
    this.#team();
    if (this.#settings === undefined) throw new ApiError('BAD_REQUEST', t.phrase('notSetUp'));
    const done = this.#enqueueRun();
    return waitMs === undefined ? done : within(this.#scope.clock, waitMs, done);
  }

  /** Runs a backup if one is due. A timer calls this. */
  async check(): Promise<void> {
    const { clock } = this.#scope;
    const wallMs = clock.wallMs();
    // After sleep, the other devices need as long to connect as after a start.
    const hasSlept = wallMs - this.#checkedWallMs > 4 * CHECK_MS;
    this.#checkedWallMs = wallMs;
    const team = this.#init.team();
    if (hasSlept || team === undefined || this.#settings?.owner !== ownerOf(team) || this.#running) return;
    const holders = team.engine.members().filter((one) => isActive(one.record.status) && mayHoldWrites(one));
    const offline = new Set(holders.filter(({ liveness }) => liveness !== 'alive').map(({ record }) => record.member));
    const now = {
      wallMs,
      restedMs: clock.nowMs() - this.#endedMs,
      failures: this.#failures,
      isFolderMissing: this.#settings.failure?.code === 'NOT_FOUND',
      haveMissedReturned: haveReturned(this.#settings, offline, wallMs),
    };
    if (isDue(this.#settings.last, now)) await this.#enqueueRun();
  }

  /** Opens any backup for an import. Nothing is thinned until it is closed. */
  async open(backup: UnlockedBackup): Promise<OpenBackup> {
    const records = await (await import('./restore.ts')).openBackup(backup);
    this.#restores += 1;
    return { ...records, close: () => records.close().finally(() => (this.#restores -= 1)) };
  }

  #team(): BackupTeam {
    const team = this.#init.team();
    if (team === undefined) throw noTeam();
    return team;
  }

  /** True if the settings were made in another team, or under another identity of this device. */
  #isForeign(): boolean {
    const team = this.#init.team();
    return this.#settings !== undefined && team !== undefined && this.#settings.owner !== ownerOf(team);
  }

  #own(): BackupSettings | undefined {
    return this.#isForeign() ? undefined : this.#settings;
  }

  #last(): LastBackup | undefined {
    return this.#own()?.last;
  }

  #isEncrypted(): boolean {
    return this.#scope.files.key !== undefined;
  }

  #needsChoice(): boolean {
    return this.#isEncrypted() && this.#settings?.key === undefined && this.#own()?.isPlainChosen !== true;
  }

  /** Empty until the present set has a verified, encrypted backup. */
  #plainSets(): readonly string[] {
    return this.#settings?.key === undefined || this.#last() === undefined ? [] : (this.#settings.plainSets ?? []);
  }

  #problem(): ApiError | undefined {
    if (this.#isUnreadable) return new ApiError('INTERNAL', t.phrase('settingsUnreadable'));
    if (this.#isForeign()) return new ApiError('BAD_REQUEST', t.phrase('otherTeam'));
    const failure = this.#settings?.failure;
    return failure && new ApiError(failure.code, failure.phrase ?? failure.message);
  }

  #use(settings: BackupSettings | undefined): void {
    this.#settings = settings;
    this.#cancelChecks?.();
    if (settings !== undefined) this.#cancelChecks = this.#scope.every(CHECK_MS, () => void this.check());
  }

  /** Needs the drive only if the folder or the key changes. */
  async #chooseSet(
    team: BackupTeam,
    { dir: chosen, passphrase }: Params<'setBackups'>,
  ): Promise<Omit<BackupSettings, 'keep'>> {
    const present = this.#settings;
    const dir = chosen ?? present?.dir;
    if (dir === undefined) throw new ApiError('BAD_REQUEST', 'dir is missing');
    const keepsKey = passphrase === undefined || (passphrase === null && present?.key === undefined);
    if (present !== undefined && chosen === undefined && keepsKey) return present;
    const owner = ownerOf(team);
    const { set, key, isNew } = await (
      await import('./set-up.ts')
    ).prepareSet({
      dir,
      isChosen: chosen !== undefined,
      dataDir: this.#init.dataDir,
      owner,
      names: { team: team.name, device: team.deviceName },
      passphrase,
      present,
    });
    if (present?.dir === dir && present.set === set && !isNew) return { ...present, key };
    this.#failures = 0;
    const own = this.#own();
    return {
      format: BACKUP_SETTINGS_FORMAT,
      owner,
      dir,
      set,
      key,
      since: new Date(this.#scope.clock.wallMs()).toISOString(),
      plainSets: plainSetsOf(own).filter((path) => path !== join(dir, set)),
      failure: own?.failure,
    };
  }

  /** Cancels the current run, which has the old settings. */
  #change(next: () => Promise<BackupSettings | undefined>): Promise<void> {
    this.#running?.abort.abort();
    return this.#queue.run(async () => {
      const settings = await next();
      await (settings === undefined ? this.#file.remove() : this.#save(settings));
      this.#isUnreadable = false;
      this.#use(settings);
    });
  }

  async #save(settings: BackupSettings): Promise<void> {
    await this.#file.write({ ...settings, format: BACKUP_SETTINGS_FORMAT });
    this.#settings = settings;
  }

  #enqueueRun(): Promise<void> {
    return (this.#waiting ??= this.#queue.run(async () => {
      this.#waiting = undefined;
      const settings = this.#settings;
      const team = this.#init.team();
      if (settings !== undefined && team !== undefined && !this.#scope.signal.aborted && !this.#isForeign())
        await this.#run(settings, team.engine);
    }));
  }

  /** Never rejects. */
  async #run(settings: BackupSettings, engine: Engine): Promise<void> {
    const { clock, log } = this.#scope;
    const running = (this.#running = { abort: new AbortController(), keys: 0 });
    const { signal } = running.abort;
    try {
      const { runBackup } = await import('./run.ts');
      await runBackup({
        settings,
        engine,
        dataDir: this.#init.dataDir,
        log,
        signal,
        wallMs: clock.wallMs(),
        onKey: () => (running.keys += 1),
        onVerified: (last) => this.#record(settings, last),
        isRestoring: () => this.#restores > 0,
      });
    } catch (error) {
      if (!signal.aborted) await this.#fail(settings, error);
    } finally {
      this.#running = undefined;
      if (!signal.aborted) this.#endedMs = clock.nowMs();
    }
  }

  async #record(settings: BackupSettings, last: WrittenBackup): Promise<void> {
    const plainSets =
      settings.key === undefined ? settings.plainSets : await (await import('./plain-sets.ts')).findPlainSets(settings);
    this.#failures = 0;
    this.#scope.log('info', 'A backup was written and verified.', { file: last.file, complete: last.complete });
    await this.#saveOutcome({ ...settings, ...coverageAfter(settings, last), plainSets, failure: undefined });
  }

  async #fail(settings: BackupSettings, thrown: unknown): Promise<void> {
    const failure = errorWithPhrase(
      thrown instanceof ApiError ? thrown : new ApiError('INTERNAL', t.phrase('unexpected')),
    );
    this.#failures += 1;
    // A missing drive fails at every check.
    if (failure.message === settings.failure?.message) return;
    this.#scope.log('warn', 'A backup failed.', { err: thrown });
    await this.#saveOutcome({ ...settings, failure });
  }

  /** The outcome of a run counts even if the data folder's disk is full. */
  async #saveOutcome(settings: BackupSettings): Promise<void> {
    this.#settings = settings;
    await this.#save(settings).catch((error: unknown) =>
      this.#scope.log('warn', 'The outcome of the last backup could not be saved.', { err: error }),
    );
  }
}

/** The unencrypted sets that remain when another set replaces that of `settings`. */
function plainSetsOf(settings: BackupSettings | undefined): readonly string[] {
  if (settings === undefined) return [];
  const { dir, set, key, last, plainSets = [] } = settings;
  return key === undefined && last !== undefined ? [...plainSets, join(dir, set)] : plainSets;
}

function ownerOf({ id, memberId }: BackupTeam): string {
  return createHash('sha256').update(`${id}\0${memberId}`).digest('hex');
}
