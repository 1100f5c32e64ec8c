/** Opens a key: reads it, then restores its draft or applies the template of a new key. */
import type { ReadResult } from '../../../main/contract/index.ts';
import { CallError, messageOf } from '../../client/client.ts';
import { merged, readOrBegin } from '../../client/reading.ts';
import type { KeyKind } from '../../context/overlays.svelte.ts';
import { oneAtATime } from '../../ui/one-at-a-time.ts';
import { unreadableText, type Unreadable } from '../copies/unreadable.ts';
import { templateOf, typeOf } from '../forms/templates.ts';
import type { ClosedEntry } from './closed-entries.ts';
import type { EntryContext } from './entry-context.ts';
import type { EntryCopies } from './entry-copies.svelte.ts';
import type { EntryDraft } from './entry-draft.svelte.ts';
import type { EntrySaving } from './entry-saving.svelte.ts';
import type { RemoteChanges } from './remote-changes.ts';

interface OpeningContext extends EntryContext {
  readonly copies: Readonly<EntryCopies>;
  readonly saving: Readonly<EntrySaving>;
  readonly draft: Readonly<EntryDraft>;
  readonly remote: RemoteChanges;
  /** The previous editor of this key in this window, if it was closed with unsaved edits. */
  readonly previous: ClosedEntry | undefined;
}

export class EntryOpening {
  readonly #context: OpeningContext;
  /** While a key is unreadable, many events trigger a load. */
  readonly load = oneAtATime(() => this.#load());
  error = $state<string | null>(null);
  /** Set if the read failed only because the devices with the key are offline. */
  offline = $state.raw<Unreadable | null>(null);
  /** Whether the local copy is shown while other devices are still being queried. */
  isConfirming = $state(false);
  /** The kind chosen for a new key; `null` if the key existed or was opened by name. */
  startedAs = $state<KeyKind | null>(null);

  constructor(context: OpeningContext) {
    this.#context = context;
  }

  async #load(): Promise<void> {
    const { app, text, copies, draft, remote, isClosed } = this.#context;
    // A refresh keeps the edits made since the first read.
    if (text.read !== null) return remote.refresh();
    try {
      const read = await this.#read();
      const found = await draft.find(read);
      if (isClosed()) return;
      this.error = null;
      this.isConfirming = read.maybeStale === true;
      remote.show(read);
      draft.restore(found, read);
      this.#applyTemplate();
      copies.refreshNow();
      if (this.isConfirming) await remote.refresh().finally(() => (this.isConfirming = false));
    } catch (error) {
      this.offline =
        (error instanceof CallError ? unreadableText(error.body, (member) => app.nameOf(member)) : undefined) ?? null;
      this.error = this.offline?.text ?? messageOf(error);
    }
  }

  async #read(): Promise<ReadResult> {
    const { app, name, previous } = this.#context;
    // The read must include the closed entry's running save, which a prefetched read may lack.
    if (previous !== undefined) await previous.saving.lastSave;
    const reader = previous === undefined ? app.readAhead.reader(app.client, name(), performance.now()) : app.client;
    return merged(app.client, name(), await readOrBegin(reader, name(), app.overlays.isNewKey(name())));
  }

  /** Starts a new key as the kind that the user chose. An existing value or draft takes precedence. */
  #applyTemplate(): void {
    const { app, name, text, saving, draft } = this.#context;
    const begun = app.overlays.takeNewKey(name());
    if (begun === null || text.current !== null || text.dirty) return;
    const { kind, savesAtOnce } = begun;
    this.startedAs = kind;
    text.showTemplate(
      { text: begun.text ?? templateOf(kind).text, contentType: typeOf(kind, text.contentType) },
      savesAtOnce,
    );
    saving.setMustExist(savesAtOnce);
    if (savesAtOnce) draft.storeSoon();
  }
}
