/** Follows an export into a folder on this computer. The member runs it, so it outlives the dialog and the window. */
import type { Api, FolderExport, Params } from '../../../main/contract/index.ts';
import { messageOf } from '../../client/client.ts';

type Calls = Pick<Api, 'startFolderExport' | 'awaitFolderExport' | 'folderExports' | 'stopFolderExport'>;

export class FolderExporting {
  readonly #api: Calls;
  /** `null` before the start. */
  run = $state.raw<FolderExport | null>(null);
  /** The reason why the export could not start, or can no longer be followed. */
  error = $state<string | null>(null);
  #isStarting = false;

  constructor(api: Calls) {
    this.#api = api;
  }

  get isRunning(): boolean {
    return this.run?.state === 'running' && this.error === null;
  }

  /** Resolves when the export has ended. */
  async start(params: Params<'startFolderExport'>): Promise<void> {
    if (this.#isStarting || this.isRunning) return;
    [this.#isStarting, this.run, this.error] = [true, null, null];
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
    [this.run, this.error] = [null, null];
  }

  async #follow(first: Promise<FolderExport>): Promise<void> {
    try {
      let run = (this.run = await first);
      while (run.state === 'running') run = this.run = await this.#api.awaitFolderExport({ id: run.id });
    } catch (error) {
      this.error = messageOf(error);
    }
  }
}
