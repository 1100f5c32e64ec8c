import { UNSIZED_KEYS } from '../../base/engine/groups.ts';
import type { Keys } from '../../base/engine/keys.ts';
import { eachLimit } from '../../shared/each-limit.ts';
import type { Move, RelinkSource } from '../../shared/links/plan.ts';
import { keyId } from '../../shared/same-key.ts';
import type { Links } from './links.ts';
import { relink } from './relink.ts';

interface RelinkPorts {
  readonly ports: Keys;
  readonly links: Pick<Links, 'planRelink'>;
  /** Ends a wait for an index that is being built. */
  readonly signal?: AbortSignal | undefined;
}

/** Rewrites the links to and from keys that have just moved. Returns false if some may be left. */
export async function relinkMoved(init: RelinkPorts, moves: readonly Move[]): Promise<boolean> {
  const { sources, complete } = await planRelinkAfterMoves(init, moves);
  let isComplete = complete;
  await eachLimit(sources, UNSIZED_KEYS, async ({ rewrites, ...note }) => {
    if ((await relink(init.ports, note, rewrites)) === 'skipped') isComplete = false;
  });
  return isComplete;
}

/** The notes whose links these moves break, by their present keys. */
export async function notesLinkingTo(init: RelinkPorts, moves: readonly Move[]): Promise<readonly RelinkSource[]> {
  return (await planRelinkAfterMoves(init, moves)).sources;
}

async function planRelinkAfterMoves(
  { links, signal }: RelinkPorts,
  moves: readonly Move[],
): ReturnType<Links['planRelink']> {
  if (moves.length === 0) return { sources: [], complete: true };
  const now = new Map(moves.map(({ from, to }) => [keyId(from), to]));
  const { sources, complete } = await links.planRelink(moves, signal);
  return { sources: sources.map((source) => ({ ...source, ...now.get(keyId(source)) })), complete };
}
