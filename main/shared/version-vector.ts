/** The notation of version vectors that the window and the command line share. */
import type { Placement, VectorEntry } from '../contract/index.ts';

const TAG_CHARS = 4;

/** Names each actor after its writers. `tag`, the start of its id, is empty unless the name is missing or ambiguous. */
export function nameActors(
  { actors = [] }: Pick<Placement, 'actors'>,
  nameOf: (member: string) => string,
): readonly { readonly actor: string; readonly name: string; readonly tag: string }[] {
  const named = actors.map(({ actor, writers }) => ({ actor, name: writers.map(nameOf).join(' + ') }));
  return named.map(({ actor, name }) => {
    const isUnique = name !== '' && named.filter((other) => other.name === name).length === 1;
    return { actor, name, tag: isUnique ? '' : actor.slice(0, TAG_CHARS) };
  });
}

/** For example `4, 6-7`. Empty if the entry has no exceptions. */
export function formatExceptions({ except = [] }: VectorEntry): string {
  return except.map(({ from, to }) => (from === to ? from : `${from}-${to}`)).join(', ');
}
