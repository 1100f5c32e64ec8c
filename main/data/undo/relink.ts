import { UNSIZED_KEYS } from '../../base/engine/groups.ts';
import type { Keys } from '../../base/engine/keys.ts';
import { eachLimit } from '../../shared/each-limit.ts';
import type { Move } from '../../shared/links/plan.ts';
import { keyId } from '../../shared/same-key.ts';
import { relink } from '../links/relink.ts';
import type { Links } from '../links/links.ts';

/**
 * Rewrites the links in texts that date from before these moves. Returns false if some may have been missed.
 * @param restored The `keyId` of the present key of each such text.
 */
export async function relinkRestored(
  keys: Keys,
  links: Pick<Links, 'planRelink'>,
  moves: readonly Move[],
  restored: ReadonlySet<string>,
): Promise<boolean> {
  if (moves.length === 0 || restored.size === 0) return true;
  const names = new Map(moves.map(({ from, to }) => [keyId(from), to]));
  const { sources, complete } = await links.planRelink(moves);
  let isComplete = complete;
  await eachLimit(sources, UNSIZED_KEYS, async ({ rewrites, ...source }) => {
    const name = names.get(keyId(source)) ?? source;
    if (restored.has(keyId(name)) && (await relink(keys, name, rewrites)) === 'skipped') isComplete = false;
  });
  return isComplete;
}
