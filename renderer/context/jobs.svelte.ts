/** The member's running and recent jobs of all kinds, kept up to date by events. */
import { SvelteSet } from 'svelte/reactivity';
import type { Api, Job } from '../../main/contract/index.ts';
import { isMoveOrDeletion } from '../../main/shared/jobs.ts';

/** After this many new jobs, a refresh drops those that the member has forgotten. */
const ADDED_MAX = 200;

export class JobListModel {
  readonly #api: Pick<Api, 'jobs'>;
  #added = 0;
  /** Newest first. */
  all = $state.raw<readonly Job[]>([]);
  /** The ids of the jobs that this window has started. */
  readonly own = new SvelteSet<string>();

  readonly running = $derived(this.all.filter(isWorking));

  constructor(api: Pick<Api, 'jobs'>) {
    this.#api = api;
  }

  get(id: string): Job | undefined {
    return this.all.find((job) => job.id === id);
  }

  /** Whether another job reverts this move or deletion. */
  isUndone({ id, undoneBy }: Job): boolean {
    return undoneBy !== undefined || this.all.some(({ undoes }) => undoes === id);
  }

  /** Whether the job has changed something that can be reverted, or is about to. */
  canUndo(id: string): boolean {
    const job = this.get(id);
    if (job === undefined || job.undoes !== undefined || this.isUndone(job)) return false;
    return job.canUndo || job.state === 'running';
  }

  /** Fetches the jobs, because events may have been missed. Keeps the known jobs on failure. */
  async refresh(): Promise<void> {
    this.#added = 0;
    const known = new Set(this.all);
    const listed = await this.#api.jobs({ all: true }).catch(() => null);
    if (listed === null) return;
    // An event that overtakes the answer is newer.
    const newer = this.all.filter((job) => !known.has(job));
    const rest = listed.jobs.filter(({ id }) => !newer.some((job) => job.id === id));
    this.all = [...newer, ...rest].sort((a, b) => Date.parse(b.startedAt) - Date.parse(a.startedAt));
  }

  update(job: Job): void {
    const known = this.get(job.id);
    if (known === undefined) {
      // Previews are not listed, even after they were stopped.
      if (!isWorking(job) && !job.canUndo && !isMoveOrDeletion(job)) return;
      this.all = [job, ...this.all];
      this.#added += 1;
      if (this.#added > ADDED_MAX) void this.refresh();
      return;
    }
    // The event that ends a move can arrive before the response that starts it.
    if (isMoveOrDeletion(job) && known.state !== 'running' && job.state === 'running') return;
    this.all = this.all.map((one) => (one === known ? job : one));
  }
}

/** Whether the job or its undo runs. A preview does not count. */
export function isWorking({ state }: Job): boolean {
  return state === 'running' || state === 'undoing';
}
