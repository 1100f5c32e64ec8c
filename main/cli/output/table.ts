/** Formats tables and untrusted text for the terminal. */
export function formatTerminalTable(head: readonly string[], rows: readonly (readonly unknown[])[]): string {
  const cells = [head, ...rows.map((row) => row.map(show))];
  const widths = head.map((_, column) => cells.reduce((width, row) => Math.max(width, row[column]?.length ?? 0), 0));
  const padded = cells.map((row) => row.map((cell, column) => cell.padEnd(widths[column] ?? 0)));
  return textOfLines(padded.map((row) => row.join('  ').trimEnd()));
}

/** A table with one row, given as pairs of heading and value. It omits the columns whose value is `undefined`. */
export function summaryTable(columns: readonly (readonly [string, unknown])[]): string {
  const shown = columns.filter(([, value]) => value !== undefined);
  return formatTerminalTable(
    shown.map(([heading]) => heading),
    [shown.map(([, value]) => value)],
  );
}

export function textOfLines(lines: readonly string[]): string {
  return lines.map((line) => `${line}\n`).join('');
}

/**
 * The characters that the window also marks: invisible ones, direction controls, and any space except a single one
 * between words.
 */
const EMOJI = '\\p{RGI_Emoji}';
const UNSEEN = '[\\p{Cc}\\p{Cf}\\p{Cs}\\p{Co}\\p{Zl}\\p{Zp}\\p{Default_Ignorable_Code_Point}\\u2800\\u27E8\\u27E9]';
const MARKED = new RegExp(`${EMOJI}|${UNSEEN}|(?! )\\p{Zs}|^ | $| (?= )`, 'gv');
const WHOLE_EMOJI = new RegExp(`^${EMOJI}$`, 'v');

/** Reveals invisible characters, so that different names look different: `x` and `x⟨U+0020⟩`. */
export function showName(name: string): string {
  return name.replace(MARKED, (found) =>
    WHOLE_EMOJI.test(found) ? found : `⟨U+${(found.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0')}⟩`,
  );
}

/** Replaces control characters, which the terminal would otherwise execute. */
export function show(value: unknown): string {
  const text = typeof value === 'string' ? value : value === undefined || value === null ? '-' : JSON.stringify(value);
  return text.replace(/[\p{Cc}\p{Bidi_Control}]/gu, '\uFFFD');
}

/** The state of a job or a copy. The API's `done` only says that it has ended, even if keys failed. */
export function showState(state: string, succeeded: number, failed: number): string {
  if (state !== 'done' || failed === 0) return state;
  return succeeded === 0 ? 'failed' : 'incomplete';
}
