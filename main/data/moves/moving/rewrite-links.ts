import { type ReadSibling, union } from '../../../../p2p/index.ts';
import type { Keys } from '../../../base/engine/keys.ts';
import { covering } from '../../../base/formats/versions.ts';
import { attempt } from '../proofs/proof.ts';
import { type KeyRead, replaceVersions } from '../proofs/replace.ts';
import { marksToRewrite } from '../record/rewrites.ts';

/**
 * Replaces one sibling by a value that differs only in the targets of links. It keeps its author and is no edit.
 * @param field A field that repeats the record's key, and may differ too.
 * @returns False if the value differs in more.
 */
export async function rewriteLinks(
  ports: Keys,
  key: KeyRead,
  sibling: ReadSibling,
  { value, field }: { readonly value: Uint8Array; readonly field?: string },
): Promise<boolean> {
  const step = {
    id: [sibling.dot],
    past: union(covering([sibling]), marksToRewrite(sibling)),
    kind: 'relink',
  } as const;
  const writing = replaceVersions(ports, key, { ...sibling, value }, step, { kind: 'relinked', field });
  return (await attempt(writing)).failure === undefined;
}
