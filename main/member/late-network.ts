/**
 * The network under a team's core. It takes longer to start than all the rest together, so the core
 * answers from the disk meanwhile, as it does while nobody is near.
 */
import type { RunningHost } from '../engine/engine.ts';

export class LateNetwork {
  /** Rejects when the network cannot start. */
  readonly online: Promise<void>;
  #host: RunningHost | undefined;
  #isOver = false;

  /** @param onStarted Not called once it is to stop. */
  constructor(start: () => Promise<RunningHost>, onStarted: (host: RunningHost) => void) {
    this.online = start().then((host) => {
      this.#host = host;
      if (!this.#isOver) onStarted(host);
    });
    // Whoever needs it waits for it, and hears of it then.
    this.online.catch(() => undefined);
  }

  /** `undefined` before it runs, and from when it is to stop. */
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
