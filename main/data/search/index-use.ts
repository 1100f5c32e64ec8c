/** Records whether anybody uses this device's search index, and so decides whether the device keeps one. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import * as v from 'valibot';
import type { Store } from '../../../p2p/index.ts';
import { type SavedRows, savedRows, savedValueOrUndefined } from '../../base/runtime/saved.ts';
import type { Scope } from '../../base/runtime/scope.ts';

/**
 *     unused     nobody has used the index, but the store is small enough to keep it anyway
 *     dropped    the store has outgrown the unused index
 *     building   somebody has used a dropped index, which has not been complete since
 *     used       the index is kept for good
 */
const STATE = v.picklist(['unused', 'dropped', 'building', 'used']);
type State = v.InferOutput<typeof STATE>;

interface IndexUseInit {
  readonly store: Pick<Store, 'meta' | 'commit' | 'counts'>;
  readonly dataDir: string;
  readonly team: string;
}

/** The index is outside the store's folder, so that archiving or copying the store leaves the index out. */
export const SEARCH_INDEX_DIR = 'search';
/** Indexing this many keys takes a few seconds. */
export const UNUSED_KEYS_MAX = 10_000;

export function indexFileOf({ dataDir, team }: Pick<IndexUseInit, 'dataDir' | 'team'>): string {
  return join(dataDir, SEARCH_INDEX_DIR, `${team}.sqlite`);
}

export class IndexUse {
  readonly #scope: Scope;
  readonly #init: IndexUseInit;
  readonly #rows: SavedRows<State>;
  /** `undefined` for an index from before 0.11. It is kept, because it may be in use. */
  #state: State | undefined;
  #saving: Promise<void> | undefined;

  static async open(scope: Scope, init: IndexUseInit): Promise<IndexUse> {
    const use = new IndexUse(scope, init);
    use.#state = savedValueOrUndefined(await use.#rows.read(init.team));
    if (use.#state === undefined && !existsSync(indexFileOf(init))) use.#set('unused');
    await use.#saving;
    return use;
  }

  private constructor(scope: Scope, init: IndexUseInit) {
    this.#scope = scope;
    this.#init = init;
    this.#rows = savedRows(init.store, 'search-use/1/', { schema: STATE });
    scope.onStop(() => this.#saving);
  }

  get state(): State | undefined {
    return this.#state;
  }

  checkSize(): void {
    if (this.#state === 'unused' && this.#init.store.counts().keys > UNUSED_KEYS_MAX) this.#set('dropped');
  }

  noteUse(): void {
    if (this.#state === 'dropped') this.#set('building');
    else if (this.#state !== 'building') this.#set('used');
  }

  noteBuilt(): void {
    this.#set('used');
  }

  /** A state that is not saved costs at most one more build. */
  #set(state: State): void {
    if (state === this.#state || this.#scope.signal.aborted) return;
    this.#state = state;
    this.#saving = this.#rows
      .put(this.#init.team, state)
      .catch((error: unknown) =>
        this.#scope.log('warn', 'The use of the search index could not be saved.', { err: error }),
      );
  }
}
