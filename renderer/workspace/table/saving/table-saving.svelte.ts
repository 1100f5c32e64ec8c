/** Writes a table's records and tracks the last write for the table's save badge. */
import type { ApiEvent, CopyInfo, KeyName, Params, PatchResult, WriteResult } from '../../../../main/contract/index.ts';
import type { App } from '../../../context/app.svelte.ts';
import type { Unsubscribe } from '../../../client/client.ts';
import { CopiesWatch } from '../../../status/copies/copies-watch.ts';
import { savedState, type SavedState } from '../../../status/copies/saved-state.ts';
import { IdempotentWriter } from '../../editor/saving/saving.ts';

export class TableSaving {
  readonly #app: App;
  readonly #writer: IdempotentWriter;
  readonly #unsubscribe: Unsubscribe;
  readonly #copiesWatch = new CopiesWatch(() => this.#fetchCopies());
  #writesRunning = $state(0);
  /** The last write, or `null` if there was none. */
  #last = $state.raw<{
    readonly name: KeyName;
    readonly context: string;
    readonly copies: readonly Pick<CopyInfo, 'member' | 'durable'>[];
    readonly wanted: number;
  } | null>(null);

  constructor(app: App) {
    this.#app = app;
    this.#writer = new IdempotentWriter(app.client);
    this.#unsubscribe = app.onEvent((event) => this.#onEvent(event));
  }

  close(): void {
    this.#unsubscribe();
    this.#copiesWatch.close();
  }

  /** @returns `null` until the user changes something. */
  state({ isTyped, failed }: { readonly isTyped: boolean; readonly failed: boolean }): SavedState | null {
    const saving = this.#writesRunning > 0;
    if (this.#last === null && !saving && !isTyped && !failed) return null;
    return savedState({
      saving,
      failed,
      dirty: isTyped,
      needsSave: false,
      isNew: false,
      copies: this.#last?.copies ?? null,
      copiesWanted: this.#last?.wanted ?? this.#app.copiesByDefault,
      selfId: this.#app.status?.memberId ?? '',
    });
  }

  async put(params: Params<'put'>): Promise<WriteResult> {
    const result = await this.#whileSaving(this.#writer.put(params));
    this.#track(params, result);
    return result;
  }

  async patch(params: Params<'patch'>): Promise<PatchResult> {
    const result = await this.#whileSaving(this.#writer.patch(params));
    if (result.write !== undefined) this.#track(params, result.write);
    return result;
  }

  #whileSaving<T>(write: Promise<T>): Promise<T> {
    this.#writesRunning += 1;
    return write.finally(() => (this.#writesRunning -= 1));
  }

  #track({ bucket, key }: KeyName, { context, copies }: WriteResult): void {
    this.#last = { name: { bucket, key }, context, copies, wanted: this.#last?.wanted ?? this.#app.copiesByDefault };
    this.#copiesWatch.soon();
  }

  #onEvent(event: ApiEvent): void {
    const last = this.#last;
    if (event.type === 'copies' && last !== null && event.context === last.context && event.key === last.name.key)
      this.#last = { ...last, copies: event.copies };
  }

  /** A write returns once it has a quorum; the remaining copies follow. @returns whether the copies are complete. */
  async #fetchCopies(): Promise<boolean> {
    const last = this.#last;
    if (last === null) return true;
    const placement = await this.#app.client.placement(last.name).catch(() => null);
    if (placement === null || last.context !== this.#last?.context) return false;
    const { primaries, holders, dots } = placement;
    const copies = holders.filter((holder) => dots.every((dot) => holder.dots.includes(dot)));
    this.#last = { ...last, wanted: primaries.length, copies };
    return copies.length >= primaries.length;
  }
}
