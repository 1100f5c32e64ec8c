<script lang="ts">
  /** A compact sidebar is a rail of icons, or on a phone a bar at the bottom. Its tree opens in a drawer. */
  import { Folder, FolderPlus, House, Inbox, Plus, Search, UserPlus } from '@lucide/svelte';
  import { getApp } from '../context/app.svelte.ts';
  import { hrefOf } from '../context/router.svelte.ts';
  import { bucketIn, SCREENS } from '../context/screens.ts';
  import Badge from '../ui/feedback/Badge.svelte';
  import IconButton from '../ui/controls/IconButton.svelte';
  import Kbd from '../ui/keyboard/Kbd.svelte';
  import InboxCounts from './InboxCounts.svelte';
  import StatusFooter from './StatusFooter.svelte';
  import { t } from './messages.ts';

  let { isCompact }: { isCompact: boolean } = $props();

  const app = getApp();
  const teamMenu = import('./TeamMenu.svelte');
  const folderTree = import('./tree/FolderTree.svelte');
  const { screen } = $derived(app.router.route);
  let isDrawerOpen = $state(false);
</script>

{#snippet entry(Icon: typeof Plus, label: string)}
  <span class="icon" title={isCompact ? label : undefined} aria-hidden="true"><Icon size={16} /></span>
  <span class="label truncate">{label}</span>
{/snippet}

<nav class={['sidebar', { compact: isCompact }]} aria-label={t('mainNavigation')} data-testid="sidebar">
  <div class="team">
    {#await teamMenu then { default: TeamMenu }}
      <TeamMenu {isCompact} />
    {:catch}
      <!-- The palette has its entries. -->
    {/await}
  </div>

  <button class="entry" title={t('palette')} data-testid="open-palette" onclick={() => app.overlays.show('palette')}>
    {@render entry(Search, t('search'))}
    {#if !isCompact}<Kbd keys={['Mod', 'K']} />{/if}
  </button>
  <a
    class="entry"
    href={hrefOf({ screen: 'home' })}
    aria-current={screen === 'home' ? 'page' : undefined}
    data-testid="nav-activity"
  >
    {@render entry(House, SCREENS.home.label())}
  </a>
  <a
    class="entry"
    href={hrefOf({ screen: 'inbox' })}
    aria-current={screen === 'inbox' || screen === 'merge' ? 'page' : undefined}
    data-testid="nav-conflicts"
  >
    {@render entry(Inbox, SCREENS.inbox.label())}
    <InboxCounts {isCompact} />
  </a>
  {#if !app.isReader}
    <button
      class="entry"
      data-testid="nav-new"
      onclick={() => app.overlays.showNew(bucketIn(app), app.router.place?.path)}
    >
      {@render entry(Plus, t('new'))}
    </button>
  {/if}

  {#if isCompact}
    <button
      class="entry"
      aria-haspopup="dialog"
      aria-current={screen === 'keys' ? 'page' : undefined}
      data-testid="nav-keys"
      onclick={() => (isDrawerOpen = true)}
    >
      {@render entry(Folder, SCREENS.keys.label())}
    </button>
  {:else}
    <div class="heading">
      <a href={hrefOf({ screen: 'keys' })} data-testid="nav-keys">{SCREENS.keys.label()}</a>
      {#if app.isReader}
        <Badge data-testid="read-only-mark">{t('readOnlyMark')}</Badge>
      {:else if !app.isPhone}
        <IconButton
          label={t('newFolder')}
          data-testid="new-bucket"
          onclick={() => app.overlays.showNew('', '', 'folder')}
        >
          <FolderPlus />
        </IconButton>
      {/if}
    </div>
  {/if}
  {#await folderTree then { default: FolderTree }}
    <FolderTree {isCompact} {isDrawerOpen} onClose={() => (isDrawerOpen = false)} />
  {:catch}
    {#if !isCompact}<p class="small-print">{t('foldersFailed')}</p>{/if}
  {/await}

  <div class="foot">
    {#if app.isAlone && app.canInvite && !isCompact}
      <button class="entry" data-testid="nav-invite" onclick={() => app.overlays.show('invite')}>
        {@render entry(UserPlus, t('inviteFirst'))}
      </button>
    {/if}
    <StatusFooter />
  </div>
</nav>

<style>
  .sidebar {
    display: flex;
    flex-direction: column;
    gap: 1px;
    min-height: 0;
    padding: var(--space-2);
    overflow: hidden auto;
    border-right: 1px solid var(--line);
    background: var(--bg-sunken);
  }
  .team {
    flex: none;
    min-height: 2.25rem;
    margin-bottom: var(--space-1);
  }
  .entry {
    position: relative;
    display: flex;
    flex: none;
    align-items: center;
    gap: var(--space-2);
    width: 100%;
    height: 1.875rem;
    padding: 0 var(--space-2);
    border: 0;
    border-radius: var(--radius-m);
    background: none;
    color: var(--text-muted);
    font-weight: var(--weight-medium);
    text-align: left;
    text-decoration: none;
    cursor: pointer;
    transition: background-color var(--fast);
  }
  .entry:hover {
    background: var(--surface-hover);
    color: var(--text);
  }
  .entry[aria-current] {
    background: var(--surface-selected);
    color: var(--text);
  }
  .icon {
    display: grid;
    flex: none;
  }
  .label {
    flex: 1;
  }
  .heading {
    display: flex;
    flex: none;
    align-items: center;
    justify-content: space-between;
    min-height: 2rem;
    margin-top: var(--space-2);
  }
  .heading a {
    padding: var(--space-1) var(--space-2);
    border-radius: var(--radius-m);
    color: var(--text-faint);
    font-size: var(--size-xs);
    font-weight: var(--weight-medium);
    text-decoration: none;
  }
  .foot {
    flex: none;
    margin-top: auto;
    padding-top: var(--space-1);
  }
  .compact .entry,
  .compact :global(.team-trigger) {
    justify-content: center;
    height: 2.25rem;
    padding: 0;
  }
  .compact .label {
    position: absolute;
    width: 1px;
    clip-path: inset(50%);
  }
  @media (max-width: 40rem) and (min-height: 30rem) {
    .sidebar {
      flex-direction: row;
      align-items: center;
      padding: var(--space-1);
      overflow: visible;
      border-top: 1px solid var(--line);
      border-right: 0;
    }
    .team,
    .foot {
      width: 2.75rem;
      margin: 0;
      padding: 0;
    }
    .compact .entry,
    .compact :global(.team-trigger) {
      flex: 1;
      flex-direction: column;
      gap: 0.125rem;
      min-width: 0;
      height: 3rem;
    }
    .compact .label {
      position: static;
      flex: none;
      width: auto;
      max-width: 100%;
      clip-path: none;
      font-size: 0.75rem;
    }
    :global([data-keyboard]) .sidebar {
      display: none;
    }
  }
</style>
