/** Describes and counts the outcomes of batches. */
import type { Batch, Report } from './batch.ts';
import type { Outcome } from './history.ts';

/** A line for each fault and error, and the command that replays them. Empty if the batch passed. */
export function failuresOf({ batch, outcomes, errors }: Report): string[] {
  const lines = [...outcomes.filter(({ faults }) => faults.length > 0).map(describeOutcome), ...errors];
  return lines.length === 0 ? [] : [...lines, `  replay: ${replayOf(batch)}`];
}

export function describeOutcome({ name, faults, hasNeedlessConflict, unplayedActs, end }: Outcome): string {
  const findings = [...faults, hasNeedlessConflict && 'needless-conflict', unplayedActs > 0 && 'unplayed-acts'];
  return `${name} ${findings.filter(Boolean).join() || 'ok'}: ${end}`;
}

/** Names the whole batch, because its histories share the members' randomness. */
export function replayOf({ names, seed, month = false, saves = 1 }: Batch): string {
  const options = `--seed ${seed}${month ? ' --month' : ''}${saves > 1 ? ` --saves ${saves}` : ''}`;
  return `npm run sim -- histories ${options} ${names.map((name) => `'${name}'`).join(' ')}`;
}

export function tallyOf(reports: readonly Report[]): string[] {
  const outcomes = reports.flatMap((report) => report.outcomes);
  const faults = outcomes.flatMap((outcome) => outcome.faults).sort();
  const sum = (of: (outcome: Outcome) => number | boolean) => outcomes.reduce((all, one) => all + Number(of(one)), 0);
  return [
    `histories: ${outcomes.length}`,
    `failed histories: ${sum((one) => one.faults.length > 0)}`,
    ...[...new Set(faults)].map((fault) => `  ${fault}: ${sum((one) => one.faults.includes(fault))}`),
    `batches with a crash or a logged error: ${reports.filter(({ errors }) => errors.length > 0).length}`,
    `needless conflicts: ${sum((one) => one.hasNeedlessConflict)}`,
    `unplayed acts: ${sum((one) => one.unplayedActs)}`,
    `expired edits: ${sum((one) => one.expiredEdits)}`,
  ];
}
