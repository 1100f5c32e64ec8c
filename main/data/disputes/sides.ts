/**
 * Reduces the siblings of an amended conflict to its *sides*: one version for each person's change, with the latest
 * amendment of every field. The result depends only on the versions. main/shared/merge/README.md explains the rules.
 *
 *     base ──┬── Ada ──┬── amended by Cem ──┐
 *            │         └── amended by Dana ─┴──▶ Ada's side, with both amendments
 *            └── Ben ───── amended by Cem ─────▶ Ben's side, with both amendments
 */
import { covers, difference, EMPTY_CONTEXT, intersection, seenTwice, union, unionOf } from '../../../p2p/index.ts';
import { type CausalContext, type ReadSibling, withoutMarks, withWrite } from '../../../p2p/index.ts';
import { hasLastChange } from '../../../p2p/write-id.ts';
import { utf8TextOf } from '../../base/formats/values.ts';
import { covering, dotOf, lastChangeOf } from '../../base/formats/versions.ts';
import { withField } from '../../shared/fields/record.ts';
import { fieldsOfText } from '../../shared/fields/resolved-record.ts';
import { isSameJson } from '../../shared/merge/disputed-fields.ts';
import { fieldIdOf, includes, isReleased, lastAmendmentOf } from '../../base/formats/amendments.ts';
import { markedFieldsIn, releaseMark, rivalMark, rivalMarksIn, vectorOf } from '../../base/formats/amendments.ts';

export interface Side {
  /** Has the side's author, time and content type. */
  readonly head: ReadSibling;
  /** The siblings that the side replaces. Empty for a rival value that has no sibling of its own yet. */
  readonly siblings: readonly ReadSibling[];
  readonly text: string;
  /** The marks of the amendments that `text` includes. */
  readonly marks: CausalContext;
  /** The side takes over a value that the others give up. */
  readonly hasRival?: boolean;
}

export interface Sides {
  readonly sides: readonly Side[];
  /** The text of the base with the amendments that all sides share, so that a merge does not ask about them. */
  readonly baseText: string;
}

/** Versions of one record, whose counts are aligned. */
export interface Versions {
  readonly siblings: readonly ReadSibling[];
  readonly base: ReadSibling;
  /** Earlier versions that are later than `base`. Needed only if `sharesMoreThanBase`. */
  readonly earlier: readonly ReadSibling[];
  readonly members: readonly string[];
}

interface Draft {
  readonly head: ReadSibling;
  /** The siblings that repeat the same change. */
  readonly own: ReadSibling[];
  /** Amendments of changes that this one has replaced, as when somebody resolved the conflict meanwhile. */
  readonly late: ReadSibling[];
  /** The latest versions of those changes that this one had seen. */
  readonly replaced: ReadSibling[];
  /** The JSON of the fields that get another value. `undefined` removes a field. */
  readonly values: Map<string, string | undefined>;
  marks: CausalContext;
  hasRival?: boolean;
}

/** A field's value after amendments that no other one has followed. */
interface Amended {
  readonly vector: CausalContext;
  readonly value: string | undefined;
}

/** Returns `undefined` if a merge from the base could lose a change, so that only a user can compare the siblings. */
export function sidesOf(versions: Versions): Sides | undefined {
  const { siblings, base } = versions;
  const drafts = draftsOf(versions);
  const names = new Set([base, ...siblings].flatMap((one) => [...fieldsOf(one).keys()]));
  const nameOf = new Map([...names].map((name) => [fieldIdOf(name), name]));
  const shared = new Map<string, string | undefined>();
  const rivals: (readonly [string, Amended])[] = [];
  let sharedMarks = EMPTY_CONTEXT;
  for (const id of markedFieldsIn(covering(siblings)).toSorted()) {
    const field = nameOf.get(id);
    // A field that no version has needs no value.
    if (field === undefined) continue;
    const outcome = settleField(drafts, base, field);
    if (outcome === 'unclear') return undefined;
    if (outcome === undefined) continue;
    if ('rivals' in outcome) rivals.push(...outcome.rivals.map((rival) => [field, rival] as const));
    else {
      shared.set(field, outcome.value);
      sharedMarks = union(sharedMarks, outcome.vector);
    }
  }
  for (const [field, { vector, value }] of rivals) {
    const author = lastAmendmentOf(vector, versions.members);
    if (author === undefined) return undefined;
    const head = { ...base, ...author, writeId: '' };
    let draft = drafts.find((one) => isRival(one) && lastChangeOf(one.head) === lastChangeOf(head));
    if (draft === undefined) drafts.push((draft = { ...draftOf(head), values: new Map(shared), marks: sharedMarks }));
    draft.values.set(field, value);
    draft.hasRival = true;
    draft.marks = unionOf([draft.marks, vector, releaseMark(vector, fieldIdOf(field)), rivalMark(vector)]);
  }
  if (!drafts.every(isOneChange)) return undefined;
  const baseText = withValues(base, shared);
  const sides = withoutEmpty(
    drafts.map(({ head, own, late, values, marks, hasRival = false }) => ({
      head,
      hasRival,
      siblings: [...own, ...late],
      text: withValues(head, values),
      marks,
    })),
    baseText,
  );
  const contexts = sides.map((side) => covering(side.siblings));
  return shareMore(contexts, base) ? undefined : { sides, baseText };
}

/** Whether siblings of different changes have a later common ancestor than the base. */
export function sharesMoreThanBase(siblings: readonly ReadSibling[], base: ReadSibling): boolean {
  return shareMore([...Map.groupBy(siblings, lastChangeOf).values()].map(covering), base);
}

/** The part of a context that the base does not have. */
export function beyond(context: CausalContext, base: ReadSibling): CausalContext {
  return withoutMarks(difference(context, withWrite(base.past, dotOf(base.dot))));
}

function shareMore(contexts: readonly CausalContext[], base: ReadSibling): boolean {
  return beyond(seenTwice(contexts), base).upper.size > 0;
}

function isRival({ own, marks }: Draft): boolean {
  return rivalMarksIn(union(covering(own), marks)).upper.size > 0;
}

function draftOf(head: ReadSibling): Draft {
  return { head, own: [], late: [], replaced: [], values: new Map(), marks: EMPTY_CONTEXT };
}

/** Groups the siblings by the change that they repeat. */
function groupByChange(siblings: readonly ReadSibling[], base: ReadSibling): Draft[] {
  // One device can write many changes within a millisecond, as an undo or a batch does.
  const ancestryOf = ({ past }: ReadSibling): CausalContext => union(beyond(past, base), rivalMarksIn(past));
  const drafts: Draft[] = [];
  for (const group of Map.groupBy(siblings.toSorted(byDot), lastChangeOf).values()) {
    const hasRepetitions = seenTwice(group.map(ancestryOf)).upper.size > 0;
    const ofGroup: Draft[] = [];
    for (const one of group) {
      const isSameChange = ({ head }: Draft): boolean => intersection(ancestryOf(head), ancestryOf(one)).upper.size > 0;
      const draft = hasRepetitions ? ofGroup.find(isSameChange) : undefined;
      if (draft === undefined) ofGroup.push({ ...draftOf(one), own: [one] });
      else draft.own.push(one);
    }
    drafts.push(...ofGroup);
  }
  return drafts.sort((a, b) => byDot(a.head, b.head));
}

function byDot(a: ReadSibling, b: ReadSibling): number {
  return a.dot < b.dot ? -1 : 1;
}

/** One draft for each change that no other has replaced. */
function draftsOf({ siblings, base, earlier }: Versions): Draft[] {
  const drafts = groupByChange(siblings, base);
  const byChange = Map.groupBy(earlier, lastChangeOf);
  const earlierOf = new Map(drafts.map((draft) => [draft, byChange.get(lastChangeOf(draft.head))]));
  const seenOf = (draft: Draft, by: Draft): readonly ReadSibling[] =>
    earlierOf.get(draft)?.filter((one) => covers(covering(by.own), dotOf(one.dot))) ?? [];
  const isReplacedBy = (draft: Draft, by: Draft): boolean =>
    draft !== by && draft.own.every(hasLastChange) && seenOf(draft, by).length > 0 && seenOf(by, draft).length === 0;
  const current = drafts.filter(
    (draft) => earlierOf.get(draft) === undefined || !drafts.some((by) => isReplacedBy(draft, by)),
  );
  for (const draft of drafts.filter((one) => !current.includes(one))) {
    const by = current.find((one) => isReplacedBy(draft, one));
    if (by === undefined) current.push(draft);
    else {
      const seen = seenOf(draft, by);
      by.late.push(...draft.own);
      by.replaced.push(...seen.filter(({ dot }) => !seen.some(({ past }) => covers(past, dotOf(dot)))));
    }
  }
  return current;
}

/**
 * Gives every draft its value of the field.
 * @returns The value that all share, or the rival values, each of which needs a side. `undefined` if no amendment is
 * left to apply. `unclear` if a rival equals the base, and would look like no change.
 */
function settleField(
  drafts: readonly Draft[],
  base: ReadSibling,
  field: string,
): Amended | { readonly rivals: readonly Amended[] } | 'unclear' | undefined {
  const id = fieldIdOf(field);
  const vectorIn = ({ past }: ReadSibling): CausalContext => vectorOf(past, id);
  const valueIn = (version: ReadSibling): string | undefined => fieldsOf(version).get(field);
  const isAmended = (one: ReadSibling): boolean => hasLastChange(one) && !includes(vectorIn(base), vectorIn(one));
  const latestOf = (all: readonly ReadSibling[]): readonly ReadSibling[] => {
    // Most siblings have the same vector.
    const vectors = [...new Map(all.map(vectorIn).map((vector) => [[...vector.upper].join(), vector])).values()];
    const isFollowed = (own: CausalContext): boolean =>
      vectors.some((other) => !includes(own, other) && includes(other, own));
    return all.filter((one) => !isFollowed(vectorIn(one)));
  };

  const amended = drafts.flatMap(({ own, late }) => {
    const seen = vectorOf(covering(own), id);
    return [...own, ...late.filter((one) => !includes(seen, vectorIn(one)))].filter(isAmended);
  });
  if (amended.length === 0) return undefined;
  const latest = latestOf(amended);
  const all = unionOf(amended.map(vectorIn));
  const open: Amended[] = [];
  for (const one of latest) {
    const [vector, value] = [vectorIn(one), valueIn(one)];
    // Two people who each set a stock from 10 to 9 may have taken two.
    const agrees = (other: Amended): boolean =>
      isSameJson(other.value, value) && (includes(other.vector, vector) || !isNumber(value));
    if (!isReleased(vector) && !open.some(agrees)) open.push({ vector, value });
  }

  /** The draft's value, if a write that no amendment has seen has changed it. */
  const ownChangeIn = ({ own, replaced }: Draft): { readonly value: string | undefined } | undefined => {
    const changed = latestOf(own).find((one) => {
      const value = valueIn(one);
      if (isAmended(one) && !isReleased(vectorIn(one)) && replaced.length === 0) return false;
      if (open.some((other) => includes(vectorIn(one), other.vector) && isSameJson(other.value, value))) return false;
      // A released value that a later amendment has replaced, if that was interrupted.
      if (isAmended(one) && replaced.length === 0 && open.some(({ vector }) => includes(vector, vectorIn(one))))
        return false;
      return (replaced.length > 0 ? replaced : [base]).every((before) => !isSameJson(valueIn(before), value));
    });
    return changed && { value: valueIn(changed) };
  };
  const changes = drafts.map(ownChangeIn);
  const [only, second] = open;
  const hasRelease = latest.some((one) => isReleased(vectorIn(one)));
  const isAgreed = (change: (typeof changes)[number]): boolean =>
    change === undefined || (isSameJson(change.value, only?.value) && !isNumber(change.value));
  if (only !== undefined && second === undefined && !hasRelease && changes.every(isAgreed)) {
    for (const draft of drafts) {
      draft.values.set(field, only.value);
      draft.marks = union(draft.marks, all);
    }
    return { vector: all, value: only.value };
  }
  if (open.some(({ value }) => isSameJson(value, valueIn(base)))) return 'unclear';
  const marks = open.length === 0 ? EMPTY_CONTEXT : union(all, releaseMark(all, id));
  for (const [at, draft] of drafts.entries()) {
    draft.values.set(field, (changes[at] ?? { value: valueIn(base) }).value);
    const isStale = latestOf(draft.own).some((one) => isAmended(one) && !isReleased(vectorIn(one)));
    draft.marks = unionOf([draft.marks, marks, isStale ? all : EMPTY_CONTEXT]);
  }
  return { rivals: open };
}

/** Whether the draft's siblings differ only in amendments. */
function isOneChange({ head, own, values }: Draft): boolean {
  return own.every((one) => one === head || isSameJson(withValues(one, values), withValues(head, values)));
}

/** Joins the sides that amendments have left without a change of their own to another side. This bounds their number. */
function withoutEmpty(sides: readonly Side[], baseText: string): readonly Side[] {
  const isEmpty = ({ head, text, siblings }: Side): boolean =>
    siblings.length > 0 && head.origin !== 'apart' && siblings.every(hasLastChange) && isSameJson(text, baseText);
  const keeper = sides.find((side) => !isEmpty(side) && side.siblings.length > 0);
  if (keeper === undefined) return sides;
  const siblings = [keeper, ...sides.filter(isEmpty)].flatMap((side) => side.siblings);
  return sides.filter((side) => !isEmpty(side)).map((side) => (side === keeper ? { ...side, siblings } : side));
}

function isNumber(json: string | undefined): boolean {
  return /^-?\d/.test(json ?? '');
}

function withValues(version: ReadSibling, values: ReadonlyMap<string, string | undefined>): string {
  const fields = fieldsOf(version);
  return [...values].reduce(
    (text, [field, value]) => (isSameJson(fields.get(field), value) ? text : withField(text, field, value)),
    utf8TextOf(version) ?? '',
  );
}

const parsed = new WeakMap<ReadSibling, ReadonlyMap<string, string>>();

function fieldsOf(version: ReadSibling): ReadonlyMap<string, string> {
  return parsed.getOrInsertComputed(
    version,
    () => new Map(fieldsOfText(utf8TextOf(version) ?? '')?.map((one) => [one.name, one.written])),
  );
}
