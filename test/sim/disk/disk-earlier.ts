/**
 * Stale rows: the overwritten or deleted states that older tables still hold. If the block with the newest state is
 * lost, a read returns one of these.
 */
import type { StoredHint } from '../../../p2p/ports.ts';
import type { StoredObject } from './disk-image.ts';

/** `undefined` if the key was absent. */
export type EarlierState = StoredObject | undefined;

/** The number of earlier states kept per key. */
const STATES_MAX = 8;

export class EarlierStates {
  readonly #states = new Map<string, EarlierState[]>();
  readonly #hints = new Map<string, Map<string, StoredHint>>();

  keep(keyId: string, state: EarlierState): void {
    const states = this.#states.get(keyId) ?? [];
    this.#states.set(keyId, [...states, state].slice(-STATES_MAX));
  }

  keepHint(hint: StoredHint): void {
    const ofKey = this.#hints.get(hint.ref.id) ?? new Map<string, StoredHint>();
    this.#hints.set(hint.ref.id, ofKey.set(hint.target, hint));
  }

  /** Oldest first. */
  of(keyId: string): readonly EarlierState[] {
    return this.#states.get(keyId) ?? [];
  }

  hintsOf(keyId: string): readonly StoredHint[] {
    return [...(this.#hints.get(keyId)?.values() ?? [])];
  }

  keyIds(): readonly string[] {
    return [...new Set([...this.#states.keys(), ...this.#hints.keys()])];
  }

  /** Simulates a compaction of these keys, or of all. */
  purge(keyIds: readonly string[] = this.keyIds()): void {
    for (const id of keyIds) {
      this.#states.delete(id);
      this.#hints.delete(id);
    }
  }
}
