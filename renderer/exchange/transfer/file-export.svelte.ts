/**
 * Exports a bucket or the whole team to a file. Each part becomes a blob at once, which the browser can move to disk,
 * so the page holds only the latest part in memory.
 */
import type { Api, ExportPart, Params } from '../../../main/contract/index.ts';
import type { SaveOutcome } from '../../ui/platform/save-file.ts';
import { transferErrorOf, exportName, fileWriteError, type TransferError } from '../../client/transfer-text.ts';
import { CallError, displayMessageOf } from '../../client/client.ts';
import { exportParts } from '../../client/export-parts.ts';
import { t } from './messages.ts';

/**
 * In `conflicts`, a spreadsheet has rows in conflict, and is saved only if the user agrees. In `saving`, the export is
 * complete and the save dialog is open. In `unsaved`, it is complete but was not saved.
 */
export type ExportStage = 'choose' | 'exporting' | 'conflicts' | 'saving' | 'done' | 'unsaved' | 'stopped' | 'failed';

export interface ExportPorts {
  readonly api: Pick<Api, 'startExport' | 'nextExport' | 'stopExport'>;
  readonly save: (name: string, file: Blob) => Promise<SaveOutcome>;
  /** The current time in ISO 8601. */
  readonly now: () => string;
}

const TYPES = {
  jsonl: 'application/x-ndjson',
  csv: 'text/csv',
  xlsx: 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet',
  zip: 'application/zip',
} as const;
export type ExportFormat = keyof typeof TYPES;

export class FileExport {
  readonly #ports: ExportPorts;
  #isStopping = false;
  #file: Blob | null = null;
  stage = $state<ExportStage>('choose');
  name = $state('');
  keys = $state(0);
  /** All keys, or 0 if that is unknown. */
  total = $state(0);
  bytes = $state(0);
  /** The path of the saved file. Empty if the browser does not reveal it. */
  path = $state('');
  trouble = $state.raw<TransferError | null>(null);
  /** The latest part, which reports what the file may lack. */
  missed = $state.raw<Partial<ExportPart>>({});

  constructor(ports: ExportPorts) {
    this.#ports = ports;
  }

  /**
   * @param bucket `null` exports all buckets. A spreadsheet needs a single bucket.
   * @param keys `null` exports all keys.
   */
  run(bucket: string | null, format: ExportFormat = 'jsonl', keys: readonly string[] | null = null): Promise<void> {
    return this.#run(exportName(bucket, this.#ports.now(), format), format, {
      ...(bucket !== null && { bucket }),
      ...(format !== 'jsonl' && { format }),
      ...((format === 'jsonl' || format === 'zip') && { reachable: true }),
      ...(keys !== null && { keys }),
    });
  }

  /** Exports the changes that this device kept after its demotion. */
  runKept(): Promise<void> {
    return this.#run(exportName('kept-changes', this.#ports.now(), 'jsonl'), 'jsonl', { kept: true });
  }

  async #run(name: string, format: ExportFormat, params: Params<'startExport'>): Promise<void> {
    if (this.isRunning) return;
    [this.stage, this.keys, this.bytes, this.path, this.trouble, this.missed, this.#isStopping, this.#file] = [
      'exporting',
      0,
      0,
      '',
      null,
      {},
      false,
      null,
    ];
    this.total = 0;
    this.name = name;
    try {
      const { transferId } = await this.#ports.api.startExport(params);
      this.#file = await this.#fetch(transferId, TYPES[format]);
      if (this.#file === null) this.stage = 'stopped';
    } catch (error) {
      this.trouble = troubleOf(error);
      this.stage = 'failed';
    }
    if (this.#file !== null && this.missed.conflicts !== undefined) this.stage = 'conflicts';
    else await this.save();
  }

  /** Warnings that the user should read before opening or importing the exported spreadsheet. */
  get sheetWarnings(): readonly string[] {
    const { withoutBase, formulaRisks } = this.missed;
    const warnings: string[] = [];
    if (withoutBase !== undefined) warnings.push(t('exportWithoutBase', { count: withoutBase }));
    if (formulaRisks !== undefined) warnings.push(t('exportFormulaRisks', { count: formulaRisks }));
    return warnings;
  }

  get isRunning(): boolean {
    return this.stage === 'exporting' || this.stage === 'saving';
  }

  stop(): void {
    this.#isStopping = this.stage === 'exporting';
  }

  /** Saves the finished export. It can be repeated after a cancelled or failed save. */
  async save(): Promise<void> {
    if (this.#file === null || this.stage === 'saving') return;
    [this.stage, this.trouble] = ['saving', null];
    const saved = await this.#ports.save(this.name, this.#file);
    if (saved.outcome === 'failed') this.trouble = fileWriteError(saved.path);
    if (saved.outcome === 'saved') this.path = saved.path;
    const isSomewhere = saved.outcome === 'given' || (this.trouble === null && this.path !== '');
    this.stage = isSomewhere ? 'done' : 'unsaved';
  }

  async #fetch(transferId: string, type: string): Promise<Blob | null> {
    const pieces: Blob[] = [];
    for await (const { part, piece } of exportParts(this.#ports.api, transferId, () => this.#isStopping)) {
      pieces.push(piece);
      [this.keys, this.total] = [part.keys, part.total ?? 0];
      this.bytes += piece.size;
      this.missed = part;
    }
    return this.missed.isDone === true ? new Blob(pieces, { type }) : null;
  }
}

function troubleOf(error: unknown): TransferError {
  if (!(error instanceof CallError)) return { title: t('failed'), text: displayMessageOf(error) };
  switch (error.code) {
    case 'QUORUM_UNREACHABLE':
      return { title: t('unreachableTitle'), text: t('unreachableText') };
    case 'ENGINE_UNREACHABLE':
    case 'ENGINE_SILENT':
      return { title: t('engineStoppedTitle'), text: t('engineStoppedText') };
    case 'NOT_FOUND':
      return { title: t('expiredTitle'), text: t('expiredText') };
    default:
      return transferErrorOf(error.code) ?? { title: t('failed'), text: displayMessageOf(error) };
  }
}
