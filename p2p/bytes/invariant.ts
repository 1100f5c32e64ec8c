/** Signals a bug in this program, never bad input from a peer or a user. Stops the node. */
export class InvariantError extends Error {
  readonly code = 'INVARIANT';
}

export function invariant(holds: boolean, what: string): asserts holds {
  if (!holds) throw new InvariantError(what);
}
