/** Deliberate defects, for the tests of the checkers. */
export interface DiskFlaws {
  readonly answersBeforeDurable?: boolean;
  readonly keepsActorAndCounter?: boolean;
  readonly forgetsHints?: boolean;
  /** Hints are lost on restart. */
  readonly losesHintsAtStart?: boolean;
  readonly servesDamage?: boolean;
  /** Queries for two or more Merkle roots return a stale cached value for the first root. */
  readonly staleLeaves?: boolean;
  readonly sharesActor?: boolean;
  /** Overwritten rows are never purged, so damage can expose them again. */
  readonly purgesNothing?: boolean;
  /** A restored or cloned store keeps its old actor and counter. */
  readonly trustsBackups?: boolean;
}
