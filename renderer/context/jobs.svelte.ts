/** The member's recent moves and deletions, kept up to date by events. */
import type { Api, Job } from '../../main/contract/index.ts';

const ENDED_JOBS_MAX = 20;

export class Jobs {
  readonly #api: Pick<Api, 'jobs'>;
  /** Newest first. */
  #all = $state.raw<readonly Job[]>([]);
  readonly #waiting = new Map<string, readonly ((job: Job) => void)[]>();

  readonly running = $derived(this.#all.filter(({ state }) => state === 'running'));
  /** The last job that changed something and has not been undone. */
  readonly undoable = $derived(
    this.#all.find((job) => job.state !== 'running' && job.done > 0 && job.undoes === undefined && !this.isUndone(job)),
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
    // A member that restarts forgets the jobs that had ended.
    const forgotten = known.filter(({ id }) => !listed.jobs.some((job) => job.id === id));
    for (const job of forgotten) if (job.state === 'running') this.update({ ...job, state: 'stopped' });
    this.#all = this.#all.filter(({ id }) => !forgotten.some((job) => job.id === id));
  }

  update(job: Job): void {
    const known = this.#all.find(({ id }) => id === job.id);
    // The event that ends a job can arrive before the response that starts it.
    if (known !== undefined && known.state !== 'running' && job.state === 'running') return;
    const all = known === undefined ? [job, ...this.#all] : this.#all.map((one) => (one === known ? job : one));
    this.#all = all.filter(({ state }, index) => state === 'running' || index < ENDED_JOBS_MAX);
    if (job.state === 'running') return;
    for (const resolve of this.#waiting.get(job.id) ?? []) resolve(job);
    this.#waiting.delete(job.id);
  }

  /** Resolves when the job has ended. It waits for events, because a long job would outlast a call's timeout. */
  ended(job: Job): Promise<Job> {
    this.update(job);
    const known = this.#all.find(({ id }) => id === job.id) ?? job;
    if (known.state !== 'running') return Promise.resolve(known);
    return new Promise((resolve) => this.#waiting.set(job.id, [...(this.#waiting.get(job.id) ?? []), resolve]));
  }
}
