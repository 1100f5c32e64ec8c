/** Tracks whether the attempts of a write have gone to more than one member. */
import type { Connection } from './connection.ts';
import { isTransient, isUnsent, newError } from './error-kinds.ts';
import { RingleafError } from './error.ts';

export class Failover {
  readonly #connection: Connection;
  #switches: number;
  /** `Connection.switches` before the first attempt that may have been stored. */
  since: number | undefined;

  constructor(connection: Connection) {
    this.#connection = connection;
    this.#switches = connection.switches;
  }

  /** Records a failed attempt, and returns its error. A refusal says nothing about an attempt at an earlier member. */
  failed<E>(cause: E): E | RingleafError {
    const { switches } = this.#connection;
    if (isTransient(cause)) {
      if (!isUnsent(cause)) this.since ??= this.#switches;
      this.#switches = switches;
    } else if (cause instanceof RingleafError && cause.status !== undefined && (this.since ?? switches) < switches)
      return newError('OUTCOME_UNKNOWN', `A lost member may have this write. The next one says: ${cause.message}`, {
        cause,
      });
    return cause;
  }
}
