/** The private link between an embedded member and its client. */

/** The key of a client's `EmbedderHooks`. It is a registered symbol, because each side has its own bundle. */
export const EMBEDDER_HOOKS = Symbol.for('ringleaf.embedderHooks');

/** Why the member is not running. */
export interface Downtime {
  readonly message: string;
  /** False if the host stopped the member. */
  readonly isCrash: boolean;
}

export interface EmbedderHooks {
  /** Is called after each failed connection. */
  explainDowntime?: () => Downtime | undefined;
  /** Refuses new calls, and ends reads and watches. Resolves when no write is pending. */
  drain(): Promise<unknown>;
}
