<script lang="ts">
  import { liveQuery } from '../client/live-query.svelte.ts';
  import MentionsView from '../content/comments/MentionsView.svelte';
  import { DueScreen } from '../content/due/due-screen.svelte.ts';
  import DueView from '../content/due/DueView.svelte';
  import { getApp } from '../context/app.svelte.ts';
  import { SCREENS } from '../context/screens.ts';
  import ConflictsView from '../workspace/conflicts/ConflictsView.svelte';
  import { getFolderTables } from './folder-tables.svelte.ts';
  import { liveRowTitles } from './row-titles.svelte.ts';
  import ScreenPage from './ScreenPage.svelte';

  const app = getApp();
  const due = new DueScreen(app);
  let limit = $state(50);
  const mentions = liveQuery(app, () => app.client.inbox({ limit }), { when: ({ type }) => type === 'inbox' });
  const titleOf = liveRowTitles(app, getFolderTables(), () => mentions.value?.items ?? []);

  function showMore(count: number): void {
    limit = count;
    void mentions.refresh();
  }
</script>

<ScreenPage title={SCREENS.inbox.label()} testid="inbox">
  {#if !app.isReader}<ConflictsView
      showsEmpty={due.query.value !== null && due.rows.length === 0 && !mentions.value?.items.length}
    />{/if}
  <DueView screen={due} />
  <MentionsView query={mentions} {limit} {titleOf} onMore={showMore} />
</ScreenPage>
