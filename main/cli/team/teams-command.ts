/** `ringleaf teams`: lists, adds, opens, renames and removes this device's teams, and copies or moves keys between them. */
import { standardInput } from '../../base/device/standard-input.ts';
import type { LocalTeam, TeamCopy } from '../../contract/index.ts';
import { askAtTerminal, askGiven, takePassphrase } from '../../base/device/passphrase.ts';
import { CliError, exitCodeOf, failureCode, type ExitCode } from '../exit-codes.ts';
import { followJobInTerminal, warnOfStaleLinks } from '../output/follow-job.ts';
import { booleanOption } from '../input/boolean-option.ts';
import type { Invocation } from '../invocation.ts';
import { show as printable, showName, showState, formatTerminalTable } from '../output/table.ts';
import { addTeam } from './add-team.ts';
import { askYesOrNo } from './neighbour-commands.ts';

export async function teams(call: Invocation): Promise<ExitCode> {
  const [action] = call.words;
  if (action === undefined) return list(call);
  if (action === 'create') return show(call, await addTeam(call, { name: call.word(1, 'NAME') }));
  if (action === 'join') return show(call, await addTeam(call, { invite: call.word(1, 'INVITE') }));
  if (action === 'open') return open(call, call.word(1, 'TEAM'));
  if (action === 'rename') return rename(call, call.word(1, 'NAME'));
  if (action !== 'remove')
    throw new CliError(1, `"${action}" is not a valid action; use create, join, open, rename or remove`);
  const result = await call.api.removeTeam({ team: call.word(1, 'TEAM') });
  const words = result.keptAt === null ? 'removed' : `removed; its data stays in ${result.keptAt}`;
  return call.print(result, () => `${words}\n`);
}

export function copyTo(call: Invocation): Promise<ExitCode> {
  return start(call, false);
}

export function moveTo(call: Invocation): Promise<ExitCode> {
  return start(call, true);
}

export async function copies(call: Invocation): Promise<ExitCode> {
  const [action] = call.words;
  if (action === 'stop' || action === 'undo')
    return report(call, await ended(call, await call.api[`${action}TeamCopy`]({ id: call.word(1, 'ID') })));
  if (action !== undefined) throw new CliError(1, `"${action}" is not a valid action; use stop or undo`);
  const result = await call.api.teamCopies({});
  const rows = result.copies.map(({ id, move, bucket, teamName, state, done, total, written, unchanged, failed }) => [
    id,
    move ? 'move' : 'copy',
    showName(bucket),
    showName(teamName),
    showState(state, written + unchanged, failed),
    `${done}/${total}`,
  ]);
  return call.print(result, () => formatTerminalTable(['ID', 'KIND', 'BUCKET', 'TO', 'STATE', 'KEYS'], rows));
}

async function list(call: Invocation): Promise<ExitCode> {
  const result = await call.api.teams({});
  call.print(result, () => tableOf(result.teams));
  for (const { id, name, error } of result.teams)
    if (error !== undefined) call.warn(`${showName(name ?? id)}: ${error}`);
  if (result.error !== undefined) call.warn(result.error.message);
  return 0;
}

async function open(call: Invocation, team: string): Promise<ExitCode> {
  const opened = await call.api.openTeam({ team });
  if (opened.state !== 'locked') return show(call, opened);
  const prompt = askAtTerminal(standardInput(), (text) => process.stderr.write(text));
  const passphrase = await askGiven(takePassphrase(process.env), prompt)(false);
  return show(call, await call.api.openTeam({ team, passphrase }));
}

async function rename(call: Invocation, title: string): Promise<ExitCode> {
  const names = await call.api.setTeamTitle({ title });
  return call.print(names, () => `renamed the team to ${printable(names.title)}\n`);
}

function show(call: Invocation, team: LocalTeam): ExitCode {
  call.print(team, () => tableOf([team]));
  if (team.error !== undefined) call.warn(team.error);
  return team.state === 'running' ? 0 : 4;
}

/** Scripts rely on `name` and `closing`, so only a terminal shows `title` and `safety`. */
function tableOf(all: readonly LocalTeam[]): string {
  const rows = all.map(({ id, name, title, state, conflicts, closing, safety, dataDir }) => [
    id,
    showName((process.stdout.isTTY ? (title ?? name) : name) ?? '-'),
    (process.stdout.isTTY ? (safety ?? closing) : closing)?.words ?? state,
    String(conflicts),
    dataDir,
  ]);
  return formatTerminalTable(['ID', 'TEAM', 'STATE', 'CONFLICTS', 'DATA FOLDER'], rows);
}

async function start(call: Invocation, move: boolean): Promise<ExitCode> {
  const team = call.word(0, 'TEAM');
  const bucket = call.word(1, 'BUCKET');
  const key = call.words[2];
  const isFolder = call.has('folder');
  if (key === undefined && !isFolder) throw new CliError(1, 'KEY is missing; for the whole bucket, use --folder');
  const selected = isFolder ? { folders: [key ?? ''] } : { keys: [key ?? ''] };
  const body = { team, bucket, ...selected, toBucket: call.option('bucket'), move, dryRun: call.dryRun };
  const started = await call.api.startTeamCopy({ ...body, ...(move && { erase: await chooseErase(call) }) });
  for (const { message } of started.expiryWarnings ?? []) call.warn(printable(message));
  if (started.encryptionWarning !== undefined) call.warn(printable(started.encryptionWarning));
  const copy = await ended(call, started);
  if (call.dryRun) await call.api.stopTeamCopy({ id: copy.id });
  return report(call, copy);
}

/** @throws CliError (exit 1) without a choice. A dry run needs none. */
async function chooseErase(call: Invocation): Promise<boolean> {
  const given = booleanOption(call, 'erase');
  if (given !== undefined) return given;
  if (call.dryRun) return false;
  if (!standardInput().isTTY || !process.stderr.isTTY)
    throw new CliError(
      1,
      'add --erase true to erase the keys in this team, after which their history is gone from both teams, or --erase false to leave them readable in its Trash',
    );
  call.warn("moved keys stay readable in this team's Trash; if you erase them, their history is gone from both teams");
  const erase = await askYesOrNo('Erase them in this team? [y/n] ');
  if (erase === undefined) throw new CliError(1, 'nothing was moved; answer y or n');
  return erase;
}

async function ended(call: Invocation, started: TeamCopy): Promise<TeamCopy> {
  // A preview that was stopped is forgotten already.
  return started.state === 'stopped' || started.state === 'failed'
    ? started
    : (await followJobInTerminal<'copy'>(call, started.id)).details;
}

function report(call: Invocation, copy: TeamCopy): ExitCode {
  call.print(copy, () => `${summaryOf(copy)}\n`);
  for (const { key, message } of copy.failures) call.warn(`${showName(key)}: ${message}`);
  if (copy.failed > copy.failures.length) call.warn(`and ${copy.failed - copy.failures.length} more`);
  warnOfStaleLinks(call, copy);
  if (copy.maybeStale === true) call.warn('offline devices may have more keys or newer versions');
  const { removed, erased = 0 } = copy;
  const readable = erased === 0 ? 'the keys' : `${removed - erased} of the keys`;
  if (erased < removed)
    call.warn(`the history stays in this team, whose members can still read ${readable} in the Trash`);
  if (copy.error === undefined) return failureCode(copy.failures.map(({ code }) => code));
  call.warn(copy.error.message);
  return exitCodeOf(copy.error.code);
}

function summaryOf(copy: TeamCopy): string {
  const { id, state, move, erase, written, unchanged, removed, erased = 0, shared, kept, failed } = copy;
  if (state === 'preview') return `would copy ${written}, there already ${unchanged}, left out ${failed}`;
  if (state === 'undone')
    return `undone; ${kept} stay in the other team, because they changed there or are missing here`;
  const erasure = erase === true ? `, erased here ${erased}` : '';
  const here = move ? `, deleted here ${removed}${erasure}, shared files kept here ${shared}` : '';
  const failures = failed > 0 ? `, failed ${failed}` : '';
  const outcome = showState(state, written + unchanged, failed);
  return `${outcome}: copied ${written}, there already ${unchanged}${here}${failures}; copy ${id}`;
}
