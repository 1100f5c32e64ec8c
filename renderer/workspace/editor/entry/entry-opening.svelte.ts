/** Opens a key: reads it, then restores its draft or applies the template of a new key. */
import type { ReadResult } from '../../../../main/contract/index.ts';
import { visibleTitle } from '../../../../main/shared/meaning/rows.ts';
import { appendRow } from '../../../client/append-row.ts';
import { CallError, displayMessageOf } from '../../../client/client.ts';
import { merged, readOrBegin } from '../../../client/reading.ts';
import type { KeyKind, NewKey } from '../../../context/overlays.svelte.ts';
import { oneAtATime } from '../../../ui/one-at-a-time.ts';
import { unreadableText, type Unreadable } from '../../../status/copies/unreadable.ts';
import { FIRST_TEXTS, newKeyContentType } from '../../../content/forms/templates.ts';
import type { ClosedEntry } from '../saving/closed-entries.ts';
import { holdsNotes, isNoteOrChecklist } from './editable-siblings.ts';
import { rememberSave, savedBy } from './last-saves.ts';
import type { EntryContext } from './entry-context.ts';
import type { EntryCopies } from './entry-copies.svelte.ts';
import type { EntryDraft } from '../drafts/entry-draft.svelte.ts';
import type { EntrySaving } from '../saving/entry-saving.svelte.ts';
import { EditStep } from '../saving/edit-step.ts';
import { pagePorts } from '../saving/field-edit.svelte.ts';
import { rowWriterOf } from '../saving/open-rows.ts';
import { t as formText } from '../forms/messages.ts';
import { t } from '../messages.ts';
import type { MoveFollower } from '../remote/move-follower.ts';
import type { RemoteChanges } from '../remote/remote-changes.ts';

interface OpeningContext extends EntryContext {
  readonly copies: Readonly<EntryCopies>;
  readonly saving: Readonly<EntrySaving>;
  readonly draft: Readonly<EntryDraft>;
  readonly remote: RemoteChanges;
  readonly follower: MoveFollower;
  /** The previous editor of this key in this window, if it was closed with unsaved edits. */
  readonly previous: ClosedEntry | undefined;
}

export class EntryOpening {
  readonly #context: OpeningContext;
  /** While a key is unreadable, many events trigger a load. */
  readonly load = oneAtATime(() => this.#load());
  error = $state<string | null>(null);
  /** Set if the read failed only because the devices with the key are offline, or a move is still arriving. */
  offline = $state.raw<Unreadable | null>(null);
  /** The kind chosen for a new key; `null` if the key existed or was opened by name. */
  startedAs = $state<KeyKind | null>(null);
  /** A new row gets its place in the table after its first save. */
  #needsPlace = false;

  constructor(context: OpeningContext) {
    this.#context = context;
    const { app, name, text } = context;
    text.onSaved((version) => {
      if (app.status !== null && isNoteOrChecklist(version)) rememberSave(app.status, name(), version);
      if (this.#needsPlace) appendRow(app.client, name());
      this.#needsPlace = false;
    });
  }

  async #load(): Promise<void> {
    const { app, name, text, copies, draft, remote, follower, previous, isClosed } = this.#context;
    // A refresh keeps the edits made since the first read.
    if (text.read !== null) return remote.refresh();
    try {
      const read = await this.#read();
      const [found, moved] = await Promise.all([draft.find(read), follower.find(read)]);
      if (isClosed()) return;
      const begun = app.overlays.takeNewKey(name());
      // A user may give a new note the title that another note has left.
      const move = begun?.savesAtOnce === true || previous?.saving.mustExist === true ? null : moved;
      if (move?.read === null) {
        this.offline = { title: t('moveArriving'), text: t('moveArrivingText', { title: visibleTitle(move.to.key) }) };
        this.error = this.offline.text;
        return;
      }
      const hasEdits = found.draft !== null || found.inputs.length > 0;
      // A new editor opens the new key, and finds that key's own draft.
      if (move !== null && !hasEdits) return app.router.replace({ screen: 'keys', ...move.to });
      this.error = null;
      remote.show(read);
      draft.restore(found, read);
      if (move === null) this.#applyTemplate(begun);
      else follower.follow(move);
      copies.refreshNow();
      if (read.maybeStale === true) await remote.refresh();
    } catch (error) {
      this.offline =
        (error instanceof CallError ? unreadableText(error.body, (member) => app.nameOf(member)) : undefined) ?? null;
      this.error = this.offline?.text ?? displayMessageOf(error);
    }
  }

  async #read(): Promise<ReadResult> {
    const { app, name, previous } = this.#context;
    const { bucket, key } = name();
    const writer = rowWriterOf(app, bucket);
    const report = (error: unknown): void =>
      app.notify('error', formText('countFailed', { name: visibleTitle(key), reason: displayMessageOf(error) }));
    if (writer.hasDrafts)
      for (const change of await writer.takeDrafts(key))
        new EditStep(writer, pagePorts(app.client), [change]).applyUntilReachable('redo').catch(report);
    // The read must include the running saves of tables and of the closed entry, which a prefetched read may lack.
    const saves = writer.attemptsOf(key);
    if (previous !== undefined) saves.push(Promise.resolve(previous.saving.lastSave));
    if (saves.length > 0) await Promise.all(saves);
    const reader = saves.length === 0 ? app.readAhead.reader(app.client, name(), performance.now()) : app.client;
    const read = await readOrBegin(reader, name(), app.overlays.isNewKey(name()));
    if (read.siblings.length < 2) return read;
    return merged(
      app,
      name(),
      read,
      '',
      app.status !== null && holdsNotes(read) ? savedBy(app.status, name()) : undefined,
    );
  }

  /** Starts a new key as the kind that the user chose. An existing value or draft takes precedence. */
  #applyTemplate(begun: NewKey | null): void {
    const { text, saving, draft } = this.#context;
    if (begun === null || text.current !== null || text.dirty) return;
    const { kind, savesAtOnce } = begun;
    this.startedAs = kind;
    this.#needsPlace = kind === 'record';
    text.showTemplate(
      { text: begun.text ?? FIRST_TEXTS[kind], contentType: newKeyContentType(kind, text.contentType) },
      savesAtOnce,
    );
    saving.setMustExist(savesAtOnce);
    if (savesAtOnce) draft.storeSoon();
  }
}
