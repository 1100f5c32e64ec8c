/** Follows a job of the member. */
import type { Api, Job } from '../../main/contract/index.ts';

export type FollowJob = (job: Job, onChange: (job: Job) => void) => Promise<Job>;

const POLL_MS = 150;

/** Reports the job's progress, and resolves when it no longer runs. */
export async function followJob(
  { client }: { readonly client: Pick<Api, 'job'> },
  started: Job,
  onChange?: (job: Job) => void,
): Promise<Job> {
  let job = started;
  while (job.state === 'previewing' || job.state === 'running' || job.state === 'undoing') {
    await new Promise((resolve) => setTimeout(resolve, POLL_MS));
    job = await client.job({ id: job.id });
    onChange?.(job);
  }
  return job;
}
