/** Backs up the team each day into a folder of this device. Runs and changes of the settings take turns. */
import { createHash } from 'node:crypto';
import { isActive } from '../../../../p2p/index.ts';
import { mayHoldWrites } from '../../../base/engine/access.ts';
import { ApiError, errorWithPhrase } from '../../../contract/api-error.ts';
import type { BackupState, BackupSummary, LastBackup, Params } from '../../../contract/index.ts';
import { noTeam } from '../../../base/engine/call.ts';
import type { Engine } from '../../../base/engine/engine.ts';
import type { Log } from '../../../base/runtime/scope.ts';
import { t } from '../../../shared/messages/backups.ts';
import { SerialQueue } from '../../../shared/serial-queue.ts';
import type { StoredRecords } from '../stored-records.ts';
import { isDue, warningOf, type BackupWarning } from './schedule.ts';
import { readSettings, saveSettings, type BackupSettings } from './settings.ts';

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
  readonly log: Log;
  readonly wallMs: () => number;
  readonly nowMs: () => number;
  /** Returns `undefined` unless this device is a member. */
  readonly team: () => BackupTeam | undefined;
}

export class DailyBackups {
  readonly #init: DailyBackupsInit;
  #settings: BackupSettings | undefined;
  #error: ApiError | undefined;
  #failures = 0;
  #endedMs = -Infinity;
  #checkedWallMs: number;
  #timer: NodeJS.Timeout | undefined;
  readonly #queue = new SerialQueue();
  /** The run that has not begun. Further requests share it. */
  #waiting: Promise<void> | undefined;
  #running: { readonly abort: AbortController; keys: number } | undefined;
  #restores = 0;
  #isStopped = false;

  constructor(init: DailyBackupsInit) {
    this.#init = init;
    this.#checkedWallMs = init.wallMs();
  }

  async resume(): Promise<void> {
    try {
      this.#use(await readSettings(this.#init.dataDir));
    } catch (error) {
      this.#init.log('warn', 'The backup settings cannot be read.', { err: error });
      this.#error = new ApiError('INTERNAL', t.phrase('settingsUnreadable'));
    }
  }

  state(): BackupState {
    const { dir = null, keep = KEEP_DEFAULT, key } = this.#settings ?? {};
    const error = this.#problem();
    return {
      dir,
      keep,
      encrypted: key !== undefined,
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
      ...(warning && { problem: warning.problem, warning: warning.text.text }),
    };
  }

  warning(): BackupWarning | undefined {
    return this.#init.team() && warningOf(this.#settings, this.#problem(), this.#init.wallMs());
  }

  /** @throws ApiError `BAD_REQUEST`, `NO_TEAM`. */
  configure({ dir: chosen, keep, passphrase }: Params<'setBackups'>): Promise<void> {
    const team = this.#team();
    return this.#change(async () => {
      const present = this.#settings;
      const dir = chosen ?? present?.dir;
      if (dir === undefined) throw new ApiError('BAD_REQUEST', 'dir is missing');
      if (present !== undefined && chosen === undefined && passphrase === undefined)
        return { ...present, keep: keep ?? present.keep };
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
      const isSame = present?.dir === dir && present.set === set && !isNew;
      const history = isSame ? present : { since: new Date(this.#init.wallMs()).toISOString() };
      if (!isSame) [this.#error, this.#failures] = [undefined, 0];
      return { ...history, owner, dir, set, key, keep: keep ?? present?.keep ?? KEEP_DEFAULT };
    });
  }

  /** Leaves the backups in their folder. */
  async switchOff(): Promise<void> {
    await this.#change(() => Promise.resolve(undefined));
    [this.#error, this.#failures] = [undefined, 0];
  }

  /** Resolves when a run that began after this call has ended. `state()` has its failure. */
  run(): Promise<void> {
    this.#team();
    if (this.#settings === undefined) throw new ApiError('BAD_REQUEST', t.phrase('notSetUp'));
    return this.#enqueueRun();
  }

  /** Runs a backup if one is due. A timer calls this. */
  async check(): Promise<void> {
    const wallMs = this.#init.wallMs();
    // After sleep, the other devices need as long to connect as after a start.
    const hasSlept = wallMs - this.#checkedWallMs > 4 * CHECK_MS;
    this.#checkedWallMs = wallMs;
    const team = this.#init.team();
    if (hasSlept || team === undefined || this.#settings?.owner !== ownerOf(team) || this.#running) return;
    const holders = team.engine.members().filter((one) => isActive(one.record.status) && mayHoldWrites(one));
    const now = {
      wallMs,
      restedMs: this.#init.nowMs() - this.#endedMs,
      failures: this.#failures,
      isFolderMissing: this.#error?.code === 'NOT_FOUND',
      isEveryoneOnline: holders.every(({ liveness }) => liveness === 'alive'),
    };
    if (isDue(this.#settings.last, now)) await this.#enqueueRun();
  }

  /** Opens any backup for an import. Nothing is thinned until it is closed. */
  async open(file: string, passphrase: string | undefined): Promise<StoredRecords> {
    const records = await (await import('./restore.ts')).openBackup(file, passphrase);
    this.#restores += 1;
    return { ...records, close: () => records.close().finally(() => (this.#restores -= 1)) };
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    clearInterval(this.#timer);
    this.#running?.abort.abort();
    const late = Promise.withResolvers<void>();
    const timer = setTimeout(late.resolve, STOP_MS);
    await Promise.race([this.#queue.settled(), late.promise]);
    clearTimeout(timer);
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

  #last(): LastBackup | undefined {
    return this.#isForeign() ? undefined : this.#settings?.last;
  }

  #problem(): ApiError | undefined {
    return this.#isForeign() ? new ApiError('BAD_REQUEST', t.phrase('otherTeam')) : this.#error;
  }

  #use(settings: BackupSettings | undefined): void {
    this.#settings = settings;
    clearInterval(this.#timer);
    if (settings !== undefined && !this.#isStopped)
      this.#timer = setInterval(() => void this.check(), CHECK_MS).unref();
  }

  /** Cancels the current run, which has the old settings. */
  #change(next: () => Promise<BackupSettings | undefined>): Promise<void> {
    this.#running?.abort.abort();
    return this.#queue.run(async () => {
      const settings = await next();
      await saveSettings(this.#init.dataDir, settings);
      this.#use(settings);
    });
  }

  #enqueueRun(): Promise<void> {
    return (this.#waiting ??= this.#queue.run(async () => {
      this.#waiting = undefined;
      const [settings, team] = [this.#settings, this.#init.team()];
      if (settings !== undefined && team !== undefined && !this.#isStopped && !this.#isForeign())
        await this.#run(settings, team.engine);
    }));
  }

  /** Never rejects. */
  async #run(settings: BackupSettings, engine: Engine): Promise<void> {
    const { dataDir, log, wallMs, nowMs } = this.#init;
    const running = (this.#running = { abort: new AbortController(), keys: 0 });
    const { signal } = running.abort;
    try {
      const { runBackup } = await import('./run.ts');
      await runBackup({
        settings,
        engine,
        dataDir,
        log,
        signal,
        wallMs: wallMs(),
        onKey: () => (running.keys += 1),
        onVerified: (last) => this.#record(settings, last),
        isRestoring: () => this.#restores > 0,
      });
    } catch (error) {
      if (!signal.aborted) this.#fail(error);
    } finally {
      this.#running = undefined;
      if (!signal.aborted) this.#endedMs = nowMs();
    }
  }

  async #record(settings: BackupSettings, last: LastBackup): Promise<void> {
    const { dataDir, log } = this.#init;
    this.#settings = { ...settings, last, ...(last.complete && { lastCompleteAt: last.at }) };
    [this.#error, this.#failures] = [undefined, 0];
    log('info', 'A backup was written and verified.', { file: last.file, complete: last.complete });
    // The backup is good even if the data folder's disk is full.
    await saveSettings(dataDir, this.#settings).catch((error: unknown) =>
      log('warn', 'The time of the last backup could not be saved.', { err: error }),
    );
  }

  #fail(thrown: unknown): void {
    const error = thrown instanceof ApiError ? thrown : new ApiError('INTERNAL', t.phrase('unexpected'));
    // A missing drive fails at every check.
    if (error.message !== this.#error?.message) this.#init.log('warn', 'A backup failed.', { err: thrown });
    this.#error = error;
    this.#failures += 1;
  }
}

function ownerOf({ id, memberId }: BackupTeam): string {
  return createHash('sha256').update(`${id}\0${memberId}`).digest('hex');
}
