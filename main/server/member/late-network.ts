/**
 * Starts the network in the background. That takes longer than the rest of startup, so the engine serves from disk in
 * the meantime, as it does offline.
 */
import type { RunningHost } from '../../base/engine/engine.ts';

export class LateNetwork {
  /** Rejects when the network cannot start. */
  readonly online: Promise<void>;
  #host: RunningHost | undefined;
  #isOver = false;

  /** @param onStarted Not called after `stop()`. */
  constructor(start: () => Promise<RunningHost>, onStarted: (host: RunningHost) => void) {
    this.online = start().then((host) => {
      this.#host = host;
      if (!this.#isOver) onStarted(host);
    });
    // Callers that await `online` receive the error.
    this.online.catch(() => undefined);
  }

  /** `undefined` before the network has started, and after `stop()`. */
  get host(): RunningHost | undefined {
    return this.#isOver ? undefined : this.#host;
  }

  async stop(): Promise<void> {
    if (this.#isOver) return;
    this.#isOver = true;
    await this.online.catch(() => undefined);
    await this.#host?.stop();
  }
}
