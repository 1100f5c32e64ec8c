/** Tracks the files that only this page has. Leaving the page drops them, and the member's status cannot tell. */
import { untrack } from 'svelte';
import { SvelteSet } from 'svelte/reactivity';
import type { UploadState } from '../../main/contract/device/desktop.ts';

const BY_PRECEDENCE = ['running', 'failed', 'paused'] as const;

export class PendingUploads {
  readonly #sources = new SvelteSet<() => UploadState>();
  readonly #current: UploadState = $derived.by(() => {
    const states = [...this.#sources].map((stateOf) => stateOf());
    return BY_PRECEDENCE.find((state) => states.includes(state)) ?? 'none';
  });
  #last = $state<UploadState>('none');

  readonly isAny = $derived(this.#current !== 'none');
  /** The state to report. It outlasts the uploads until the member's status includes their files. */
  readonly state: UploadState = $derived(this.isAny ? this.#current : this.#last);

  constructor(refreshStatus: () => Promise<void>) {
    $effect.root(() => {
      $effect(() => {
        let isLatest = true;
        if (this.isAny) this.#last = this.#current;
        else if (untrack(() => this.#last) !== 'none')
          void untrack(refreshStatus).then(() => isLatest && (this.#last = 'none'));
        return () => (isLatest = false);
      });
    });
  }

  /**
   * @param stateOf Must be reactive.
   * @returns a function that removes the source.
   */
  add(stateOf: () => UploadState): () => void {
    this.#sources.add(stateOf);
    return () => void this.#sources.delete(stateOf);
  }

  /** Counts as a running upload until `work` settles. */
  track<T>(work: Promise<T>): Promise<T> {
    return work.finally(this.add(() => 'running'));
  }
}
