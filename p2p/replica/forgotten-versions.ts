/**
 * The versions that this device must neither keep nor show, because the Trash was emptied. The list is in memory; the
 * member restores it at each start, before the network runs.
 */
import { type CausalContext, unionOf } from '../causality/causal-context.ts';
import { hasConcurrentEdit, lacksDeletion } from '../causality/forgetting.ts';
import type { KeyObject } from '../causality/sibling.ts';
import type { KeyRef } from '../types.ts';

export class ForgottenVersions {
  /** By key id, then by emptying. */
  readonly #contexts = new Map<string, Map<string, CausalContext>>();
  /** The key ids of each emptying. */
  readonly #keys = new Map<string, readonly string[]>();

  /** Replaces the versions that one emptying names. An empty list removes the emptying. */
  set(emptying: string, versions: readonly { readonly ref: KeyRef; readonly context: CausalContext }[]): void {
    for (const id of this.#keys.get(emptying) ?? []) {
      const contexts = this.#contexts.get(id);
      contexts?.delete(emptying);
      if (contexts?.size === 0) this.#contexts.delete(id);
    }
    this.#keys.delete(emptying);
    for (const { ref, context } of versions) {
      const contexts = this.#contexts.get(ref.id) ?? new Map<string, CausalContext>();
      const known = contexts.get(emptying);
      this.#contexts.set(ref.id, contexts.set(emptying, known === undefined ? context : unionOf([known, context])));
    }
    if (versions.length === 0) return;
    this.#keys.set(
      emptying,
      versions.map(({ ref }) => ref.id),
    );
  }

  /** Covers the versions to forget, given the key's current state. `undefined` if there are none. */
  of({ id }: KeyRef, object: KeyObject): CausalContext | undefined {
    const contexts = this.#contexts.get(id);
    return contexts && unionOf([...contexts.values()].filter((context) => !hasConcurrentEdit(object, context)));
  }

  /** Whether a version to forget is still current in this copy. */
  isCurrentIn({ id }: KeyRef, object: KeyObject): boolean {
    return [...(this.#contexts.get(id)?.values() ?? [])].some((context) => lacksDeletion(object, context));
  }
}
