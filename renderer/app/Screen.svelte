<script lang="ts">
  import { getApp } from '../context/app.svelte.ts';
  import KeysView from './KeysView.svelte';
  import Later from '../ui/Later.svelte';
  import TeamView from '../features/team/TeamView.svelte';

  const app = getApp();
  const route = $derived(app.router.route);

  /** Chunks of their own: what a screen needs is not read before somebody goes there. */
  const conflicts = () => import('../features/conflicts/ConflictsView.svelte');
  const merging = () => import('../features/conflicts/MergeView.svelte');
  const ring = () => import('../features/diagnostics/RingView.svelte');
  const advanced = () => import('../features/settings/AdvancedView.svelte');
  const folder = () => import('../features/settings/FolderView.svelte');
  const settings = () => import('../features/settings/SettingsView.svelte');
  const trash = () => import('../features/history/TrashView.svelte');
  const activity = () => import('../features/diagnostics/ActivityView.svelte');
</script>

{#if route.screen === 'conflicts'}
  <Later load={conflicts}>
    {#snippet children(ConflictsView)}<ConflictsView />{/snippet}
  </Later>
{:else if route.screen === 'merge'}
  <Later load={merging}>
    {#snippet children(MergeView)}
      {#key JSON.stringify([route.bucket, route.key])}
        <MergeView bucket={route.bucket} key={route.key} />
      {/key}
    {/snippet}
  </Later>
{:else if route.screen === 'ring'}
  <Later load={ring}>
    {#snippet children(RingView)}<RingView bucket={route.bucket} entryKey={route.key} />{/snippet}
  </Later>
{:else if route.screen === 'settings'}
  <Later load={settings}>
    {#snippet children(SettingsView)}<SettingsView />{/snippet}
  </Later>
{:else if route.screen === 'advanced'}
  <Later load={advanced}>
    {#snippet children(AdvancedView)}<AdvancedView />{/snippet}
  </Later>
{:else if route.screen === 'folder'}
  <Later load={folder}>
    {#snippet children(FolderView)}<FolderView bucket={route.bucket} />{/snippet}
  </Later>
{:else if route.screen === 'activity'}
  <Later load={activity}>
    {#snippet children(ActivityView)}<ActivityView />{/snippet}
  </Later>
{:else if route.screen === 'trash'}
  <Later load={trash}>
    {#snippet children(TrashView)}
      {#key JSON.stringify(route.bucket ?? app.allBuckets)}<TrashView bucket={route.bucket} />{/key}
    {/snippet}
  </Later>
{:else if route.screen === 'team'}
  <TeamView />
{:else if route.screen === 'keys'}
  <KeysView bucket={route.bucket} entryKey={route.key} />
{:else if route.screen === 'welcome'}
  <KeysView bucket={undefined} entryKey={undefined} />
{:else}
  {route satisfies never}
{/if}
