/** Saves an open key, automatically or on request, and retries until the save succeeds. */
import { untrack } from 'svelte';
import type { WriteResult } from '../../../../main/contract/index.ts';
import { jsonErrorOf, languageOf } from '../../../../main/shared/content-type.ts';
import { displayMessageOf } from '../../../client/client.ts';
import { readKey } from '../../../../main/shared/reads.ts';
import { declaredAs } from '../../../client/sibling.ts';
import { Autosave } from './autosave.ts';
import { holdsNotes } from '../entry/editable-siblings.ts';
import type { EntryContext } from '../entry/entry-context.ts';
import type { Collaborators, KeyText, TypedText } from '../entry/key-text.svelte.ts';
import { fieldPatches } from './field-values.ts';
import { IdempotentWriter } from './saving.ts';

interface SavingContext extends EntryContext {
  readonly collaborators: () => Collaborators | null;
  /** Runs a write in the key's queue. */
  readonly enqueue: <T>(write: () => Promise<T>) => Promise<T>;
  /** Called when a save has succeeded. `result` is absent if it had nothing to write. */
  readonly onWritten: (text: string, result: WriteResult | undefined) => void;
  /** Called when the key has been read back after that write. */
  readonly onReadBack: () => void;
}

export class EntrySaving {
  readonly #context: SavingContext;
  readonly #text: Readonly<KeyText>;
  readonly #writer: IdempotentWriter;
  #writesRunning = $state(0);
  readonly #autosave = new Autosave(() => void this.autosave());
  /** Whether to refresh the key when the running save ends. */
  #isRefreshDue = false;
  /** Resolves when the latest save has ended. */
  lastSave: Promise<void> | undefined;
  /** A save that got no reply, but may have arrived. */
  unconfirmed: TypedText | null = null;
  /** Whether the text is saved even if it is unchanged, to create a key or to replace joined siblings. */
  mustExist = false;
  /** Whether there are edits to save automatically. A restored draft is dirty, but waits for the next edit. */
  needsSave = $state(false);
  runningText = $state<string | null>(null);
  error = $state<string | null>(null);
  /** Why the text could not be saved as JSON. A dialog lets the user decide. */
  jsonError = $state<string | null>(null);

  constructor(context: SavingContext) {
    this.#context = context;
    this.#text = context.text;
    this.#writer = new IdempotentWriter(context.app.client);
  }

  get isRunning(): boolean {
    return this.#writesRunning > 0;
  }

  /** Whether the user must decide about the remote version. Typing in a note is saved beside it without a question. */
  get needsDecision(): boolean {
    const { remoteVersion } = this.#text;
    return remoteVersion !== null && !(this.needsSave && holdsNotes(remoteVersion));
  }

  /** Invalid input waits for a correction. */
  get canAutosave(): boolean {
    const { isEditable, invalidReason } = this.#text;
    const isWritable = isEditable && !this.#context.app.isReader;
    return isWritable && invalidReason === null && !this.needsDecision && this.#syntaxError === null;
  }

  get #syntaxError(): string | null {
    return languageOf(this.#text.contentType) === 'json' ? jsonErrorOf(this.#text.text) : null;
  }

  get #isUnsaved(): boolean {
    return this.#text.dirty || this.mustExist;
  }

  onEdit(): void {
    this.needsSave = true;
    this.#autosave.soon();
  }

  /** Call after a remote version was merged into unsaved edits. */
  onMerged(): void {
    if (this.#autosave.passTurn()) this.#autosave.now();
    else this.scheduleSoon();
  }

  /** Call after siblings were joined. The other windows wait for this save. */
  onJoined(): void {
    this.mustExist = true;
    this.needsSave = true;
    this.#autosave.now();
  }

  /** Call when the unconfirmed save turns out to have arrived. Later edits are saved on top of it. */
  onArrived(): void {
    if (this.unconfirmed !== null) this.#text.setBase(this.unconfirmed);
    this.unconfirmed = null;
    this.onEdit();
  }

  forgetUnconfirmed(): void {
    this.unconfirmed = null;
  }

  setMustExist(mustExist: boolean): void {
    this.mustExist = mustExist;
    if (mustExist) this.onEdit();
  }

  scheduleNow(): void {
    if (this.needsSave) this.#autosave.now();
  }

  scheduleSoon(): void {
    if (this.needsSave) this.#autosave.soon();
  }

  /** Call when all edits are saved or discarded. */
  reset(): void {
    this.needsSave = false;
    this.mustExist = false;
    this.error = null;
  }

  suspend(): void {
    this.#autosave.suspend();
  }

  resume(): void {
    this.#autosave.resume();
  }

  /** During a save, defers a refresh until the save ends. @returns whether it was deferred. */
  deferRefresh(): boolean {
    this.#isRefreshDue = this.isRunning;
    return this.#isRefreshDue;
  }

  dismissJsonError(): void {
    this.jsonError = null;
  }

  /** @param isUrgent Whether to save without waiting for another window's turn. */
  async autosave(isUrgent = false): Promise<void> {
    const { merge, isClosed, collaborators } = this.#context;
    const { remoteVersion } = this.#text;
    if (!this.needsSave || this.isRunning || this.#autosave.isSuspended) return;
    // Retry the merge, since further edits may have resolved the conflict. If it fails and the editor is closed, keep
    // both versions.
    if (remoteVersion !== null && !merge(remoteVersion) && isClosed()) this.#text.keepMine();
    // A demoted device keeps the edits as a draft, and saves them if it becomes an editor again.
    if (this.#context.app.isReader) return this.#autosave.retry();
    if (!this.canAutosave) return;
    const mayWait = this.#text.dirty && !isUrgent && !this.mustExist;
    if (this.#autosave.yields(mayWait ? (collaborators()?.patienceMs ?? 0) : 0)) return;
    if (this.#isUnsaved) await this.#start();
    else this.needsSave = false;
  }

  async save(): Promise<void> {
    this.#text.body.endUndoStep();
    this.jsonError = this.#syntaxError;
    if (this.jsonError !== null) return;
    // Saving a new key without edits creates it.
    this.mustExist ||= !this.#text.dirty;
    await this.#start();
  }

  async saveAsText(): Promise<void> {
    this.jsonError = null;
    this.#text.setContentType('text/plain');
    this.#context.app.undo.pushFinal('format');
    await this.#start();
  }

  /** Saves the edits as a sibling of the remote version. */
  keepMine(): void {
    this.#text.keepMine();
    this.needsSave = true;
    void this.autosave();
  }

  /** Saves all edits, including a restored draft. @returns false if that is not possible now. */
  async settle(): Promise<boolean> {
    if (this.isRunning) await this.lastSave;
    if (this.#isUnsaved && this.canAutosave) await (this.isRunning ? this.lastSave : this.#start());
    return !this.#isUnsaved;
  }

  /** Runs another write of the key in the save queue, after the edits that are ready to be saved. */
  runAfterEdits<T>(write: () => Promise<T>): Promise<T> {
    const result = this.#enqueue(async () => {
      const isReady = this.needsSave && this.canAutosave && this.unconfirmed === null && !this.#autosave.isSuspended;
      if (isReady && this.#isUnsaved) await this.#write();
      this.#isRefreshDue = true;
      return write();
    });
    this.lastSave = result.catch(() => undefined).then(() => this.#resumeAfterWrite());
    return result;
  }

  /** Saves the same bytes with a declared charset, so that every device decodes them alike and the choice is reversible. */
  async chooseCharset(charset: string): Promise<void> {
    const { current, read, dirty } = this.#text;
    if (current === null || read === null || dirty || this.isRunning) return;
    const put = { ...this.#context.name(), ...declaredAs(current, charset), context: read.context };
    try {
      await this.#enqueue(() => this.#writer.put(put));
      this.#context.app.undo.pushFinal('format');
    } finally {
      // Edits and remote changes had to wait for this write.
      this.scheduleSoon();
      await this.#context.refresh();
    }
  }

  #enqueue<T>(write: () => Promise<T>): Promise<T> {
    untrack(() => (this.#writesRunning += 1));
    return this.#context.enqueue(write).finally(() => (this.#writesRunning -= 1));
  }

  #start(): Promise<void> {
    const { text, contentType } = this.#text;
    const sent = this.unconfirmed;
    const isSameText = sent === null || (sent.text === text && sent.contentType === contentType);
    this.needsSave = true;
    this.lastSave = isSameText ? this.#run() : this.#refreshAndRun();
    return this.lastSave;
  }

  /**
   * Rereads the key, then saves. Used when the text changed after an unconfirmed save: if that save arrived, replacing
   * it requires its context.
   */
  async #refreshAndRun(): Promise<void> {
    const before = this.#text.remoteVersion?.context;
    await this.#context.refresh();
    const hasNewConflict = this.needsDecision && this.#text.remoteVersion?.context !== before;
    if (!this.isRunning && !this.#autosave.isSuspended && !hasNewConflict && this.#isUnsaved) await this.#run();
  }

  async #run(): Promise<void> {
    await this.#enqueue(() => this.#write());
    await this.#resumeAfterWrite();
  }

  async #resumeAfterWrite(): Promise<void> {
    const { isClosed, refresh } = this.#context;
    if (this.needsSave && this.error === null) await (isClosed() ? this.autosave() : this.#autosave.soon());
    if (this.#isRefreshDue && !isClosed()) await refresh();
  }

  /** A teammate's concurrent change of one of the fields survives as a sibling. */
  async #saveFields(saved: string, text: string, context: string): Promise<WriteResult | undefined> {
    const fields = fieldPatches(saved, text);
    return (await this.#writer.patch({ ...this.#context.name(), fields, seen: { text: saved, context } })).write;
  }

  async #write(): Promise<void> {
    const { app, name, collaborators, onWritten, onReadBack } = this.#context;
    const { text, value, savedText, contentType, read, current, inConflict, editsSibling } = this.#text;
    const isPatch = inConflict && !editsSibling;
    const context = read?.context ?? '';
    const put = {
      ...name(),
      value,
      encoding: 'utf8' as const,
      contentType,
      ...(context !== '' && { context }),
      ...(editsSibling && current?.origin === 'apart' && { keepApart: true }),
    };
    this.runningText = text;
    this.unconfirmed = { text, contentType };
    this.#text.body.markSaving();
    collaborators()?.update();
    try {
      // Turns on automatic merging for a new bucket. If that fails, its conflicts are left to people.
      if (context === '') await app.beginBucket(put.bucket).catch(() => undefined);
      // A put with the context of all siblings would decide the conflict.
      const result = isPatch ? await this.#saveFields(savedText, text, context) : await this.#writer.put(put);
      this.unconfirmed = null;
      this.mustExist = false;
      this.error = null;
      if (isPatch) this.#text.markAmended({ text, contentType });
      else this.#text.markSaved({ text, contentType });
      this.#autosave.succeeded();
      this.needsSave = this.#text.dirty;
      onWritten(text, result);
      if (isPatch || result === undefined) this.#isRefreshDue = true;
      else {
        const readBack = await readKey(app.client, name(), { r: 'one', here: true }).catch(() => null);
        if (!this.#text.confirmSaved(readBack, result.context)) this.#isRefreshDue = true;
      }
      onReadBack();
    } catch (error) {
      // The edits may have been discarded meanwhile.
      if (!this.needsSave) return;
      this.error = displayMessageOf(error);
      this.#autosave.retry();
    } finally {
      this.runningText = null;
    }
  }
}
