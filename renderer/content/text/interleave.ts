/**
 * Interleaves the edits of two people who type in the same line or form field and see each other's typing. In a note,
 * both see all characters in the line, so all are kept. In a form, the other value is shown beside the field, and
 * mixing characters could invent a value:
 *
 *     KD-55         KD-551, KD-553          conflict: nobody wrote KD-5513
 *     a sentence    changed at both ends    both changes are kept
 */
import type { TypedSplice } from '../../../main/contract/index.ts';
import { languageOf } from '../../../main/shared/content-type.ts';
import { isProse } from '../../../main/shared/merge/auto-merge.ts';
import { ABSENT, cellOf, joinedOf, type Cell, type Decision } from '../../../main/shared/merge/decision.ts';
import { modelOf, buildMergedText } from '../../../main/shared/merge/merge-model.ts';
import { columnOf } from '../../../main/shared/merge/versions.ts';
import { mergeAsMember, mergeEditorText, withBodyMerged, type Sides } from './merge-text.ts';
import { rebase } from './rebase.ts';
import { bodySplices } from './record-body.ts';
import { withTablesMerged, type Texts } from './table-merge.ts';
import { applySplices, typedSplices } from './unsaved.ts';

/** A shorter text may be a name, an address or an amount. */
const SENTENCE_WORDS_MIN = 5;

/** Each side's edits of the common text. A window knows them more exactly than a diff does. */
export interface Typed {
  readonly own: readonly TypedSplice[];
  readonly others: readonly TypedSplice[];
  /** Whether the remote insertion comes first when both sides insert at the same offset. */
  readonly isFirst: boolean;
}

/** Returns `undefined` for a conflict. */
export function interleave(sides: Sides, typed: Typed = diffed(sides)): string | undefined {
  const { common, mine, contentType } = sides;
  const language = languageOf(contentType);
  if (language === 'json') return interleaveJson(withBodyInterleaved(sides, typed) ?? sides);
  const { isFirst } = typed;
  const join = (texts: Texts): string => applySplices(texts.mine, remoteSplices({ ...diffed(texts), isFirst }));
  const texts = language === 'markdown' ? withTablesMerged(sides, join) : undefined;
  if (texts !== undefined) return mergeAsMember({ ...texts, contentType }) ?? join(texts);
  // A short plain text may be a program's value, such as a number.
  const isNote =
    language === 'markdown' || (isProse(contentType) && (isSentence(common) || common.trim().includes('\n')));
  return isNote ? applySplices(mine, remoteSplices(typed)) : undefined;
}

/** The remote edits as splices of the local text. */
export function remoteSplices({ own, others, isFirst }: Typed): readonly TypedSplice[] {
  // Apply identical edits once: if both change 10 to 9, the result is not 99.
  const distinct = others.filter(
    (one) => !own.some(({ from, to, insert }) => from === one.from && to === one.to && insert === one.insert),
  );
  return rebase(
    distinct.map((splice) => ({ ...splice, cursor: null })),
    own,
    isFirst,
  );
}

function diffed({ common, mine, theirs }: Texts): Typed {
  return { own: typedSplices(common, mine), others: typedSplices(common, theirs), isFirst: false };
}

function withBodyInterleaved(sides: Sides, { own, others, isFirst }: Typed): Sides | undefined {
  return withBodyMerged(sides, (bodies, field) => {
    const inBody = (splices: Typed['own'], after: string): Typed['own'] =>
      bodySplices(sides.common, field, splices) ?? typedSplices(bodies.common, after);
    return (
      mergeEditorText(bodies) ??
      interleave(bodies, { own: inBody(own, bodies.mine), others: inBody(others, bodies.theirs), isFirst })
    );
  });
}

function interleaveJson({ common, mine, theirs, declared = new Map(), periods }: Sides): string | undefined {
  const [base, ...columns] = [common, mine, theirs].map((value) =>
    columnOf({ value, contentType: 'application/json', encoding: 'utf8', deleted: false, dot: '' }, 'json'),
  );
  if (base === undefined || [base, ...columns].some(({ json }) => json === undefined)) return undefined;
  const model = modelOf({ kind: 'json', columns, base }, { shown: (name) => name, declared, periods });
  const cells = new Map(
    model.decisions.map((decision) => [decision, joinedOf(decision.verdict) ?? interleaveCell(decision)]),
  );
  if (model.body.kind !== 'json' || [...cells.values()].includes(undefined)) return undefined;
  return buildMergedText({ ...model, body: model.body }, (decision) => cells.get(decision) ?? ABSENT);
}

function interleaveCell({ base, cells: [mine, theirs], declared }: Decision): Cell | undefined {
  // A choice or a person's name may be as long as a sentence.
  if (declared !== undefined && declared.combination !== 'join') return undefined;
  const [before, own, other] = [base, mine, theirs].map((cell) =>
    cell?.is === 'value' && typeof cell.value === 'string' ? cell.value : undefined,
  );
  if (before === undefined || own === undefined || other === undefined || !isSentence(before)) return undefined;
  const typed = diffed({ common: before, mine: own, theirs: other });
  const isApart = typed.own.every((one) => typed.others.every((two) => hasWordBetween(before, one, two)));
  return isApart ? cellOf(applySplices(own, remoteSplices(typed))) : undefined;
}

function isSentence(text: string): boolean {
  return text.split(/\s+/).filter((word) => /\p{L}/u.test(word)).length >= SENTENCE_WORDS_MIN;
}

/** Adjacent words may form a unit, such as a name, so an unchanged word must separate the two edits. */
function hasWordBetween(text: string, one: TypedSplice, two: TypedSplice): boolean {
  const [first, second] = one.from <= two.from ? [one, two] : [two, one];
  const [, ...rest] = text.slice(first.to, second.from).split(/\s+/);
  return rest.slice(0, -1).some((word) => /[\p{L}\p{N}]/u.test(word));
}

/**
 * Whether remote and local unsaved edits would conflict if saved concurrently, but can be interleaved if saved in turn.
 */
export function needsTurns(own: Omit<Sides, 'theirs'>, splices: readonly TypedSplice[]): boolean {
  if (splices.length === 0) return false;
  const sides = { ...own, theirs: applySplices(own.common, splices) };
  return mergeAsMember(sides) === undefined && interleave(sides) !== undefined;
}
