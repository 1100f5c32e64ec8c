/**
 * What others save in an open key: it is looked for, and laid into the text that is typed here. Only where the two contradict
 * each other a person is asked.
 */
import type { KeyName, ReadResult } from '../../../main/contract/index.ts';
import type { Client } from '../../client/client.ts';
import type { EntryCopies } from './entry-copies.svelte.ts';
import type { EntryDraft } from './entry-draft.svelte.ts';
import type { EntrySaving } from './entry-saving.svelte.ts';
import type { KeyText } from './key-text.svelte.ts';
import { merged, readKey } from '../../client/reading.ts';
import { hasArrived } from './was-saved.ts';

interface RemotePorts {
  readonly client: Client;
  readonly name: () => KeyName;
  readonly text: KeyText;
  readonly copies: EntryCopies;
  readonly saving: EntrySaving;
  readonly draft: EntryDraft;
  readonly isClosed: () => boolean;
  /** Others' text has all that was typed here. */
  readonly onNothingLeft: () => void;
  /** Another version was read. */
  readonly onNews: () => void;
}

export class RemoteChanges {
  readonly #ports: RemotePorts;
  readonly #text: KeyText;

  constructor(ports: RemotePorts) {
    [this.#ports, this.#text] = [ports, ports.text];
  }

  /** A save that is under way looks once it has ended. */
  async look(): Promise<void> {
    const { client, name, copies, saving, draft, isClosed, onNews } = this.#ports;
    saving.isMissed = saving.isRunning;
    if (saving.isRunning) return;
    const before = this.#text.read;
    const read = await readKey(client, name())
      .then((found) => merged(client, name(), found))
      .catch(() => null);
    const { sent } = saving;
    const madeOf = { context: before?.context ?? '', saved: this.#text.savedText };
    const hasCome =
      read !== null &&
      sent !== null &&
      (await hasArrived(client, name(), { ...madeOf, text: sent.text }, read).catch(() => false));
    // The text may have been given up meanwhile.
    const hasSent = hasCome && saving.sent === sent;
    if (read === null || (isClosed() && !hasSent)) return;
    if (saving.isRunning || this.#text.read !== before) return this.look();
    if (hasSent) {
      [this.#text.savedText, this.#text.savedType, saving.sent] = [sent.text, sent.contentType, null];
      // What was done since is to be saved, also if that text was given up.
      saving.typed();
    }
    if (read.context === before?.context) {
      this.#text.read = read;
      return;
    }
    if (this.#text.isOld(read)) return;
    this.take(read);
    onNews();
    draft.restoreWaiting(read);
    copies.soon();
  }

  take(read: ReadResult): void {
    // Once it is closed, nobody is there to be asked: it is saved beside the others.
    if (this.join(read) || this.#ports.isClosed()) return;
    if (this.#text.isForShow(read)) this.show(read);
    else this.#text.ask(read);
  }

  /** Lays one newer text into this one, if it is one and they do not contradict each other. */
  join(read: ReadResult): boolean {
    const { copies, saving, draft, onNothingLeft } = this.#ports;
    if (!this.#text.join(read, saving.company)) return false;
    copies.all = null;
    if (this.#text.dirty) {
      draft.keepSoon();
      saving.joined();
    } else {
      saving.end();
      draft.savedByOthers();
      onNothingLeft();
    }
    return true;
  }

  /** In the place of what was typed here. */
  show(read: ReadResult): void {
    this.#text.adopt(read);
    this.#ports.saving.end();
    this.#ports.draft.isRestored = false;
    this.#ports.copies.all = null;
  }
}
