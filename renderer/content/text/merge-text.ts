/** Merges a remote save into the local text, by the same rules as the members' automatic merge. */
import { languageOf } from '../../../main/shared/content-type.ts';
import { autoMerge } from '../../../main/shared/merge/auto-merge.ts';
import type { DeclaredField } from '../../../main/shared/merge/decision.ts';
import { bodyFieldOf } from '../../../main/shared/merge/body-field.ts';
import { specsOf } from '../../../main/shared/merge/json-merge.ts';
import type { Period } from '../../../main/shared/merge/periods.ts';
import type { Version } from '../../../main/shared/merge/versions.ts';
import { bodyIn, withBody } from './record-body.ts';
import { withTablesMerged, type Texts } from './table-merge.ts';

export interface Sides extends Texts {
  /** Determines whether the merge compares fields or lines. */
  readonly contentType: string;
  /** The declared columns of a record's folder. */
  readonly declared?: ReadonlyMap<string, DeclaredField> | undefined;
  readonly periods?: readonly Period[] | undefined;
  readonly key?: string | undefined;
}

/**
 * Returns `undefined` if both sides changed the same line or field differently. Unlike a member, it also merges cells of
 * a note's table into columns that the other side has changed.
 */
export function mergeEditorText(sides: Sides): string | undefined {
  const merged = mergeAsMember(sides);
  const language = languageOf(sides.contentType);
  if (merged !== undefined || language === 'text') return merged;
  const texts = language === 'json' ? withBodyMerged(sides) : withTablesMerged(sides);
  // If both changed a field alike, the rest of the records is equal, but each of them may have taken one from a stock.
  if (texts === undefined || (language === 'json' && texts.mine === texts.theirs && texts.mine !== texts.common))
    return undefined;
  return mergeAsMember({ ...sides, ...texts });
}

/**
 * Merges the bodies of a record as notes, and puts the result into all three sides, so that only other fields differ.
 * @returns `undefined` unless both sides changed the body and the merge succeeds.
 */
function withBodyMerged(sides: Sides): Sides | undefined {
  const field = bodyFieldOf(specsOf(sides.declared));
  const [common, mine, theirs] = [sides.common, sides.mine, sides.theirs].map((source) => bodyIn(source, field)?.text);
  if (common === undefined || mine === undefined || theirs === undefined) return undefined;
  if (mine === common || theirs === common || mine === theirs) return undefined;
  const body = mergeEditorText({ common, mine, theirs, contentType: 'text/markdown' });
  if (body === undefined) return undefined;
  const merged = (source: string): string => withBody(source, field, body);
  return { ...sides, common: merged(sides.common), mine: merged(sides.mine), theirs: merged(sides.theirs) };
}

export function mergeAsMember({
  common,
  mine,
  theirs,
  contentType,
  declared,
  periods,
  key,
}: Sides): string | undefined {
  if (mine === common || mine === theirs) return theirs;
  if (theirs === common) return mine;
  const [base, ...sides] = [common, theirs, mine].map((value, at): Version => ({
    value,
    contentType,
    encoding: 'utf8',
    deleted: false,
    dot: `side:${at}`,
  }));
  return autoMerge(sides, base, specsOf(declared), periods, key)?.value;
}

/** Three-way merge of a single value. Returns `undefined` if both sides changed it differently. */
export function mergeValue(common: string, mine: string, theirs: string): string | undefined {
  if (mine === common || mine === theirs) return theirs;
  return theirs === common ? mine : undefined;
}
