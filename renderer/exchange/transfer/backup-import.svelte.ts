/**
 * Restores a backup, after a dry run. Both are one job of the member. A file is sent once, in pieces, so memory use does
 * not depend on its size. The member reads an archived store or a daily backup directly.
 */
import type { Api, ImportReport, Job, KeyName, OlderItems } from '../../../main/contract/index.ts';
import { toBase64 } from '../../client/base64.ts';
import { fatalImportError, transferErrorOf, type TransferError } from '../../client/transfer-text.ts';
import { CallError, displayMessageOf } from '../../client/client.ts';
import { errorText } from '../../client/error-text.ts';
import type { FollowJob } from '../../client/follow-job.ts';
import type { BackupSource } from '../../context/overlays.svelte.ts';
import { t } from './messages.ts';

export type ImportStage = 'idle' | 'checking' | 'preview' | 'importing' | 'done' | 'stopped' | 'failed';
export type ImportApi = Pick<
  Api,
  'openBackupRestore' | 'uploadBackup' | 'previewBackupRestore' | 'runBackupRestore' | 'stopJob'
>;

const PIECE_BYTES = 256 * 1024;

export class BackupImport {
  readonly #api: ImportApi;
  readonly #follow: FollowJob;
  #source: BackupSource | null = null;
  #isStopping = false;
  #interrupt: ((error: unknown) => void) | undefined;
  job = $state.raw<Job | null>(null);
  stage = $state<ImportStage>('idle');
  name = $state('');
  bytes = $state(0);
  /** The number of bytes sent so far. */
  sent = $state(0);
  report = $state.raw<ImportReport | null>(null);
  /** The import also writes back records that were changed or deleted since the export. */
  restoresSuperseded = $state(false);
  /** The items of an archived store that the team may have deleted, and those that the user has selected. */
  older = $state.raw<OlderItems | null>(null);
  selection = $state.raw<'all' | readonly KeyName[]>([]);
  trouble = $state.raw<TransferError | null>(null);

  constructor(api: ImportApi, follow: FollowJob) {
    this.#api = api;
    this.#follow = follow;
  }

  get isRunning(): boolean {
    return this.stage === 'checking' || this.stage === 'importing';
  }

  get hasSelection(): boolean {
    return this.selection === 'all' || this.selection.length > 0;
  }

  /** Starts a dry run. */
  async check(source: BackupSource): Promise<void> {
    if (source !== this.#source) this.restoresSuperseded = false;
    this.#source = source;
    this.name = 'folder' in source ? source.folder : source.name;
    this.bytes = 'size' in source ? source.size : 0;
    await this.#run('checking', async () => {
      this.sent = 0;
      const job = (this.job = await this.#api.openBackupRestore({
        name: this.name,
        ...('folder' in source && { from: source.folder, unsynced: true }),
        ...('backup' in source && { backup: source.backup }),
      }));
      if ('size' in source) await this.#send(source, job.id);
      return this.#isStopping ? this.#api.stopJob({ id: job.id }) : this.#preview(job);
    });
  }

  async checkAgain(): Promise<void> {
    if (this.#source !== null) await this.check(this.#source);
  }

  /** Sets the option and repeats the dry run. */
  async restoreSuperseded(isWanted: boolean): Promise<void> {
    const { job } = this;
    if (this.isRunning || job === null) return;
    this.restoresSuperseded = isWanted;
    await this.#run('checking', () => this.#preview(job));
  }

  async importNow(): Promise<void> {
    const { job } = this;
    const older = this.hasSelection && { older: this.selection };
    if (job !== null) await this.#run('importing', () => this.#api.runBackupRestore({ id: job.id, ...older }));
  }

  /** Stops the run. Records that were already written remain. */
  stop(): void {
    this.#isStopping = true;
    if (this.job?.state === 'previewing' || this.job?.state === 'running') this.#stopJob();
  }

  /** Call this when the connection is lost. A dry run then fails, because a restart of the member forgets it. */
  disconnected(): void {
    if (this.stage === 'checking') this.#interrupt?.(new CallError('ENGINE_UNREACHABLE', ''));
  }

  /** Discards a preview with its copy of the file. An import that writes goes on. */
  close(): void {
    if (this.stage === 'checking') this.stop();
    else if (this.job?.state === 'preview' && !this.isRunning) this.#stopJob();
  }

  #stopJob(): void {
    if (this.job !== null) this.#api.stopJob({ id: this.job.id }).catch(() => undefined);
  }

  #preview({ id }: Job): Promise<Job> {
    return this.#api.previewBackupRestore({ id, bringBack: this.restoresSuperseded });
  }

  async #run(during: 'checking' | 'importing', start: () => Promise<Job>): Promise<void> {
    if (this.isRunning) return;
    this.stage = during;
    this.report = null;
    this.older = null;
    this.selection = [];
    this.trouble = null;
    this.#isStopping = false;
    try {
      const started = this.#take(await start());
      const ended = await new Promise<Job>((resolve, reject) => {
        this.#interrupt = reject;
        this.#follow(started, (job) => job.id === this.job?.id && this.#take(job)).then(resolve, reject);
      });
      const { state, error } = this.#take(ended);
      if (error !== undefined) this.trouble ??= { title: t('failed'), text: errorText(error) };
      if (this.trouble !== null) this.stage = 'failed';
      else this.stage = state === 'preview' || state === 'done' ? state : 'stopped';
    } catch (error) {
      this.trouble ??= troubleOf(error);
      this.stage = 'failed';
    }
    if (during === 'checking' && this.stage === 'failed') this.#stopJob();
  }

  #take(job: Job): Job {
    this.job = job;
    if (job.kind !== 'backup-restore') return job;
    this.report = job.details.report;
    this.older = job.details.older ?? null;
    // The report of an archive without unsynced writes may have no lines.
    const isWhole = this.older === null && (job.state === 'preview' || job.state === 'done');
    this.trouble ??= fatalImportError(this.report, isWhole);
    if (this.trouble !== null || this.#isStopping) this.stop();
    return job;
  }

  async #send(file: File, id: string): Promise<void> {
    do {
      const piece = await file
        .slice(this.sent, this.sent + PIECE_BYTES)
        .arrayBuffer()
        .catch((error: unknown) => {
          this.trouble = { title: t('unreadableTitle'), text: t('unreadableText') };
          throw error;
        });
      await this.#api.uploadBackup({ id, bytes: toBase64(new Uint8Array(piece)) });
      this.sent += piece.byteLength;
    } while (this.sent < file.size && !this.#isStopping);
  }
}

function troubleOf(error: unknown): TransferError {
  const known = error instanceof CallError ? transferErrorOf(error.code) : null;
  return known ?? { title: t('failed'), text: displayMessageOf(error) };
}
