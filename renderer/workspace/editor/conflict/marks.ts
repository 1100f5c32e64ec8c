/** Locates the decisions of a merge in the version on screen: in the lines of a text, or among a checklist's items. */
import type { Splice } from '../../../../main/shared/merge/changes.ts';
import { ABSENT, type Cell } from '../../../../main/shared/merge/decision.ts';
import { canonical } from '../../../../main/shared/merge/json-value.ts';
import { bareLine } from '../../../../main/shared/merge/line-ends.ts';
import { isBlankLine } from '../../../../main/shared/merge/outline.ts';
import {
  hunks,
  joinedHunks,
  lineHunks,
  splitLinesWithEndings,
  splitWords,
} from '../../../../main/shared/merge/text-diff.ts';
import { textIn } from '../../../../main/shared/merge/text-merge.ts';
import { shapeOf } from '../../../content/forms/shape.ts';
import { toEditorLineEndings } from '../../../content/text/line-endings.ts';
import { isItemDecision, itemIn } from '../../conflicts/checklists/items.ts';
import { passagesOf, type MergeModel, type NamedDecision } from '../../conflicts/model/merge-model.ts';
import { unformatted } from '../../conflicts/passages/excerpt.ts';
import { normalized, type Enclosure } from '../../conflicts/passages/note-structure.ts';

export type MarkState = 'conflict' | 'resolved' | 'suggestion' | 'overruled';

/** A decision that is disputed, or whose result differs from the version on screen. */
export interface Mark {
  readonly decision: NamedDecision;
  readonly state: MarkState;
  /** The value on screen. */
  readonly own: Cell;
  /** The value after the merge. It is `own` while the decision is open. */
  readonly result: Cell;
}

/** A part of the change from a passage to its result. It replaces either words in one line, or whole lines. */
export interface Edit extends Splice {
  readonly isInline: boolean;
}

/** `from` and `to` enclose whole lines, and are equal if the text on screen lacks the passage. */
export interface TextMark extends Pick<Splice, 'from' | 'to'> {
  readonly id: string;
  readonly state: MarkState;
  readonly edits: readonly Edit[];
}

export interface MarkedText {
  /** The version on screen as it was saved, with the editor's line endings. Offsets refer to it. */
  readonly text: string;
  readonly marks: readonly TextMark[];
}

/** A line is compared word by word if this share of the shorter wording stays. */
const KEPT_SHARE = 0.5;

export function markedText(model: MergeModel, column: number, marks: ReadonlyMap<string, Mark>): MarkedText {
  let text = '';
  const found: TextMark[] = [];
  for (const passage of passagesOf(model)) {
    const from = text.length;
    const own = editorText(passage.is === 'settled' ? passage.text : textIn(passage.decision.cells[column] ?? ABSENT));
    text += own;
    const mark = passage.is === 'decision' ? marks.get(passage.decision.id) : undefined;
    if (mark === undefined) continue;
    const { decision, state, result } = mark;
    const edits = editsBetween(own, editorText(textIn(result)), decision.enclosure).map((edit) => moved(edit, from));
    found.push({ id: decision.id, state, from, to: text.length, edits });
  }
  return { text, marks: found };
}

function editorText(stored: string): string {
  return toEditorLineEndings(normalized(stored));
}

function editsBetween(own: string, result: string, enclosure: Enclosure | undefined): readonly Edit[] {
  const [before, after] = [splitLinesWithEndings(own), splitLinesWithEndings(result)];
  const [old, next] = [before.map(bareLine), after.map(bareLine)];
  const starts = startsOf(before);
  const inlineAt = (at: number, to: number): readonly Edit[] | undefined =>
    wordEdits(old[at] ?? '', next[to] ?? '', enclosure)?.map((edit) => moved(edit, starts[at] ?? 0));
  return lineHunks(old, next).flatMap(({ at, removed, to, added }) => {
    const edits: Edit[] = [];
    let paired = 0;
    for (; paired < Math.min(removed, added); paired += 1) {
      const inline = inlineAt(at + paired, to + paired);
      if (inline === undefined) break;
      edits.push(...inline);
    }
    if (paired === removed && paired === added) return edits;
    const insert = after.slice(to + paired, to + added).join('');
    return [...edits, { from: starts[at + paired] ?? 0, to: starts[at + removed] ?? 0, insert, isInline: false }];
  });
}

/** Returns `undefined` if the lines have little in common, or if the formatted view would hide a part of the change. */
function wordEdits(before: string, after: string, enclosure: Enclosure | undefined): readonly Edit[] | undefined {
  if (isBlankLine(before) || isBlankLine(after) || enclosure?.is === 'properties') return undefined;
  const splices = wholeWordSplices(before, after);
  const kept = splices.reduce((length, { from, to }) => length - (to - from), before.length);
  if (kept < KEPT_SHARE * Math.min(before.length, after.length)) return undefined;
  const shown = unformatted(before, enclosure);
  const wordsOf = (text: string, all: readonly Splice[]): string =>
    JSON.stringify(all.map(({ from, to, insert }) => [text.slice(from, to), insert]));
  const isVisible = wordsOf(before, splices) === wordsOf(shown, wholeWordSplices(shown, unformatted(after, enclosure)));
  return isVisible ? splices.map((splice) => ({ ...splice, isInline: true })) : undefined;
}

function wholeWordSplices(before: string, after: string): readonly Splice[] {
  const [old, next] = [splitWords(before), splitWords(after)];
  const starts = startsOf(old);
  return joinedHunks(old, hunks(old, next), isBlankLine).map(({ at, removed, to, added }) => {
    // A diff finds an added sentence before the full stop of the previous one.
    const shift = removed === 0 && /^[.!?。]$/.test(old[at] ?? '') && old[at] === next[to] ? 1 : 0;
    return {
      from: starts[at + shift] ?? 0,
      to: starts[at + removed + shift] ?? 0,
      insert: next.slice(to + shift, to + added + shift).join(''),
    };
  });
}

/** The offset of each part, and then their total length. */
function startsOf(parts: readonly string[]): readonly number[] {
  let offset = 0;
  return [0, ...parts.map(({ length }) => (offset += length))];
}

function moved(edit: Edit, by: number): Edit {
  return { ...edit, from: edit.from + by, to: edit.to + by };
}

/**
 * For each mark of a checklist: the keys of the items that it can stand below, best first. The marks of its order and
 * of its other fields have none.
 */
export function itemAnchors(model: MergeModel, marks: Iterable<Mark>): ReadonlyMap<string, readonly string[]> {
  const lists = model.columns.map(({ value }) => {
    const shape = shapeOf(value, 'checklist');
    return shape.form === 'checklist' ? shape.items.map(({ key }) => key) : [];
  });
  const anchors = new Map<string, readonly string[]>();
  for (const { decision, own, result } of marks) {
    if (decision.kind !== 'existence') anchors.set(decision.id, []);
    if (!isItemDecision(decision)) continue;
    const key = canonical([own, result, ...decision.cells].map(itemIn).find(Boolean)?.['id'] ?? null);
    const list = lists.find((keys) => keys.includes(key)) ?? [];
    anchors.set(decision.id, list.slice(0, list.indexOf(key) + 1).toReversed());
  }
  return anchors;
}
