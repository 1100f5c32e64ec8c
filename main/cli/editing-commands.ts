/** The commands for editing files in place. */
import type { Result, WorkingCopy } from '../contract/index.ts';
import { exitCodeOf, type ExitCode } from './exit-codes.ts';
import type { Invocation } from './invocation.ts';
import { at } from './member-client.ts';
import { showName, table } from './table.ts';

export async function edit(call: Invocation): Promise<ExitCode> {
  const copy = (await call.client.json({ method: 'POST', path: pathOf(call, 'edit') })) as WorkingCopy;
  call.out(`${call.json ? JSON.stringify(copy) : copy.path}\n`);
  warnOfFailures(call, [copy]);
  return 0;
}

export async function edits(call: Invocation): Promise<ExitCode> {
  const result = (await call.client.json({ path: at('edits') })) as Result<'edits'>;
  const rows = result.copies.map((one) => [showName(one.bucket), showName(one.key), one.state, one.open, one.path]);
  call.out(call.json ? `${JSON.stringify(result)}\n` : table(['bucket', 'key', 'state', 'open', 'path'], rows));
  warnOfFailures(call, result.copies);
  return 0;
}

export async function editDone(call: Invocation): Promise<ExitCode> {
  const result = (await call.client.json({ method: 'DELETE', path: pathOf(call, 'edit') })) as Result<'endEdit'>;
  if (call.json) call.out(`${JSON.stringify(result)}\n`);
  warnOfFailures(call, result.copies);
  const unstored = result.copies.find(({ state }) => state !== 'stored');
  if (unstored === undefined) return 0;
  if (unstored.error !== undefined) return exitCodeOf(unstored.error.code);
  call.warn(`${unstored.path} is still being written; it is stored once it is complete`);
  return 4;
}

export async function keepBoth(call: Invocation): Promise<ExitCode> {
  const result = (await call.client.json({
    method: 'POST',
    path: pathOf(call, 'keep-both'),
    body: JSON.stringify({ dot: call.word(2, 'DOT') }),
    headers: { 'content-type': 'application/json' },
  })) as Result<'keepBoth'>;
  call.out(call.json ? `${JSON.stringify(result)}\n` : result.keys.map((key) => `${showName(key)}\n`).join(''));
  return 0;
}

function pathOf(call: Invocation, action: string): string {
  return at('buckets', call.word(0, 'BUCKET'), 'keys', call.word(1, 'KEY'), action);
}

function warnOfFailures(call: Invocation, copies: readonly WorkingCopy[]): void {
  for (const { path, error } of copies) if (error !== undefined) call.warn(`${path} is not stored: ${error.message}`);
}
