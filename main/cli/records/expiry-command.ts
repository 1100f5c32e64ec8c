/** The command that reads, changes and runs a bucket's rule of expiry. */
import type { ChangedExpiry, Expiry, ExpiryCounts, ExpiryPause } from '../../contract/index.ts';
import { expiryWarning } from '../../shared/expiry-warning.ts';
import { CliError, type ExitCode } from '../exit-codes.ts';
import type { Invocation } from '../invocation.ts';
import { show, showName } from '../output/table.ts';
import { warnOfUnindexed } from '../output/absent.ts';

const ACTIONS = ['field', 'after-s', 'remove', 'run'] as const;
/** The member answers a scan after at most 20 s and one more page. */
const SCAN = { timeoutMs: 120_000 };
const PAUSES: Readonly<Record<ExpiryPause, string>> = {
  alone: 'no other machine is online to confirm the time',
  clocks: "this device's clock is not confirmed",
  lww: 'the bucket is last-writer-wins',
  imported: "the rule came with another team's backup; set it again",
  column: "the field's column was deleted or no longer holds times; restore it, or set the rule again",
};

export async function expiry(call: Invocation): Promise<ExitCode> {
  const { api, dryRun } = call;
  const bucket = call.word(0, 'BUCKET');
  const [action, other] = ACTIONS.filter((name) => call.has(name));
  if (other !== undefined) throw new CliError(1, `--${action} and --${other} can't be used together`);
  const trustWriteTimes = call.has('trust-write-times');
  if (trustWriteTimes && action !== 'run') throw new CliError(1, '--trust-write-times needs --run');
  const siblings = call.has('siblings');
  if (siblings && action !== 'field' && action !== 'after-s')
    throw new CliError(1, '--siblings needs --field or --after-s');
  if (action === undefined) return print(call, await api.expiry({ bucket }), ruleText);
  if (action === 'remove') return call.print(await api.removeExpiry({ bucket, dryRun }), changeText);
  if (action === 'run') {
    const run = await api.runExpiry({ bucket, dryRun, trustWriteTimes }, SCAN);
    warnOfKeptFiles(call, run);
    return print(call, run, () => countsText(run, dryRun) + pauseText(run));
  }
  const seconds = call.option('after-s');
  const rule = { field: call.option('field'), afterS: /^\d+$/.test(seconds ?? '') ? Number(seconds) : seconds };
  const change = await api.setExpiry({ bucket, ...rule, ...(siblings && { siblings }), dryRun }, SCAN);
  warnOfKeptFiles(call, change.preview);
  return print(call, change, changeText);
}

/** Call this before a command brings keys into a bucket. */
export async function warnOfExpiry(call: Invocation, bucket: string, { isMirror = false } = {}): Promise<void> {
  // The command itself reports a failure.
  const warning = expiryWarning(await call.api.expiry({ bucket }).catch(() => ({ bucket })), isMirror);
  if (warning !== undefined) call.warn(show(warning));
}

function warnOfKeptFiles(call: Invocation, counts: ExpiryCounts | undefined): void {
  if (counts?.filesKept === true)
    call.warn("expired files are kept, because notes that couldn't be checked may link to them");
  warnOfUnindexed(call, counts ?? {});
}

function print<R extends Pick<Expiry, 'warnings'>>(call: Invocation, result: R, text: (result: R) => string): ExitCode {
  for (const { message } of result.warnings ?? []) call.warn(show(message));
  return call.print(result, text);
}

function ruleText(rule: Expiry): string {
  const details = (rule.siblings === true ? 'keys with siblings expire once all are due\n' : '') + pauseText(rule);
  if (rule.field !== undefined) return `keys expire at the time in "${showName(rule.field)}"\n${details}`;
  if (rule.afterS !== undefined) return `keys expire after ${rule.afterS} s without a change\n${details}`;
  return 'keys do not expire\n';
}

function changeText(change: ChangedExpiry): string {
  const preview = change.preview === undefined ? '' : countsText(change.preview, true);
  return `${change.dryRun ? 'dry run: ' : ''}${ruleText(change)}${preview}`;
}

function countsText({ deleted, waiting, conflicts, complete }: ExpiryCounts, dryRun: boolean): string {
  const counts = `${dryRun ? 'would delete' : 'deleted'} ${deleted}, waiting ${waiting}, in conflict ${conflicts}`;
  return `${counts}${complete ? '' : '; some keys were not checked'}\n`;
}

function pauseText({ paused }: Pick<Expiry, 'paused'>): string {
  return paused === undefined ? '' : `paused: ${PAUSES[paused]}\n`;
}
