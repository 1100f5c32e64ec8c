/**
 * State of the "No other device is reached" banner. It appears after a delay and, once dismissed, stays hidden until
 * the next outage.
 */
import type { Status } from '../../../main/contract/index.ts';
import { createContext } from 'svelte';

/** Longer than discovery takes after startup. */
export const LONE_AFTER_MS = 8_000;

export class Lone {
  #sinceMs: number | null = null;
  /** True once the isolation has outlasted the delay, even if the banner was dismissed. */
  isSo = $state(false);
  #isPutAway = $state(false);

  get isShown(): boolean {
    return this.isSo && !this.#isPutAway;
  }

  /** Call with each new status. */
  look(status: Status | null, nowMs: number): void {
    if (status !== null && isLone(status)) {
      this.#sinceMs ??= nowMs;
      this.isSo = nowMs - this.#sinceMs >= LONE_AFTER_MS;
    } else {
      this.#sinceMs = null;
      this.isSo = false;
      this.#isPutAway = false;
    }
  }

  putAway(): void {
    this.#isPutAway = true;
  }
}

function isLone({ team, membership, counts, quarantine }: Status): boolean {
  const hasPlace =
    team !== null && membership !== null && membership.status !== 'removed' && membership.status !== 'left';
  return hasPlace && quarantine === null && counts.members > 1 && counts.alive <= 1;
}

export const [getIsolation, setIsolation] = createContext<Lone>();
