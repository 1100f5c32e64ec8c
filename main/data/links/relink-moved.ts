import { UNSIZED_KEYS } from '../../base/engine/groups.ts';
import { eachLimit } from '../../shared/each-limit.ts';
import type { Move, RelinkSource } from '../../shared/links/plan.ts';
import { keyId } from '../../shared/same-key.ts';
import type { MovePorts } from '../moves/ports.ts';
import type { Links } from './links.ts';
import { relink } from './relink.ts';

interface RelinkPorts {
  readonly ports: MovePorts;
  readonly links: Pick<Links, 'planRelink'>;
}

/** Rewrites the links to and from keys that have just moved. */
export async function relinkMoved(init: RelinkPorts, moves: readonly Move[]): Promise<void> {
  await eachLimit(await notesLinkingTo(init, moves), UNSIZED_KEYS, async ({ rewrites, ...note }) => {
    await relink(init.ports, note, rewrites);
  });
}

/** The notes whose links these moves break, by their present keys. */
export async function notesLinkingTo({ links }: RelinkPorts, moves: readonly Move[]): Promise<readonly RelinkSource[]> {
  if (moves.length === 0) return [];
  const now = new Map(moves.map(({ from, to }) => [keyId(from), to]));
  return (await links.planRelink(moves)).sources.map((source) => ({ ...source, ...now.get(keyId(source)) }));
}
