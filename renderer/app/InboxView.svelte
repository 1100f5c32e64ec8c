<script lang="ts">
  import { Inbox } from '@lucide/svelte';
  import type { InboxNotice } from '../../main/contract/index.ts';
  import { liveQuery } from '../client/live-query.svelte.ts';
  import MentionsView from '../content/comments/MentionsView.svelte';
  import { DueScreen } from '../content/due/due-screen.svelte.ts';
  import DueView from '../content/due/DueView.svelte';
  import { getApp } from '../context/app.svelte.ts';
  import { SCREENS } from '../context/screens.ts';
  import Banner from '../ui/feedback/Banner.svelte';
  import EmptyState from '../ui/feedback/EmptyState.svelte';
  import ConflictsView from '../workspace/conflicts/list/ConflictsView.svelte';
  import { getConflictQueue } from '../workspace/conflicts/list/queue.svelte.ts';
  import HistoryDrawer from '../workspace/history/HistoryDrawer.svelte';
  import ClashesView from './ClashesView.svelte';
  import { provideConflictQueue } from './conflict-queue.svelte.ts';
  import { getFolderTables } from './folder-tables.svelte.ts';
  import UnindexedNote from '../context/UnindexedNote.svelte';
  import { t } from './messages.ts';
  import { liveRowTitles } from './row-titles.svelte.ts';
  import ScreenPage from './ScreenPage.svelte';

  const app = getApp();
  const tables = getFolderTables();
  provideConflictQueue(app);
  const queue = getConflictQueue();
  let scroller = $state<HTMLElement>();
  const due = new DueScreen(app);
  let limit = $state(50);
  const mentions = liveQuery(app, () => app.client.inbox({ limit, notices: true, fold: true, clashes: true }), {
    when: ({ type }) => type === 'inbox',
  });
  const notices = $derived((mentions.value?.notices ?? []).flatMap((notice) => [notice, ...(notice.more ?? [])]));
  const items = $derived([...(mentions.value?.items ?? []), ...notices]);
  const clashes = $derived(mentions.value?.clashes ?? []);
  let overruled = $state.raw<InboxNotice>();
  const titleOf = liveRowTitles(app, tables, () => [
    ...items,
    ...clashes.flatMap(({ bucket, key, other }) => [key, other.key].map((one) => ({ bucket, key: one }))),
  ]);
  const hasNoConflicts = $derived(
    app.isReader || (app.conflicts !== null && queue.rows.length + (app.conflicts.partial?.length ?? 0) === 0),
  );

  function showMore(count: number): void {
    limit = count;
    void mentions.refresh();
  }
</script>

<ScreenPage title={SCREENS.inbox.label()} testid="inbox" bind:scroller>
  {#if mentions.value?.partial}<Banner tone="warn" testid="inbox-partial">{t('inboxPartial')}</Banner>{/if}
  {#if !app.isReader}<ConflictsView {scroller} isTable={(bucket) => tables.isTable(bucket)} />{/if}
  <ClashesView {clashes} count={mentions.value?.clashCount ?? 0} {titleOf} />
  <UnindexedNote answer={mentions.value} />
  {#if due.isShown}<DueView screen={due} />{/if}
  <MentionsView query={mentions} {limit} {titleOf} onMore={showMore} onVersion={(notice) => (overruled = notice)} />
  {#if hasNoConflicts && due.isEmpty && items.length + clashes.length === 0 && mentions.error === null}
    {#if mentions.value?.complete === false}
      <p class="small-print" role="status">{t('inboxLoading')}</p>
    {:else if mentions.value !== null && mentions.value.partial !== true}
      <EmptyState title={t('inboxEmpty')} text={t('inboxEmptyHint')}>
        {#snippet icon()}<Inbox />{/snippet}
      </EmptyState>
    {/if}
  {/if}
</ScreenPage>
{#if overruled !== undefined}
  <HistoryDrawer
    bucket={overruled.bucket}
    entryKey={overruled.key}
    wanted={overruled.version}
    onClose={() => (overruled = undefined)}
  />
{/if}
