/**
 * Makes a user's change to the team (bucket settings, a removal) durable before it takes effect, is gossiped or is
 * acknowledged. If the commit fails, the change has no effect.
 *
 *     change ─► queue ─► built from current state ─► commit ─► still current? ──yes──► applied
 *                                    ▲                              └──no──┐
 *                                    └──── a peer sent a newer version ◄───┘
 *
 * Each commit also stores a flag, which stays until another machine has the same facts.
 *
 * Invariant: no peer or client learns of a change that this disk could lose.
 */
import type { Refusal } from '../kernel/commands.ts';
import type { Kernel } from '../kernel/kernel.ts';

/** A change that is prepared but not yet applied. */
export interface DurableChange {
  readonly row: string;
  readonly bytes: Uint8Array;
  /** No user made the change, so closing the device need not wait for it. */
  readonly isAutomatic?: boolean;
  /** False if the state it was built from has changed. */
  readonly isCurrent: () => boolean;
  /** Applies and publishes the change. */
  readonly apply: () => void;
  /** Called instead of `apply` if the disk refuses the row. */
  readonly failed?: () => void;
}

/** `refusal` is `undefined` if the change was applied or `make` produced none. */
export type FactsDone = (refusal: Refusal | undefined) => void;

/** Retry limit. It is reached only if peers change the same record during every attempt to commit. */
const TRIES_MAX = 8;
const UNSYNCED_FLAG = { kind: 'meta', name: 'self/unsynced-settings/1', bytes: Uint8Array.of(1) } as const;

export class DurableChanges {
  readonly #kernel: Kernel;
  /** The first is in progress. */
  readonly #changes: (() => void)[] = [];
  #isUnsynced = false;

  constructor(kernel: Kernel) {
    this.#kernel = kernel;
  }

  start(remembered: readonly { readonly name: string }[]): void {
    this.#isUnsynced = remembered.some(({ name }) => name === UNSYNCED_FLAG.name);
  }

  /** Whether a change may be on this machine only. */
  get isUnsynced(): boolean {
    return this.#isUnsynced;
  }

  /** Records that another machine has every applied change. A change in progress keeps the flag. */
  markSynced(): void {
    if (!this.#isUnsynced || this.isBusy) return;
    this.#isUnsynced = false;
    this.#kernel.commit([{ ...UNSYNCED_FLAG, bytes: undefined }], () => undefined);
  }

  get isBusy(): boolean {
    return this.#changes.length > 0;
  }

  /** @param make Called when earlier changes are done, and again if a peer's change intervenes. */
  change(make: () => DurableChange | undefined, done: FactsDone): void {
    let answer: FactsDone | undefined = done;
    const end: FactsDone = (refusal) => {
      this.#kernel.timers.cancel(timer);
      answer?.(refusal);
      answer = undefined;
    };
    const timer = this.#kernel.after(this.#kernel.config.requestTimeoutMs, () => {
      end({ kind: 'read-only', message: 'The disk didn’t respond in time. The change may still be saved.' });
    });
    const run = this.#kernel.reservations.held(() => {
      this.#run(make, 1, (refusal) => {
        end(refusal);
        this.#changes.shift();
        this.#changes[0]?.();
      });
    });
    this.#changes.push(run);
    if (this.#changes.length === 1) run();
  }

  #run(make: () => DurableChange | undefined, attempt: number, end: FactsDone): void {
    const fact = make();
    if (fact === undefined) {
      end(undefined);
      return;
    }
    const flags = fact.isAutomatic === true ? [] : [UNSYNCED_FLAG];
    this.#kernel.commit([{ kind: 'meta', name: fact.row, bytes: fact.bytes }, ...flags], (result) => {
      if (!result.ok) {
        fact.failed?.();
        end({ kind: 'read-only', message: result.message });
      } else if (fact.isCurrent()) {
        this.#isUnsynced ||= flags.length > 0;
        fact.apply();
        end(undefined);
      } else if (attempt < TRIES_MAX) this.#run(make, attempt + 1, end);
      else end({ kind: 'overloaded', message: 'Other devices keep changing the same setting. Try again.' });
    });
  }
}
