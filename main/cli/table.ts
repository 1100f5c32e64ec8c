/** Tables for people. What others wrote is shown without its control characters. */
export function table(head: readonly string[], rows: readonly (readonly unknown[])[]): string {
  const cells = [head, ...rows.map((row) => row.map(show))];
  const widths = head.map((_, column) => Math.max(...cells.map((row) => (row[column] ?? '').length)));
  return cells
    .map(
      (row) =>
        `${row
          .map((cell, column) => cell.padEnd(widths[column] ?? 0))
          .join('  ')
          .trimEnd()}\n`,
    )
    .join('');
}

/** The window marks the same characters: invisible ones, those that change the direction, and any blank but a single one between words. */
const EMOJI = '\\p{RGI_Emoji}';
const UNSEEN = '[\\p{Cc}\\p{Cf}\\p{Cs}\\p{Co}\\p{Zl}\\p{Zp}\\p{Default_Ignorable_Code_Point}\\u2800\\u27E8\\u27E9]';
const MARKED = new RegExp(`${EMOJI}|${UNSEEN}|(?! )\\p{Zs}|^ | $| (?= )`, 'gv');
const WHOLE_EMOJI = new RegExp(`^${EMOJI}$`, 'v');

/** Two names that differ never look the same because of what one cannot see: `x` and `x⟨U+0020⟩`. */
export function showName(name: string): string {
  return name.replace(MARKED, (found) =>
    WHOLE_EMOJI.test(found) ? found : `⟨U+${(found.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0')}⟩`,
  );
}

/** A terminal obeys control characters: a peer's text must hold none. */
export function show(value: unknown): string {
  const text = typeof value === 'string' ? value : value === undefined || value === null ? '-' : JSON.stringify(value);
  return text.replace(/[\p{Cc}\p{Bidi_Control}]/gu, '\uFFFD');
}
