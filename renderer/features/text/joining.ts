/** Joins text that somebody else saved with the text that is being typed here, by the rules by which members merge. */
import { mergedByItself } from '../../../main/shared/merge/by-itself.ts';
import type { Version } from '../../../main/shared/merge/versions.ts';

export interface Sides {
  /** The text that both were made from. */
  readonly common: string;
  readonly mine: string;
  readonly theirs: string;
  /** Decides whether fields or lines are compared. */
  readonly contentType: string;
}

/** `undefined`: both changed the same line or field, each in another way. */
export function joinedText({ common, mine, theirs, contentType }: Sides): string | undefined {
  if (mine === common || mine === theirs) return theirs;
  if (theirs === common) return mine;
  const [base, ...sides] = [common, theirs, mine].map((value, at): Version => ({
    value,
    contentType,
    encoding: 'utf8',
    deleted: false,
    dot: `side:${at}`,
  }));
  return mergedByItself(sides, base)?.value;
}

/** The side that changed it wins; `undefined`: each chose another. */
export function joinedChoice(common: string, mine: string, theirs: string): string | undefined {
  if (mine === common || mine === theirs) return theirs;
  return theirs === common ? mine : undefined;
}
