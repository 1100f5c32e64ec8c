/** The comments of the open key, and the changes to them. Each change joins the window's undo stack. */
import type {
  CommentThread,
  KeyName,
  NewComment,
  QuoteContext,
  RecordComment,
  ThreadComment,
} from '../../../../main/contract/index.ts';
import { keyId } from '../../../../main/shared/same-key.ts';
import { newWriteId } from '../../../../main/shared/write-id.ts';
import { action } from '../../../client/action.svelte.ts';
import { liveQuery, type LiveQuery } from '../../../client/live-query.svelte.ts';
import { t } from '../../../content/comments/messages.ts';
import { unreadIds } from '../../../content/comments/unread.ts';
import type { App } from '../../../context/app.svelte.ts';
import { notify } from '../../../ui/feedback/notices.ts';
import { discussionsOf, type Discussion } from './discussions.ts';
import { lacksContext, pastContexts } from './past-contexts.ts';
import { CommentDrafts, type FreshDraft } from './comment-drafts.svelte.ts';
import { windowStorage } from '../../../client/window-storage.ts';

export class Thread {
  readonly #app: App;
  #name: KeyName;
  readonly #listed = new Set<string>();
  readonly query: LiveQuery<CommentThread>;
  /** The ids of the user's unread comments. */
  readonly unread: LiveQuery<ReadonlySet<string>>;
  readonly drafts: CommentDrafts;
  /** The contexts of the quotes that were stored without one, by the comments' ids. */
  pastContexts = $state.raw<ReadonlyMap<string, QuoteContext>>(new Map());

  readonly comments = $derived.by(() => this.query.value?.comments ?? []);
  readonly discussions = $derived.by((): readonly Discussion[] => {
    const { edit, replies = {} } = this.drafts.value;
    const discussions = discussionsOf(this.comments, edit?.base, Object.keys(replies), this.#listed);
    for (const { id } of discussions) this.#listed.add(id);
    return discussions;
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
        void this.#readPastContexts(comments);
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

  /** After a failure, the next answer with comments tries again. */
  async #readPastContexts(comments: readonly ThreadComment[]): Promise<void> {
    const lacking = comments.filter((one) => lacksContext(one) && !this.pastContexts.has(one.id));
    if (lacking.length === 0) return;
    const history = await this.#app.client
      .history({ ...this.#name, r: 'one', withOlder: true, parents: true })
      .catch(() => null);
    if (history !== null) this.pastContexts = new Map([...this.pastContexts, ...pastContexts(lacking, history)]);
  }

  /** After a failure the comment stays unread, and is marked when it is next seen. */
  markRead(id: string): void {
    this.#app.client.markRead({ ids: [id] }).catch(() => undefined);
  }

  /** Begins or changes the new comment. */
  write(part: Partial<Omit<FreshDraft, 'writeId'>>): void {
    this.drafts.change({ fresh: { text: '', quote: '', ...this.drafts.value.fresh, ...part, writeId: newWriteId() } });
  }

  async send(mentions: readonly string[]): Promise<void> {
    if (this.drafts.value.fresh === undefined) return;
    const { text, quote, context, writeId } = this.drafts.value.fresh;
    await this.#add({ text, mentions, writeId, ...(quote !== '' && { quote, ...context }) });
    this.drafts.change({ fresh: undefined });
  }

  writeReply(id: string, text: string): void {
    this.drafts.changeReply(id, { text, writeId: newWriteId() });
  }

  /** A reply to a thread that has been deleted entirely begins a new thread. */
  async sendReply({ id, stored }: Discussion, mentions: readonly string[]): Promise<void> {
    const reply = this.drafts.value.replies?.[id];
    if (reply === undefined) return;
    const { text, writeId } = reply;
    await this.#add({ text, writeId, mentions, ...(stored !== undefined && { replyTo: id }) });
    this.drafts.changeReply(id, undefined);
  }

  async #add(content: Omit<NewComment, keyof KeyName>): Promise<void> {
    const { client, undo } = this.#app;
    const { origin } = this.drafts;
    const comment = { ...this.#name, ...content, text: content.text.trim(), ...(origin && { origin }) };
    const { record, id } = await undo.expect(client.addComment(comment));
    const label = t(content.replyTo === undefined ? 'addedStep' : 'repliedStep');
    undo.push({ label, undo: async () => void (await client.deleteComment({ record, id })) });
    await this.query.refresh();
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

  /** @param discussion The thread as it is on screen. Any other reply keeps it open. */
  readonly toggleResolved = action(async ({ stored, replies, resolved }: Discussion) => {
    if (stored === undefined) return;
    const { client, undo } = this.#app;
    const name = { record: stored.record, id: stored.id };
    const reopen = async (): Promise<void> => void (await client.reopenComment(name));
    const resolve = async (): Promise<boolean> => {
      const status = await client.resolveComment({ ...name, seen: replies.map(({ id }) => id) });
      if (status.resolved === undefined) notify('info', t('newReply'));
      return status.resolved !== undefined;
    };
    if (resolved !== undefined) {
      await undo.expect(reopen());
      undo.announce({ label: t('reopenedStep'), undo: async () => void (await resolve()) });
    } else if (await undo.expect(resolve())) undo.announce({ label: t('resolvedStep'), undo: reopen });
    await this.query.refresh();
  });

  readonly remove = action(async ({ record, id }: RecordComment) => {
    const { client, undo } = this.#app;
    const deleted = await undo.expect(client.deleteComment({ record, id }));
    undo.announce({ label: t('deletedStep'), undo: async () => void (await client.restoreComment(deleted)) });
    await this.query.refresh();
  });
}
