<script lang="ts">
  import { Pencil, Trash2 } from '@lucide/svelte';
  import { tick } from 'svelte';
  import type { RecordComment } from '../../../../main/contract/index.ts';
  import { visible, visibleText } from '../../../../main/shared/visible.ts';
  import CommentText from '../../../content/comments/CommentText.svelte';
  import { t } from '../../../content/comments/messages.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import RelativeTime from '../../../context/RelativeTime.svelte';
  import Avatar from '../../../ui/people/Avatar.svelte';
  import IconButton from '../../../ui/controls/IconButton.svelte';
  import Composer from './Composer.svelte';
  import { keepInView, whenSeen } from './in-view.ts';
  import type { Thread } from './thread.svelte.ts';

  interface Props {
    comment: RecordComment;
    thread: Thread;
    /** The Inbox or a search led to this comment. */
    isTarget: boolean;
    /** Shows the quoted passage. `undefined` if the text has no mark for it. */
    onQuote: ((takesFocus: boolean) => void) | undefined;
    onDelete: () => void;
  }
  let { comment, thread, isTarget, onQuote, onDelete }: Props = $props();

  const app = getApp();
  const { id, mentions } = $derived(comment);
  const author = $derived(app.people.resolve(comment.by));
  /** A device without a user writes under its own name. */
  const isMine = $derived(app.people.isMe(comment.by) || comment.by === app.self?.name);
  const isUnread = $derived(thread.unread.value?.has(id) === true);
  const { edit } = $derived(thread.drafts.value);
  let item = $state<HTMLElement>();
  let composer = $state<Composer>();

  async function beginEdit(): Promise<void> {
    thread.drafts.change({ edit: { text: comment.text, base: comment } });
    await tick();
    composer?.focus();
  }

  function cancelEdit(): void {
    item?.focus();
    thread.drafts.change({ edit: undefined });
  }

  async function save(mentioned: readonly string[]): Promise<void> {
    await thread.saveEdit(mentioned);
    await tick();
    if (document.activeElement === document.body) item?.focus();
  }
</script>

<li
  bind:this={item}
  class={{ marked: isTarget || isUnread }}
  tabindex="-1"
  data-testid="comment"
  {@attach isTarget && keepInView}
  {@attach isUnread && whenSeen(() => thread.markRead(id))}
>
  <div class="head inline-s">
    <Avatar name={author} size="small" />
    <p class="fine-print">
      <strong>{visible(author)}</strong>
      <RelativeTime at={comment.at} />
      {#if comment.edited !== undefined}
        {const editor = $derived(app.people.resolve(comment.edited.by))}
        · {editor === author ? t('edited') : t('editedBy', { name: visible(editor) })}
      {/if}
    </p>
    {#if !app.isReader && edit === undefined}
      <span class="tools">
        {#if isMine}
          <IconButton label={t('edit')} onclick={beginEdit}><Pencil /></IconButton>
        {/if}
        {#if isMine || app.isAdmin}
          <!-- The second click of a double click would hit the next comment. -->
          <IconButton label={t('delete')} onclick={({ detail }) => detail <= 1 && onDelete()}><Trash2 /></IconButton>
        {/if}
      </span>
    {/if}
  </div>
  <div class="words one-column">
    {#if comment.quote && onQuote !== undefined}
      <blockquote class="linked" dir="auto">
        <!-- Only a key press moves the focus, because a tap would raise the phone's keyboard. -->
        <button title={t('showPassage')} onclick={({ detail }) => onQuote(detail === 0)}>
          {visibleText(comment.quote)}
        </button>
      </blockquote>
    {:else if comment.quote}
      <blockquote dir="auto">{visibleText(comment.quote)}</blockquote>
    {/if}
    {#if edit?.base.id === id}
      {const { base, text } = $derived(edit)}
      <Composer
        bind:this={composer}
        {text}
        {base}
        onInput={(typed) => thread.drafts.change({ edit: { base, text: typed } })}
        onSend={save}
        onCancel={cancelEdit}
      />
    {:else}
      <p class="text" dir="auto" data-testid="comment-text"><CommentText text={comment.text} {mentions} hasLinks /></p>
    {/if}
    {#each comment.otherTexts ?? [] as text, at (at)}
      <p class="fine-print">{t('otherText')}</p>
      <p class="text" dir="auto"><CommentText {text} {mentions} hasLinks /></p>
    {/each}
  </div>
</li>

<style>
  li {
    margin: 0 calc(-1 * var(--space-2));
    padding: 0 var(--space-2) var(--space-2);
    border-radius: var(--radius-m);
    scroll-margin-block: var(--space-7);
  }
  li:focus-visible {
    box-shadow: inset 0 0 0 2px var(--accent);
  }
  .marked {
    background: var(--accent-soft);
  }
  .head {
    min-height: var(--control-height);
  }
  .head p {
    flex: 1;
    overflow-wrap: anywhere;
  }
  strong {
    margin-right: var(--space-1);
    color: var(--text);
    font-size: var(--size-s);
    font-weight: var(--weight-strong);
  }
  .tools {
    display: flex;
  }
  @media (hover: hover) {
    li:not(:hover, :focus-within) .tools {
      opacity: 0;
    }
  }
  .words {
    gap: var(--space-1);
    padding-left: 1.75rem;
  }
  li .words .linked {
    border-left-color: color-mix(in oklab, var(--highlight) 70%, var(--warn));
  }
  .linked button {
    display: block;
    min-width: 1.5rem;
    min-height: 1.5rem;
    padding: 0;
    border: 0;
    background: none;
    color: inherit;
    font: inherit;
    text-align: start;
    white-space: inherit;
    cursor: pointer;
  }
  .linked button:hover {
    color: var(--text);
    text-decoration: underline;
  }
  .text {
    overflow: hidden;
    overflow-wrap: anywhere;
    white-space: pre-wrap;
  }
</style>
