<script lang="ts">
  /** The numbers beside Inbox. In a browser, it also shows new reminders and comments as toasts. */
  import { GitMerge } from '@lucide/svelte';
  import { liveQuery } from '../client/live-query.svelte.ts';
  import { getApp } from '../context/app.svelte.ts';
  import { t } from './messages.ts';

  let { isCompact }: { isCompact: boolean } = $props();

  const COUNT_MAX = 99;

  const app = getApp();
  const due = liveQuery(app, () => app.client.due({ days: 0, limit: 1 }), {
    when: ({ type }) => type === 'due' || type === 'team',
  });
  const dueCount = $derived(due.value?.reminding ?? 0);
  const inbox = liveQuery(app, () => app.client.inbox({ limit: 1 }), {
    when: ({ type }) => type === 'inbox' || type === 'team',
  });
  const unread = $derived(inbox.value?.unread ?? 0);
  const hasConflicts = $derived(!app.isReader && app.conflictCount !== '');
  const showsToasts = $derived(
    (due.value?.hasReminders === true || unread > 0) && !app.isPhone && !app.desktop.isAvailable,
  );

  $effect(() => {
    if (!showsToasts) return undefined;
    const watching = import('./inbox-toasts.ts').then(
      ({ watchInbox }) => watchInbox(app),
      // The count and the Inbox still show everything.
      () => undefined,
    );
    return () => void watching.then((stop) => stop?.());
  });
</script>

<span class={['counts', { compact: isCompact }]}>
  {#if hasConflicts}
    <span class="count conflicts" data-testid="nav-conflicts-count">
      {#if !isCompact}<GitMerge size={12} aria-hidden="true" />{/if}{app.conflictCount}<span class="visually-hidden">
        {t('conflictCountUnit')}
      </span>
    </span>
  {/if}
  {#if dueCount > 0}
    <span class={isCompact && (hasConflicts || unread > 0) ? 'visually-hidden' : 'count'} data-testid="nav-due-count">
      {dueCount > COUNT_MAX ? `${COUNT_MAX}+` : dueCount}<span class="visually-hidden"> {t('dueCountUnit')}</span>
    </span>
  {/if}
  {#if unread > 0}
    <span class={isCompact && hasConflicts ? 'visually-hidden' : 'count unread'} data-testid="nav-unread-count">
      {#if !isCompact}<span aria-hidden="true">@</span>{/if}{unread > COUNT_MAX ? `${COUNT_MAX}+` : unread}<span
        class="visually-hidden"
      >
        {t('unreadCountUnit')}
      </span>
    </span>
  {/if}
</span>

<style>
  .counts {
    display: flex;
    gap: var(--space-1);
  }
  .compact {
    position: absolute;
    top: -0.125rem;
    left: calc(50% + 0.25rem);
  }
  .count {
    display: flex;
    align-items: center;
    justify-content: center;
    gap: 0.125rem;
    min-width: 1.125rem;
    padding: 0 0.3125rem;
    border-radius: var(--radius-round);
    background: var(--line);
    color: var(--text);
    font-size: var(--size-xs);
    font-weight: var(--weight-strong);
    font-variant-numeric: tabular-nums;
    line-height: 1.125rem;
  }
  .unread {
    background: var(--accent);
    color: var(--on-accent);
  }
  .conflicts {
    background: var(--conflict);
    color: var(--bg);
  }
</style>
