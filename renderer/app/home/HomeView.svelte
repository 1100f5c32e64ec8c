<script lang="ts">
  import { onDestroy } from 'svelte';
  import { getApp } from '../../context/app.svelte.ts';
  import { SCREENS } from '../../context/screens.ts';
  import { ActivityScreen } from '../../status/diagnostics/activity.svelte.ts';
  import ActivityView from '../../status/diagnostics/ActivityView.svelte';
  import FirstSteps from '../FirstSteps.svelte';
  import { getFolderTables } from '../folder-tables.svelte.ts';
  import { liveRowTitles, withKeyTitles } from '../row-titles.svelte.ts';
  import ScreenPage from '../ScreenPage.svelte';
  import RecentWork from './RecentWork.svelte';
  import RowChanges from './RowChanges.svelte';

  /** Older changes name a row by its key, because each title costs a read. */
  const TITLED_ENTRIES_MAX = 200;

  const app = getApp();
  /** A phone may not read the log of its computer. */
  const activity = app.isPhone ? undefined : new ActivityScreen(app);
  onDestroy(() => activity?.updates.close());
  const tables = getFolderTables();
  const rowTitles = liveRowTitles(app, tables, () =>
    (activity?.entries ?? []).filter((entry) => 'key' in entry).slice(0, TITLED_ENTRIES_MAX),
  );
</script>

<ScreenPage title={SCREENS.home.label()} testid="home">
  {#if app.buckets?.length === 0}<FirstSteps />{:else}<RecentWork entries={activity?.entries ?? []} />{/if}
  {#if activity !== undefined}
    <ActivityView screen={activity} titleOf={withKeyTitles(tables, rowTitles)}>
      {#snippet changes(name, saves)}<RowChanges {name} {saves} />{/snippet}
    </ActivityView>
  {/if}
</ScreenPage>
