/** The `backups` command, and the restore of a daily backup. */
import { existsSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { standardInput } from '../../base/device/standard-input.ts';
import { AGE_EXTENSION, backupNameOf, MARKER_FILE } from '../../exchange/backup/daily/layout.ts';
import type { BackupState, Params } from '../../contract/index.ts';
import { hiddenLine } from '../../base/device/passphrase.ts';
import { warnOfAbsent } from '../output/absent.ts';
import { CliError, type ExitCode } from '../exit-codes.ts';
import { booleanOption } from '../input/boolean-option.ts';
import type { Invocation } from '../invocation.ts';
import { show as printable, formatTerminalTable } from '../output/table.ts';

const VARIABLE = 'RINGLEAF_BACKUP_PASSPHRASE';

export async function backups(call: Invocation): Promise<ExitCode> {
  const [action, path] = call.words;
  if (path !== undefined && ['run', 'off', 'delete-plain', 'keep-plain'].includes(action ?? ''))
    throw new CliError(1, `"${path}" is an unexpected argument`);
  switch (action) {
    case undefined:
      return showState(call, await call.api.backups({}));
    case 'set':
      await showState(call, await call.api.setBackups(await readBackupOptions(call, path)));
      // The choice is saved, even if the last run failed.
      return 0;
    case 'run':
      return showState(call, await call.api.runBackup({}));
    case 'off':
      return showState(call, await call.api.stopBackups({}));
    case 'delete-plain':
      return showState(call, await call.api.answerPlainBackups({ action: 'delete' }));
    case 'keep-plain':
      return showState(call, await call.api.answerPlainBackups({ action: 'keep' }));
    case 'list':
      return list(call, path);
    default:
      throw new CliError(
        1,
        `"${action}" is not a valid action; use set, run, list, off, delete-plain or keep-plain. To restore a backup, run "ringleaf import FILE"`,
      );
  }
}

/** True if the file needs its folder to be imported. */
export function isDailyBackup(file: string): boolean {
  if (file.endsWith(`.jsonl${AGE_EXTENSION}`) || backupNameOf(basename(file)) !== undefined) return true;
  return file.endsWith('.jsonl') && existsSync(join(dirname(file), MARKER_FILE));
}

export async function restoreParams(call: Invocation, file: string): Promise<Params<'restoreBackup'>> {
  return {
    file: resolve(file),
    dryRun: call.dryRun,
    bringBack: call.has('bring-back'),
    ...(call.has('salvage') && { salvage: true }),
    ...(call.has('fallback') && { fallback: true }),
    ...(file.endsWith(AGE_EXTENSION) && { passphrase: await readBackupPassphrase('Backup passphrase: ') }),
  };
}

async function readBackupOptions(call: Invocation, dir: string | undefined): Promise<Params<'setBackups'>> {
  const keep = call.option('keep');
  if (dir === '') throw new CliError(1, 'DIR is empty');
  if (keep !== undefined && !/^\d+$/.test(keep)) throw new CliError(1, '--keep must be a whole number');
  const encrypt =
    booleanOption(call, 'encrypt') ?? (dir === undefined ? undefined : await encryptsByDefault(call, resolve(dir)));
  return {
    ...(dir !== undefined && { dir: resolve(dir) }),
    ...(keep !== undefined && { keep: Number(keep) }),
    ...(encrypt !== undefined && { passphrase: encrypt ? await newPassphrase() : null }),
  };
}

/** An encrypted device encrypts a new schedule. Without a way to get the passphrase, the member refuses the schedule. */
async function encryptsByDefault(call: Invocation, dir: string): Promise<true | undefined> {
  if (!standardInput().isTTY && (process.env[VARIABLE] ?? '') === '') return undefined;
  const state = await call.api.backups({});
  if (state.needsChoice !== true || state.dir === dir) return undefined;
  call.warn('this device is encrypted, so its backups get a passphrase; to decline, add --encrypt false');
  return true;
}

async function newPassphrase(): Promise<string> {
  const passphrase = await readBackupPassphrase('New backup passphrase: ');
  if (passphrase !== (await readBackupPassphrase('Confirm passphrase: ')))
    throw new CliError(1, "the passphrases don't match");
  return passphrase;
}

async function readBackupPassphrase(prompt: string): Promise<string> {
  const given = process.env[VARIABLE] ?? '';
  if (given !== '') return given;
  if (!standardInput().isTTY) throw new CliError(1, `give the passphrase in ${VARIABLE}, or use a terminal`);
  process.stderr.write(prompt);
  return hiddenLine(standardInput())
    .catch(() => Promise.reject(new CliError(1, 'no passphrase was given')))
    .finally(() => process.stderr.write('\n'));
}

/** Exits with 4 if the last run failed. */
async function showState(call: Invocation, state: BackupState): Promise<ExitCode> {
  const { last, error } = state;
  call.print(state, described);
  await warnOfAbsent(call, 'the last backup may be out of date', last?.away);
  if (last?.withoutContents !== undefined)
    call.warn(`${last.withoutContents} files were backed up without their contents, which no online device had`);
  if (state.needsChoice === true && state.dir !== null)
    call.warn(
      'this device is encrypted, but its backups are not. To set a passphrase, run "ringleaf backups set --encrypt true"; to leave them unencrypted, use --encrypt false',
    );
  for (const set of state.plainSets ?? [])
    call.warn(
      `earlier backups in ${printable(set)} are not encrypted. Run "ringleaf backups delete-plain" or "ringleaf backups keep-plain"`,
    );
  if (error === undefined) return 0;
  call.warn(`the backup failed: ${error.message}`);
  return 4;
}

function described({ dir, keep, encrypted, last, running }: BackupState): string {
  if (dir === null) return 'backups are off: "ringleaf backups set DIR" switches them on\n';
  const rows = [
    ['folder', dir],
    ['keep', String(keep)],
    ['encrypted', encrypted ? 'yes' : 'no'],
    ['last', last === null ? 'none yet' : `${last.at}, verified${last.complete ? '' : ', incomplete'}`],
    ...(last === null ? [] : [['file', last.file]]),
    ...(running === undefined ? [] : [['running', `${running.keys} keys so far`]]),
    ...(last?.signedOff === undefined
      ? []
      : [['offline', `${last.signedOff.length} of the devices, included up to their last known shutdown or sleep`]]),
  ];
  return rows.map(([name = '', value]) => `${name.padEnd(11)}${value}\n`).join('');
}

async function list(call: Invocation, dir: string | undefined): Promise<ExitCode> {
  const result = await call.api.listBackups({ dir: dir === undefined ? undefined : resolve(dir) });
  const rows = result.backups.map((one) => [
    one.at,
    one.encrypted ? '(encrypted)' : printable(one.team ?? ''),
    one.bytes,
    one.complete ? 'yes' : 'no',
    one.file,
  ]);
  return call.print(result, () => formatTerminalTable(['time', 'team', 'bytes', 'complete', 'file'], rows));
}
