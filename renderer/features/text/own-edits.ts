/**
 * A text, and the way back and forth through what its person did to it.
 *
 * Text from outside comes in by `opened` and `received` alone, and is no step. A step that others
 * wrote over keeps the two texts it led between. It is taken by a merge, as two people's edits are:
 *
 *      end of the step ──step──▶ its other end           common    mine
 *            ▲
 *            │ apart
 *         text now ─────────────▶ text after undo         theirs    merged
 *
 * So undo never makes a value that nobody wrote. A step that contradicts what others wrote goes.
 */
import {
  apply,
  changesOf,
  endOf,
  invert,
  isNothing,
  join,
  replacement,
  type Changes,
} from '../../../main/shared/merge/changes.ts';
import { joinedText, type Sides } from './joining.ts';

/** One step away from the text that stands now: back in `past`, and forth in `future`. */
interface Step {
  /** The edited part; the same again within a run of typing is the same step. */
  readonly what: string;
  /** From the text now, or the other end of the step before this one, to where this one begins. */
  readonly apart: Changes;
  readonly changes: Changes;
  /** From where it begins to the text that was saved last while somebody typed on. */
  readonly saved?: Changes;
}

export interface OwnEdits {
  readonly text: string;
  /** Decides how the steps are merged with what others wrote. */
  readonly contentType: string;
  /** The one to take back next is last. */
  readonly past: readonly Step[];
  /** The one to do again next is last. */
  readonly future: readonly Step[];
}

export interface Turned {
  readonly edits: OwnEdits;
  /** Where in the text it happened. */
  readonly at: number;
}

/** What others made of the last text that was theirs as well as one's own. */
export type News = Omit<Sides, 'mine'>;

const STEPS_MAX = 500;
/** Limit for the text that all steps cut out and put in. */
const CHARACTERS_MAX = 4_000_000;
/** At one time: a merge of a long list takes some 50 ms. */
const MERGES_MAX = 10;

export function opened(text: string): OwnEdits {
  return { text, contentType: '', past: [], future: [] };
}

/** `goesOn`: the same step as the one before, if that was of the same `what`. */
export function edited(edits: OwnEdits, changes: Changes, what: string, goesOn: boolean): OwnEdits {
  if (isNothing(changes)) return edits;
  const { past, future } = edits;
  const text = apply(edits.text, changes);
  const last = past.at(-1);
  const isSame = goesOn && future.length === 0 && last?.what === what && isNothing(last.apart);
  const back = invert(changes);
  const step = isSame
    ? {
        ...last,
        apart: changesOf(text, []),
        changes: join(back, last.changes),
        ...(last.saved && { saved: join(back, last.saved) }),
      }
    : stepFrom(text, what, back);
  return { ...edits, text, past: bounded([...(isSame ? past.slice(0, -1) : past), step]), future: [] };
}

/** The text is being saved as it is now. */
export function kept(edits: OwnEdits): OwnEdits {
  const last = edits.past.at(-1);
  return last === undefined || !isNothing(last.apart)
    ? edits
    : { ...edits, past: [...edits.past.slice(0, -1), { ...last, saved: last.apart }] };
}

export function undone(edits: OwnEdits): Turned | undefined {
  const turned = taken(edits, edits.past, edits.future);
  return turned && { edits: { ...edits, text: turned.text, past: turned.ahead, future: turned.behind }, at: turned.at };
}

export function redone(edits: OwnEdits): Turned | undefined {
  const turned = taken(edits, edits.future, edits.past);
  return turned && { edits: { ...edits, text: turned.text, past: turned.behind, future: turned.ahead }, at: turned.at };
}

/**
 * @param joined What stands afterwards. Where the steps pass through the common text, theirs stands there: so undo of all
 * that is unsaved leads to what others have, and what both did is no step any more.
 */
export function received({ text, past, future }: OwnEdits, news: News, joined: string): OwnEdits {
  const { contentType } = news;
  const [back, forth] = [past, future].map((steps) =>
    lasting(joined, laidOver(news, text, steps, joined), contentType),
  );
  return { text: joined, contentType, past: back ?? [], future: forth ?? [] };
}

function taken({ text, contentType }: OwnEdits, ahead: readonly Step[], behind: readonly Step[]) {
  const step = ahead.at(-1);
  const after = step && led(text, step, contentType);
  if (step === undefined || after === undefined) return undefined;
  const isExact = isNothing(step.apart);
  const changes = isExact ? step.changes : replacement(text, after);
  const rest = isExact
    ? ahead.slice(0, -1)
    : movedFrom(ahead.slice(0, -1), join(invert(changes), join(step.apart, step.changes)));
  return {
    text: after,
    ahead: lasting(after, rest, contentType),
    behind: [...behind, stepFrom(after, step.what, invert(changes))],
    at: endOf(changes),
  };
}

/** `undefined`: others changed the same. */
function led(text: string, { apart, changes }: Step, contentType: string): string | undefined {
  const common = apply(text, apart);
  return joinedText({ common, mine: apply(common, changes), theirs: text, contentType });
}

/** Without the next steps that lead nowhere now. */
function lasting(text: string, steps: readonly Step[], contentType: string): readonly Step[] {
  let left = steps;
  for (let merges = 0; merges < MERGES_MAX; merges += 1) {
    const next = left.at(-1);
    if (next === undefined || isNothing(next.apart)) return left;
    const after = led(text, next, contentType);
    if (after !== undefined && after !== text) return left;
    left = movedFrom(left.slice(0, -1), join(next.apart, next.changes));
  }
  return [];
}

/** `way` leads from the text now to where the steps were before. */
function movedFrom(steps: readonly Step[], way: Changes): readonly Step[] {
  const next = steps.at(-1);
  return next === undefined ? steps : [...steps.slice(0, -1), { ...next, apart: join(way, next.apart) }];
}

function laidOver(news: News, text: string, steps: readonly Step[], joined: string): readonly Step[] {
  const { common, theirs } = news;
  const found = partedAt(common, text, steps);
  if (found === undefined) return movedFrom(steps, replacement(joined, text));
  const over: Step[] = [];
  let end = theirs;
  for (const [index, { what, from }] of found.unsaved.entries()) {
    const later = found.unsaved.length - 1 - index;
    if (later > MERGES_MAX) continue;
    const start = later === 0 ? joined : joinedText({ ...news, mine: from });
    if (start === undefined || start === end) continue;
    over.push(stepFrom(start, what, replacement(start, end)));
    end = start;
  }
  return [...movedFrom(found.rest, replacement(theirs, common)), ...over];
}

interface Parted {
  /** Steps that lead on from the common text. */
  readonly rest: readonly Step[];
  /** Those between it and the text now, the latest last, and where each begins. */
  readonly unsaved: readonly { readonly what: string; readonly from: string }[];
}

/** Where they pass through it several times, the first time counts: what was done and undone since is a way round. */
function partedAt(common: string, text: string, steps: readonly Step[]): Parted | undefined {
  let [at, rest, unsaved] = [text, steps, [] as Parted['unsaved']];
  let found: Parted | undefined;
  for (;;) {
    if (at === common) found = { rest, unsaved };
    const step = rest.at(-1);
    if (step === undefined || !isNothing(step.apart)) return found;
    const end = apply(at, step.changes);
    [rest, unsaved] = [rest.slice(0, -1), [{ what: step.what, from: at }, ...unsaved]];
    if (step.saved !== undefined && apply(at, step.saved) === common) {
      found = { rest: [...rest, stepFrom(common, step.what, replacement(common, end))], unsaved };
    }
    at = end;
  }
}

function stepFrom(text: string, what: string, changes: Changes): Step {
  return { what, apart: changesOf(text, []), changes };
}

/** Beyond the bounds the oldest steps become one, or the oldest goes if others wrote in between. */
function bounded(past: readonly Step[]): readonly Step[] {
  const [first, second, ...rest] = past;
  if (first === undefined || second === undefined) return past;
  const characters = past.reduce((sum, { apart, changes }) => sum + sizeOf(apart) + sizeOf(changes), 0);
  if (past.length <= STEPS_MAX && characters <= CHARACTERS_MAX) return past;
  return bounded([
    isNothing(first.apart) ? { ...second, changes: join(second.changes, first.changes) } : second,
    ...rest,
  ]);
}

function sizeOf(changes: Changes): number {
  return changes.reduce((sum, part) => sum + (part.do === 'keep' ? 0 : part.text.length), 0);
}
