/** The command that keeps a folder on disk in step with a bucket. The member does the work. */
import { resolve } from 'node:path';
import type { Mirror, MirrorQuestion } from '../../contract/index.ts';
import { CliError, exitCodeOf, type ExitCode } from '../exit-codes.ts';
import { warnOfExpiry } from '../records/expiry-command.ts';
import type { Invocation } from '../invocation.ts';
import { showName, formatTerminalTable } from '../output/table.ts';

export async function mirror(call: Invocation): Promise<ExitCode> {
  const [bucket, dir] = call.words;
  const isStop = call.has('stop');
  const answer = call.option('answer');
  if ([dir !== undefined, isStop, answer !== undefined].filter(Boolean).length > 1)
    throw new CliError(1, 'specify only one of DIR, --stop and --answer');
  const path = call.option('release');
  if (path !== undefined && (dir !== undefined || isStop || answer !== undefined))
    throw new CliError(1, '--release cannot be combined with DIR, --stop or --answer');
  if (call.has('keep-dates') && dir === undefined) throw new CliError(1, '--keep-dates needs DIR');
  if (dir === '') throw new CliError(1, 'DIR is empty');
  if (dir === undefined && !isStop && answer === undefined && path === undefined) return list(call, bucket);
  const name = { bucket: call.word(0, 'BUCKET') };
  if (isStop) return call.print(await call.api.stopMirror(name), () => '');
  const found = await update(call, name.bucket, dir);
  call.print(found, () => `${found.state}: ${found.files} files in ${found.dir}\n`);
  warn(call, found);
  if (found.error !== undefined) return exitCodeOf(found.error.code);
  return found.question === undefined ? 0 : 4;
}

async function update(call: Invocation, bucket: string, dir: string | undefined): Promise<Mirror> {
  const path = call.option('release');
  if (path !== undefined) return call.api.releaseMirrorFile({ bucket, path });
  if (dir === undefined) return call.api.answerMirror({ bucket, answer: call.option('answer') ?? '' });
  await warnOfExpiry(call, bucket, { isMirror: true });
  return call.api.startMirror({ bucket, dir: resolve(dir), ...(call.has('keep-dates') && { keepDates: true }) });
}

async function list(call: Invocation, bucket: string | undefined): Promise<ExitCode> {
  const all = await call.api.mirrors({});
  const mirrors = all.mirrors.filter((one) => bucket === undefined || one.bucket === bucket.normalize());
  if (bucket !== undefined && mirrors.length === 0)
    throw new CliError(exitCodeOf('NOT_FOUND'), `${showName(bucket)} has no mirror`);
  const rows = mirrors.map((one) => [showName(one.bucket), one.state, `${one.files}`, `${one.conflicts}`, one.dir]);
  call.print({ mirrors }, () => formatTerminalTable(['BUCKET', 'STATE', 'FILES', 'CONFLICTS', 'DIR'], rows));
  for (const one of mirrors) warn(call, one);
  return 0;
}

function warn(call: Invocation, { bucket, dir, error, question, problems, problemCount }: Mirror): void {
  for (const { name, message } of problems) call.warn(`${showName(name || bucket)}: ${message}`);
  if (problemCount > problems.length) call.warn(`${problemCount - problems.length} more couldn't be synced`);
  if (error !== undefined) call.warn(`${dir}: ${error.message}`);
  if (question !== undefined) call.warn(`${showName(bucket)} ${describeQuestion(dir, question)}`);
}

function describeQuestion(dir: string, { reason, files, examples }: MirrorQuestion): string {
  if (reason === 'folder-deleted')
    return `is paused: the folder was deleted, and nothing in ${dir} is shared. Restore the folder to resume, or use "--stop"`;
  if (reason === 'reset')
    return `is paused: the sync history of ${dir} was lost. Use "--answer restore" to resume, or "--stop"`;
  if (reason === 'new-files') {
    const names = examples.map((path) => showName(path)).join(', ');
    const more = files > examples.length ? ` and ${files - examples.length} more` : '';
    return `is syncing again, but has files that haven't been shared: ${names}${more}. Use "--answer share" to share them with the team, or "--answer keep" to keep them on this computer`;
  }
  const cause = reason === 'folder-missing' ? `${dir} or its marker is missing` : `files are missing from ${dir}`;
  return `is paused: ${cause}. Use "--answer restore" to restore the files, or "--answer delete" to delete ${files} for the whole team`;
}
