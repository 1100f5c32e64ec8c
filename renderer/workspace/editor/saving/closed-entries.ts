/**
 * Entries that were closed with unsaved edits. Each keeps retrying until its save succeeds, or until the key is
 * reopened and the new entry takes over.
 */
import type { KeyName } from '../../../../main/contract/index.ts';
import { keyId } from '../../../../main/shared/same-key.ts';
import type { Draft } from '../drafts/drafts.ts';
import type { EntrySaving } from './entry-saving.svelte.ts';
import type { Moves, OpenText } from '../../../context/moves.svelte.ts';
import { createContext } from 'svelte';
import { SvelteMap } from 'svelte/reactivity';

export interface ClosedEntry {
  readonly entry: OpenText;
  readonly text: { readonly text: string };
  readonly draft: { readonly unsaved: Draft | null };
  readonly saving: Readonly<Pick<EntrySaving, 'needsSave' | 'mustExist' | 'lastSave' | 'suspend' | 'resume'>>;
}

export class ClosedEntries {
  readonly #moves: Pick<Moves, 'hold'>;
  readonly #all = new SvelteMap<string, { readonly closed: ClosedEntry; readonly release: () => void }>();

  constructor(moves: Pick<Moves, 'hold'>) {
    this.#moves = moves;
  }

  get isEmpty(): boolean {
    return this.#all.size === 0;
  }

  get names(): readonly KeyName[] {
    return [...this.#all.values()].map(({ closed: { entry } }) => ({ bucket: entry.bucket, key: entry.key }));
  }

  add(closed: ClosedEntry): void {
    this.#all.set(keyId(closed.entry), { closed, release: this.#moves.hold(closed.entry) });
  }

  /** Call when the entry's edits are saved or discarded. */
  remove(entry: OpenText): void {
    const held = this.#all.get(keyId(entry));
    if (held?.closed.entry !== entry) return;
    held.release();
    this.#all.delete(keyId(entry));
  }

  /** Suspends the closed entry of a key and hands it to the entry that reopens the key. */
  take(name: KeyName): ClosedEntry | undefined {
    const closed = this.#all.get(keyId(name))?.closed;
    if (closed === undefined) return undefined;
    closed.saving.suspend();
    this.remove(closed.entry);
    return closed;
  }

  /** Resumes a closed entry whose edits the reopened key did not take over. */
  giveBack(closed: ClosedEntry): void {
    this.add(closed);
    closed.saving.resume();
  }
}

export const [getClosedEntries, setClosedEntries] = createContext<ClosedEntries>();
