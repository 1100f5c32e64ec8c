/**
 * State of the "No other device is reached" banner. It appears after a delay and, once dismissed, stays hidden until
 * the next outage.
 */
import type { Status } from '../../../main/contract/index.ts';
import { createContext } from 'svelte';

/** How long a device must be without peers to count as isolated. Longer than peer discovery takes after startup. */
export const ISOLATED_AFTER_MS = 8_000;

export class Isolation {
  #sinceMs: number | null = null;
  /** True once the isolation has outlasted the delay, even if the banner was dismissed. */
  isIsolated = $state(false);
  #isDismissed = $state(false);

  get isShown(): boolean {
    return this.isIsolated && !this.#isDismissed;
  }

  /** Call with each new status. */
  update(status: Status | null, nowMs: number): void {
    if (status !== null && isIsolated(status)) {
      this.#sinceMs ??= nowMs;
      this.isIsolated = nowMs - this.#sinceMs >= ISOLATED_AFTER_MS;
    } else {
      this.#sinceMs = null;
      this.isIsolated = false;
      this.#isDismissed = false;
    }
  }

  dismiss(): void {
    this.#isDismissed = true;
  }
}

function isIsolated({ team, membership, counts, quarantine }: Status): boolean {
  const hasPlace =
    team !== null && membership !== null && membership.status !== 'removed' && membership.status !== 'left';
  return hasPlace && quarantine === null && counts.members > 1 && counts.alive <= 1;
}

export const [getIsolation, setIsolation] = createContext<Isolation>();
