/** Runs the exports into directories. They continue when their window closes, and stop with the member. */
import { randomBytes } from 'node:crypto';
import { isAbsolute, resolve } from 'node:path';
import { ApiError, errorWithPhrase } from '../../contract/api-error.ts';
import type { FolderExport, Params } from '../../contract/index.ts';
import type { Log } from '../../base/runtime/scope.ts';
import { WINDOW_TRANSFERS_MAX, withinPart } from '../../base/engine/open-transfers.ts';
import { t as errors } from '../../shared/messages/errors.ts';
import { t } from '../../shared/messages/exports.ts';
import type { Team } from './source.ts';
import { systemClock } from '../../base/runtime/clock.ts';

const FINISHED_MAX = 20;

interface Run {
  readonly stopping: AbortController;
  /** Never rejects. */
  readonly ended: Promise<void>;
  readonly info: () => FolderExport;
}

export class FolderExports {
  readonly #runs = new Map<string, Run>();
  readonly #log: Log;

  constructor(log: Log) {
    this.#log = log;
  }

  list(): readonly FolderExport[] {
    return [...this.#runs.values()].map(({ info }) => info());
  }

  /** @throws ApiError `BAD_REQUEST` if the directory cannot be used, or `OVERLOADED`. */
  async start(team: Team, { dir, subfolder, ...selection }: Params<'startFolderExport'>): Promise<FolderExport> {
    if (!isAbsolute(dir) || dir.includes('\0')) throw new ApiError('BAD_REQUEST', t.phrase('notAbsolute'));
    const finished = this.list().filter(({ state }) => state !== 'running');
    if (this.#runs.size - finished.length >= WINDOW_TRANSFERS_MAX)
      throw new ApiError('OVERLOADED', errors.phrase('tooManyTransfers'));
    for (const { id } of finished.slice(0, -FINISHED_MAX)) this.#runs.delete(id);
    const { ExportDirectory, plainExport } = await import('./index.ts');
    const stopping = new AbortController();
    const exported = plainExport(team, selection, stopping.signal);
    const directory = await (subfolder === undefined
      ? ExportDirectory.open(resolve(dir))
      : ExportDirectory.create(resolve(dir), subfolder));
    const { bucket } = selection;
    const facts = { id: randomBytes(16).toString('hex'), ...(bucket !== undefined && { bucket }), dir: directory.path };
    let outcome: Pick<FolderExport, 'state' | 'error'> = { state: 'running' };
    const ended = directory.write(exported.files('directory')).then(
      () => void (outcome = { state: 'done' }),
      (error: unknown) => void (outcome = stopping.signal.aborted ? { state: 'stopped' } : this.#failure(error)),
    );
    const info = (): FolderExport => ({ ...facts, ...exported.report, ...outcome });
    this.#runs.set(facts.id, { stopping, ended, info });
    return info();
  }

  async progress(id: string): Promise<FolderExport> {
    const { ended, info } = this.#run(id);
    await withinPart(systemClock, ended);
    return info();
  }

  async stop(id: string): Promise<FolderExport> {
    const { stopping, ended, info } = this.#run(id);
    stopping.abort();
    await ended;
    return info();
  }

  async stopAll(): Promise<void> {
    await Promise.all([...this.#runs.keys()].map((id) => this.stop(id)));
  }

  #run(id: string): Run {
    const run = this.#runs.get(id);
    if (run === undefined) throw new ApiError('NOT_FOUND', t.phrase('unknownExport'));
    return run;
  }

  #failure(error: unknown): Pick<FolderExport, 'state' | 'error'> {
    if (!(error instanceof ApiError)) this.#log('error', 'An export failed.', { err: error });
    return { state: 'failed', error: errorWithPhrase(error) };
  }
}
