<script lang="ts">
  /** The comments of the open key. They end a row's page, fold out below a note or a file, or stand beside a merge. */
  import { Check, ChevronDown, ChevronUp, MessageSquarePlus, X } from '@lucide/svelte';
  import { onMount, tick, untrack } from 'svelte';
  import type { KeyName } from '../../../../main/contract/index.ts';
  import { QUOTE_CHARS_MAX } from '../../../../main/shared/comment-limits.ts';
  import { keyId } from '../../../../main/shared/same-key.ts';
  import { visible, visibleText } from '../../../../main/shared/visible.ts';
  import CommentText from '../../../content/comments/CommentText.svelte';
  import { t } from '../../../content/comments/messages.ts';
  import { passageLinkOf } from '../../../content/comments/passage-link.svelte.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import IconButton from '../../../ui/controls/IconButton.svelte';
  import ErrorText from '../../../ui/feedback/ErrorText.svelte';
  import { modifierKey } from '../../../ui/keyboard/modifier-key.ts';
  import { notify } from '../../../ui/feedback/notices.ts';
  import { shortcutKey } from '../../../ui/keyboard/shortcut-key.ts';
  import Composer from './Composer.svelte';
  import DiscussionItem from './DiscussionItem.svelte';
  import { quoteOf } from './discussions.ts';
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

  /** Stands for the unsent comment among the ids of the threads. */
  const FRESH_ID = 'fresh';
  const app = getApp();
  const link = $derived(passageLinkOf(entry));
  const thread = untrack(() => new Thread(app, entry));
  const { query, drafts } = thread;
  const { fresh } = $derived(drafts.value);
  const hasThreads = $derived(thread.discussions.length > 0);
  const openComments = $derived(thread.comments.filter(({ resolved }) => resolved === undefined));
  const last = $derived(openComments.at(-1));
  const resolvedCount = $derived(thread.discussions.filter(({ resolved }) => resolved !== undefined).length);
  const hasResolvedUnread = $derived(
    thread.comments.some(({ id, resolved }) => resolved !== undefined && thread.unread.value?.has(id) === true),
  );
  let showsResolved = $state(false);
  const listed = $derived(
    thread.discussions.filter(({ resolved, hasDraft }) => resolved === undefined || hasDraft || showsResolved),
  );
  const marked = $derived(new Set(link.found.marked));
  /** A row's comments end its page. They stay at the bottom of the window while a thread is shown with its passage. */
  const isPinned = $derived(!isDocked && link.activeId !== undefined);
  let section = $state<HTMLElement>();
  let heightPx = $state(0);
  let addButton = $state<HTMLElement>();
  let composer = $state<Composer>();
  let isUnfolded = $state(false);
  const isOpen = $derived(!isDocked || isUnfolded || !hasThreads);
  let targetId = $state<string>();
  /** The page's selected text. It is kept while the focus is in the palette or on the thread's buttons. */
  let selected = '';
  let isSelectedInText = false;

  $effect(() => {
    const quotes = thread.discussions.flatMap(({ id, first, resolved }) =>
      first === undefined || resolved !== undefined ? [] : quoteOf(first, thread.pastContexts.get(id)),
    );
    const unsent = { id: FRESH_ID, text: fresh?.quote ?? '', ...fresh?.context };
    link.quotes = [...quotes, unsent].filter(({ text }) => text !== '');
  });

  $effect(() => {
    link.coveredPx = isPinned ? heightPx : 0;
  });

  $effect(() => {
    const shared = link;
    shared.showThread = (id, takesFocus) => void showThread(id, takesFocus);
    return () => {
      shared.showThread = undefined;
      shared.activeId = undefined;
      shared.quotes = [];
      shared.coveredPx = 0;
    };
  });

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
      const comment = thread.comments.find(({ id }) => id === target.id);
      if (comment?.resolved !== undefined) showsResolved = true;
      if (comment === undefined && query.value) notify('info', t('gone'));
    });
  });

  $effect(() =>
    app.actions.offerGroup(t('comments'), [
      { id: 'add-comment', needs: 'editor', label: t('add'), run: () => void compose() },
      { id: 'show-comments', label: t('show'), can: () => hasThreads, run: () => void show() },
    ]),
  );

  async function show(): Promise<void> {
    const atCursor = link.editor?.threadAtCursor();
    if (atCursor !== undefined) return showThread(atCursor, true);
    isUnfolded = true;
    await tick();
    const comments = section?.querySelectorAll<HTMLElement>('[data-testid=comment]') ?? [];
    ([...comments].at(-1) ?? section?.querySelector('button'))?.focus();
  }

  /** Brings a thread and its passage on screen together. */
  async function showThread(id: string, takesFocus: boolean): Promise<void> {
    isUnfolded = true;
    link.activeId = id;
    await tick();
    const item = section?.querySelector(`[data-thread="${CSS.escape(id)}"]`);
    item?.scrollIntoView({ block: 'nearest' });
    // A thread that is taller than the list begins at its top.
    item?.firstElementChild?.scrollIntoView({ block: 'nearest' });
    if (takesFocus) item?.querySelector<HTMLElement>('blockquote button, textarea')?.focus();
    // The binding reports a new height only after the editor has scrolled.
    heightPx = section?.offsetHeight ?? 0;
    link.editor?.reveal(id);
  }

  async function showPassage(id: string, takesFocus: boolean): Promise<void> {
    if (takesFocus) link.editor?.enter(id);
    if (!isDocked && !isPinned) return showThread(id, false);
    link.activeId = id;
    link.editor?.reveal(id);
  }

  /** Begins a comment with `text`, unless the user has already typed one. */
  export function suggest(text: string): Promise<void> {
    if (!fresh?.text) thread.write({ text });
    return compose();
  }

  async function compose(): Promise<void> {
    trackSelection();
    // The page's selection contains bullets and Markdown, and lacks the lines that are scrolled out of view.
    if (isSelectedInText && selected !== '') selected = link.editor?.selectedQuote() || selected;
    if (selected.length > QUOTE_CHARS_MAX) notify('info', t('quoteCut', { max: QUOTE_CHARS_MAX }));
    // The cut may fall inside a surrogate pair.
    const quote = selected.slice(0, QUOTE_CHARS_MAX).replace(/\p{Cs}$/u, '');
    const context = isSelectedInText ? link.editor?.selectedContext(quote) : undefined;
    if (quote !== '' || fresh === undefined) thread.write({ quote, context });
    selected = '';
    isUnfolded = true;
    await tick();
    composer?.focus();
  }

  /** The hint appears after the composer has been focused, and pushes it down. */
  function keepComposerInView({ parentElement }: HTMLElement): void {
    if (parentElement?.matches(':focus-within')) parentElement.scrollIntoView({ block: 'nearest' });
  }

  function trackSelection(): void {
    const focused = document.activeElement;
    if (focused?.closest('.palette, [data-comments] button')) return;
    const selection = getSelection();
    const isField = focused instanceof HTMLTextAreaElement;
    const node = isField ? focused : selection?.isCollapsed === false ? selection.anchorNode : null;
    isSelectedInText = Boolean(node?.parentElement?.closest('.cm-scroller'));
    if (section?.closest('.editor')?.contains(node) !== true || section.contains(node)) selected = '';
    else
      selected = (isField ? focused.value.slice(focused.selectionStart, focused.selectionEnd) : `${selection}`).trim();
  }

  // This component loads late, so text may be selected already.
  onMount(trackSelection);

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
    if (document.activeElement === document.body) (addButton ?? composer)?.focus({ preventScroll: true });
    if (document.activeElement === document.body) onHidden?.();
  }
</script>

<svelte:window {onkeydown} />
<!-- A busy browser fires `selectionchange` only after the next shortcut has moved the focus. -->
<svelte:document onselectionchange={trackSelection} onkeydowncapture={trackSelection} />

{#if !app.isReader || hasThreads || fresh !== undefined || query.error !== null}
  <!-- svelte-ignore a11y_no_noninteractive_element_interactions (it handles the keys of its controls) -->
  <section
    bind:this={section}
    bind:offsetHeight={heightPx}
    class={{ docked: isDocked, pinned: isPinned }}
    aria-label={t('comments')}
    data-comments
    {onkeydowncapture}
    data-testid="comments"
  >
    {#if hasThreads && isDocked}
      <button
        class="line fold quiet-button inline-s"
        aria-expanded={isOpen}
        data-testid="toggle-comments"
        onclick={() => {
          isUnfolded = !isUnfolded;
          targetId = undefined;
          link.activeId = undefined;
        }}
      >
        {#if isOpen}<ChevronDown size={16} aria-hidden="true" />{:else}<ChevronUp size={16} aria-hidden="true" />{/if}
        <strong>{t('comments')}{last === undefined ? '' : ` · ${openComments.length}`}</strong>
        {#if !isOpen && last === undefined}
          <span class="truncate">{t('allResolved')}</span>
        {:else if !isOpen && last !== undefined}
          <span class="truncate">
            {visible(app.people.resolve(last.by))}: <CommentText text={last.text} mentions={last.mentions} />
          </span>
        {/if}
      </button>
    {:else if hasThreads || isPinned}
      <div class="title inline-s">
        <h3>{t('comments')}</h3>
        {#if isPinned}
          <IconButton
            label={t('close')}
            onclick={() => {
              link.activeId = undefined;
              void refocus();
            }}
          >
            <X />
          </IconButton>
        {/if}
      </div>
    {/if}
    {#if isOpen}
      {#if resolvedCount > 0}
        <button
          class="line quiet-button inline-s"
          aria-expanded={showsResolved}
          data-testid="toggle-resolved"
          onclick={() => {
            showsResolved = !showsResolved;
            targetId = undefined;
          }}
        >
          <Check size={16} aria-hidden="true" />{t(showsResolved ? 'hideResolved' : 'showResolved')} · {resolvedCount}
          {#if hasResolvedUnread}<span class="dot" role="img" aria-label={t('unread')}></span>{/if}
        </button>
      {/if}
      {#if hasThreads}
        <ol>
          {#each listed as discussion (discussion.id)}
            {const { id } = $derived(discussion)}
            <DiscussionItem
              {discussion}
              {thread}
              {targetId}
              isActive={id === link.activeId && marked.has(id)}
              onPassage={marked.has(id) ? (takesFocus) => void showPassage(id, takesFocus) : undefined}
              onChanged={refocus}
            />
          {/each}
        </ol>
      {/if}
      {#if query.error !== null && app.connection === 'open'}
        <p class="failure fine-print">
          {t('notRead', { reason: query.error })}
          <button class="link-button" onclick={() => void query.refresh()}>{t('tryAgain')}</button>
        </p>
      {/if}
      <ErrorText
        small
        error={drafts.isOutOfSpace ? t('noSpace') : (thread.remove.error ?? thread.toggleResolved.error)}
      />
      {#if fresh !== undefined}
        <div class="fresh" data-thread={FRESH_ID}>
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
            {#if link.found.ambiguous.includes(FRESH_ID)}
              <p class="fine-print" role="status" {@attach keepComposerInView}>
                {t('ambiguous')}
              </p>
            {/if}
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
  :global([data-keyboard]) .docked:not(:focus-within, :has(:global(:is(form, .thread.active)))) {
    display: none;
  }
  :global([data-keyboard]) .docked:focus-within {
    max-height: 85%;
  }
  .pinned {
    position: sticky;
    bottom: 0;
    z-index: 2;
    flex: none;
    max-height: 40dvh;
    padding-top: 0;
    overflow: hidden auto;
    scroll-padding-top: var(--control-height);
    background: var(--bg);
  }
  .title {
    justify-content: space-between;
  }
  .pinned .title {
    position: sticky;
    top: 0;
    z-index: 1;
    background: var(--bg);
  }
  .dot {
    border: 0.25rem solid var(--accent);
    border-radius: 50%;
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
