/**
 * Tracks files with parts that were written only locally while other devices were offline. Each file has a store row
 * until its parts are replicated. Nothing else would reveal them after a restart, because a part that this device owns
 * has no hint.
 */
import * as v from 'valibot';
import type { Store } from '../../../p2p/index.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import { savedRows, type SavedSet } from '../../base/runtime/saved.ts';
import { repeat } from '../../base/runtime/work-queue.ts';
import type { Parts } from './parts.ts';

/** Only the name of a row matters. Earlier releases wrote a byte that is not JSON. */
const ROW = 'scarce-file/';
const LOOK_MS = 30_000;

export interface UnreplicatedInit {
  readonly store: Pick<Store, 'meta' | 'commit'>;
  readonly parts: Pick<Parts, 'known' | 'haveCopies'>;
}

export class UnreplicatedFiles {
  readonly #signal: AbortSignal;
  readonly #parts: UnreplicatedInit['parts'];
  readonly #rows: SavedSet<true>;
  readonly #noted: Map<string, Promise<void>>;
  /** Files that received parts since the last check, and may receive more. */
  readonly #growing = new Set<string>();
  /** Files recorded before startup. */
  readonly #inherited: Set<string>;

  private constructor(scope: Scope, parts: UnreplicatedInit['parts'], rows: SavedSet<true>, ids: readonly string[]) {
    this.#signal = scope.signal;
    this.#parts = parts;
    this.#rows = rows;
    this.#noted = new Map(ids.map((id) => [id, Promise.resolve()]));
    this.#inherited = new Set(ids);
    const failure = 'Copies of files could not be counted; it is tried again.';
    repeat(scope, { firstMs: LOOK_MS, restMs: LOOK_MS, failure }, () => this.refresh());
  }

  static async open(scope: Scope, { store, parts }: UnreplicatedInit): Promise<UnreplicatedFiles> {
    const rows = savedRows(store, ROW, { schema: v.literal(true) });
    return new UnreplicatedFiles(scope, parts, rows, [...(await rows.all()).keys()]);
  }

  /** The number of files from before startup that may have local-only parts. Later files are counted as writes. */
  get inherited(): number {
    return this.#inherited.size;
  }

  /** Call this before each local-only part write. Disk errors are ignored here, because that write reports them. */
  async note(id: string): Promise<void> {
    this.#growing.add(id);
    const noting = this.#noted.getOrInsertComputed(id, () =>
      this.#rows.put(id, true).catch(() => void this.#noted.delete(id)),
    );
    await noting;
  }

  /** Stops tracking the files that are now replicated or deleted. */
  async refresh(): Promise<void> {
    const growing = new Set(this.#growing);
    this.#growing.clear();
    for (const id of this.#noted.keys()) {
      if (this.#signal.aborted) return;
      if (growing.has(id) || (await this.#isScarce(id)) || this.#growing.has(id)) continue;
      this.#noted.delete(id);
      await this.#rows.remove(id);
      this.#inherited.delete(id);
    }
  }

  async #isScarce(id: string): Promise<boolean> {
    const parts = this.#parts;
    for (const format of [1, 2] as const)
      if (!(await parts.haveCopies((await parts.known(id, format)).parts))) return true;
    return false;
  }
}
