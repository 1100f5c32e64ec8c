/**
 * Keys that were closed before all that was typed in them was saved. Each goes on trying until it is, or until the key is
 * opened again: then that one saves it.
 */
import type { KeyName } from '../../../main/contract/index.ts';
import type { Draft } from './drafts.ts';
import type { EntrySaving } from './entry-saving.svelte.ts';
import type { Moves, OpenText } from '../../context/moves.svelte.ts';
import { createContext } from 'svelte';

export interface ClosedEntry {
  readonly entry: OpenText;
  readonly text: { readonly text: string };
  readonly draft: { readonly unsaved: Draft | null };
  readonly saving: Pick<EntrySaving, 'isOwed' | 'isWanted' | 'writing' | 'stop' | 'goOn'>;
}

export class ClosedEntries {
  readonly #moves: Pick<Moves, 'hold'>;
  readonly #all = new Map<string, { readonly closed: ClosedEntry; readonly letGo: () => void }>();

  constructor(moves: Pick<Moves, 'hold'>) {
    this.#moves = moves;
  }

  add(closed: ClosedEntry): void {
    this.#all.set(idOf(closed.entry), { closed, letGo: this.#moves.hold(closed.entry) });
  }

  /** All of it is saved, or nobody wants it any more. */
  remove(entry: OpenText): void {
    const held = this.#all.get(idOf(entry));
    if (held?.closed.entry !== entry) return;
    held.letGo();
    this.#all.delete(idOf(entry));
  }

  /** For whoever opens the key again, and saves it from now on. */
  take(name: KeyName): ClosedEntry | undefined {
    const closed = this.#all.get(idOf(name))?.closed;
    if (closed === undefined) return undefined;
    closed.saving.stop();
    this.remove(closed.entry);
    return closed;
  }

  /** Nobody else saves it any more. */
  giveBack(closed: ClosedEntry): void {
    this.add(closed);
    closed.saving.goOn();
  }
}

function idOf({ bucket, key }: KeyName): string {
  return JSON.stringify([bucket, key]);
}

export const [getClosedEntries, setClosedEntries] = createContext<ClosedEntries>();
