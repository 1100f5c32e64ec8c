<script lang="ts">
  /** The Inbox's section of comments and notices. It renders nothing if there are none. */
  import { Check } from '@lucide/svelte';
  import type { InboxItem, InboxList, InboxNotice, KeyName } from '../../../main/contract/index.ts';
  import { choiceText } from '../../../main/shared/comment-text.ts';
  import { visibleTitle } from '../../../main/shared/meaning/rows.ts';
  import { visible } from '../../../main/shared/visible.ts';
  import { action } from '../../client/action.svelte.ts';
  import { keyLocationText } from '../../client/key-place.ts';
  import type { LiveQuery } from '../../client/live-query.svelte.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import RelativeTime from '../../context/RelativeTime.svelte';
  import { hrefOf, hrefOfComment } from '../../context/router.svelte.ts';
  import Avatar from '../../ui/people/Avatar.svelte';
  import Button from '../../ui/controls/Button.svelte';
  import ErrorText from '../../ui/feedback/ErrorText.svelte';
  import IconButton from '../../ui/controls/IconButton.svelte';
  import CommentText from './CommentText.svelte';
  import { ITEMS_MAX, unreadIds } from './unread.ts';
  import { t } from './messages.ts';

  type Item = InboxItem | InboxNotice;

  interface Props {
    query: LiveQuery<InboxList>;
    limit: number;
    /** The title of a row whose table has a title column. */
    titleOf: (name: KeyName) => string | undefined;
    onMore: (limit: number) => void;
    /** Shows the version that a merge did not take. */
    onVersion: (notice: InboxNotice) => void;
  }
  let { query, limit, titleOf, onMore, onVersion }: Props = $props();

  const app = getApp();
  const { items: comments = [], notices = [], complete = true }: Partial<InboxList> = $derived(query.value ?? {});
  const items = $derived(
    [...comments, ...notices]
      .sort((a, b) => Number(a.isRead) - Number(b.isRead) || b.at.localeCompare(a.at))
      .slice(0, limit),
  );
  let heading = $state<HTMLElement>();

  /** Without an item, marks all. The pressed button disappears, so `next` takes the focus. */
  const markRead = action(async (next: HTMLElement | null | undefined, item?: Item) => {
    next?.focus();
    const ids = item === undefined ? [...(await unreadIds(app.client, true))] : idsOf(item);
    await app.client.markRead({ ids: ids.slice(0, ITEMS_MAX) });
    await query.refresh();
  });

  function idsOf(item: Item): readonly string[] {
    return [item, ...('more' in item ? (item.more ?? []) : [])].map(({ id }) => id);
  }

  function open(event: MouseEvent, notice: InboxNotice, group: Item): void {
    if (!notice.isRead) void markRead.run(null, group);
    if (notice.version === undefined) return;
    event.preventDefault();
    onVersion(notice);
  }
</script>

{#snippet link(item: Item, group: Item)}
  {const author = $derived(app.people.resolve(item.by))}
  {const title = $derived(titleOf(item) ?? visibleTitle(item.key))}
  <a
    href={'record' in item ? hrefOfComment(item) : hrefOf({ screen: 'keys', bucket: item.bucket, key: item.key })}
    onclick={(event) => 'record' in item || open(event, item, group)}
  >
    {#if !item.isRead && item === group}<span class="dot" role="img" aria-label={t('unread')}></span>{/if}
    <strong>{title}</strong>
    <span class="small-print">{keyLocationText(item)} · {visible(author)} · <RelativeTime at={item.at} /></span>
    <p class={{ 'line-clamp': item.reason !== 'overruled' }} dir="auto">
      {#if item.reason === 'assigned'}
        {t('assigned', { column: visible(item.text) })}
      {:else if item.reason === 'overruled'}
        {#if item.version === undefined}
          {t('deletionOverruled', { title })}
        {:else}
          {item.choice === undefined ? t('overruled') : `${choiceText(author, item.choice)}.`} <u>{t('showVersion')}</u>
        {/if}
      {:else}
        <CommentText text={item.text} mentions={'record' in item ? item.mentions : app.people.names} />
      {/if}
    </p>
  </a>
{/snippet}

{#if items.length > 0 || query.error !== null}
  <div class="stack one-column" data-testid="mentions">
    <header class="inline-s">
      <h2 bind:this={heading} tabindex="-1">{t('mentions')}</h2>
      {#if items.some(({ isRead }) => !isRead)}
        <Button variant="ghost" data-testid="mentions-read" onclick={() => markRead.run(heading)}>
          {t('markAllRead')}
        </Button>
      {/if}
    </header>
    <ErrorText error={markRead.error ?? (query.error && t('notRead', { reason: query.error }))} />
    <ul>
      {#each items as item (item.id)}
        <li class={['inline', { read: item.isRead }]} data-testid="mention-row">
          <Avatar name={app.people.resolve(item.by)} />
          <div class="notice">
            {@render link(item, item)}
            {#if 'more' in item && item.more !== undefined}
              <details data-testid="folded-notices">
                <summary class="small-print">{t('folded', { count: item.more.length })}</summary>
                <ul>
                  {#each item.more as notice (notice.id)}<li>{@render link(notice, item)}</li>{/each}
                </ul>
              </details>
            {/if}
          </div>
          {#if !item.isRead}
            <IconButton
              label={t('markRead')}
              onclick={({ currentTarget }) => markRead.run(currentTarget.parentElement?.querySelector('a'), item)}
            >
              <Check />
            </IconButton>
          {/if}
        </li>
      {/each}
    </ul>
    {#if !complete}<p class="small-print" role="status">{t('loading')}</p>{/if}
    {#if items.flatMap(idsOf).length >= limit && limit < ITEMS_MAX}
      <div><Button onclick={() => onMore(ITEMS_MAX)}>{t('showMore')}</Button></div>
    {/if}
  </div>
{/if}

<style>
  header {
    flex-wrap: wrap;
    justify-content: space-between;
    min-height: var(--control-height);
  }
  h2 {
    font-size: var(--size-l);
  }
  li {
    align-items: start;
    padding: var(--space-2) 0;
    border-top: 1px solid var(--line);
  }
  .notice {
    flex: 1;
    min-width: 0;
  }
  summary {
    width: fit-content;
    margin: var(--space-1) 0;
    padding: var(--space-1) 0;
    cursor: pointer;
  }
  a {
    display: block;
    color: var(--text);
    text-decoration: none;
    overflow-wrap: anywhere;
  }
  strong {
    margin-right: var(--space-1);
    font-weight: var(--weight-strong);
  }
  a:hover strong {
    text-decoration: underline;
  }
  .read a {
    color: var(--text-muted);
  }
  .dot {
    display: inline-block;
    margin: 0 0.125rem 1px 0;
    border: 0.25rem solid var(--accent);
    border-radius: 50%;
  }
</style>
