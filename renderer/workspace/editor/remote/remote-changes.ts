/** Fetches what others save in an open key and merges it into the text. */
import type { ReadResult } from '../../../../main/contract/index.ts';
import { readKey } from '../../../../main/shared/reads.ts';
import { merged } from '../../../client/reading.ts';
import type { EntryContext } from '../entry/entry-context.ts';
import type { EntryCopies } from '../entry/entry-copies.svelte.ts';
import type { EntryDraft } from '../drafts/entry-draft.svelte.ts';
import type { EntrySaving } from '../saving/entry-saving.svelte.ts';
import type { Collaborators, TypedText } from '../entry/key-text.svelte.ts';
import type { MoveFollower } from './move-follower.ts';
import { isSavedOrCurrent } from '../drafts/was-saved.ts';

interface RemoteContext extends EntryContext {
  readonly copies: Readonly<EntryCopies>;
  readonly saving: Readonly<EntrySaving>;
  readonly draft: Readonly<EntryDraft>;
  readonly follower: MoveFollower;
  readonly collaborators: () => Collaborators | null;
  /** Called when a remote version contains all local edits. */
  readonly onAllSaved: () => void;
}

export class RemoteChanges {
  readonly #context: RemoteContext;

  constructor(context: RemoteContext) {
    this.#context = context;
  }

  async refresh(): Promise<void> {
    const { app, name, text, copies, saving, draft, follower, isClosed, collaborators } = this.#context;
    if (saving.deferRefresh()) return;
    const before = text.read;
    const read = await readKey(app.client, name())
      .then((found) => merged(app, name(), found, before?.context))
      .catch(() => null);
    if (read === null) return;
    await collaborators()?.awaitTyping(read);
    const move = await follower.find(read);
    const sent = saving.unconfirmed;
    const isSentSaved = sent !== null && (await this.#hasArrived(sent, before?.context, read));
    // Without the history, a merge could repeat the edits of the unconfirmed save. Its retry refreshes again.
    if (isSentSaved === null || (isClosed() && !isSentSaved)) return;
    if (saving.isRunning || text.read !== before) return this.refresh();
    if (isSentSaved) saving.onArrived();
    if (move !== null) return isClosed() ? undefined : follower.follow(move);
    if (read.context === before?.context && (!text.inConflict || read.merged === before.merged))
      return text.confirm(read);
    if (text.isStale(read)) return;
    this.apply(read);
    draft.restorePostponed(read);
    copies.refreshSoon();
  }

  /** Whether an unconfirmed save has arrived, or `null` if the history cannot be read. */
  async #hasArrived(sent: TypedText, context: string | undefined, read: ReadResult): Promise<boolean | null> {
    const { app, name, text, saving } = this.#context;
    const draft = { context: context ?? '', saved: text.savedText, text: sent.text };
    const isSaved = await isSavedOrCurrent(app.client, name(), draft, read).catch(() => null);
    // The edits may have been discarded meanwhile.
    return saving.unconfirmed === sent && isSaved;
  }

  /** Merges or shows a newer version if possible, and otherwise leaves it to the next save or to the user. */
  apply(read: ReadResult): void {
    const { text, isClosed, collaborators } = this.#context;
    // If the editor is closed, the user cannot resolve a conflict; the edits are saved as a sibling.
    if (this.merge(read) || isClosed() || collaborators()?.awaitJoin(read) === true) return;
    if (text.canShow(read)) this.show(read);
    else if (!text.isDecided(read)) text.setRemoteVersion(read);
  }

  /** @returns false if `read` cannot be edited, or conflicts with the edits. */
  merge(read: ReadResult): boolean {
    const { text, copies, saving, draft, collaborators, onAllSaved } = this.#context;
    const shown = text.current?.dot;
    if (!text.merge(read, collaborators())) return false;
    if (!text.editsSibling || text.current?.dot !== shown) copies.set(null);
    if (read.siblings.length > 1 && !text.inConflict) {
      draft.storeSoon();
      saving.onJoined();
    } else if (text.dirty) {
      draft.storeSoon();
      saving.onMerged();
    } else {
      saving.reset();
      draft.onSavedByOthers();
      onAllSaved();
    }
    return true;
  }

  /** Replaces the text, including any edits. */
  show(read: ReadResult): void {
    const { text, copies, saving, draft } = this.#context;
    text.show(read);
    saving.reset();
    draft.onReplaced();
    copies.set(null);
  }
}
