/** Follows a job of the member by its events, because a long job would outlast a call's timeout. */
import type { Api, Job } from '../../main/contract/index.ts';
import { isRunning, type JobOf } from '../../main/shared/jobs.ts';
import { hasCode } from '../../main/shared/reads.ts';
import type { QueryEvents } from './live-query.svelte.ts';

/** `followJob` for state that does not know the window. */
export type FollowJob = (job: Job, onChange: (job: Job) => void) => Promise<Job>;

export interface JobEvents extends QueryEvents {
  readonly client: Pick<Api, 'job'>;
}

/**
 * Resolves when the job no longer runs. It goes on after a reconnect, and so after a restart of the member.
 * @param onChange Receives each state, including the last one.
 * @throws CallError if the member does not know the job.
 */
export function followJob<Kind extends Job['kind'] = Job['kind']>(
  events: JobEvents,
  id: string,
  onChange?: (job: JobOf<Kind>) => void,
): Promise<JobOf<Kind>> {
  const closers: (() => void)[] = [];
  const ended = new Promise<JobOf<Kind>>((resolve, reject) => {
    let received = 0;
    const take = (found: Job): void => {
      const job = found as JobOf<Kind>;
      received += 1;
      onChange?.(job);
      if (!isRunning(job)) resolve(job);
    };
    const fetch = (): void => {
      const before = received;
      events.client.job({ id }).then(
        // An event that overtakes the answer is newer.
        (job) => received === before && take(job),
        // After any other error, an event or a reconnect follows.
        (error: unknown) => (hasCode(error, 'NOT_FOUND') || hasCode(error, 'NO_TEAM')) && reject(error),
      );
    };
    closers.push(
      events.onEvent((event) => void (event.type === 'job' && event.job.id === id && take(event.job))),
      events.onReconnect(fetch),
    );
    fetch();
  });
  return ended.finally(() => {
    for (const close of closers) close();
  });
}
