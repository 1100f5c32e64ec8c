/** The commands that move, duplicate and delete many keys. The member does the work, so Ctrl+C does not stop it. */
import type { Job, KeyName, MoveReport, Result } from '../contract/index.ts';
import { CliError, exitCodeOf, type ExitCode } from './exit-codes.ts';
import type { Invocation } from './invocation.ts';
import { at } from './member-client.ts';
import { showName, showState, table } from './table.ts';

const DONE = { move: 'moved', deletion: 'deleted', undeletion: 'undeleted' } as const;

export async function mv(call: Invocation): Promise<ExitCode> {
  const from = { bucket: call.word(0, 'BUCKET'), key: call.word(1, 'KEY') };
  const to = { bucket: call.word(2, 'TO_BUCKET'), key: call.word(3, 'TO_KEY') };
  const report = (await post(call, at('move'), { from, to, folder: call.given.includes('folder') })) as MoveReport;
  return finish(call, report, `moved ${report.moved}, relinked ${report.relinked}; job ${report.job}`);
}

export async function deleteAll(call: Invocation): Promise<ExitCode> {
  const items = [{ bucket: call.word(0, 'BUCKET'), key: call.word(1, 'PREFIX'), folder: true }];
  return awaitJob(call, (await post(call, at('deletions'), { items })) as Job);
}

export async function duplicate(call: Invocation): Promise<ExitCode> {
  const path = at('buckets', call.word(0, 'BUCKET'), 'keys', call.word(1, 'KEY'), 'duplicate');
  const copy = (await post(call, path)) as KeyName;
  call.out(`${call.json ? JSON.stringify(copy) : showName(copy.key)}\n`);
  return 0;
}

export async function jobs(call: Invocation): Promise<ExitCode> {
  const [action] = call.words;
  if (action === 'stop' || action === 'undo')
    return awaitJob(call, (await post(call, at('jobs', call.word(1, 'JOB'), action))) as Job);
  if (action !== undefined) throw new CliError(1, `"${action}" is neither "stop" nor "undo"`);
  const result = (await call.client.json({ path: at('jobs') })) as Result<'jobs'>;
  const rows = result.jobs.map(({ id, kind, state, done, total, failed }) => [
    id,
    kind,
    showState(state, done, failed),
    `${done}/${total}`,
  ]);
  call.out(call.json ? `${JSON.stringify(result)}\n` : table(['JOB', 'KIND', 'STATE', 'KEYS'], rows));
  return 0;
}

function post(call: Invocation, path: string, body?: object): Promise<unknown> {
  const json = body && { body: JSON.stringify(body), headers: { 'content-type': 'application/json' } };
  return call.client.json({ method: 'POST', path, ...json });
}

async function awaitJob(call: Invocation, { id }: Job): Promise<ExitCode> {
  const job = (await call.client.json({ path: at('jobs', id, 'result') })) as Job;
  return finish(call, job, `${DONE[job.kind]} ${job.done} of ${job.total}; job ${id}`);
}

function finish(call: Invocation, result: Job | MoveReport, summary: string): ExitCode {
  call.out(`${call.json ? JSON.stringify(result) : summary}\n`);
  for (const { key, message } of result.failures) call.warn(`${showName(key)}: ${message}`);
  if (result.linksIncomplete === true) call.warn('notes that this device does not have may still link to the old keys');
  const [first] = result.failures;
  return first === undefined ? 0 : exitCodeOf(first.code);
}
