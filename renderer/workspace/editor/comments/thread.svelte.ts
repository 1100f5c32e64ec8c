/** The comments of the open key, and the changes to them. Each change joins the window's undo stack. */
import type { CommentThread, KeyName, RecordComment } from '../../../../main/contract/index.ts';
import { keyId } from '../../../../main/shared/same-key.ts';
import { newWriteId } from '../../../../main/shared/write-id.ts';
import { action } from '../../../client/action.svelte.ts';
import { liveQuery, type LiveQuery } from '../../../client/live-query.svelte.ts';
import { t } from '../../../content/comments/messages.ts';
import { unreadIds } from '../../../content/comments/unread.ts';
import type { App } from '../../../context/app.svelte.ts';
import { CommentDrafts } from './comment-drafts.svelte.ts';
import { windowStorage } from '../../../client/window-storage.ts';

export class Thread {
  readonly #app: App;
  #name: KeyName;
  readonly query: LiveQuery<CommentThread>;
  /** The ids of the user's unread comments. */
  readonly unread: LiveQuery<ReadonlySet<string>>;
  readonly drafts: CommentDrafts;

  /** A comment that is deleted during an edit stays, so that the typed text does not vanish. */
  readonly comments = $derived.by((): readonly RecordComment[] => {
    const stored = this.query.value?.comments ?? [];
    const base = this.drafts.value.edit?.base;
    return base === undefined || stored.some(({ id }) => id === base.id) ? stored : [...stored, base];
  });

  /** Call it while a component initializes. `open` is reactive, and changes when the key moves. */
  constructor(app: App, open: KeyName) {
    this.#app = app;
    this.#name = { bucket: open.bucket, key: open.key };
    const team = app.status?.team?.teamId ?? '';
    this.drafts = new CommentDrafts({ storage: windowStorage, life: app.presence, team });
    // Most keys have no comments, and cause no query of the Inbox.
    let hasComments = false;
    this.unread = liveQuery(app, async () => (hasComments ? unreadIds(app.client) : new Set<string>()), {
      when: ({ type }) => type === 'inbox',
    });
    this.query = liveQuery(app, () => app.client.comments(this.#name), {
      when: ({ type }) => type === 'comments' || (type === 'members' && this.query.error !== null),
      onValue: ({ comments, origins }) => {
        void this.drafts.open(origins);
        if (hasComments || comments.length === 0) return;
        hasComments = true;
        void this.unread.refresh();
      },
    });
    $effect(() => {
      if (keyId(open) === keyId(this.#name)) return;
      this.#name = { bucket: open.bucket, key: open.key };
      void this.query.refresh();
    });
  }

  /** After a failure the comment stays unread, and is marked when it is next seen. */
  markRead(id: string): void {
    this.#app.client.markRead({ ids: [id] }).catch(() => undefined);
  }

  /** Begins or changes the new comment. */
  write(part: { readonly text?: string; readonly quote?: string }): void {
    this.drafts.change({ fresh: { text: '', quote: '', ...this.drafts.value.fresh, ...part, writeId: newWriteId() } });
  }

  async send(mentions: readonly string[]): Promise<void> {
    const { client, undo } = this.#app;
    if (this.drafts.value.fresh === undefined) return;
    const { text, quote, writeId } = this.drafts.value.fresh;
    const { origin } = this.drafts;
    const comment = { ...this.#name, text: text.trim(), mentions, writeId, ...(quote !== '' && { quote }) };
    const { record, id } = await undo.expect(client.addComment({ ...comment, ...(origin && { origin }) }));
    undo.push({ label: t('addedStep'), undo: async () => void (await client.deleteComment({ record, id })) });
    await this.query.refresh();
    this.drafts.change({ fresh: undefined });
  }

  async saveEdit(mentions: readonly string[]): Promise<void> {
    const { client, undo } = this.#app;
    if (this.drafts.value.edit === undefined) return;
    const { base, text: typed } = this.drafts.value.edit;
    const { record, id, otherTexts = [] } = base;
    const text = typed.trim();
    if (text !== base.text || otherTexts.length > 0) {
      await undo.expect(client.editComment({ record, id, text, mentions, replaces: [base.text, ...otherTexts] }));
      const back = { record, id, text: base.text, mentions: base.mentions, replaces: [text] };
      undo.push({ label: t('editedStep'), undo: async () => void (await client.editComment(back)) });
      await this.query.refresh();
    }
    this.drafts.change({ edit: undefined });
  }

  readonly remove = action(async ({ record, id }: RecordComment) => {
    const { client, undo } = this.#app;
    const deleted = await undo.expect(client.deleteComment({ record, id }));
    undo.announce({ label: t('deletedStep'), undo: async () => void (await client.restoreComment(deleted)) });
    await this.query.refresh();
  });
}
