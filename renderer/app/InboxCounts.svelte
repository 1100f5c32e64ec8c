<script lang="ts">
  /** The number beside Inbox. In a browser, it also shows new reminders and comments as toasts. */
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
  const inbox = liveQuery(
    app,
    () => app.client.inbox({ limit: 1, unread: true, notices: true, fold: true, clashes: true }),
    { when: ({ type }) => type === 'inbox' || type === 'team' },
  );
  const unread = $derived(inbox.value?.unread ?? 0);
  const hasConflicts = $derived(!app.isReader && app.conflictCount !== '');
  const total = $derived((hasConflicts ? Number.parseInt(app.conflictCount, 10) : 0) + dueCount + unread);
  const isPartial = $derived((due.value?.partial ?? []).length > 0 || inbox.value?.partial === true);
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

{#if total > 0}
  <span
    class={['count', { compact: isCompact, conflicts: hasConflicts, unread: unread > 0 }]}
    aria-hidden="true"
    data-testid="nav-inbox-count"
  >
    {total > COUNT_MAX || isPartial ? `${Math.min(total, COUNT_MAX)}+` : total}
  </span>
{/if}
{#if hasConflicts}
  <span class="visually-hidden" data-testid="nav-conflicts-count">{app.conflictCount} {t('conflictCountUnit')}</span>
{/if}
{#if dueCount > 0}<span class="visually-hidden" data-testid="nav-due-count">{dueCount} {t('dueCountUnit')}</span>{/if}
{#if unread > 0}<span class="visually-hidden" data-testid="nav-unread-count">{unread} {t('unreadCountUnit')}</span>{/if}

<style>
  .compact {
    position: absolute;
    top: -0.125rem;
    left: calc(50% + 0.25rem);
  }
  .count {
    display: flex;
    align-items: center;
    justify-content: center;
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
