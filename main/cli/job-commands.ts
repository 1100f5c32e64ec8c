/** The commands that move, duplicate and delete many keys. The member does the work, so Ctrl+C does not stop it. */
import type { Job, MoveReport } from '../contract/index.ts';
import { CliError, exitCodeOf, type ExitCode } from './exit-codes.ts';
import { keyNamed, type Invocation } from './invocation.ts';
import { showName, showState, table } from './table.ts';

const DONE: Partial<Record<Job['kind'], string>> = { move: 'moved', deletion: 'deleted', undeletion: 'undeleted' };

export async function mv(call: Invocation): Promise<ExitCode> {
  const from = keyNamed(call);
  const to = { bucket: call.word(2, 'TO_BUCKET'), key: call.word(3, 'TO_KEY') };
  const report = await call.api.move({ from, to, folder: call.has('folder') });
  return finish(call, report, `moved ${report.moved}, relinked ${report.relinked}; job ${report.job}`);
}

export async function deleteAll(call: Invocation): Promise<ExitCode> {
  const items = [{ bucket: call.word(0, 'BUCKET'), key: call.word(1, 'PREFIX'), folder: true }];
  return awaitJob(call, await call.api.startDeletion({ items }));
}

export async function duplicate(call: Invocation): Promise<ExitCode> {
  const copy = await call.api.duplicate(keyNamed(call));
  return call.print(copy, () => `${showName(copy.key)}\n`);
}

export async function jobs(call: Invocation): Promise<ExitCode> {
  const [action] = call.words;
  if (action === 'stop' || action === 'undo')
    return awaitJob(call, await call.api[`${action}Job`]({ id: call.word(1, 'JOB') }));
  if (action === 'wait') return awaitJob(call, { id: call.word(1, 'JOB') });
  if (action !== undefined) throw new CliError(1, `"${action}" is neither "stop" nor "undo"`);
  const result = await call.api.jobs(call.has('all') ? { all: true } : {});
  const rows = result.jobs.map(({ id, kind, state, done, total, failed, canUndo }) => [
    id,
    kind,
    showState(state, done, failed),
    `${done}/${total}`,
    canUndo ? 'yes' : 'no',
  ]);
  return call.print(result, () => table(['JOB', 'KIND', 'STATE', 'KEYS', 'UNDO'], rows));
}

async function awaitJob(call: Invocation, { id }: Pick<Job, 'id'>): Promise<ExitCode> {
  const job = await call.api.awaitJob({ id });
  const kept = (job.kept ?? 0) > 0 ? `, kept ${job.kept}` : '';
  const code = finish(call, job, `${DONE[job.kind] ?? job.state} ${job.done} of ${job.total}${kept}; job ${id}`);
  if (job.error !== undefined) throw new CliError(exitCodeOf(job.error.code), job.error.message);
  return code;
}

function finish(call: Invocation, result: Job | MoveReport, summary: string): ExitCode {
  call.print(result, () => `${summary}\n`);
  for (const { key, message } of result.failures) call.warn(`${showName(key)}: ${message}`);
  if (result.linksIncomplete === true) call.warn('notes that this device does not have may still link to the old keys');
  const [first] = result.failures;
  return first === undefined ? 0 : exitCodeOf(first.code);
}
