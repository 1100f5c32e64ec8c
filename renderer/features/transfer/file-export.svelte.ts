/**
 * A bucket or the whole team on its way into a file. Its pieces become blobs at once, which the
 * browser keeps, on disk where they are many; the page holds no more than the piece that came last.
 */
import type { Api, ExportPart } from '../../../main/contract/index.ts';
import type { SaveOutcome } from '../../ui/save-file.ts';
import { codeTrouble, exportName, notWritten, type Trouble } from '../../client/transfer-messages.ts';
import { CallError, messageOf } from '../../client/client.ts';
import { t } from './messages.ts';

/** `saving`: it is whole, and somebody is asked where to. `unsaved`: it is whole, and stands nowhere. */
export type ExportStage = 'choose' | 'exporting' | 'saving' | 'done' | 'unsaved' | 'stopped' | 'failed';

export interface ExportPorts {
  readonly api: Pick<Api, 'startExport' | 'nextExport' | 'stopExport'>;
  readonly save: (name: string, file: Blob) => Promise<SaveOutcome>;
  /** ISO 8601. */
  readonly now: () => string;
}

const TYPES = {
  jsonl: 'application/x-ndjson',
  csv: 'text/csv',
  xlsx: 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet',
} as const;
export type ExportFormat = keyof typeof TYPES;

export class FileExport {
  readonly #ports: ExportPorts;
  #isStopping = false;
  #file: Blob | null = null;
  stage = $state<ExportStage>('choose');
  name = $state('');
  keys = $state(0);
  bytes = $state(0);
  /** Where it stands; empty where only the browser knows. */
  path = $state('');
  trouble = $state.raw<Trouble | null>(null);
  /** What the file may lack: later work of devices that are away, and the contents of files. */
  missed = $state.raw<Pick<ExportPart, 'maybeStale' | 'away' | 'withoutContents'>>({});

  constructor(ports: ExportPorts) {
    this.#ports = ports;
  }

  /** @param bucket `null`: all of them. Spreadsheets have the records of one. @param keys `null`: all of them. */
  async run(
    bucket: string | null,
    format: ExportFormat = 'jsonl',
    keys: readonly string[] | null = null,
  ): Promise<void> {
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
    this.name = exportName(bucket, this.#ports.now(), format);
    try {
      const { transferId } = await this.#ports.api.startExport({
        ...(bucket !== null && { bucket }),
        ...(format === 'jsonl' ? { reachable: true } : { format }),
        ...(keys !== null && { keys }),
      });
      this.#file = await this.#fetch(transferId, TYPES[format]);
      if (this.#file === null) this.stage = 'stopped';
    } catch (error) {
      this.trouble = troubleOf(error);
      this.stage = 'failed';
    }
    await this.save();
  }

  get isRunning(): boolean {
    return this.stage === 'exporting' || this.stage === 'saving';
  }

  stop(): void {
    this.#isStopping = this.stage === 'exporting';
  }

  /** Also once more: somebody may have said no, or the place was none. */
  async save(): Promise<void> {
    if (this.#file === null || this.stage === 'saving') return;
    [this.stage, this.trouble] = ['saving', null];
    const saved = await this.#ports.save(this.name, this.#file);
    if (saved.outcome === 'failed') this.trouble = notWritten(saved.path);
    if (saved.outcome === 'saved') this.path = saved.path;
    const isSomewhere = saved.outcome === 'given' || (this.trouble === null && this.path !== '');
    this.stage = isSomewhere ? 'done' : 'unsaved';
  }

  async #fetch(transferId: string, type: string): Promise<Blob | null> {
    const pieces: Blob[] = [];
    for (let isDone = false; !isDone;) {
      if (this.#isStopping) {
        await this.#ports.api.stopExport({ transferId });
        return null;
      }
      const part = await this.#ports.api.nextExport({ transferId });
      const piece = new Blob([
        part.isBase64 === true ? Uint8Array.from(atob(part.text), (byte) => byte.charCodeAt(0)) : part.text,
      ]);
      pieces.push(piece);
      this.keys = part.keys;
      this.bytes += piece.size;
      this.missed = part;
      ({ isDone } = part);
    }
    return new Blob(pieces, { type });
  }
}

function troubleOf(error: unknown): Trouble {
  if (!(error instanceof CallError)) return { title: t('failed'), text: messageOf(error) };
  switch (error.code) {
    case 'QUORUM_UNREACHABLE':
      return { title: t('unreachableTitle'), text: t('unreachableText') };
    case 'ENGINE_UNREACHABLE':
    case 'ENGINE_SILENT':
      return { title: t('engineStoppedTitle'), text: t('engineStoppedText') };
    case 'NOT_FOUND':
      return { title: t('expiredTitle'), text: t('expiredText') };
    default:
      return codeTrouble(error.code) ?? { title: t('failed'), text: messageOf(error) };
  }
}
