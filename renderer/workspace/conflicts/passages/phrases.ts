/**
 * Splits a disputed text into shared words and changed phrases, so that the user can take each change separately. This
 * is diff3 on words. Automatic merges never use it.
 */
import { parser } from '@lezer/markdown';
import { fieldKindOfValue } from '../../../../main/shared/fields/kinds.ts';
import { MARKDOWN_EXTENSIONS } from '../../../../main/shared/links/markdown.ts';
import { cellOf, type Cell, type Decision } from '../../../../main/shared/merge/decision.ts';
import { isBlankLine } from '../../../../main/shared/merge/outline.ts';
import { joinedHunks, lineHunks } from '../../../../main/shared/merge/text-diff.ts';
import { regionsOf, sliceOf, textIn } from '../../../../main/shared/merge/text-merge.ts';
import { splitUnspaced } from '../../../../main/shared/merge/unspaced-words.ts';
import type { RowDecision } from '../tabular/row-decision.ts';

export interface Phrase {
  /** The base's wording, then the others sorted, so that an index does not depend on the order of the versions. */
  readonly wordings: readonly string[];
  /** The index of each column's wording; `null` for a deleted version. */
  readonly byColumn: Picks;
}

export interface Phrasing {
  /** The text before each phrase, and after the last. */
  readonly shared: readonly string[];
  readonly phrases: readonly Phrase[];
}

/** The index of the chosen wording of each phrase; `null` while it is open. */
export type Picks = readonly (number | null)[];

/** Longer texts are chosen whole, because their word diff would block the window. */
const CHARS_MAX = 10_000;
/** The markers of a quote, heading, list item or task at the start of a line. */
export const LINE_MARKERS = /^[ \t]*(?:> ?|#{1,6} |(?:[-*+]|\d{1,9}[.)]) (?:\[[ xX]\] )?)+/gm;
/** A word includes its inner punctuation, so `KD-551`, `-2.5` and `10:30` are never split. */
const WORD = /\r?\n|[^\S\r\n]+|[^\s|，。、]*[^\s|，。、.,;:!?]|[^]/u;
const TOKEN = new RegExp(`${LINE_MARKERS.source}|${WORD.source}`, 'gmu');

const markdown = parser.configure(MARKDOWN_EXTENSIONS);
const cache = new WeakMap<Decision, Phrasing | undefined>();

/** Returns `undefined` unless the decision is a question about free text with a known base. */
export function phrasingOf(decision: Decision): Phrasing | undefined {
  if (!cache.has(decision)) cache.set(decision, isFreeText(decision) ? split(decision) : undefined);
  return cache.get(decision);
}

/** The text with the picked wordings; `undefined` while a phrase is open. */
export function pickedCell(decision: Decision, picks: Picks): Cell | undefined {
  const phrasing = phrasingOf(decision);
  const picked = phrasing?.phrases.map(({ wordings }, index) => wordings[picks[index] ?? -1]) ?? [];
  return phrasing && withWordings(phrasing, picked);
}

/** The text with every version's changes; `undefined` if two versions reword the same phrase. */
export function withAllChanges(phrasing: Phrasing): Cell | undefined {
  const all = phrasing.phrases.map(({ wordings: [before, ...changes] }) => {
    const areAddedSentences = before === '' && changes.every((text) => /^\s[^]*[.!?]$|[.!?]\s+$/.test(text));
    return changes.length === 1 || areAddedSentences ? changes.join('') : undefined;
  });
  return withWordings(phrasing, all);
}

/** The picks that give `result`, if it is the base, one version, or all changes together. Otherwise all are open. */
export function picksFor(decision: Decision, result: Cell | undefined): Picks {
  const phrases = phrasingOf(decision)?.phrases ?? [];
  const candidates = [
    phrases.map(() => 0),
    phrases.map(() => 1),
    ...decision.cells.map((_, column) => phrases.map(({ byColumn }) => byColumn[column] ?? null)),
  ];
  const givesResult = (picks: Picks): boolean => {
    const cell = pickedCell(decision, picks);
    return cell !== undefined && result !== undefined && textIn(cell) === textIn(result);
  };
  return candidates.find(givesResult) ?? phrases.map(() => null);
}

function withWordings({ shared }: Phrasing, wordings: readonly (string | undefined)[]): Cell | undefined {
  if (wordings.includes(undefined)) return undefined;
  return cellOf(shared.map((text, index) => text + (wordings[index] ?? '')).join(''));
}

function isFreeText({ kind, base, cells, verdict, declared, tabular }: RowDecision): boolean {
  if (tabular !== undefined) return false;
  if (verdict.state === 'auto' || base === undefined || (kind !== 'text' && kind !== 'field')) return false;
  return [base, ...cells].every((cell) => {
    if (cell.is !== 'value') return cell.is === 'deleted';
    const { value } = cell;
    if (typeof value !== 'string' || value.length > CHARS_MAX) return false;
    return kind === 'text' || (declared?.combination ?? fieldKindOfValue(value).combination?.(value)) === 'join';
  });
}

function split({ base, cells }: Decision): Phrasing {
  const before = tokensOf(base === undefined ? '' : textIn(base));
  const sides = cells.map((cell) => {
    if (cell.is === 'deleted') return undefined;
    const tokens = tokensOf(textIn(cell));
    // Adjacent words that one person changed, such as `5 ml` to `2 l`, are one change.
    return { lines: tokens, hunks: joinedHunks(before, lineHunks(before, tokens), isBlankLine) };
  });
  const shared: string[] = [];
  const phrases: Phrase[] = [];
  let done = 0;
  for (const region of regionsOf(sides.flatMap((side) => side?.hunks ?? []))) {
    const texts = sides.map((side) => side && sliceOf(side, region));
    const original = before.slice(region.start, region.end).join('');
    const wordings = [...new Set([original, ...texts.filter((text) => text !== undefined).sort()])];
    if (wordings.length === 1) continue;
    shared.push(before.slice(done, region.start).join(''));
    phrases.push({ wordings, byColumn: texts.map((text) => (text === undefined ? null : wordings.indexOf(text))) });
    done = region.end;
  }
  return { shared: [...shared, before.slice(done).join('')], phrases };
}

/** A link or a formatted span is one token, so that no choice separates its opening marker from its closing marker. */
function tokensOf(text: string): readonly string[] {
  const spans = markdown.parseInline(text, 0);
  const starts: number[] = [];
  let offset = 0;
  for (const { length } of text.match(TOKEN)?.flatMap(splitUnspaced) ?? []) {
    const start = offset;
    if (!spans.some(({ from, to }) => from < start && start < to)) starts.push(start);
    offset += length;
  }
  return starts.map((start, index) => text.slice(start, starts[index + 1]));
}
