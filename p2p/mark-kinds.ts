/**
 * Every kind of mark that a causal context can carry. Contexts are never pruned, so a prefix can never be reused.
 * `npm run openapi` copies this table into p2p/README.md.
 */

export const MARKS = {
  arrival: { prefix: '@<', means: 'the record was created at this key, or moved here' },
  departure: { prefix: '@>', means: 'the record left this key' },
  ended: { prefix: '@-', means: 'another record took the key of a deleted one' },
  deletion: { prefix: '@x', means: 'the record was deleted' },
  otherTeam: { prefix: '@/', means: 'the record moved to another team' },
  carried: { prefix: '@+', means: 'this version was copied here by a move, or recovered from a deletion' },
  rewritten: { prefix: '@r', means: 'the version that several link rewrites began with' },
  numbered: { prefix: '@&', means: 'the record was renamed before it followed its folder, and keeps its `@~`' },
  question: { prefix: '@?', means: 'the record got two titles concurrently' },
  answer: { prefix: '@!', means: 'a user chose one of those titles' },
  origin: { prefix: '@=', means: "the record's origin" },
  movement: { prefix: '@#', means: 'the movements of a count' },
  amended: { prefix: '@f', means: 'a field was changed while the record was in conflict' },
  patched: { prefix: '@p', means: "one of a device's latest patches of the record in conflict" },
  folderMove: { prefix: '@~', means: "the writer had seen a folder's move" },
  imported: { prefix: '@i', means: 'the version came from a backup' },
  expired: { prefix: '@e', means: 'the record has expired, or was restored afterwards' },
  segment: { prefix: '@s', means: 'a packed segment of the context' },
  failover: { prefix: '@w', means: 'the write was retried at another coordinator' },
} as const;

/** Replaces the stay in the deletion mark of a move. A key that a record has moved away from is *vacated*. */
export const VACATED = '>';
