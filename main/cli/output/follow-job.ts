/** Waits for a job of the member, and shows its progress on a terminal. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Job } from '../../contract/index.ts';
import { isRunning, type JobOf } from '../../shared/jobs.ts';
import { CliError } from '../exit-codes.ts';
import type { Invocation } from '../invocation.ts';
import { ConnectionLost } from '../connection/member-client.ts';

const POLL_MS = 300;

/** @param stop Runs at the first Ctrl+C. Without it, Ctrl+C ends the command, and the job goes on. */
export async function followJobInTerminal<Kind extends Job['kind'] = Job['kind']>(
  call: Invocation,
  id: string,
  stop?: () => Promise<unknown>,
): Promise<JobOf<Kind>> {
  const showProgress = (text: string): void => void (process.stderr.isTTY && process.stderr.write(`\r\x1b[K${text}`));
  let stopping: Promise<unknown> | undefined;
  // The job's next state shows whether it has stopped.
  const interrupt = (): void => void (stopping = stop?.().catch(() => undefined));
  if (stop !== undefined) process.once('SIGINT', interrupt);
  let job: Job | undefined;
  try {
    for (;;) {
      job = await call.api.job({ id, wait: true }).catch((error: unknown) => {
        if (!(error instanceof CliError) || error.exitCode !== 2) throw error;
        // The member forgets a job that is stopped before it has changed anything.
        if (stopping !== undefined) throw new CliError(1, 'the job was stopped, and has changed nothing');
        // The caller has just received the id, so the member lacks the route. Exit code 2 would say that nothing happened.
        const restart = 'but the running member is too old to report progress. Restart the member';
        throw job === undefined ? new CliError(4, `job ${id} has started, ${restart} once it is done`) : error;
      });
      if (!isRunning(job)) return job as JobOf<Kind>;
      showProgress(`${job.state}: ${job.done}${job.total > 0 ? ` of ${job.total}` : ''}`);
    }
  } catch (error) {
    const isLost = error instanceof ConnectionLost || (error instanceof CliError && error.exitCode === 5);
    if (!isLost) throw error;
    // The last known state may be half a second old, so a job that was reading may have been saved since.
    const condition = job !== undefined && isSaved(job) ? ', and' : '. If it had started writing, it';
    const stopped = `the member stopped during the ${job?.kind ?? 'job'}`;
    throw new CliError(5, `${stopped}${condition} resumes the job at its next start`);
  } finally {
    process.off('SIGINT', interrupt);
    showProgress('');
  }
}

/**
 * Awaits a request that was just sent, and that waits for the job which it starts. Only the response has the job's id,
 * so the progress is that of the first job of this kind that starts meanwhile.
 */
export async function withProgress<Report>(
  call: Invocation,
  kind: Job['kind'],
  request: Promise<Report>,
): Promise<Report> {
  const sentAt = new Date().toISOString();
  const follow = async (): Promise<unknown> => {
    while ((await Promise.race([request, sleep(POLL_MS, 'waiting', { ref: false })])) === 'waiting') {
      const { jobs } = await call.api.jobs({ all: true });
      const job = jobs.findLast((one) => one.kind === kind && one.startedAt >= sentAt);
      if (job !== undefined) return followJobInTerminal(call, job.id);
    }
    return undefined;
  };
  // The request reports its own errors.
  if (process.stderr.isTTY && !call.dryRun) await follow().catch(() => undefined);
  return request;
}

export function warnOfStaleLinks(call: Invocation, { linksIncomplete }: Pick<Job, 'linksIncomplete'>): void {
  if (linksIncomplete === true)
    call.warn("some notes couldn't be checked or updated, and may still link to the old keys");
}

/** A restart forgets a job that is still reading. */
function isSaved(job: Job): boolean {
  const isReading = (job.kind === 'import' || job.kind === 'copy') && job.details.state === 'reading';
  return job.state !== 'previewing' && !isReading;
}
