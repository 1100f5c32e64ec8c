<script lang="ts">
  /** One thread: its first comment, its replies, and the reply that is being written. */
  import { Check } from '@lucide/svelte';
  import { tick } from 'svelte';
  import type { ThreadComment } from '../../../../main/contract/index.ts';
  import { visible } from '../../../../main/shared/visible.ts';
  import { t } from '../../../content/comments/messages.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import RelativeTime from '../../../context/RelativeTime.svelte';
  import Button from '../../../ui/controls/Button.svelte';
  import CommentItem from './CommentItem.svelte';
  import Composer from './Composer.svelte';
  import type { Discussion } from './discussions.ts';
  import type { Thread } from './thread.svelte.ts';

  interface Props {
    discussion: Discussion;
    thread: Thread;
    /** The comment that the Inbox or a search led to. */
    targetId: string | undefined;
    isActive: boolean;
    /** `undefined` if the text has no mark for this thread. */
    onPassage: ((takesFocus: boolean) => void) | undefined;
    /** The thread may have left the screen, together with the focus. */
    onChanged: () => void;
  }
  let { discussion, thread, targetId, isActive, onPassage, onChanged }: Props = $props();

  const app = getApp();
  const { id, first, replies, resolved, stored } = $derived(discussion);
  const draft = $derived(thread.drafts.value.replies?.[id]);
  let item = $state<HTMLElement>();
  let composer = $state<Composer>();

  async function beginReply(): Promise<void> {
    thread.writeReply(id, '');
    await tick();
    composer?.focus();
  }

  async function refocus(): Promise<void> {
    await tick();
    if (document.activeElement === document.body) item?.querySelector<HTMLElement>('[data-testid=reply]')?.focus();
    onChanged();
  }

  /** The second click of a double click would hit the next thread. */
  async function toggleResolved({ detail }: MouseEvent): Promise<void> {
    if (detail > 1) return;
    const next = item?.nextElementSibling?.querySelector<HTMLElement>('[data-testid=comment]');
    await thread.toggleResolved.run(discussion);
    await tick();
    if (document.activeElement === document.body) next?.focus({ preventScroll: true });
    onChanged();
  }

  /** Controls keep their own click, and selecting text scrolls nothing. */
  function onclick({ target }: MouseEvent): void {
    if (!(target instanceof Element) || target.closest('a, button, form') !== null) return;
    const selection = getSelection();
    if (selection?.isCollapsed !== false || item?.contains(selection.anchorNode) !== true) onPassage?.(false);
  }
</script>

{#snippet commentItem(comment: ThreadComment)}
  <CommentItem
    {comment}
    {thread}
    isTarget={comment.id === targetId}
    onQuote={comment === first ? onPassage : undefined}
    onDelete={() => void thread.remove.run(comment).then(refocus)}
  />
{/snippet}

<!-- The quote is the button for the keyboard. -->
<!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_noninteractive_element_interactions -->
<li bind:this={item} class={['thread', { active: isActive }]} data-thread={id} data-testid="thread" {onclick}>
  {#if resolved !== undefined}
    <p class="status fine-print">
      <Check size={14} aria-hidden="true" />
      <span>
        {t('resolvedBy', { name: visible(app.people.resolve(resolved.by)) })} · <RelativeTime at={resolved.at} />
      </span>
    </p>
  {/if}
  {#if first === undefined}
    <p class="status fine-print"><i>{t('deleted')}</i></p>
  {:else}
    <ol>
      {@render commentItem(first)}
    </ol>
  {/if}
  <div class="replies">
    {#if replies.length > 0}
      <ol aria-label={t('replies')}>
        {#each replies as reply (reply.id)}{@render commentItem(reply)}{/each}
      </ol>
    {/if}
    {#if draft !== undefined}
      <Composer
        bind:this={composer}
        text={draft.text}
        isReply
        onInput={(text) => thread.writeReply(id, text)}
        onSend={(mentions) => thread.sendReply(discussion, mentions).then(refocus)}
        onCancel={() => {
          thread.drafts.changeReply(id, undefined);
          void refocus();
        }}
      />
    {:else if !app.isReader && stored !== undefined}
      <div class="actions">
        <Button variant="ghost" data-testid="reply" onclick={beginReply}>{t('reply')}</Button>
        <Button variant="ghost" data-testid="resolve" onclick={toggleResolved}>
          {t(resolved === undefined ? 'resolve' : 'reopen')}
        </Button>
      </div>
    {/if}
  </div>
</li>

<style>
  .thread {
    margin-bottom: var(--space-2);
    padding: var(--space-1) var(--space-3);
    border: 1px solid var(--line);
    border-radius: var(--radius-m);
    scroll-margin-block: var(--space-2);
  }
  .active {
    border-color: var(--accent);
    box-shadow: inset 0 0 0 1px var(--accent);
  }
  .status {
    display: flex;
    align-items: center;
    gap: var(--space-2);
    min-height: 1.75rem;
    overflow-wrap: anywhere;
  }
  .status :global(svg) {
    flex: none;
    width: 1.25rem;
  }
  .replies {
    padding-left: 1.75rem;
  }
  .actions {
    display: flex;
    flex-wrap: wrap;
    margin: calc(-1 * var(--space-1)) 0 0 calc(-1 * var(--space-3) - 1px);
    font-size: var(--size-s);
  }
</style>
