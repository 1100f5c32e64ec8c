/** What went back to a time in this window, so that it can be taken back for as long as the window is open. */
import type { GoingBack } from './restore.svelte.ts';

export class WentBack {
  #all = $state.raw<readonly GoingBack[]>([]);

  /** Those with something left to take back, the latest first. */
  readonly open = $derived(this.#all.filter(({ written, isRunning }) => written > 0 && !isRunning));

  add(back: GoingBack): void {
    this.#all = [back, ...this.#all.filter((one) => one !== back && one.written > 0)];
  }
}
