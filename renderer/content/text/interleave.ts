/**
 * Interleaves the edits of two people who type in the same line or form field and see each other's typing. In a note,
 * all characters are kept, unless both change one word or number (`rival-edits.ts`). In a form, the other value is
 * shown beside the field, and a value is joined only if it is a sentence:
 *
 *     KD-55         KD-551, KD-553          conflict: nobody wrote KD-5513
 *     a sentence    changed at both ends    both changes are kept
 */
import type { TypedSplice } from '../../../main/contract/index.ts';
import { languageOf } from '../../../main/shared/content-type.ts';
import { isProse } from '../../../main/shared/merge/auto-merge.ts';
import { bodyFieldOf } from '../../../main/shared/merge/body-field.ts';
import { ABSENT, cellOf, joinedOf, type Cell, type Decision } from '../../../main/shared/merge/decision.ts';
import { specsOf } from '../../../main/shared/merge/json-merge.ts';
import { modelOf, buildMergedText } from '../../../main/shared/merge/merge-model.ts';
import { columnOf } from '../../../main/shared/merge/versions.ts';
import { mergeAsMember, mergeEditorText, type Sides } from './merge-text.ts';
import { mergeTyping, type Merged, type Typed } from './merge-typing.ts';
import { bodyIn, bodySplices, sourceSplices, withBody } from './record-body.ts';
import { hasRivalEdits } from './rival-edits.ts';
import { isTableReshaped, withTablesMerged, type Texts } from './table-merge.ts';
import { applySplices, typedSplices, type RecentSave } from './unsaved.ts';
import { wordSplices } from './word-splices.ts';

/** A shorter text may be a name, an address or an amount. */
const SENTENCE_WORDS_MIN = 5;

type MergeNote = (sides: Sides, typed: Typed) => Merged | undefined;

/** Returns `undefined` for a conflict. @param mergeNote Merges a note, or a record's body. */
export function interleave(
  sides: Sides,
  typed: Typed = diffed(sides),
  mergeNote: MergeNote = interleaveNote,
): Merged | undefined {
  if (isNote(sides)) return mergeNote(sides, typed);
  const isJson = languageOf(sides.contentType) === 'json';
  if (isJson && editsBody(sides, [...typed.own, ...typed.others])) return interleaveRecord(sides, typed, mergeNote);
  return asMerged(isJson ? interleaveFields(sides) : mergeEditorText(sides));
}

export function asMerged(text: string | undefined): Merged | undefined {
  return text === undefined ? undefined : { text };
}

/** Whether the splices edit a note or a record's body. */
export function editsNote(sides: Omit<Sides, 'mine' | 'theirs'>, splices: readonly TypedSplice[]): boolean {
  return (
    splices.length > 0 && (isNote(sides) || (languageOf(sides.contentType) === 'json' && editsBody(sides, splices)))
  );
}

/** A short plain text may be a program's value, such as a number. */
function isNote({ common, contentType }: Pick<Sides, 'common' | 'contentType'>): boolean {
  if (languageOf(contentType) === 'markdown') return true;
  return isProse(contentType) && (common.trim().includes('\n') || isSentence(common));
}

function editsBody({ common, declared }: Pick<Sides, 'common' | 'declared'>, splices: readonly TypedSplice[]): boolean {
  const field = bodyFieldOf(specsOf(declared));
  const body = bodyIn(common, field);
  if (body === undefined) return false;
  if (body.from >= 0) return splices.some(({ from, to }) => from <= body.to && to >= body.from);
  return splices.some((splice) => (bodyIn(applySplices(common, [splice]), field)?.text ?? '') !== '');
}

/** @param isConflict Decides whether an interleaved text is refused. */
export function interleaveNote(sides: Sides, typed: Typed, isConflict = hasRivalEdits): Merged | undefined {
  const { common, contentType } = sides;
  const isMarkdown = languageOf(contentType) === 'markdown';
  const merge = (texts: Texts, edits: Typed): Merged | undefined => {
    const merged = mergeTyping(texts, edits, isMarkdown);
    return isConflict({ texts, typed: edits, merged, isMarkdown }) ? undefined : merged;
  };
  const join = (texts: Texts): string | undefined => merge(texts, { ...diffed(texts), isFirst: typed.isFirst })?.text;
  let hasRivalCells = false;
  const joinCell = (cell: Texts): string => {
    const text = join(cell);
    // Two texts in an empty cell would get a line each, which breaks the table.
    hasRivalCells ||= text === undefined || text.includes('\n');
    return text ?? cell.mine;
  };
  const isReshaped = isMarkdown && isTableReshaped(common, typed.own, typed.others);
  const texts = isReshaped ? withTablesMerged(sides, joinCell) : undefined;
  if (texts === undefined) return merge(sides, typed);
  return hasRivalCells ? undefined : asMerged(mergeAsMember({ ...texts, contentType }) ?? join(texts));
}

/** Merges the body as a note, and the other fields as a form. */
function interleaveRecord(sides: Sides, typed: Typed, mergeNote: MergeNote): Merged | undefined {
  const { own, others, isFirst } = typed;
  const field = bodyFieldOf(specsOf(sides.declared));
  const [common, mine, theirs] = [sides.common, sides.mine, sides.theirs].map((source) => bodyIn(source, field)?.text);
  if (common === undefined || mine === undefined || theirs === undefined) return asMerged(interleaveFields(sides));
  const inBody = (splices: Typed['own'], after: string): Typed['own'] =>
    bodySplices(sides.common, field, splices) ?? wordSplices(common, after);
  const bodies = { common, mine, theirs, contentType: 'text/markdown' };
  const recentSaves = (): readonly RecentSave[] =>
    (typed.recentSaves?.() ?? []).map((save) => ({
      ...save,
      before: bodyIn(save.before, field)?.text ?? '',
      splices: bodySplices(save.before, field, save.splices) ?? [],
    }));
  const note = mergeNote(bodies, { own: inBody(own, mine), others: inBody(others, theirs), isFirst, recentSaves });
  if (note === undefined) return undefined;
  const { text: body, rebased } = note;
  const merged = (source: string): string => withBody(source, field, body);
  const rest = { ...sides, common: merged(sides.common), mine: merged(sides.mine), theirs: merged(sides.theirs) };
  // Equal edits of a count both count, as each may have taken one from a stock.
  const mergeRest = rest.mine === rest.theirs && rest.mine !== rest.common ? interleaveJson : interleaveFields;
  const text = mine === common || theirs === common ? interleaveFields(sides) : mergeRest(rest);
  if (text === undefined || rebased === undefined) return asMerged(text);
  const remote = sourceSplices(sides.mine, text, field, rebased.remote);
  const unsaved = sourceSplices(sides.theirs, text, field, rebased.unsaved);
  return { text, rebased: { remote, unsaved, changesFields: rest.theirs !== rest.common } };
}

function diffed({ common, mine, theirs }: Texts): Typed {
  return { own: typedSplices(common, mine), others: typedSplices(common, theirs), isFirst: false };
}

function interleaveFields(sides: Sides): string | undefined {
  return mergeEditorText(sides) ?? interleaveJson(sides);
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
  const texts = { common: before, mine: own, theirs: other };
  const typed = diffed(texts);
  const isApart = typed.own.every((one) => typed.others.every((two) => hasWordBetween(before, one, two)));
  return isApart ? cellOf(mergeTyping(texts, typed, false).text) : undefined;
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
