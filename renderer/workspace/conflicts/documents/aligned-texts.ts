/** Aligns the texts of several versions of a document, to show their differences side by side. */
import { hunks, wordDiff, type Part } from '../../../../main/shared/merge/text-diff.ts';

export interface Difference {
  /** The preceding line, which all versions share. Empty at the start. */
  readonly context: string;
  /** Each version's text at this place. */
  readonly texts: readonly string[];
}

/** Compares each text with the first. Changes that overlap or touch form one difference. Blank lines do not count. */
export function differencesOf(texts: readonly string[]): readonly Difference[] {
  const versions = texts.map((text) => text.split('\n').flatMap((line) => line.trim() || []));
  const [first = []] = versions;
  const changes = versions
    .flatMap((lines, version) => hunks(first, lines).map((hunk) => ({ ...hunk, version })))
    .sort((a, b) => a.at - b.at);
  const differences: Difference[] = [];
  // The number of lines by which each version is ahead of the first.
  const shifts = versions.map(() => 0);
  let starts: readonly number[] | undefined;
  let end = 0;
  for (const [index, { at, removed, added, version }] of changes.entries()) {
    starts ??= shifts.map((shift) => at + shift);
    shifts[version] = (shifts[version] ?? 0) + added - removed;
    end = Math.max(end, at + removed);
    if ((changes[index + 1]?.at ?? Infinity) <= end) continue;
    differences.push({
      context: first[(starts[0] ?? 0) - 1] ?? '',
      texts: starts.map((start, one) => versions[one]?.slice(start, end + (shifts[one] ?? 0)).join('\n') ?? ''),
    });
    starts = undefined;
  }
  return differences;
}

/** Marks the words that differ from the first text. In the first text, it marks the words that any other lacks. */
export function markedParts([first = '', ...others]: readonly string[]): readonly (readonly Part[])[] {
  const lacking = new Uint8Array(first.length);
  for (const other of others) {
    let at = 0;
    for (const { text, changed } of wordDiff(other, first)) {
      if (changed) lacking.fill(1, at, at + text.length);
      at += text.length;
    }
  }
  const parts = [...lacking.join('').matchAll(/0+|1+/g)].map(({ 0: run, index }) => ({
    text: first.slice(index, index + run.length),
    changed: lacking[index] === 1,
  }));
  return [parts, ...others.map((other) => wordDiff(first, other))];
}
