/** Merges a remote save into the local text, by the same rules as the members' automatic merge. */
import { languageOf } from '../../../main/shared/content-type.ts';
import { autoMerge } from '../../../main/shared/merge/auto-merge.ts';
import type { DeclaredField } from '../../../main/shared/merge/decision.ts';
import type { Version } from '../../../main/shared/merge/versions.ts';
import { withTablesMerged } from './table-merge.ts';

export interface Sides {
  /** The common base. */
  readonly common: string;
  readonly mine: string;
  readonly theirs: string;
  /** Determines whether the merge compares fields or lines. */
  readonly contentType: string;
  /** The declared columns of a record's folder. */
  readonly declared?: ReadonlyMap<string, DeclaredField> | undefined;
}

/**
 * Returns `undefined` if both sides changed the same line or field differently. Unlike a member, it also merges cells of
 * a note's table into columns that the other side has changed.
 */
export function mergeText(sides: Sides): string | undefined {
  const merged = mergeAsMember(sides);
  if (merged !== undefined || languageOf(sides.contentType) !== 'markdown') return merged;
  const texts = withTablesMerged(sides);
  return texts && mergeAsMember({ ...sides, ...texts });
}

export function mergeAsMember({ common, mine, theirs, contentType }: Sides): string | undefined {
  if (mine === common || mine === theirs) return theirs;
  if (theirs === common) return mine;
  const [base, ...sides] = [common, theirs, mine].map((value, at): Version => ({
    value,
    contentType,
    encoding: 'utf8',
    deleted: false,
    dot: `side:${at}`,
  }));
  return autoMerge(sides, base)?.value;
}

/** Three-way merge of a single value. Returns `undefined` if both sides changed it differently. */
export function mergeValue(common: string, mine: string, theirs: string): string | undefined {
  if (mine === common || mine === theirs) return theirs;
  return theirs === common ? mine : undefined;
}
