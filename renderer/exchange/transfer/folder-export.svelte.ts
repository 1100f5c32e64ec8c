/** Follows an export into a folder on this computer. The member runs it, so it outlives the dialog and the window. */
import type { Api, FolderExport, Params } from '../../../main/contract/index.ts';
import { displayMessageOf } from '../../client/client.ts';
import { followJob, type JobEvents } from '../../client/follow-job.ts';

type Calls = Pick<Api, 'startFolderExport' | 'folderExports' | 'stopFolderExport'>;

export class FolderExporting {
  readonly #app: JobEvents;
  readonly #api: Calls;
  /** `null` before the start. */
  run = $state.raw<FolderExport | null>(null);
  /** The reason why the export could not start, or can no longer be followed. */
  error = $state<string | null>(null);
  #isStarting = false;

  constructor(app: JobEvents & { readonly client: Calls }) {
    this.#app = app;
    this.#api = app.client;
  }

  get isRunning(): boolean {
    return this.run?.state === 'running' && this.error === null;
  }

  /** Resolves when the export has ended. */
  async start(params: Params<'startFolderExport'>): Promise<void> {
    if (this.#isStarting || this.isRunning) return;
    this.#isStarting = true;
    this.reset();
    await this.#follow(this.#api.startFolderExport(params).finally(() => (this.#isStarting = false)));
  }

  /** Follows an export that is running already, if there is one. */
  async resume(): Promise<void> {
    const { exports } = await this.#api.folderExports({}).catch(() => ({ exports: [] }));
    const running = exports.find(({ state }) => state === 'running');
    if (running !== undefined && this.run === null && !this.#isStarting) await this.#follow(Promise.resolve(running));
  }

  /** The next progress report shows the result. */
  stop(): void {
    if (this.run !== null) this.#api.stopFolderExport({ id: this.run.id }).catch(() => undefined);
  }

  reset(): void {
    this.run = null;
    this.error = null;
  }

  async #follow(first: Promise<FolderExport>): Promise<void> {
    try {
      this.run = await first;
      await followJob<'export'>(this.#app, this.run.id, ({ details }) => (this.run = details));
    } catch (error) {
      this.error = displayMessageOf(error);
    }
  }
}
