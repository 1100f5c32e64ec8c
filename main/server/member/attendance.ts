/** Tells the engine whether anybody uses this member. Only the desktop app reports that it has no visible window. */
import type { EventEmitter } from 'node:events';
import type { Engine } from '../../base/engine/engine.ts';

export class Attendance {
  readonly #engine: () => Engine | undefined;
  #isHidden = false;
  #connections = 0;

  constructor(engine: () => Engine | undefined) {
    this.#engine = engine;
  }

  setHidden(isHidden: boolean): void {
    if (isHidden === this.#isHidden) return;
    this.#isHidden = isHidden;
    this.#report();
  }

  /** Counts a program's connection until it closes. */
  track(connection: EventEmitter): void {
    this.#count(1);
    connection.once('close', () => this.#count(-1));
  }

  /** A new engine assumes that it is attended. */
  engineStarted(): void {
    if (this.#isHidden) this.#report();
  }

  #count(change: number): void {
    this.#connections += change;
    if (this.#isHidden) this.#report();
  }

  #report(): void {
    this.#engine()?.setAttended(!this.#isHidden || this.#connections > 0);
  }
}
