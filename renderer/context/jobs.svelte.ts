/** The member's recent moves and deletions, kept up to date by events. */
import type { Api, Job } from '../../main/contract/index.ts';

const ENDED_JOBS_MAX = 20;

export class Jobs {
  readonly #api: Pick<Api, 'jobs'>;
  /** Newest first. */
  #all = $state.raw<readonly Job[]>([]);

  readonly running = $derived(this.#all.filter(({ state }) => state === 'running'));
  /** The last job that changed something and has not been undone. */
  readonly undoable = $derived(
    this.#all.find((job) => job.state !== 'running' && job.canUndo && job.undoes === undefined && !this.isUndone(job)),
  );

  constructor(api: Pick<Api, 'jobs'>) {
    this.#api = api;
  }

  /** Whether an undo of the job has started. A job is undone only once. */
  isUndone({ id, undoneBy }: Job): boolean {
    return undoneBy !== undefined || this.#all.some(({ undoes }) => undoes === id);
  }

  /** Fetches the jobs, because events may have been missed. Keeps the known jobs on failure. */
  async refresh(): Promise<void> {
    const known = this.#all;
    const listed = await this.#api.jobs({}).catch(() => null);
    if (listed === null) return;
    for (const job of listed.jobs.toReversed()) this.update(job);
    const forgotten = known.filter(({ id }) => !listed.jobs.some((job) => job.id === id));
    this.#all = this.#all.filter(({ id }) => !forgotten.some((job) => job.id === id));
  }

  update(job: Job): void {
    const known = this.#all.find(({ id }) => id === job.id);
    // The event that ends a job can arrive before the response that starts it.
    if (known !== undefined && known.state !== 'running' && job.state === 'running') return;
    const all = known === undefined ? [job, ...this.#all] : this.#all.map((one) => (one === known ? job : one));
    this.#all = all.filter(({ state }, index) => state === 'running' || index < ENDED_JOBS_MAX);
  }
}
