/**
 * State of the delete confirmation. It reads the records when it opens, so that a version written before the user
 * confirms survives the deletion. One undo reverts all of it.
 */
import type { KeyName, ReadResult } from '../../../main/contract/index.ts';
import type { App } from '../../context/app.svelte.ts';
import {
  DELETED_AT_ONCE,
  deletedMessage,
  DeletedRecords,
  deleteSeen,
  whyNotDeleted,
  type Deleted,
} from './deleted-records.ts';
import { eachBatch } from '../../../main/shared/each-limit.ts';
import { notify } from '../../ui/notices.ts';
import { readKey } from '../../../main/shared/reads.ts';
import { t } from './messages.ts';

/** Options of the caller that opens the confirmation. */
export interface DeletionOptions {
  /** An alternative action to offer, such as clearing cells. */
  readonly instead?: { readonly label: string; readonly run: () => void };
  /** Called after the deletion and after each redo. */
  readonly onGone?: (names: readonly KeyName[]) => void;
  /** Receives the undo step. Returns the action for the notice's Undo button. */
  readonly onDeleted?: (step: DeletedRecords) => () => void;
}

export class Deletion {
  readonly #app: App;
  #there: DeletionOptions = {};
  /** Each record as it was when the confirmation opened, or `null` if the read failed. */
  #seen: Promise<ReadonlyMap<KeyName, ReadResult | null>> = Promise.resolve(new Map());
  #isStopped = false;
  /** The records to delete, or `null` while the confirmation is closed. */
  asked = $state.raw<readonly KeyName[] | null>(null);
  instead = $state.raw<DeletionOptions['instead']>(undefined);
  busy = $state(false);
  done = $state(0);
  error = $state<string | null>(null);

  constructor(app: App) {
    this.#app = app;
  }

  ask(name: KeyName): void {
    this.askAll([name]);
  }

  askAll(names: readonly KeyName[], there: DeletionOptions = {}): void {
    if (this.busy || names.length === 0) return;
    [this.error, this.done, this.asked, this.#there, this.instead, this.#isStopped] = [
      null,
      0,
      names,
      there,
      there.instead,
      false,
    ];
    this.#seen = this.#look(names);
  }

  /** Closes the confirmation, or stops a running deletion before the remaining records. */
  cancel(): void {
    if (this.busy) this.#isStopped = true;
    else this.asked = null;
  }

  doInstead(): void {
    if (this.busy) return;
    this.asked = null;
    this.instead?.run();
  }

  async confirm(onDone: (name: KeyName) => void): Promise<void> {
    const names = this.asked;
    if (names === null || this.busy) return;
    [this.busy, this.#isStopped, this.error, this.done] = [true, false, null, 0];
    const seen = await this.#seen;
    const deleted = new Map<KeyName, Deleted>();
    const stayed: { readonly name: KeyName; readonly why: string }[] = [];
    await eachBatch(names, DELETED_AT_ONCE, async (name) => {
      if (this.#isStopped) return;
      await this.#delete(name, seen.get(name) ?? null).then(
        (one) => deleted.set(name, one),
        (error: unknown) => stayed.push({ name, why: whyNotDeleted(error) }),
      );
      this.done += 1;
    });
    const [first] = stayed;
    // The confirmation stays open for failed records only, not for those skipped by a stop.
    this.asked = first === undefined ? null : stayed.map(({ name }) => name);
    this.error =
      first === undefined
        ? null
        : names.length === 1
          ? first.why
          : t('stillThere', { count: stayed.length, total: names.length, reason: first.why });
    this.busy = false;
    if (deleted.size === 0) return;
    for (const name of names) if (deleted.has(name)) onDone(name);
    this.#announce([...deleted.values()]);
  }

  async #look(names: readonly KeyName[]): Promise<ReadonlyMap<KeyName, ReadResult | null>> {
    const seen = new Map<KeyName, ReadResult | null>();
    await eachBatch(names, DELETED_AT_ONCE, async (name) => {
      if (this.asked === names && !this.#isStopped)
        seen.set(name, await readKey(this.#app.client, name).catch(() => null));
    });
    return seen;
  }

  async #delete(name: KeyName, seen: ReadResult | null): Promise<Deleted> {
    await this.#app.moves.settle(name);
    return deleteSeen(this.#app, name, seen);
  }

  #announce(gone: readonly Deleted[]): void {
    const { client, moves } = this.#app;
    const { onGone = () => undefined, onDeleted } = this.#there;
    const step = new DeletedRecords({ client, moves, onGone }, gone);
    const undo = onDeleted?.(step) ?? (() => void step.undo());
    notify('success', deletedMessage(gone), { label: t('undo'), onClick: undo });
    onGone(gone.map(({ name }) => name));
  }
}
