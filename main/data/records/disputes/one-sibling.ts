/** Lets a client edit one sibling of a conflict, and leave the others as they are. */
import { randomUUID } from 'node:crypto';
import { contextOfToken, covers, difference, type ReadOutcome, withoutMarks } from '../../../../p2p/index.ts';
import { createWriteId } from '../../../../p2p/write-id.ts';
import { hasSameValue } from '../../../base/formats/values.ts';
import { dotOf, hashOfParts } from '../../../base/formats/versions.ts';
import type { Params, Sibling } from '../../../contract/index.ts';

const APART_ID_CHARS = 9;

/**
 * The fields that a read with `contexts` adds to a sibling.
 * @param shown The read with the counts and amendments that each sibling lacks.
 */
export function siblingContext(
  { bucket, key, ownContext = '' }: Params<'get'>,
  { stored, shown }: { readonly stored: ReadOutcome; readonly shown: ReadOutcome },
  dot: string,
): Pick<Sibling, 'context' | 'continues'> {
  const context = stored.contexts?.get(dot);
  const [before, after] = [stored, shown].map(({ siblings }) => siblings.find((one) => one.dot === dot));
  // Writing such a value back would apply the other siblings' changes twice.
  if (context === undefined || before === undefined || after === undefined || !hasSameValue(before, after)) return {};
  const own = withoutMarks(contextOfToken(bucket, key, ownContext));
  const continues = own.upper.size > 0 && difference(own, contextOfToken(bucket, key, context)).upper.size === 0;
  return { context, ...(continues && { continues }) };
}

/** The id that gives a write the origin `apart`. Each retry gets the same one. */
export function apartWriteId(writeId: string = randomUUID()): string {
  return createWriteId('apartEdit', hashOfParts(writeId).slice(0, APART_ID_CHARS));
}

export function replacesApart(
  { bucket, key, context = '' }: Pick<Params<'put'>, 'bucket' | 'key' | 'context'>,
  { siblings }: ReadOutcome,
): boolean {
  const seen = contextOfToken(bucket, key, context);
  return siblings.some(({ origin, dot }) => origin === 'apart' && covers(seen, dotOf(dot)));
}
