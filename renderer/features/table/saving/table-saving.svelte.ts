/** How far the changes that were made in a table have come: the words that the badge of a record has, for all of them. */
import type { ApiEvent, CopyInfo, KeyName, Params, WriteResult } from '../../../../main/contract/index.ts';
import type { App } from '../../../context/app.svelte.ts';
import type { Unsubscribe } from '../../../client/client.ts';
import { CopiesWatch } from '../../copies/copies-watch.ts';
import { savedState, type SavedState } from '../../copies/saved-state.ts';
import { putOrHere } from '../../../client/writing.ts';

export class TableSaving {
  readonly #app: App;
  readonly #unsubscribe: Unsubscribe;
  readonly #copiesWatch = new CopiesWatch(() => this.#look());
  #underWay = $state(0);
  /** Of the last write; `null`: nothing was changed here. */
  #last = $state.raw<{
    readonly name: KeyName;
    readonly context: string;
    readonly copies: readonly Pick<CopyInfo, 'member' | 'durable'>[];
    readonly wanted: number;
  } | null>(null);

  constructor(app: App) {
    this.#app = app;
    this.#unsubscribe = app.onEvent((event) => this.#onEvent(event));
  }

  close(): void {
    this.#unsubscribe();
    this.#copiesWatch.close();
  }

  /** @returns `null` while there is nothing to say: nothing was changed here. */
  state({ isTyped, failed }: { readonly isTyped: boolean; readonly failed: boolean }): SavedState | null {
    const saving = this.#underWay > 0;
    if (this.#last === null && !saving && !isTyped && !failed) return null;
    return savedState({
      saving,
      failed,
      dirty: isTyped,
      isOwed: false,
      isNew: false,
      copies: this.#last?.copies ?? null,
      copiesWanted: this.#last?.wanted ?? this.#app.copiesByDefault,
      selfId: this.#app.status?.memberId ?? '',
    });
  }

  async put(params: Params<'put'>): Promise<WriteResult> {
    this.#underWay += 1;
    try {
      const result = await putOrHere(this.#app.client, params);
      const { bucket, key } = params;
      this.#last = {
        name: { bucket, key },
        context: result.context,
        copies: result.copies,
        wanted: this.#last?.wanted ?? this.#app.copiesByDefault,
      };
      this.#copiesWatch.soon();
      return result;
    } finally {
      this.#underWay -= 1;
    }
  }

  #onEvent(event: ApiEvent): void {
    const last = this.#last;
    if (event.type === 'copies' && last !== null && event.context === last.context && event.key === last.name.key)
      this.#last = { ...last, copies: event.copies };
  }

  /** A write is answered when it has enough copies; the others come later. */
  async #look(): Promise<boolean> {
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
