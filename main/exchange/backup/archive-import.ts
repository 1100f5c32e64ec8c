/** Imports an archived store or a daily backup on this device. The client sends no bytes and only polls for progress. */
import type { Engine } from '../../base/engine/engine.ts';
import type { StoredRecords } from './stored-records.ts';
import { ApiError, errorBody } from '../../contract/api-error.ts';
import type { ImportPart, ImportReport } from '../../contract/index.ts';
import { withinPart, type Transfer } from '../../base/engine/open-transfers.ts';
import { startImport, type ImportChoice, type Importing } from './transfer-import.ts';
import type { Clock } from '../../base/runtime/clock.ts';

export class ArchiveImport implements Transfer {
  readonly #clock: Clock;
  readonly #importing: Importing;
  readonly #records: StoredRecords;
  readonly #stopped = new AbortController();
  /** Settles when the import has ended and the store is closed. */
  readonly #done: Promise<void>;
  #isOver = false;

  /** @param onWhole Called if the team has every record at the end. Its failure is ignored. */
  constructor(engine: Engine, records: StoredRecords, options: ImportChoice, onWhole?: () => Promise<void>) {
    this.#records = records;
    this.#clock = engine.clock;
    this.#importing = startImport(engine, bytesOf(records, this.#stopped.signal), options);
    this.#done = this.#importing.done.then(async (report) => {
      if (isWhole(this.#withDamaged(report))) await onWhole?.().catch(() => undefined);
      this.#isOver = true;
    });
    this.#done.catch(() => undefined);
  }

  /** Waits for the end of the import. */
  async report(): Promise<ImportReport> {
    await this.#done;
    return this.#withDamaged(this.#importing.soFar());
  }

  /** @throws if reading the store fails. */
  async feed(): Promise<ImportPart> {
    await withinPart(this.#clock, this.#done);
    return { report: this.#withDamaged(this.#importing.soFar()), hasRoom: false, isDone: this.#isOver };
  }

  async stop(): Promise<ImportReport> {
    this.#stopped.abort();
    await this.#done.catch(() => undefined);
    return this.#withDamaged(await this.#importing.settled());
  }

  /** Reports corrupt records as one extra failed line. */
  #withDamaged(report: ImportReport): ImportReport {
    if (!this.#records.lacksSome()) return report;
    const line = report.lines + 1;
    const error = errorBody(new ApiError('INTERNAL', 'Some records are damaged on this disk, and cannot be read.'));
    return { ...report, lines: line, failures: report.failures + 1, failed: [...report.failed, { line, error }] };
  }
}

/** True if the team now has every record of the store. */
function isWhole({ dryRun, written, failures }: ImportReport): boolean {
  return failures === 0 && (!dryRun || written === 0);
}

async function* bytesOf({ lines, close }: StoredRecords, stopped: AbortSignal): AsyncGenerator<Buffer, void> {
  try {
    for await (const line of lines) {
      stopped.throwIfAborted();
      yield Buffer.from(line);
    }
  } finally {
    await close();
  }
}
