/** Merges two people's edits that are marked in a text. */
import assert from 'node:assert/strict';
import type { Splice } from '../../../../../main/shared/merge/changes.ts';
import { interleave } from '../../../../../renderer/content/text/interleave.ts';
import { applySplices } from '../../../../../renderer/content/text/unsaved.ts';

const EDIT = /\{([^|}]*)\|([^}]*)\}/g;

/** Reads edits that are written as `{removed|inserted}`. */
function parse(marked: string): { readonly common: string; readonly splices: readonly Splice[] } {
  const original = (text: string): string => text.replaceAll(EDIT, '$1');
  const splices = [...marked.matchAll(EDIT)].map(({ index, 1: removed = '', 2: insert = '' }) => {
    const from = original(marked.slice(0, index)).length;
    return { from, to: from + removed.length, insert };
  });
  return { common: original(marked), splices };
}

/**
 * Checks the merge in both windows. `undefined` expects a conflict.
 * @param saves Earlier saves by the author of `one`, oldest first.
 */
export function assertMerged(
  one: string,
  other: string,
  expected: string | undefined,
  contentType = 'text/markdown',
  saves: readonly string[] = [],
): void {
  const [first, second] = [parse(one), parse(other)];
  assert.equal(first.common, second.common);
  for (const isFirst of [false, true]) {
    const [{ common, splices: own }, { splices: others }] = isFirst ? [second, first] : [first, second];
    const [mine, theirs] = [applySplices(common, own), applySplices(common, others)];
    const sides = [isFirst ? 'others' : 'own'] as const;
    const recentSaves = () => saves.map(parse).map((save) => ({ ...save, before: save.common, by: 'one', sides }));
    const typed = { own, others, isFirst, recentSaves };
    assert.equal(interleave({ common, mine, theirs, contentType }, typed)?.text, expected, `${one} and ${other}`);
  }
}
