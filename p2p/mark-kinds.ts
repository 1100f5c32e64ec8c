/** Every kind of mark that a causal context can carry. Contexts are never pruned, so a prefix can never be reused. */

export const MARKS = {
  /** The record was created at this key, or moved here. */
  arrival: { prefix: '@<' },
  /** The record left this key. */
  departure: { prefix: '@>' },
  /** Another record took the key of a deleted one. */
  ended: { prefix: '@-' },
  /** The record was deleted. */
  deletion: { prefix: '@x' },
  /** The record moved to another team. */
  otherTeam: { prefix: '@/' },
  /** This version was copied here by a move, or recovered from a deletion. */
  carried: { prefix: '@+' },
  /** The version that several link rewrites began with. */
  rewritten: { prefix: '@r' },
  /** The record was renamed before it followed its folder, and keeps its `@~`. */
  numbered: { prefix: '@&' },
  /** The record got two titles concurrently. */
  question: { prefix: '@?' },
  /** A user chose one of those titles. */
  answer: { prefix: '@!' },
  /** The record's origin. */
  origin: { prefix: '@=' },
  /** The movements of a count. */
  movement: { prefix: '@#' },
  /** A field was changed while the record was in conflict. */
  amended: { prefix: '@f' },
  /** One of a device's latest patches of the record in conflict. */
  patched: { prefix: '@p' },
  /** The writer had seen a folder's move. */
  folderMove: { prefix: '@~' },
  /** The version came from a backup. */
  imported: { prefix: '@i' },
  /** The record has expired, or was restored afterwards. */
  expired: { prefix: '@e' },
  /** A packed segment of the context. */
  segment: { prefix: '@s' },
  /** The write was retried at another coordinator. */
  failover: { prefix: '@w' },
} as const;

/** Replaces the stay in the deletion mark of a move. A key that a record has moved away from is *vacated*. */
export const VACATED = '>';

/** Replaces the move log's hash, at the same length, in the arrival mark of a record that was created at its key. */
export const BIRTH_LOG = '.'.repeat(14);
