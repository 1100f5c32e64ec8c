/**
 * State of the delete confirmation. It reads a record when it opens, so that a version written before the user confirms
 * survives the deletion.
 */
import type { KeyName, ReadResult } from '../../../../main/contract/index.ts';
import type { App } from '../../../context/app.svelte.ts';
import { DeletedRecord, deleteSeen, whyNotDeleted } from './deleted-records.ts';
import { notify } from '../../../ui/feedback/notices.ts';
import { readKey } from '../../../../main/shared/reads.ts';
import { t } from './messages.ts';

/** Options of the caller that opens the confirmation. */
export interface DeletionOptions {
  /** An alternative action to offer, such as clearing cells. */
  readonly instead?: { readonly label: string; readonly run: () => void } | undefined;
  /** Called after the deletion and after each redo. */
  readonly onGone?: () => void;
  /** Receives the undo step. Returns the action for the notice's Undo button. */
  readonly onDeleted?: (step: DeletedRecord) => () => void;
}

export class Deletion {
  readonly #app: App;
  /** Resolves with the records that are gone. */
  #delete: () => Promise<readonly KeyName[]> = () => Promise.resolve([]);
  /** The records to delete, or `null` while the confirmation is closed. */
  asked = $state.raw<readonly KeyName[] | null>(null);
  instead = $state.raw<DeletionOptions['instead']>(undefined);
  busy = $state(false);
  error = $state<string | null>(null);

  constructor(app: App) {
    this.#app = app;
  }

  ask(name: KeyName, { instead, onGone = () => undefined, onDeleted }: DeletionOptions = {}): void {
    const { client, moves } = this.#app;
    const seen: Promise<ReadResult | null> = readKey(client, name).catch(() => null);
    this.#open([name], instead, async () => {
      this.busy = true;
      try {
        const read = await seen;
        await moves.settle(name);
        const step = new DeletedRecord({ client, moves, onGone }, await deleteSeen(this.#app, name, read));
        const undo = onDeleted?.(step) ?? this.#push(step);
        this.asked = null;
        notify('success', step.label, { label: t('undo'), onClick: undo });
        onGone();
        return [name];
      } catch (error) {
        this.error = whyNotDeleted(error);
        return [];
      } finally {
        this.busy = false;
      }
    });
  }

  /** @param runJob Deletes the records and reports the result itself. Resolves with those that are gone. */
  askAll(
    names: readonly KeyName[],
    runJob: () => Promise<readonly KeyName[]>,
    instead?: DeletionOptions['instead'],
  ): void {
    this.#open(names, instead, () => {
      this.asked = null;
      return runJob();
    });
  }

  cancel(): void {
    if (!this.busy) this.asked = null;
  }

  doInstead(): void {
    if (this.busy) return;
    this.asked = null;
    this.instead?.run();
  }

  async confirm(onDone: (name: KeyName) => void): Promise<void> {
    if (this.asked === null || this.busy) return;
    this.error = null;
    for (const name of await this.#delete()) onDone(name);
  }

  #push(step: DeletedRecord): () => void {
    const undo = this.#app.undo.push({
      label: step.label,
      async undo() {
        const failure = await step.undo();
        if (failure !== null) throw new Error(failure.text);
      },
    });
    return () => void undo();
  }

  #open(names: readonly KeyName[], instead: DeletionOptions['instead'], run: () => Promise<readonly KeyName[]>): void {
    if (this.busy) return;
    this.error = null;
    this.asked = names;
    this.instead = instead;
    this.#delete = run;
  }
}
