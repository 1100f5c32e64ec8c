/** The `doctor` and `dial` commands, which diagnose sync problems. */
import type { DoctorFacts, DoctorReport, Finding } from '../../contract/index.ts';
import { folderReport } from '../../server/status/folder.ts';
import { isFine } from '../../contract/status/doctor-report.ts';
import { span } from '../../base/formats/dial-messages.ts';
import { CliError, type ExitCode } from '../exit-codes.ts';
import type { Invocation } from '../invocation.ts';
import { show, formatTerminalTable } from '../output/table.ts';

/** A hung member would keep the socket open forever. */
const ANSWER_WITHIN_MS = 10_000;
const WORDS = { ok: 'ok', note: 'note', warning: 'warning', problem: 'PROBLEM' };
const INDENT = ' '.repeat(9);

/**
 * Exits with 0 if all is well, 4 if there is a problem, and 5 if no member responds, after checking its folder instead.
 */
export async function doctor(call: Invocation): Promise<ExitCode> {
  const report = await asked(call);
  if (report !== undefined) {
    call.print(report, reportText);
    return isFine(report.verdict) ? 0 : 4;
  }
  call.print(await folderReport(call.dataDir), reportText);
  return 5;
}

/** Exits with 0 if the address was reached, otherwise 4. `--forget` stops dialling it. */
export async function dial(call: Invocation): Promise<ExitCode> {
  const address = call.word(0, 'ADDRESS (such as 192.168.1.20:4001)');
  if (call.has('forget')) {
    const left = await call.api.forgetAddress({ address });
    const rows = left.keptAddresses.map((one) => [one]);
    return call.print(left, () => formatTerminalTable(['still dialled'], rows));
  }
  const result = await call.api.dial({ address });
  const who = result.member === null ? '' : `${show(result.memberName ?? result.member)}\n`;
  const kept =
    result.kept && result.outcome !== 'reached'
      ? 'It is tried again by itself; "ringleaf dial ADDRESS --forget" ends that.\n'
      : '';
  call.print(result, () => `${show(result.address)}  ${result.words}\n${who}${kept}`);
  return result.outcome === 'reached' ? 0 : 4;
}

/** Returns `undefined` if no member responds. */
async function asked(call: Invocation): Promise<DoctorReport | undefined> {
  try {
    return await call.api.doctor({}, { timeoutMs: ANSWER_WITHIN_MS });
  } catch (error) {
    if (error instanceof CliError && error.exitCode === 5 && error.api === undefined) return undefined;
    throw error;
  }
}

function reportText({ findings, facts }: DoctorReport): string {
  return `${findings.map(paragraph).join('\n')}${'members' in facts ? membersOf(facts) : ''}`;
}

function paragraph({ severity, title, seen, todo }: Finding): string {
  const lines = [...seen.map(show), ...todo.map((step) => `→ ${show(step)}`)];
  return `${WORDS[severity].padEnd(INDENT.length)}${show(title)}\n${lines.map((line) => `${INDENT}${line}\n`).join('')}`;
}

function membersOf({ members }: DoctorFacts): string {
  const rows = members
    .filter(({ status }) => status !== 'left' && status !== 'removed')
    .map((one) => [
      one.self ? `${one.name} (this device)` : one.name,
      one.liveness,
      one.roundTripMs === null ? '-' : `${one.roundTripMs.toFixed(1)} ms`,
      one.clockOffsetMs === null
        ? '-'
        : Math.abs(one.clockOffsetMs) < 1_000
          ? 'same'
          : `${span(one.clockOffsetMs)} ${one.clockOffsetMs > 0 ? 'ahead' : 'behind'}`,
      one.release,
    ]);
  return rows.length === 0
    ? ''
    : `\n${formatTerminalTable(['device', 'liveness', 'round trip', 'clock', 'release'], rows)}`;
}
