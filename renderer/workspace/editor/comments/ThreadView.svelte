<script lang="ts">
  /** The comments of the open key. They end a row's page, fold out below a note or a file, or stand beside a merge. */
  import { ChevronDown, ChevronUp, MessageSquarePlus, X } from '@lucide/svelte';
  import { tick, untrack } from 'svelte';
  import type { KeyName, RecordComment } from '../../../../main/contract/index.ts';
  import { QUOTE_CHARS_MAX } from '../../../../main/shared/comment-limits.ts';
  import { keyId } from '../../../../main/shared/same-key.ts';
  import { visible, visibleText } from '../../../../main/shared/visible.ts';
  import CommentText from '../../../content/comments/CommentText.svelte';
  import { t } from '../../../content/comments/messages.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import IconButton from '../../../ui/controls/IconButton.svelte';
  import ErrorText from '../../../ui/feedback/ErrorText.svelte';
  import { modifierKey } from '../../../ui/keyboard/modifier-key.ts';
  import { notify } from '../../../ui/feedback/notices.ts';
  import { shortcutKey } from '../../../ui/keyboard/shortcut-key.ts';
  import CommentItem from './CommentItem.svelte';
  import Composer from './Composer.svelte';
  import { Thread } from './thread.svelte.ts';

  interface Props {
    entry: KeyName;
    isDocked: boolean;
    /** A link to a comment opens the merge view, which shows the thread beside the versions. */
    leadsToMerge?: boolean;
    /** Takes the focus if the page hides a thread that has become empty. */
    onHidden?: (() => void) | undefined;
  }
  let { entry, isDocked, leadsToMerge = false, onHidden }: Props = $props();

  const app = getApp();
  const thread = untrack(() => new Thread(app, entry));
  const { query, drafts } = thread;
  const { fresh } = $derived(drafts.value);
  const last = $derived(thread.comments.at(-1));
  let section = $state<HTMLElement>();
  let addButton = $state<HTMLElement>();
  let composer = $state<Composer>();
  let isUnfolded = $state(false);
  const isOpen = $derived(!isDocked || isUnfolded || last === undefined);
  let targetId = $state<string>();
  /** The page's selected text. It is kept while the focus is in the palette or on the thread's buttons. */
  let selected = '';

  $effect(() => {
    if (!drafts.isEmpty) isUnfolded = true;
  });

  $effect(() => {
    const target = app.router.comment;
    if (target === null || keyId(target) !== keyId(entry)) return;
    if (leadsToMerge) return app.router.replace({ screen: 'merge', bucket: target.bucket, key: target.key });
    app.router.comment = null;
    targetId = undefined;
    void query.refresh().then(() => {
      isUnfolded = true;
      targetId = target.id;
      if (query.value?.comments.some(({ id }) => id === target.id) === false) notify('info', t('gone'));
    });
  });

  $effect(() =>
    app.actions.offerGroup(t('comments'), [
      { id: 'add-comment', needs: 'editor', label: t('add'), run: () => void compose() },
      { id: 'show-comments', label: t('show'), can: () => last !== undefined, run: () => void show() },
    ]),
  );

  async function show(): Promise<void> {
    isUnfolded = true;
    await tick();
    section?.querySelector<HTMLElement>('ol > :last-child')?.focus();
  }

  /** Begins a comment with `text`, unless the user has already typed one. */
  export function suggest(text: string): Promise<void> {
    if (!fresh?.text) thread.write({ text });
    return compose();
  }

  async function compose(): Promise<void> {
    trackSelection();
    if (selected.length > QUOTE_CHARS_MAX) notify('info', t('quoteCut', { max: QUOTE_CHARS_MAX }));
    // The cut may fall inside a surrogate pair.
    const quote = selected.slice(0, QUOTE_CHARS_MAX).replace(/\p{Cs}$/u, '');
    if (quote !== '' || fresh === undefined) thread.write({ quote });
    selected = '';
    isUnfolded = true;
    await tick();
    composer?.focus();
  }

  function trackSelection(): void {
    const focused = document.activeElement;
    if (focused?.closest('.palette, [data-comments] button')) return;
    const selection = getSelection();
    const isField = focused instanceof HTMLTextAreaElement;
    const node = isField ? focused : selection?.isCollapsed === false ? selection.anchorNode : null;
    if (section?.closest('.editor')?.contains(node) !== true || section.contains(node)) selected = '';
    else
      selected = (isField ? focused.value.slice(focused.selectionStart, focused.selectionEnd) : `${selection}`).trim();
  }

  function onkeydown(event: KeyboardEvent): void {
    if (!(event.ctrlKey || event.metaKey) || !event.shiftKey || event.altKey || shortcutKey(event) !== 'm') return;
    event.preventDefault();
    if (!app.layers.wasCovered(event)) void (app.isReader ? show() : compose());
  }

  /** The list beside the page would take Del on a comment as a request to delete the page. */
  function onkeydowncapture(event: KeyboardEvent): void {
    if (event.key === 'Delete') event.stopPropagation();
  }

  /** Keeps the focus in the thread after the focused control has been removed. */
  async function refocus(): Promise<void> {
    await tick();
    if (document.activeElement === document.body) (addButton ?? composer)?.focus();
    if (document.activeElement === document.body) onHidden?.();
  }

  function remove(comment: RecordComment): void {
    void thread.remove.run(comment).then(refocus);
  }
</script>

<svelte:window {onkeydown} />
<svelte:document onselectionchange={trackSelection} />

{#if !app.isReader || last !== undefined || fresh !== undefined || query.error !== null}
  <section
    bind:this={section}
    class={{ docked: isDocked }}
    aria-label={t('comments')}
    data-comments
    {onkeydowncapture}
    data-testid="comments"
  >
    {#if last !== undefined && isDocked}
      <button
        class="line fold quiet-button inline-s"
        aria-expanded={isOpen}
        data-testid="toggle-comments"
        onclick={() => {
          isUnfolded = !isUnfolded;
          targetId = undefined;
        }}
      >
        {#if isOpen}<ChevronDown size={16} aria-hidden="true" />{:else}<ChevronUp size={16} aria-hidden="true" />{/if}
        <strong>{t('comments')} · {thread.comments.length}</strong>
        {#if !isOpen}
          <span class="truncate">
            {visible(app.people.resolve(last.by))}: <CommentText text={last.text} mentions={last.mentions} />
          </span>
        {/if}
      </button>
    {:else if last !== undefined}
      <h3>{t('comments')}</h3>
    {/if}
    {#if isOpen}
      {#if last !== undefined}
        <ol>
          {#each thread.comments as comment (comment.id)}
            <CommentItem {comment} {thread} isTarget={comment.id === targetId} onDelete={() => remove(comment)} />
          {/each}
        </ol>
      {/if}
      {#if query.error !== null && app.connection === 'open'}
        <p class="failure fine-print">
          {t('notRead', { reason: query.error })}
          <button class="link-button" onclick={() => void query.refresh()}>{t('tryAgain')}</button>
        </p>
      {/if}
      <ErrorText small error={drafts.isOutOfSpace ? t('noSpace') : thread.remove.error} />
      {#if fresh !== undefined}
        <div class="fresh">
          {#if fresh.quote !== ''}
            <div class="inline-s">
              <blockquote class="line-clamp" dir="auto">{visibleText(fresh.quote)}</blockquote>
              <IconButton
                label={t('removeQuote')}
                onclick={() => {
                  thread.write({ quote: '' });
                  composer?.focus();
                }}
              >
                <X />
              </IconButton>
            </div>
          {/if}
          <Composer
            bind:this={composer}
            text={fresh.text}
            onInput={(text) => thread.write({ text })}
            onSend={(mentions) => thread.send(mentions).then(refocus)}
            onCancel={() => {
              drafts.change({ fresh: undefined });
              void refocus();
            }}
          />
        </div>
      {:else if !app.isReader}
        <button
          bind:this={addButton}
          class="line quiet-button inline-s"
          title={t('addHint', { mod: modifierKey() })}
          data-testid="add-comment"
          onmousedown={(event) => event.preventDefault()}
          onclick={compose}
        >
          <MessageSquarePlus size={16} aria-hidden="true" />{t('add')}
        </button>
      {/if}
    {/if}
  </section>
{/if}

<style>
  section {
    padding: var(--space-1) var(--space-3);
    border-top: 1px solid var(--line);
  }
  .docked {
    flex: none;
    max-height: 55%;
    padding: 0 max(var(--space-5), calc(50% - 22.5rem));
    overflow: hidden auto;
    scroll-padding-top: var(--control-height);
  }
  /* A phone's keyboard leaves room for either the note or its comments. */
  :global([data-keyboard]) .docked:not(:focus-within, :has(:global(form))) {
    display: none;
  }
  :global([data-keyboard]) .docked:focus-within {
    max-height: 85%;
  }
  h3 {
    padding: var(--space-2) 0 var(--space-1);
  }
  h3,
  strong {
    flex: none;
    color: var(--text-muted);
    font-size: var(--size-xs);
    font-weight: var(--weight-strong);
  }
  .line {
    width: calc(100% + 2 * var(--space-2));
    height: var(--control-height);
    margin: 0 calc(-1 * var(--space-2));
    padding: 0 var(--space-2);
    font-size: var(--size-s);
  }
  .line:focus-visible {
    box-shadow: inset 0 0 0 2px var(--accent);
  }
  .line :global(svg) {
    flex: none;
    width: 1.25rem;
  }
  .fold {
    position: sticky;
    top: 0;
    z-index: 1;
  }
  .fold:not(:hover) {
    background: var(--bg);
  }
  .fresh,
  .failure {
    padding-top: var(--space-2);
  }
  section :global(blockquote) {
    flex: 1;
    margin: 0;
    padding-left: var(--space-2);
    border-left: 2px solid var(--line-strong);
    color: var(--text-muted);
    font-size: var(--size-s);
    overflow-wrap: anywhere;
    white-space: pre-wrap;
  }
</style>
