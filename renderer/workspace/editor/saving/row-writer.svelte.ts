/**
 * The window's writer of one folder's records. A record has one queue, for the saves of its page and for the edits of
 * its fields. An edit is shown at once, and is kept, also as a draft, until it is saved or the field gets a later value.
 */
import type { KeyName, Params } from '../../../../main/contract/index.ts';
import { plus } from '../../../../main/shared/fields/additions.ts';
import { isSameKey } from '../../../../main/shared/same-key.ts';
import { rowFieldValue, toTableRow, type TableRow } from '../../../../main/shared/table/rows.ts';
import { isCode } from '../../../client/client.ts';
import type { Moves } from '../../../context/moves.svelte.ts';
import { rowAfter, rowFieldJson, type FieldChange, type UnsavedCell } from './field-change.ts';
import type { DraftSlot } from '../drafts/draft-slot.svelte.ts';
import type { FieldEdit, FieldValue } from './field-edit.svelte.ts';
import type { RowPage } from './row-page.ts';
import { SaveQueue } from './saving.ts';

/** A table that shows the folder. */
export interface RowView {
  readonly table: {
    readonly rows: readonly TableRow[];
    showUnsaved(cells: readonly UnsavedCell[], seen?: TableRow): void;
    settle(cell: UnsavedCell, row: TableRow | undefined): void;
  };
  /** Called when the user gives a field a value, anywhere in the window. */
  onValue(cell: UnsavedCell): void;
  onAdded(row: TableRow): void;
}

interface WriterPorts {
  readonly moves: Pick<Moves, 'hold'>;
  readonly drafts: Pick<DraftSlot<readonly FieldChange[]>, 'storeSoon' | 'flush' | 'adopt' | 'hasAny'>;
  readonly writerOf: (bucket: string) => RowWriter;
  /** The window's pages, of all folders. */
  readonly pages: ReadonlySet<RowPage>;
}

/** The edits of one request. */
type Batch = [FieldEdit, ...FieldEdit[]];

/** Each answer holds a record of up to 1 MiB, and the member queues at most 32 MiB for a window. */
export const RECORDS_AT_ONCE = 30;
/** Errors that affect the whole device rather than one record. */
const DEVICE_ERRORS = ['ENGINE_UNREACHABLE', 'STORE_READ_ONLY'] as const;
/** Errors that the retry of an addition would get again. */
const REFUSALS = ['NEEDS_UPDATE', 'BAD_REQUEST', 'NOT_FOUND', 'HAS_SIBLINGS'] as const;

export class RowWriter {
  readonly bucket: string;
  readonly drafts: WriterPorts['drafts'];
  readonly views = new Set<RowView>();
  readonly #unsavedByKey = new Map<string, readonly FieldEdit[]>();
  /** The size of `#unsavedByKey`, in a new object after each change. */
  #unsavedKeys = $state.raw({ size: 0 });
  readonly #ports: WriterPorts;
  /** The records that are being written, by key. */
  readonly #records = new Map<string, { readonly queue: SaveQueue; lastSaved?: TableRow }>();
  readonly #waitingForSlot: (() => void)[] = [];
  #running = 0;
  /** Settles when the work that was given to `alone` has ended. */
  #gate: Promise<unknown> = Promise.resolve();
  /** The changes of closed windows that no table or page has taken yet, by cell. */
  readonly #adopted = new Map<string, readonly FieldChange[]>();
  #adopting: Promise<void> | undefined;

  constructor(bucket: string, ports: WriterPorts) {
    this.bucket = bucket;
    this.drafts = ports.drafts;
    this.#ports = ports;
  }

  get pages(): readonly RowPage[] {
    return [...this.#ports.pages].filter((page) => page.name.bucket === this.bucket && !page.isFinished);
  }

  /** The queued and failed edits, oldest first within each record. */
  get unsaved(): readonly FieldEdit[] {
    return this.#unsavedKeys.size === 0 ? [] : [...this.#unsavedByKey.values()].flat();
  }

  /** The edits that wait for the user to retry them. */
  get failed(): readonly FieldEdit[] {
    return this.unsaved.filter(({ state, isRetrying }) => state === 'failed' && !isRetrying);
  }

  get unsavedChanges(): readonly FieldChange[] {
    const edits = this.unsaved.filter((edit) => !isOutdated(edit));
    return [...this.#adopted.values(), edits.map((edit) => edit.toDraft())].flat();
  }

  get hasDrafts(): boolean {
    return this.#adopted.size > 0 || this.drafts.hasAny;
  }

  /**
   * Hands out the changes that closed windows left unsaved: each cell's last value, and the additions after it.
   * @param key Takes only this record's cells with additions, which must precede a number typed on its page.
   */
  async takeDrafts(key?: string): Promise<readonly FieldChange[]> {
    await (this.#adopting ??= this.#adopt().finally(() => (this.#adopting = undefined)));
    const taken = [...this.#adopted].filter(
      ([, changes]) => key === undefined || changes.some(({ seen, addition }) => addition && seen.key === key),
    );
    for (const [cell] of taken) this.#adopted.delete(cell);
    this.storeDraftSoon();
    return taken.flatMap(([, changes]) => changes).filter(({ typed }) => key === undefined || typed === undefined);
  }

  async #adopt(): Promise<void> {
    const changes = (await this.drafts.adopt()).flat();
    for (const change of changes) {
      const cell = JSON.stringify([change.seen.key, change.column]);
      this.#adopted.set(cell, change.addition ? [...(this.#adopted.get(cell) ?? []), change] : [change]);
    }
    // Storing removes the closed windows' items, so that they are adopted once.
    if (changes.length > 0) this.drafts.flush(this.unsavedChanges);
  }

  /** Queues the edits synchronously, so that any later edit of their records is written after them. */
  add(edits: readonly FieldEdit[]): void {
    for (const edit of edits) {
      const last = this.#unsavedOf(edit).at(-1);
      if (last?.written === edit.before) edit.previous = last;
      // An undo that will be skipped must not replace a later edit.
      if (edit.isConditional ? edit.previous === last : edit.change.isTyped) this.replace(edit, 'table');
      edit.ownValues = [...edit.ownValues, ...(this.#pageOf(edit.key)?.storedValues(edit) ?? [])];
      this.#setUnsaved(edit.key, [...(this.#unsavedByKey.get(edit.key) ?? []), edit]);
    }
    for (const { table } of this.views)
      table.showUnsaved(edits, edits.find(({ change }) => change.isTyped)?.change.seen);
    this.#send(edits);
  }

  /** Records a field's latest value, so that its earlier edits are never retried. @returns what those may have left. */
  replace(cell: UnsavedCell, place: 'table' | 'page'): readonly FieldValue[] {
    const earlier = this.#unsavedOf(cell);
    for (const edit of earlier) if (edit.replacedIn !== 'page') edit.replacedIn = place;
    this.discard(earlier.filter(({ isLocated }) => isLocated));
    for (const view of this.views) view.onValue(cell);
    return earlier.at(-1)?.possibleValues ?? [];
  }

  /** Sends the failed ones of these edits again. */
  async retry(edits: readonly FieldEdit[]): Promise<void> {
    const failed = edits.filter(({ state }) => state === 'failed');
    for (const writer of new Set(failed.map((edit) => this.#writerOf(edit))))
      writer.#send(failed.filter((edit) => this.#writerOf(edit) === writer));
    await Promise.all(edits.map(({ attempt }) => attempt));
  }

  /** Gives up the failed ones of these edits. */
  discard(edits: readonly FieldEdit[]): void {
    for (const edit of edits) if (edit.state === 'failed') this.#writerOf(edit).#end(edit, 'dropped');
  }

  storeDraftSoon(): void {
    this.drafts.storeSoon(() => (this.unsaved.length + this.#adopted.size === 0 ? null : this.unsavedChanges));
  }

  /** Runs a write in the record's queue. */
  run<T>(key: string, write: () => Promise<T>): Promise<T> {
    const record = this.#records.get(key) ?? { queue: new SaveQueue(() => this.#records.delete(key)) };
    this.#records.set(key, record);
    return record.queue.run(write);
  }

  /** The attempts to save the record's edits. */
  attemptsOf(key: string): Promise<unknown>[] {
    return this.#unsavedByKey.get(key)?.map(({ attempt }) => attempt) ?? [];
  }

  /** Runs `work` after the edits that are queued, and before all later ones. */
  alone<T>(work: () => Promise<T>): Promise<T> {
    const result = Promise.all([this.#gate, ...this.unsaved.map(({ attempt }) => attempt)]).then(work);
    this.#gate = result.catch(() => undefined);
    return result;
  }

  #unsavedOf({ key, column }: UnsavedCell): readonly FieldEdit[] {
    return this.#unsavedByKey.get(key)?.filter((edit) => edit.column === column) ?? [];
  }

  #pageOf(key: string): RowPage | undefined {
    return this.pages.find((page) => page.name.key === key && page.text.isEditable);
  }

  #writerOf({ foundIn = this.bucket }: FieldEdit): RowWriter {
    return foundIn === this.bucket ? this : this.#ports.writerOf(foundIn);
  }

  #send(edits: readonly FieldEdit[], gate = this.#gate): void {
    const device: { error?: Error } = {};
    for (const batch of batchesOf(edits)) {
      const [first] = batch;
      const { key, ports } = first;
      // The gate comes before the queue, because a job waits for the saves of pages.
      const attempt = (ports.isPage ? Promise.resolve<unknown>(null) : gate).then(async () => {
        const page = this.#pageOf(key);
        const write = (): Promise<boolean> => this.#attempt(batch, page, device);
        const isWritten = await (page?.saving.runAfterEdits(write) ?? this.run(key, write)).finally(release);
        return first.key === key && this.#writerOf(first) === this ? isWritten : (await first.attempt) === true;
      });
      const release: () => void = this.#ports.moves.hold({
        bucket: this.bucket,
        key,
        settle: () => attempt,
        abandon: () => undefined,
      });
      for (const edit of batch) [edit.state, edit.attempt] = ['queued', attempt];
    }
  }

  /** @param device Holds an error that would also fail the remaining batches. @returns false if the write failed. */
  async #attempt(batch: Batch, page: RowPage | undefined, device: { error?: Error }): Promise<boolean> {
    await this.#takeSlot();
    for (const edit of batch) if ((edit.isLocated && isOutdated(edit)) || !edit.isWanted()) this.#end(edit, 'dropped');
    const [first, ...others] = batch.filter(({ isUnsaved }) => isUnsaved);
    try {
      if (first === undefined) return true;
      if (device.error !== undefined) throw device.error;
      if (first.target === undefined || (await this.#locate(first, first.target)))
        await this.#write([first, ...others], page);
      return true;
    } catch (error) {
      if (error instanceof Error && DEVICE_ERRORS.some((code) => isCode(error, code))) device.error = error;
      for (const edit of batch) if (edit.isUnsaved) this.#fail(edit, error);
      return false;
    } finally {
      this.#releaseSlot();
    }
  }

  /** Finds the record of an undo or redo. @returns whether the edit is to be written in this queue. */
  async #locate(edit: FieldEdit, target: Params<'followRecord'>): Promise<boolean> {
    const wasOutdated = isOutdated(edit);
    const name = (await edit.ports.followRecord(target)).found?.name;
    edit.foundIn = name?.bucket;
    if (name === undefined) this.#end(edit, 'skipped');
    else if (!isSameKey(name, { bucket: this.bucket, key: edit.key })) {
      this.#hide(edit);
      this.#end(edit, 'queued');
      this.#writerOf(edit).#receive(edit, name.key);
    } else if (wasOutdated) this.#end(edit, 'dropped');
    else return true;
    return false;
  }

  /** Takes over an addition whose record has moved to `key`. It skips the gate, because a job may be waiting for it. */
  #receive(edit: FieldEdit, key: string): void {
    const { change } = edit;
    const [view] = this.views;
    const seen =
      view?.table.rows.find((row) => row.key === key) ??
      toTableRow({ key, text: change.seen.text ?? '{}', context: '', siblings: 1 }) ??
      change.seen;
    const written = String(plus(rowFieldValue(seen, edit.column), change.addition?.amount ?? 0));
    [edit.key, edit.change] = [key, { ...change, seen, written }];
    edit.replacedIn = edit.previous = edit.error = undefined;
    this.#setUnsaved(key, [...(this.#unsavedByKey.get(key) ?? []), edit]);
    for (const { table } of this.views) table.showUnsaved([edit]);
    this.#send([edit], Promise.resolve());
  }

  async #write(batch: Batch, page: RowPage | undefined): Promise<void> {
    const [first] = batch;
    const { key, ports, reverts, change } = first;
    // An addition without an answer must be confirmed before its opposite is sent.
    if (change.addition && reverts?.isUnsaved === true) throw reverts.error;
    // A page's retry goes before its next movement.
    const edits = this.#unsavedOf(first);
    const earlier = edits.slice(0, edits.indexOf(first)).find(({ isRetrying }) => isRetrying);
    if (ports.isPage && earlier !== undefined) throw earlier.error;
    const name: KeyName = { bucket: this.bucket, key };
    const result = await ports.patch({ ...name, ...this.#requestOf(batch, page) });
    const applied = batch.filter(({ column }) => result.applied.includes(column));
    const row = applied.length > 0 ? rowAfter(key, result) : undefined;
    page?.continueFrom(result, change.addition ? [] : applied);
    for (const edit of applied) {
      const value = change.addition ? row && rowFieldJson(row, edit.column) : edit.written;
      edit.saved = { record: { ...name, context: result.context }, value };
      this.#end(edit, 'saved', row);
    }
    for (const edit of batch) if (edit.isUnsaved) this.#end(edit, 'skipped');
    if (row !== undefined) this.#onSaved(first, row);
  }

  #onSaved({ key, change }: FieldEdit, row: TableRow): void {
    const record = this.#records.get(key);
    if (record !== undefined) record.lastSaved = row;
    if (change.addition) for (const view of this.views) view.onAdded(row);
  }

  /** A typed value is saved even if someone else has changed the field. Their version then survives as a sibling. */
  #requestOf(batch: Batch, page: RowPage | undefined): Omit<Params<'patch'>, keyof KeyName> {
    const [{ key, column, change, isConditional }] = batch;
    const { addition, seen } = change;
    if (addition)
      return { writeId: addition.writeId, fields: [], add: [{ field: column, amount: String(addition.amount) }] };
    const fields = batch.map((edit) => edit.toPatch());
    if (isConditional) return { fields };
    // A sibling replaces the window's last save, unless that has picked up a change of the field that the user never saw.
    const isKnown = (row: TableRow | undefined): boolean =>
      row !== undefined &&
      row.context !== '' &&
      fields[0]?.ifOneOf?.includes(rowFieldJson(row, column) ?? null) === true;
    const { text = '{}', context } = [page?.savedRow, this.#records.get(key)?.lastSaved].find(isKnown) ?? seen;
    return { fields, seen: { text, context } };
  }

  /** Shows the cell's earlier value again, because the row at the edit's key may be another record. */
  #hide(edit: FieldEdit): void {
    const isShown = edit.error === undefined && edit.replacedIn === undefined && this.#unsavedOf(edit).at(-1) === edit;
    const cell = { key: edit.key, column: edit.column, written: edit.before };
    for (const { table } of this.views) {
      if (isShown) table.showUnsaved([cell]);
      table.settle(isShown ? cell : edit, undefined);
    }
  }

  #fail(edit: FieldEdit, error: unknown): void {
    if (!edit.isLocated) this.#hide(edit);
    edit.error = error;
    if (edit.isLocated && edit.replacedIn !== undefined) this.#end(edit, 'dropped');
    else if (edit.change.addition && REFUSALS.some((code) => isCode(error, code))) this.#end(edit, 'refused');
    else edit.state = 'failed';
  }

  #end(edit: FieldEdit, state: FieldEdit['state'], row?: TableRow): void {
    edit.state = state;
    this.#setUnsaved(edit.key, this.#unsavedByKey.get(edit.key)?.filter((other) => other !== edit) ?? []);
    for (const { table } of this.views) table.settle(edit, row);
  }

  #setUnsaved(key: string, edits: readonly FieldEdit[]): void {
    if (edits.length === 0) this.#unsavedByKey.delete(key);
    else this.#unsavedByKey.set(key, edits);
    this.#unsavedKeys = { size: this.#unsavedByKey.size };
    this.storeDraftSoon();
  }

  async #takeSlot(): Promise<void> {
    if (this.#running < RECORDS_AT_ONCE && this.#waitingForSlot.length === 0) this.#running += 1;
    else await new Promise<void>((resolve) => this.#waitingForSlot.push(resolve));
  }

  /** Waiting writes start together, so that they share one round trip and the member commits them together. */
  #releaseSlot(): void {
    this.#running -= 1;
    if (this.#running > 0) return;
    const next = this.#waitingForSlot.splice(0, RECORDS_AT_ONCE);
    this.#running = next.length;
    for (const start of next) start();
  }
}

/** Whether the edit would be written after the field's later value: a page saves first, and a retry is queued last. */
function isOutdated({ replacedIn, isLocated, error }: FieldEdit): boolean {
  return replacedIn === 'page' || (replacedIn === 'table' && !isLocated && error !== undefined);
}

/** A record's conditional edits share a write, because its history holds a limited number of versions. */
function batchesOf(edits: readonly FieldEdit[]): readonly Batch[] {
  const batches: Batch[] = [];
  const lastByKey = new Map<string, Batch>();
  for (const edit of edits) {
    const last = lastByKey.get(edit.key);
    if (edit.isConditional && last?.every((other) => other.isConditional && other.column !== edit.column))
      last.push(edit);
    else {
      const batch: Batch = [edit];
      batches.push(batch);
      lastByKey.set(edit.key, batch);
    }
  }
  return batches;
}
