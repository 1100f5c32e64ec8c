/** How what is typed in an open key is saved: by itself or when asked, and again until it has come through. */
import type { KeyName, ReadResult, WriteResult } from '../../../main/contract/index.ts';
import { newWriteId } from '../../../main/shared/write-id.ts';
import { messageOf, type Client } from '../../client/client.ts';
import { jsonFault, languageOf } from '../../../main/shared/content-type.ts';
import type { Draft } from './drafts.ts';
import type { KeyText } from './key-text.svelte.ts';
import { SavingItself } from './autosave.ts';
import { SavingTurns, type Company } from './saving-turns.ts';
import { declaredAs } from '../../client/sibling.ts';
import { putOrHere } from '../../client/writing.ts';

interface SavingPorts {
  readonly client: Client;
  readonly beginBucket: (bucket: string) => Promise<void>;
  readonly name: () => KeyName;
  readonly text: KeyText;
  readonly isClosed: () => boolean;
  /** Looks for what others have saved. */
  readonly look: () => Promise<void>;
  /** Lays that into the text, if it can be. */
  readonly join: (read: ReadResult) => boolean;
  /** It came through: the key is read again before the next save. */
  readonly onSaved: (text: string, result: WriteResult) => Promise<void>;
}

export class EntrySaving {
  readonly #ports: SavingPorts;
  readonly #text: KeyText;
  readonly #itself = new SavingItself(() => void this.saveItself());
  readonly #turns = new SavingTurns();
  company: Company | null = null;
  /** The last save, until it has ended. */
  writing: Promise<void> | undefined;
  /** The save that is not known to have come through. */
  #failed: { readonly text: string; readonly writeId: string } | null = null;
  /** A save that was not answered: the team may have it. */
  sent: Pick<Draft, 'text' | 'contentType'> | null = null;
  /** The key was begun here, and is to be there though nothing stands in it yet. */
  isWanted = false;
  /** Others saved while this was saving. */
  isMissed = false;
  /** Something was done here that is not saved yet, and will be without being asked. */
  isOwed = $state(false);
  isRunning = $state(false);
  /** Text of the save under way. */
  runningText = $state<string | null>(null);
  error = $state<string | null>(null);
  /** Why the text cannot be saved as JSON; the person decides what to do. */
  jsonFault = $state<string | null>(null);

  constructor(ports: SavingPorts) {
    [this.#ports, this.#text] = [ports, ports.text];
  }

  /** A person did something. */
  typed(): void {
    this.isOwed = true;
    this.#itself.soon();
  }

  /** What was done is whole: it need not wait for more. */
  hurry(): void {
    if (this.isOwed) this.#itself.now();
  }

  /** What kept it from being saved may be over. */
  soon(): void {
    if (this.isOwed) this.#itself.soon();
  }

  /** Others' text is laid into what is typed. */
  joined(): void {
    if (this.#turns.pass()) this.#itself.now();
    else this.soon();
  }

  /** All that was typed is saved, or given up. */
  end(): void {
    [this.isOwed, this.isWanted, this.error] = [false, false, null];
  }

  stop(): void {
    this.#itself.stop();
  }

  goOn(): void {
    this.#itself.goOn();
  }

  /** An invalid value waits for the next letter, a contradiction with another version for a decision. */
  get mayItself(): boolean {
    const { isNoText, heldBack, elsewhere } = this.#text;
    return !isNoText && heldBack === null && elsewhere === null && this.#fault === null;
  }

  get #fault(): string | null {
    return languageOf(this.#text.contentType) === 'json' ? jsonFault(this.#text.text) : null;
  }

  get #isUnsaved(): boolean {
    return this.#text.dirty || this.isWanted;
  }

  async saveItself(): Promise<void> {
    const { elsewhere } = this.#text;
    if (!this.isOwed || this.isRunning || this.#itself.isStopped) return;
    // The text may no longer contradict it after more was typed. Once the key is closed, nobody is there to be asked.
    if (elsewhere !== null && !this.#ports.join(elsewhere) && this.#ports.isClosed()) this.#text.keepBeside();
    if (!this.mayItself) return;
    if (this.#text.dirty && this.#turns.waitFor(this.company)) return this.#itself.soon();
    if (this.#isUnsaved) await this.#put();
    else this.isOwed = false;
  }

  async save(): Promise<void> {
    this.#text.body.pause();
    this.jsonFault = this.#fault;
    if (this.jsonFault !== null) return;
    // Whoever saves a text that they have not changed wants it to be there.
    this.isWanted ||= !this.#text.dirty;
    await this.#put();
  }

  async saveAsText(): Promise<void> {
    this.jsonFault = null;
    this.#text.contentType = 'text/plain';
    await this.#put();
  }

  /** Saves all that is typed, also a draft. @returns false where that cannot be done now. */
  async settle(): Promise<boolean> {
    if (this.isRunning) await this.writing;
    if (this.#isUnsaved && !this.isRunning && this.mayItself) await this.#put();
    return !this.#isUnsaved;
  }

  /** The same bytes under the encoding that a person names: every device then reads them so, and another choice can follow. */
  async chooseCharset(charset: string): Promise<void> {
    const { current, read, dirty } = this.#text;
    if (current === null || read === null || dirty || this.isRunning) return;
    const put = { ...this.#ports.name(), ...declaredAs(current, charset), context: read.context };
    this.isRunning = true;
    try {
      await putOrHere(this.#ports.client, { ...put, writeId: this.#writeIdOf(put) });
      this.#failed = null;
    } finally {
      this.isRunning = false;
      // What was typed and what others saved meanwhile waited for it.
      this.soon();
      await this.#ports.look();
    }
  }

  #put(): Promise<void> {
    const { text, contentType } = this.#text;
    this.isOwed = true;
    const isSame = this.sent === null || (this.sent.text === text && this.sent.contentType === contentType);
    this.writing = isSame ? this.#write() : this.#writeOn();
    return this.writing;
  }

  /** More was typed since a save that was not answered. If that came through, this one has to replace it. */
  async #writeOn(): Promise<void> {
    const asked = this.#text.elsewhere?.context;
    await this.#ports.look();
    if (!this.isRunning && !this.#itself.isStopped && this.#text.elsewhere?.context === asked && this.#isUnsaved)
      await this.#write();
  }

  async #write(): Promise<void> {
    const name = this.#ports.name();
    const { client, beginBucket, isClosed, look, onSaved } = this.#ports;
    const { text, value, contentType, read } = this.#text;
    const context = read?.context ?? '';
    [this.isRunning, this.runningText, this.sent] = [true, text, { text, contentType }];
    this.#text.body.keep();
    try {
      const put = { ...name, value, encoding: 'utf8' as const, contentType, ...(context !== '' && { context }) };
      // Without it people merge, as in buckets that programs make.
      if (context === '') await beginBucket(name.bucket).catch(() => undefined);
      const result = await putOrHere(client, { ...put, writeId: this.#writeIdOf(put) });
      [this.#failed, this.sent, this.isWanted, this.error] = [null, null, false, null];
      this.#text.saved(text, contentType);
      this.#itself.succeeded();
      this.isOwed = this.#text.dirty;
      await onSaved(text, result);
    } catch (error) {
      // It may have been given up meanwhile.
      if (this.isOwed) {
        this.error = messageOf(error);
        this.#itself.again();
      }
    } finally {
      [this.isRunning, this.runningText] = [false, null];
    }
    if (this.isOwed && this.error === null) await (isClosed() ? this.saveItself() : this.#itself.soon());
    if (this.isMissed && !isClosed()) await look();
  }

  /** Saving the same again after a failure is the same write: its first attempt may have arrived. */
  #writeIdOf(put: object): string {
    const text = JSON.stringify(put);
    this.#failed = this.#failed?.text === text ? this.#failed : { text, writeId: newWriteId() };
    return this.#failed.writeId;
  }
}
