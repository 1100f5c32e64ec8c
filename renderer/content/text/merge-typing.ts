/**
 * Merges two people's typing in a note by its exact splices.
 *
 *        common ────own───▶ mine
 *          │                  │
 *        others             remote
 *          ▼                  ▼
 *        theirs ──unsaved──▶ text
 */
import { changesFromSplices, compose, splicesOf, type Splice } from '../../../main/shared/merge/changes.ts';
import { isListNumber, renumbered } from './list-numbers.ts';
import { mapOffset, rebase, separated } from './rebase.ts';
import { distinctEdits } from './shared-edits.ts';
import type { Texts } from './table-merge.ts';
import { applySplices, type RecentSave } from './unsaved.ts';

/** Each side's edits of the common text. */
export interface Typed {
  readonly own: readonly Splice[];
  readonly others: readonly Splice[];
  /** Whether the remote insertion comes first when both sides insert alike at the same offset. */
  readonly isFirst: boolean;
  /** The saves that led to the common text, oldest first. */
  readonly recentSaves?: () => readonly RecentSave[];
}

export interface Rebased {
  /** Replaces each edit that both made with itself, so that undo takes it for the teammate's. */
  readonly remote: readonly Splice[];
  readonly unsaved: readonly Splice[];
  /** The teammate has also changed other fields than a record's body, so undo must merge by fields. */
  readonly changesFields?: boolean;
}

export interface Merged {
  readonly text: string;
  /** Absent after a merge by lines or fields. */
  readonly rebased?: Rebased;
}

/** @param isMarkdown In other text, a number at the start of a line may be a date or an amount. */
export function mergeTyping({ common, mine, theirs }: Texts, typed: Typed, isMarkdown: boolean): Required<Merged> {
  const { base, shared, own, others } = distinctEdits(common, typed.own, typed.others, typed.isFirst);
  const remote = rebased(base, others, own, typed.isFirst);
  const unsaved = rebased(base, own, others, !typed.isFirst);
  let end = 0;
  const claimed = shared.map((span) => {
    const from = Math.max(end, mapOffset(own, span.from, true));
    end = Math.max(from, mapOffset(own, span.to, true));
    return { from, to: end, insert: mine.slice(from, end) };
  });
  const interleaved = applySplices(mine, remote);
  const sources = [
    { before: mine, splices: remote },
    { before: theirs, splices: unsaved },
  ];
  const numbers = isMarkdown && own.length > 0 && others.length > 0 ? renumbered(interleaved, sources) : [];
  return {
    text: applySplices(interleaved, numbers),
    rebased: {
      remote: chained(mine, chained(mine, claimed, remote), numbers),
      unsaved: chained(theirs, unsaved, numbers),
    },
  };
}

/** The new number of an item that the other side has removed is dropped on both sides. */
function rebased(
  base: string,
  theirs: readonly Splice[],
  mine: readonly Splice[],
  isFirst: boolean,
): readonly Splice[] {
  const isOrphan = (splice: Splice, rivals: readonly Splice[]): boolean =>
    rivals.some(({ from, to }) => from <= splice.from && splice.to < to) && isListNumber(base, splice);
  const kept = theirs
    .filter((splice) => !isOrphan(splice, mine))
    .map((splice) => separated(base, splice, mine, isFirst) ?? splice);
  const dropped = mine
    .filter((splice) => isOrphan(splice, theirs))
    .map(({ from, insert }) => {
      const at = mapOffset(mine, from, true);
      return { from: at, to: at + insert.length, insert: '' };
    });
  return [...rebase(kept, mine, isFirst), ...dropped].sort((a, b) => a.from - b.from || a.to - b.to);
}

/** The splices of `text` that have the effect of `first` followed by `second`. */
export function chained(text: string, first: readonly Splice[], second: readonly Splice[]): readonly Splice[] {
  return splicesOf(compose(changesFromSplices(text, first), changesFromSplices(applySplices(text, first), second)));
}
