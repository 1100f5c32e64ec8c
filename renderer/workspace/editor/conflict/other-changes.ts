/** Compares the other version of a disputed note or checklist with the version on screen. */
import type { Sibling } from '../../../../main/contract/index.ts';
import { languageOf } from '../../../../main/shared/content-type.ts';
import { parseSource } from '../../../../main/shared/merge/json-source.ts';
import { hunks } from '../../../../main/shared/merge/text-diff.ts';
import { rowsOf, type ChecklistItem } from '../../../content/forms/checklist.ts';
import { textOf } from '../entry/editable-siblings.ts';

type ChangeKind = 'checked' | 'unchecked' | 'added' | 'edited' | 'removed' | 'lines';
type Items = ReadonlyMap<string, ChecklistItem>;

/** Counts the changes that only `theirs` has made, without those to something that `mine` has changed too. */
export function countOtherChanges(base: Sibling, mine: Sibling, theirs: Sibling): ReadonlyMap<ChangeKind, number> {
  const [before, own, other] = [base, mine, theirs].map(itemsOf);
  const counts = new Map<ChangeKind, number>();
  if (before && own && other) {
    for (const key of new Set([...before.keys(), ...other.keys()]))
      for (const kind of itemChanges(before.get(key), own.get(key), other.get(key)))
        counts.set(kind, (counts.get(kind) ?? 0) + 1);
    return counts;
  }
  const ownLines = changedLines(base, mine);
  const lines = [...changedLines(base, theirs)].filter((line) => !ownLines.has(line)).length;
  return lines === 0 ? counts : counts.set('lines', lines);
}

/** A note's text, or a line for each non-empty item of a checklist. */
export function readableText(version: Sibling): string {
  const items = itemsOf(version);
  if (items === undefined) return textOf(version).replace(/[^\n]$/, '$&\n');
  return [...items.values()]
    .filter(({ text }) => text !== '')
    .map(({ done, text }) => `${done ? '☑' : '☐'} ${text}\n`)
    .join('');
}

function itemsOf(version: Sibling): Items | undefined {
  if (languageOf(version.contentType) !== 'json') return undefined;
  const parsed = parseSource(textOf(version));
  const list = 'root' in parsed ? rowsOf(parsed.root) : undefined;
  return list && new Map(list.rows.map((row) => [row.key, row]));
}

function itemChanges(base?: ChecklistItem, mine?: ChecklistItem, theirs?: ChecklistItem): readonly ChangeKind[] {
  // Enter leaves an empty item for the next entry.
  if (base === undefined) return mine === undefined && theirs?.text !== '' ? ['added'] : [];
  const [keptText, keptDone] = [mine?.text === base.text, mine?.done === base.done];
  if (theirs === undefined) return keptText && keptDone ? ['removed'] : [];
  const changes: ChangeKind[] = [];
  if (keptDone && theirs.done !== base.done) changes.push(theirs.done ? 'checked' : 'unchecked');
  if (keptText && theirs.text !== base.text) changes.push('edited');
  return changes;
}

/** Identifies a replaced or removed line by its number in the base, and a new line by its place and text. */
function changedLines(base: Sibling, version: Sibling): ReadonlySet<string> {
  const [before = [], after = []] = [base, version].map((one) => readableText(one).split(/\r?\n/));
  return new Set(
    hunks(before, after).flatMap(({ at, removed, to, added }) => [
      ...Array.from({ length: removed }, (_, line) => `${at + line}`),
      ...after.slice(to + removed, to + added).map((text, line) => `${at + removed}+${line} ${text}`),
    ]),
  );
}
