/** Deliberate defects, for the tests of the checkers. */
export interface DiskFlaws {
  readonly answersBeforeDurable?: boolean;
  readonly keepsActorAndCounter?: boolean;
  readonly forgetsHints?: boolean;
  /** Hints are lost on restart. */
  readonly losesHintsAtStart?: boolean;
  readonly servesDamage?: boolean;
  /** In a query for two or more roots, the first root is cached from the first query and never refreshed. */
  readonly staleLeaves?: boolean;
  readonly sharesActor?: boolean;
  /** Overwritten rows are never purged, so damage can expose them again. */
  readonly purgesNothing?: boolean;
  /** A restored or cloned store keeps its old actor and counter. */
  readonly trustsBackups?: boolean;
}
