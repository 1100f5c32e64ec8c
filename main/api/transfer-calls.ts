/**
 * Exports and imports as calls, for windows: a browser has a WebSocket and the desktop a MessagePort,
 * and neither carries a stream. So the page asks for each piece of a file, or hands it on and is told
 * when there is room for the next: neither side ever holds more than a few pieces.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import type { ScarceFiles } from '../files/scarce-files.ts';
import type { Engine } from '../engine/engine.ts';
import type { SetAsideStores } from '../backup/archive.ts';
import { ApiError } from '../contract/api-error.ts';
import { ByteFeed } from '../formats/byte-feed.ts';
import type { CallName, ExportPart, ImportPart, ImportReport, Result } from '../contract/index.ts';
import { OpenTransfers, type Transfer } from '../engine/open-transfers.ts';
import type { Checked } from '../formats/params.ts';
import { SetAsideImport } from '../backup/archive-import.ts';
import { SheetExport, SheetImportTransfer } from '../sheets/sheet-transfers.ts';
import { exportLines, type ExportLine } from '../backup/transfer-export.ts';
import { startImport, type ImportChoice, type Importing } from '../backup/transfer-import.ts';

type TransferCall = Extract<
  CallName,
  | 'startExport'
  | 'nextExport'
  | 'stopExport'
  | 'startImport'
  | 'feedImport'
  | 'stopImport'
  | 'startSheet'
  | 'feedSheet'
  | 'stopSheet'
>;
export type TransferCalls = { readonly [C in TransferCall]: (params: Checked<C>) => Result<C> | Promise<Result<C>> };

type Noting = Pick<ScarceFiles, 'note'>;

const UNNOTED: Noting = { note: () => Promise.resolve() };
/** HTTP carries as many at once: an import may hold a line of 136 MiB. */
export const WINDOW_TRANSFERS_MAX = 4;
const PART_CHARS = 256 * 1024;
const FEED_BYTES = 1024 * 1024;
/** So often a person is told how far it is. */
const PART_MS = 500;

export interface TransferSources {
  /** Where files are noted whose contents are on this device alone. */
  readonly scarceOf?: () => Noting | undefined;
  readonly setAside?: () => Pick<SetAsideStores, 'open' | 'settle'>;
}

export function transferCalls(
  engineOf: () => Engine,
  { scarceOf = () => undefined, setAside }: TransferSources = {},
): TransferCalls {
  const exports = new OpenTransfers<ExportTransfer | SheetExport>();
  const imports = new OpenTransfers<ImportTransfer | SetAsideImport>();
  const sheets = new OpenTransfers<SheetImportTransfer>();
  const add = <T extends Transfer>(open: OpenTransfers<T>, transfer: T): { readonly transferId: string } => {
    if (exports.size + imports.size + sheets.size >= WINDOW_TRANSFERS_MAX) {
      throw new ApiError('OVERLOADED', 'Too many exports and imports at once; try again.');
    }
    return { transferId: open.add(transfer) };
  };
  return {
    startExport({ bucket, format, keys, reachable = false }) {
      if (format === undefined) return add(exports, new ExportTransfer(engineOf(), bucket, reachable));
      if (bucket === undefined) throw new ApiError('BAD_REQUEST', 'bucket: a spreadsheet has the records of one');
      return add(exports, new SheetExport(engineOf(), { bucket, format, keys }));
    },
    nextExport: ({ transferId }) => exports.use(transferId, (transfer) => transfer.next()),
    async stopExport({ transferId }) {
      await exports.take(transferId).stop();
      return {};
    },
    async startImport({ from, ...choice }) {
      const [engine, options] = [engineOf(), { ...choice, alone: scarceOf() ?? UNNOTED }];
      if (from === undefined) return add(imports, new ImportTransfer(engine, options));
      if (setAside === undefined) throw new ApiError('NOT_FOUND', `There are no records in ${from}.`);
      const transfer = await SetAsideImport.begin(engine, { from, stores: setAside(), options });
      try {
        return add(imports, transfer);
      } catch (error) {
        await transfer.stop();
        throw error;
      }
    },
    feedImport: ({ transferId, bytes, isLast = false }) =>
      imports.use(transferId, (transfer) => transfer.feed(bytes, isLast)),
    stopImport: ({ transferId }) => imports.take(transferId).stop(),
    startSheet: (options) => add(sheets, new SheetImportTransfer(engineOf(), options)),
    feedSheet: ({ transferId, bytes, isLast = false }) =>
      sheets.use(transferId, (transfer) => transfer.feed(bytes, isLast)),
    async stopSheet({ transferId }) {
      const transfer = sheets.take(transferId);
      await transfer.stop();
      return transfer.takeWritten();
    },
  };
}

class ExportTransfer implements Transfer {
  readonly #lines: AsyncGenerator<ExportLine, void>;
  /** Read, and not handed over yet. */
  #text = '';
  #keys = 0;
  #isRead = false;
  #missed: Pick<ExportPart, 'maybeStale' | 'away'> = {};
  #withoutContents = 0;

  constructor(engine: Engine, bucket: string | undefined, isReachable: boolean) {
    this.#lines = exportLines(engine, bucket, {
      isReachable,
      onStale: (missed) => (this.#missed = { maybeStale: true, ...missed }),
    });
  }

  async next(): Promise<ExportPart> {
    const untilMs = performance.now() + PART_MS;
    while (!this.#isRead && this.#text.length < PART_CHARS && performance.now() < untilMs) {
      const line = await this.#lines.next();
      if (line.done === true) this.#isRead = true;
      else {
        this.#text += line.value.text;
        if (line.value.kind === 'key') this.#keys += 1;
        if (line.value.isWithoutContents === true) this.#withoutContents += 1;
      }
    }
    const cut = cutAt(this.#text, PART_CHARS);
    const text = this.#text.slice(0, cut);
    this.#text = this.#text.slice(cut);
    return {
      text,
      keys: this.#keys,
      isDone: this.#isRead && this.#text === '',
      ...this.#missed,
      ...(this.#withoutContents > 0 && { withoutContents: this.#withoutContents }),
    };
  }

  async stop(): Promise<void> {
    await this.#lines.return();
  }
}

class ImportTransfer implements Transfer {
  readonly #feed = new ByteFeed(FEED_BYTES);
  readonly #importing: Importing;
  #isOver = false;

  constructor(engine: Engine, choice: ImportChoice) {
    this.#importing = startImport(engine, this.#feed, choice);
    // Whoever broke it off asks what became of it, not why it ended.
    void this.#importing.done
      .catch(() => undefined)
      .then(() => {
        this.#isOver = true;
        this.#feed.break();
      });
  }

  async feed(bytes: Uint8Array | undefined, isLast: boolean): Promise<ImportPart> {
    if (bytes !== undefined && !this.#feed.hasRoom)
      throw new ApiError('BAD_REQUEST', 'Hand on bytes when there is room for them.');
    if (bytes !== undefined) this.#feed.push(bytes);
    if (isLast) this.#feed.end();
    const late = new AbortController();
    const isLate = sleep(PART_MS, true, { signal: late.signal }).catch(() => true);
    while (!this.#feed.hasRoom && !this.#isOver) {
      if (await Promise.race([isLate, this.#feed.changed().then(() => false)])) break;
    }
    late.abort();
    return { report: this.#importing.soFar(), hasRoom: this.#feed.hasRoom, isDone: this.#isOver };
  }

  async stop(): Promise<ImportReport> {
    this.#feed.break();
    await this.#importing.done.catch(() => undefined);
    return this.#importing.settled();
  }
}

/** Not between the two halves of a character. */
function cutAt(text: string, most: number): number {
  if (text.length <= most) return text.length;
  const next = text.charCodeAt(most);
  return next >= 0xdc00 && next <= 0xdfff ? most - 1 : most;
}
