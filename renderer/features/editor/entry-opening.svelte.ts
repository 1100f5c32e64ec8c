/** Opening a key: its first reading, and on top of it what was typed there before, or what a new one begins with. */
import type { KeyName } from '../../../main/contract/index.ts';
import { unreadWords, type Unread } from '../copies/unread.ts';
import { templateOf, typeOf } from '../forms/templates.ts';
import type { App } from '../../context/app.svelte.ts';
import { CallError, messageOf } from '../../client/client.ts';
import type { ClosedEntry } from './closed-entries.ts';
import type { EntryCopies } from './entry-copies.svelte.ts';
import type { EntryDraft } from './entry-draft.svelte.ts';
import type { EntrySaving } from './entry-saving.svelte.ts';
import type { KeyText } from './key-text.svelte.ts';
import { oneAtATime } from '../../ui/one-at-a-time.ts';
import { merged, readOrBegin } from '../../client/reading.ts';
import type { RemoteChanges } from './remote-changes.ts';
import type { KeyKind } from '../../context/overlays.svelte.ts';

interface OpeningPorts {
  readonly app: Pick<App, 'client' | 'readAhead' | 'overlays' | 'nameOf'>;
  readonly name: () => KeyName;
  readonly text: KeyText;
  readonly copies: EntryCopies;
  readonly saving: EntrySaving;
  readonly draft: EntryDraft;
  readonly remote: RemoteChanges;
  /** The same key as it was closed, with text that is not saved yet. */
  readonly before: ClosedEntry | undefined;
  readonly isClosed: () => boolean;
}

export class EntryOpening {
  readonly #ports: OpeningPorts;
  /** Many events call for it while a record cannot be read. */
  readonly load = oneAtATime(() => this.#load());
  error = $state<string | null>(null);
  /** Nothing is wrong: it is on devices that are away. `null` where that is not so, or not known. */
  away = $state.raw<Unread | null>(null);
  /** The copy on this device is shown, and others are being asked. */
  isConfirming = $state(false);
  /** The kind that a new key was begun as; `null`: it was there, or was opened by its name. */
  startedAs = $state<KeyKind | null>(null);

  constructor(ports: OpeningPorts) {
    this.#ports = ports;
  }

  async #load(): Promise<void> {
    const { app, text, copies, draft, remote, isClosed } = this.#ports;
    // What was typed since the first answer stays.
    if (text.read !== null) return remote.look();
    try {
      const read = await this.#read();
      const left = await draft.find(read);
      if (isClosed()) return;
      this.error = null;
      this.isConfirming = read.maybeStale === true;
      remote.show(read);
      draft.restore(left, read);
      this.#begin();
      copies.now();
      if (this.isConfirming) await remote.look().finally(() => (this.isConfirming = false));
    } catch (error) {
      this.away =
        (error instanceof CallError ? unreadWords(error.body, (member) => app.nameOf(member)) : undefined) ?? null;
      this.error = this.away?.text ?? messageOf(error);
    }
  }

  async #read() {
    const {
      app: { client, readAhead, overlays },
      name,
      before,
    } = this.#ports;
    // A save that is under way is a part of what is read. What was asked for before it may lack it.
    if (before !== undefined) await before.saving.writing;
    const reader = before === undefined ? readAhead.reader(client, name(), performance.now()) : client;
    return merged(client, name(), await readOrBegin(reader, name(), overlays.isBegun(name())));
  }

  /** What was asked for as a checklist or record begins as one, and is there for the team at once if it is wanted; what is there already stays. */
  #begin(): void {
    const {
      app: { overlays },
      name,
      text,
      saving,
      draft,
    } = this.#ports;
    const begun = overlays.takeKind(name());
    if (begun === null || text.current !== null || text.dirty) return;
    this.startedAs = begun.kind;
    text.contentType = typeOf(begun.kind, text.contentType);
    text.body.open(begun.text ?? templateOf(begun.kind).text);
    saving.isWanted = begun.isWanted;
    if (begun.isWanted) {
      saving.typed();
      draft.keepSoon();
    } else {
      text.savedType = text.contentType;
    }
  }
}
