/**
 * Joins saves of one line that crossed on the network. Members leave such siblings to people, but their writers saw
 * each other's typing, so a window joins them as if they had been saved in turn.
 */
import type { ReadResult, Sibling, TypedSplice } from '../../../main/contract/index.ts';
import { interleave } from './interleave.ts';
import { mergeEditorText, type Sides } from './merge-text.ts';
import { chained, type Typed } from './merge-typing.ts';
import type { PublishedSave } from './published.ts';
import { applySplices, goesFirst, savesLeadingTo, typedSplices, type SavedText } from './unsaved.ts';
import { wordSplices } from './word-splices.ts';

export interface JoinedSaves {
  readonly text: string;
  /** A sibling whose value is `text`. */
  readonly version: Sibling;
  /** The ids of the windows that saved the siblings. */
  readonly writers: readonly string[];
  /** The edits from the local saved text to `text`, if they are known exactly. */
  readonly splices: readonly TypedSplice[] | undefined;
}

/**
 * @param saved The texts that were saved while the key was open, newest first.
 * @returns `undefined` unless all siblings were published and their latest common version is known.
 */
export function joinSaves(
  { siblings, base, baseIsOld }: ReadResult,
  { savedText, declared, periods }: Pick<Sides, 'declared' | 'periods'> & { readonly savedText: string },
  saved: readonly SavedText[],
  findSave: (version: Sibling, text: string) => PublishedSave | undefined,
): JoinedSaves | undefined {
  if (base?.encoding !== 'utf8' || base.value === null || baseIsOld === true) return undefined;
  const { value: common, contentType, writtenBy: author } = base;
  const saves = siblings.flatMap((version) => {
    const isPlain = version.encoding === 'utf8' && version.contentType === contentType;
    const { value: text } = version;
    const save = isPlain && text !== null ? findSave(version, text) : undefined;
    if (save === undefined || text === null) return [];
    return [{ ...save, version, text, edits: save.splicesFrom(common) ?? typedSplices(common, text) }];
  });
  if (saves.length < siblings.length) return undefined;
  const first = saves.find(({ text }) => text === savedText) ?? saves[0];
  if (first === undefined) return undefined;
  let [text, own] = [first.text, first.edits];
  let splices: readonly TypedSplice[] = [];
  for (const save of saves.filter((one) => one !== first)) {
    const sides = { common, mine: text, theirs: save.text, contentType, declared, periods };
    const typed: Typed = {
      own,
      others: save.edits,
      isFirst: goesFirst(save, first, author),
      recentSaves: () => savesLeadingTo(common, saved, { own: first.member, others: save.member }),
    };
    const interleaved = interleave(sides, typed);
    // Lines come first, because two windows may each have joined the same saves.
    const next = mergeEditorText(sides) ?? interleaved?.text;
    if (next === undefined) return undefined;
    const added = (interleaved?.text === next ? interleaved.rebased?.remote : undefined) ?? wordSplices(text, next);
    [text, own, splices] = [next, chained(common, own, added), chained(first.text, splices, added)];
  }
  return {
    text,
    version: { ...first.version, value: text },
    writers: saves.map(({ window }) => window),
    splices: applySplices(savedText, splices) === text ? splices : undefined,
  };
}
