/**
 * Imports a backup file, after a dry run. The file is sent in pieces as the member has room for them, so memory use
 * does not depend on its size. An archived store or a daily backup is imported the same way, but the member reads it
 * directly.
 */
import type { Api, ImportPart, ImportReport } from '../../../main/contract/index.ts';
import { toBase64 } from '../../client/base64.ts';
import { fatalImportError, transferErrorOf, type TransferError } from '../../client/transfer-text.ts';
import { CallError, messageOf } from '../../client/client.ts';
import type { BackupSource } from '../../context/overlays.svelte.ts';
import { t } from './messages.ts';

export type ImportStage = 'idle' | 'checking' | 'preview' | 'importing' | 'done' | 'stopped' | 'failed';
export type ImportApi = Pick<Api, 'startImport' | 'feedImport' | 'stopImport'>;

const PIECE_BYTES = 256 * 1024;

export class BackupImport {
  readonly #api: ImportApi;
  #source: BackupSource | null = null;
  #isStopping = false;
  stage = $state<ImportStage>('idle');
  name = $state('');
  bytes = $state(0);
  /** The number of bytes sent so far. */
  sent = $state(0);
  report = $state.raw<ImportReport | null>(null);
  /** The import also writes back records that were changed or deleted since the export. */
  bringsBack = $state(false);
  trouble = $state.raw<TransferError | null>(null);

  constructor(api: ImportApi) {
    this.#api = api;
  }

  get isRunning(): boolean {
    return this.stage === 'checking' || this.stage === 'importing';
  }

  /** Starts a dry run. */
  async check(source: BackupSource): Promise<void> {
    if (source !== this.#source) this.bringsBack = false;
    this.#source = source;
    [this.name, this.bytes] = ['folder' in source ? source.folder : source.name, 'size' in source ? source.size : 0];
    await this.#run('checking', 'preview');
  }

  async checkAgain(): Promise<void> {
    if (this.#source !== null) await this.check(this.#source);
  }

  /** Sets the option and repeats the dry run. */
  async bringBack(isWanted: boolean): Promise<void> {
    if (this.isRunning) return;
    this.bringsBack = isWanted;
    await this.checkAgain();
  }

  async importNow(): Promise<void> {
    await this.#run('importing', 'done');
  }

  /** Stops the run. Records that were already written remain. */
  stop(): void {
    this.#isStopping = this.isRunning;
  }

  async #run(during: 'checking' | 'importing', after: 'preview' | 'done'): Promise<void> {
    const source = this.#source;
    if (source === null || this.isRunning) return;
    const file = 'size' in source ? source : null;
    [this.stage, this.sent, this.report, this.trouble, this.#isStopping] = [during, 0, null, null, false];
    try {
      const { transferId } = await this.#api.startImport({
        dryRun: during === 'checking',
        ...(this.bringsBack && { bringBack: true }),
        ...('folder' in source && { from: source.folder }),
        ...('backup' in source && { backup: source.backup }),
      });
      const end = await this.#send(file, transferId);
      this.stage = end === 'whole' ? after : 'stopped';
    } catch (error) {
      this.trouble ??= troubleOf(error);
      this.stage = 'failed';
    }
  }

  /** @param file `null` if the member reads the source directly. */
  async #send(file: File | null, transferId: string): Promise<'whole' | 'stopped'> {
    for (let part: ImportPart | null = null; ;) {
      if (this.#isStopping) {
        this.report = await this.#api.stopImport({ transferId });
        return 'stopped';
      }
      const isWhole = part?.isDone === true;
      if (part !== null) this.#take(part, isWhole);
      if (this.trouble !== null) {
        if (!isWhole) await this.#api.stopImport({ transferId }).catch(() => undefined);
        throw new Error(this.trouble.title);
      }
      if (isWhole) return 'whole';
      part = await this.#api.feedImport({
        transferId,
        ...(file !== null && (part === null || part.hasRoom) ? await this.#piece(file, transferId) : {}),
      });
    }
  }

  #take(part: ImportPart, isWhole: boolean): void {
    this.report = part.report;
    this.trouble = fatalImportError(part.report, isWhole);
  }

  async #piece(file: File, transferId: string): Promise<{ readonly bytes: string; readonly isLast: boolean }> {
    try {
      const piece = new Uint8Array(await file.slice(this.sent, this.sent + PIECE_BYTES).arrayBuffer());
      this.sent += piece.length;
      return { bytes: toBase64(piece), isLast: this.sent >= file.size };
    } catch {
      this.trouble = { title: t('unreadableTitle'), text: t('unreadableText') };
      await this.#api.stopImport({ transferId }).catch(() => undefined);
      throw new Error(this.trouble.title);
    }
  }
}

function troubleOf(error: unknown): TransferError {
  const known = error instanceof CallError ? transferErrorOf(error.code) : null;
  return known ?? { title: t('failed'), text: messageOf(error) };
}
