/** The records of a store that was set aside on this device, on their way into the team. Nothing is handed on: one asks how far it is. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Engine } from '../engine/engine.ts';
import type { SetAsideStores } from './archive.ts';
import type { StoredRecords } from './stored-records.ts';
import { ApiError, errorBody } from '../contract/api-error.ts';
import type { ImportPart, ImportReport } from '../contract/index.ts';
import type { Transfer } from '../engine/open-transfers.ts';
import { startImport, type ImportChoice, type Importing } from './transfer-import.ts';

/** So often a person is told how far it is. */
const PART_MS = 500;

interface SetAsideChoice {
  /** Name of the folder. */
  readonly from: string;
  readonly stores: Pick<SetAsideStores, 'open' | 'settle'>;
  readonly options: ImportChoice;
}

export class SetAsideImport implements Transfer {
  readonly #importing: Importing;
  readonly #records: StoredRecords;
  readonly #stopped = new AbortController();
  /** Settles once all is over, and the folder is free for the next. */
  readonly #done: Promise<void>;
  #isOver = false;

  private constructor(engine: Engine, records: StoredRecords, { from, stores, options }: SetAsideChoice) {
    this.#records = records;
    this.#importing = startImport(engine, bytesOf(records, this.#stopped.signal), options);
    this.#done = this.#importing.done.then(async (report) => {
      // Nobody need be asked about it again. If that cannot be noted, they are.
      if (isWhole(this.#withDamaged(report))) await stores.settle(from).catch(() => undefined);
      this.#isOver = true;
    });
    this.#done.catch(() => undefined);
  }

  /** @throws ApiError `NOT_FOUND`, `OVERLOADED`. */
  static async begin(engine: Engine, choice: SetAsideChoice): Promise<SetAsideImport> {
    return new SetAsideImport(engine, await choice.stores.open(choice.from), choice);
  }

  /** @throws where the records cannot be read to their end. */
  async feed(): Promise<ImportPart> {
    const late = new AbortController();
    await Promise.race([this.#done, sleep(PART_MS, undefined, { signal: late.signal }).catch(() => undefined)]).finally(
      () => late.abort(),
    );
    return { report: this.#withDamaged(this.#importing.soFar()), hasRoom: false, isDone: this.#isOver };
  }

  async stop(): Promise<ImportReport> {
    this.#stopped.abort();
    await this.#done.catch(() => undefined);
    return this.#withDamaged(await this.#importing.settled());
  }

  /** What cannot be read on this disk counts as a last line. */
  #withDamaged(report: ImportReport): ImportReport {
    if (!this.#records.lacksSome()) return report;
    const line = report.lines + 1;
    const error = errorBody(new ApiError('INTERNAL', 'Some records are damaged on this disk, and cannot be read.'));
    return { ...report, lines: line, failures: report.failures + 1, failed: [...report.failed, { line, error }] };
  }
}

/** The team has all of it now, or had it before. */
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
