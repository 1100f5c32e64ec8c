/**
 * Recognizes a save that an editor may have made from an earlier version of its file. The save is compared with the
 * changes from each such version to the current one. README.md explains the rule.
 */
import { compareWith, findEdits, indexText } from './line-edits.ts';
import { decodeShown, NO_TEXT } from './shown-versions.ts';
import { hashText, hashWords, unindented, type Hashes, type TextVersion } from './text-hashes.ts';
import { undoesChange, type Comparison } from './undone-changes.ts';

/**
 * @param shown The entry's `shown`.
 * @param bytes `undefined` for a large file.
 */
export function isStaleSave(shown: string | undefined, bytes: Uint8Array | undefined): boolean {
  const { versions, words, forgotten } = decodeShown(shown);
  const [first, last] = [versions[0], versions.at(-1)];
  if (first === undefined || last === undefined) return false;
  if (forgotten === null) return true;
  if (versions.length === 1) return false;
  const text = bytes && hashText(bytes);
  if (last.format === NO_TEXT.format) return text !== undefined;
  if (text === undefined) return true;

  const current = indexText(last);
  const saved = compareWith(current, text);
  const replaced = new Set(saved.hunks.flatMap(({ at, removed }) => last.lines.slice(at, at + removed)));
  const sources = new Map(text.lines.map((line, at) => [line, text.sources[at]]));
  const isKept = (line: string): boolean => !replaced.has(line) && /[\p{L}\p{N}]/u.test(sources.get(line) ?? '');
  if (forgotten !== undefined) {
    // A save may be from a forgotten version, unless it has a line that none of them had.
    const known = new Set([...first.lines, ...forgotten]);
    if (!last.lines.some((line) => !known.has(line) && isKept(line))) return true;
  }
  const found = new Map(words);
  const wordsOf = (line: string): Hashes => {
    const source = sources.get(line);
    if (!found.has(line) && source !== undefined) found.set(line, hashWords(source));
    return found.get(line) ?? [line];
  };
  const texts = { current, saved, wordsOf, edits: findEdits(current, saved, wordsOf) };
  return versions.slice(0, -1).some((one) => mayComeFrom({ ...texts, earlier: compareWith(current, one) }, isKept));
}

/**
 * Whether the save undoes a change since `earlier`, and does not prove that its editor has loaded a later version.
 * @param isKept Whether the save has a current line in its place. Lines of mere punctuation do not count.
 */
function mayComeFrom(texts: Comparison, isKept: (line: string) => boolean): boolean {
  const { earlier, current, saved } = texts;
  const added = [...current.counts.keys()].filter((line) => !earlier.counts.has(line));
  const reindented = new Set(earlier.own.map(unindented));
  const kept = added.filter((line) => isKept(line) && !reindented.has(unindented(line))).length;
  const dropped = added.filter((line) => !saved.counts.has(line)).length;
  const restored = [...earlier.counts].filter(([line, count]) => {
    const now = current.counts.get(line) ?? 0;
    return (count - now) * ((saved.counts.get(line) ?? 0) - now) > 0;
  }).length;
  // Two people may tick, move, indent or remove the same lines, or write one equal line. Only more than that is proof.
  if (kept > Math.max(1, dropped + restored)) return false;
  return restored > 0 || (kept === 0 && restoresFormat(earlier, current, saved)) || undoesChange(texts);
}

/** Some editors convert each file that they save, so this counts only for a save that has no new line of a teammate. */
function restoresFormat(earlier: TextVersion, current: TextVersion, saved: TextVersion): boolean {
  return earlier.format !== current.format && saved.format === earlier.format;
}
