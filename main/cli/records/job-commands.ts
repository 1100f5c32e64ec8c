/** The commands that move, duplicate and delete many keys. The member does the work, so Ctrl+C does not stop it. */
import { text } from 'node:stream/consumers';
import { standardInput } from '../../base/device/standard-input.ts';
import type { Job, MoveReport, Params, RecordChange } from '../../contract/index.ts';
import { CALL_CHARS, startInPieces } from '../../shared/table-change.ts';
import { CliError, exitCodeOf, type ExitCode } from '../exit-codes.ts';
import { warnOfExpiry } from './expiry-command.ts';
import { followJobInTerminal, warnOfStaleLinks } from '../output/follow-job.ts';
import { keyNamed, type Invocation } from '../invocation.ts';
import { givenFields } from './key-commands.ts';
import { show, showName, showState, formatTerminalTable } from '../output/table.ts';
import { warnOfUnindexed } from '../output/absent.ts';

const DONE: Partial<Record<Job['kind'], string>> = { move: 'moved', deletion: 'deleted', undeletion: 'undeleted' };

export async function mv(call: Invocation): Promise<ExitCode> {
  const from = keyNamed(call);
  const to = { bucket: call.word(2, 'TO_BUCKET'), key: call.word(3, 'TO_KEY') };
  if (to.bucket !== from.bucket) await warnOfExpiry(call, to.bucket);
  const report = await call.api.move({ from, to, folder: call.has('folder') });
  return finish(call, report, `moved ${report.moved}, relinked ${report.relinked}; job ${report.job}`);
}

export async function deleteAll(call: Invocation): Promise<ExitCode> {
  const items = [{ bucket: call.word(0, 'BUCKET'), key: call.word(1, 'PREFIX'), folder: true }];
  return awaitJob(call, await call.api.startDeletion({ items }));
}

export async function change(call: Invocation): Promise<ExitCode> {
  const bucket = call.word(0, 'BUCKET');
  const isPiped = call.word(1, 'KEY') === '-' && call.words.length === 2;
  const fields = givenFields(call);
  if (fields.length === 0) throw new CliError(1, '--set or --unset is missing');
  const keys = isPiped ? (await text(standardInput())).split(/\r?\n/).filter((key) => key !== '') : call.words.slice(1);
  const records = [...new Set(keys)].map((key): RecordChange => ({ key, fields }));
  const warnings = new Set<string>();
  const startTableChange = async (piece: Params<'startTableChange'>): Promise<Job> => {
    const started = await call.api.startTableChange({ ...piece, ...(call.has('labels') && { labels: true }) });
    for (const { message } of started.warnings ?? []) warnings.add(message);
    return started;
  };
  const job = await startInPieces({ startTableChange }, { bucket, records }, CALL_CHARS);
  for (const message of warnings) call.warn(show(message));
  return awaitJob(call, job);
}

export async function renameChoice(call: Invocation): Promise<ExitCode> {
  const column = { bucket: call.word(0, 'BUCKET'), field: call.word(1, 'FIELD') };
  const length = Math.max(1, Math.ceil(call.words.length / 2) - 1);
  const renames = Array.from({ length }, (_, at) => ({
    from: call.word(2 * at + 2, 'OLD'),
    to: call.word(2 * at + 3, 'NEW'),
  }));
  return awaitJob(call, await call.api.renameChoices({ ...column, renames }));
}

export async function duplicateCommand(call: Invocation): Promise<ExitCode> {
  const copy = await call.api.duplicate(keyNamed(call));
  return call.print(copy, () => `${showName(copy.key)}\n`);
}

export async function duplicateFolder(call: Invocation): Promise<ExitCode> {
  const [, title] = call.words;
  const params = { bucket: call.word(0, 'BUCKET'), ...(title !== undefined && { title }) };
  return awaitJob(call, await call.api.duplicateFolder(params));
}

export async function jobs(call: Invocation): Promise<ExitCode> {
  const [action] = call.words;
  if (action === 'stop' || action === 'undo')
    return awaitJob(call, await call.api[`${action}Job`]({ id: call.word(1, 'JOB') }));
  if (action === 'wait') return awaitJob(call, { id: call.word(1, 'JOB') });
  if (action !== undefined) throw new CliError(1, `"${action}" is not a valid action; use stop, undo or wait`);
  const result = await call.api.jobs(call.has('all') ? { all: true } : {});
  const rows = result.jobs.map(({ id, kind, state, done, total, failed, canUndo }) => [
    id,
    kind,
    showState(state, done, failed),
    `${done}/${total}`,
    canUndo ? 'yes' : 'no',
  ]);
  return call.print(result, () => formatTerminalTable(['JOB', 'KIND', 'STATE', 'KEYS', 'UNDO'], rows));
}

async function awaitJob(call: Invocation, { id }: Pick<Job, 'id'>): Promise<ExitCode> {
  const job = await followJobInTerminal(call, id);
  const kept = (job.kept ?? 0) > 0 ? `, kept ${job.kept}` : '';
  const copy = job.kind === 'duplicate' ? `; bucket ${showName(job.details.bucket)}` : '';
  const code = finish(call, job, `${DONE[job.kind] ?? job.state} ${job.done} of ${job.total}${kept}${copy}; job ${id}`);
  if (job.error !== undefined) throw new CliError(exitCodeOf(job.error.code), job.error.message);
  return code;
}

function finish(call: Invocation, result: Job | MoveReport, summary: string): ExitCode {
  call.print(result, () => `${summary}\n`);
  for (const { key, message } of result.failures) call.warn(`${showName(key)}: ${message}`);
  if (!('kind' in result) || result.kind !== 'deletion') warnOfStaleLinks(call, result);
  else if (result.linksIncomplete === true)
    call.warn("some notes couldn't be checked or updated, and may link to files that are now in the Trash");
  if (result.attachmentsLeft === true)
    call.warn("attachments weren't moved, because notes that couldn't be checked may link to them");
  warnOfUnindexed(call, result);
  const [first] = result.failures;
  return first === undefined ? 0 : exitCodeOf(first.code);
}
