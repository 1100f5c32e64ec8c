/** The commands for editing files in place. */
import type { WorkingCopy } from '../../contract/index.ts';
import { CliError, exitCodeOf, type ExitCode } from '../exit-codes.ts';
import { keyNamed, type Invocation } from '../invocation.ts';
import { showName, formatTerminalTable } from '../output/table.ts';

export async function edit(call: Invocation): Promise<ExitCode> {
  const dot = call.option('version');
  const copy = await call.api.edit({ ...keyNamed(call), ...(dot !== undefined && { dot }) });
  if (copy.state === 'fetching') throw new CliError(4, 'the file is still downloading; try again later');
  call.print(copy, () => `${copy.path}\n`);
  warnOfFailures(call, [copy]);
  return 0;
}

export async function edits(call: Invocation): Promise<ExitCode> {
  const result = await call.api.edits({});
  const rows = result.copies.map((one) => [showName(one.bucket), showName(one.key), one.state, one.open, one.path]);
  call.print(result, () => formatTerminalTable(['bucket', 'key', 'state', 'open', 'path'], rows));
  warnOfFailures(call, result.copies);
  return 0;
}

export async function editDone(call: Invocation): Promise<ExitCode> {
  const result = await call.api.endEdit(keyNamed(call));
  call.print(result, () => '');
  warnOfFailures(call, result.copies);
  const unstored = result.copies.find(({ state }) => state !== 'stored');
  if (unstored === undefined) return 0;
  if (unstored.error !== undefined) return exitCodeOf(unstored.error.code);
  call.warn(`${unstored.path} is still being written; it is stored once it is complete`);
  return 4;
}

export async function keepBothCommand(call: Invocation): Promise<ExitCode> {
  const result = await call.api.keepBoth({ ...keyNamed(call), dot: call.word(2, 'DOT') });
  return call.print(result, () => result.keys.map((key) => `${showName(key)}\n`).join(''));
}

function warnOfFailures(call: Invocation, copies: readonly WorkingCopy[]): void {
  for (const { path, error } of copies) if (error !== undefined) call.warn(`${path} is not stored: ${error.message}`);
}
