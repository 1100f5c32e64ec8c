/** The imports that the member runs or has run. They outlive the dialog and the window. */
import type { Api, FileImport } from '../../../../main/contract/index.ts';
import type { App } from '../../../context/app.svelte.ts';
import { followJob, type JobEvents } from '../../../client/follow-job.ts';
import { perTeam } from '../../../client/preconnect.ts';
import { windowStorage } from '../../../client/window-storage.ts';

type RunsApp = JobEvents & { readonly client: Pick<Api, 'fileImports'> };

/** The ids of imports whose result the user has not seen yet. */
const UNSEEN = perTeam('ringleaf.imports-unseen');

export class ImportRuns {
  readonly #app: RunsApp;
  readonly #storage: Pick<Storage, 'getItem' | 'setItem'>;
  readonly #onEnded: () => void;
  readonly #followed = new Set<string>();
  /** Newest first. */
  #all = $state.raw<readonly FileImport[]>([]);
  #unseen = $state.raw<readonly string[]>([]);

  /** The running imports, and those that ended while their dialog was closed. */
  readonly inSight = $derived(this.#all.filter((run) => isImportRunning(run) || this.#unseen.includes(run.id)));

  constructor(app: RunsApp, storage: Pick<Storage, 'getItem' | 'setItem'>, onEnded: () => void) {
    this.#app = app;
    this.#onEnded = onEnded;
    this.#storage = storage;
    this.#unseen = storage.getItem(UNSEEN)?.match(/\S+/g) ?? [];
  }

  get(id: string): FileImport | undefined {
    return this.#all.find((run) => run.id === id);
  }

  /** Fetches the imports. Keeps the known ones on failure. */
  async refresh(): Promise<void> {
    const known = this.#all;
    const listed = await this.#app.client.fileImports({}).catch(() => null);
    if (listed === null) return;
    const isListed = (id: string): boolean => listed.imports.some((run) => run.id === id);
    this.#all = this.#all.filter((run) => isListed(run.id) || !known.includes(run));
    for (const run of listed.imports.toReversed()) this.update(run);
    this.#setUnseen(this.#unseen.filter((id) => this.get(id) !== undefined));
  }

  /** Records the state of an import, and follows the import while it runs. */
  update(run: FileImport): void {
    this.#all =
      this.get(run.id) === undefined ? [run, ...this.#all] : this.#all.map((one) => (one.id === run.id ? run : one));
    if (!isImportRunning(run) || this.#followed.has(run.id)) return;
    if (!this.#unseen.includes(run.id)) this.#setUnseen([...this.#unseen, run.id]);
    void this.#follow(run.id);
  }

  markSeen(id: string): void {
    if (this.#unseen.includes(id)) this.#setUnseen(this.#unseen.filter((one) => one !== id));
  }

  async #follow(id: string): Promise<void> {
    this.#followed.add(id);
    try {
      await followJob<'import'>(this.#app, id, ({ details }) => this.update(details));
      this.#onEnded();
    } catch {
      // The member has forgotten the import, and the next refresh removes it.
    } finally {
      this.#followed.delete(id);
    }
  }

  #setUnseen(ids: readonly string[]): void {
    this.#unseen = ids;
    this.#storage.setItem(UNSEEN, ids.join(' '));
  }
}

export function isImportRunning({ state }: FileImport): boolean {
  return state === 'importing' || state === 'undoing';
}

/** An undo that failed for some keys can be repeated. */
export function isUndoable({ state, written, failed }: FileImport): boolean {
  if (state === 'undone') return failed > 0;
  return written > 0 && (state === 'done' || state === 'stopped' || state === 'failed');
}

const runsByApp = new WeakMap<App, ImportRuns>();

/** The window's imports. They are created on first use, so that this module stays out of the first script. */
export function importRunsOf(app: App): ImportRuns {
  // An undo can leave a folder empty, which then leaves the menu.
  const runs = runsByApp.get(app) ?? new ImportRuns(app, windowStorage, () => void app.refreshBuckets());
  runsByApp.set(app, runs);
  return runs;
}
