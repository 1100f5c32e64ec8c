<script lang="ts">
  import { untrack, type Component, type Snippet } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import { getApp } from '../context/app.svelte.ts';
  import { isScreenOnPhone } from '../context/on-phone.ts';
  import { globalShortcuts } from '../context/shortcuts.ts';
  import Later from '../ui/Lazy.svelte';
  import { chunk } from '../ui/lazy-import.ts';
  import { getPanes } from '../context/panes.svelte.ts';
  import FileDrop from '../content/files/FileDrop.svelte';
  import type { Overlay } from '../context/overlays.svelte.ts';
  import Banners from './Banners.svelte';
  import Sidebar from './Sidebar.svelte';

  interface Props {
    children: Snippet;
  }
  let { children }: Props = $props();
  const app = getApp();
  const uploadList = import('../content/files/UploadList.svelte');
  const linkMenu = import('./LinkMenu.svelte').catch(() => null);
  const palette = chunk(() => import('./PaletteDialog.svelte'));
  // Preloaded, so that it receives the letters typed right after Ctrl+K. Opening it retries a failed load.
  Promise.resolve(palette()).catch(() => undefined);
  const panes = getPanes();
  const { route } = $derived(app.router);
  const isWide = $derived(panes.wide.isOn && route.screen === 'keys' && route.key !== undefined);
  const narrow = new MediaQuery('max-width: 52rem');
  const isCompact = $derived(isWide || narrow.current);
  // Discards any overlay that the desktop menu requested before the shell was mounted.
  app.overlays.close();

  /** A new note is edited on the notes screen, so switch to it. */
  $effect(() => {
    if (app.overlays.open !== 'new-key' || untrack(() => route.screen) === 'keys') return;
    const bucket = app.overlays.newKeyBucket;
    untrack(() => app.router.go(bucket === '' ? { screen: 'keys' } : { screen: 'keys', bucket }));
  });

  /** Redirects a phone away from screens that it may not use. */
  $effect(() => {
    if (app.isPhone && !isScreenOnPhone(route.screen)) app.router.replace({ screen: 'keys' });
  });

  /** Closes a dialog that was open during a demotion. */
  $effect(() => {
    if (app.overlays.isForbidden) app.overlays.close();
    if (app.isReader && app.moves.dialog !== null && app.moves.dialog.kind !== 'team') app.moves.cancel();
  });

  /** These dialogs are rarely opened, so they load lazily. */
  const moving = () => import('../workspace/folders/MoveDialog.svelte');
  const renaming = () => import('../workspace/folders/RenameFolderDialog.svelte');
  const deleting = () => import('../workspace/folders/DeleteItemsDialog.svelte');
  const toTeam = () => import('../exchange/other-teams/CopyDialog.svelte');
  const importing = () => import('../exchange/transfer/imports/ImportDialog.svelte');
  const backup = () => import('../exchange/transfer/BackupDialog.svelte');
  const loadRestoreDialog = () => import('../workspace/history/RestoreDialog.svelte');
  const labels = () => import('../content/labels/LabelsDialog.svelte');
  const sheet = () => import('../exchange/transfer/SheetDialog.svelte');
  /** The overlays that take no props. */
  const PLAIN: Partial<Record<NonNullable<Overlay>, () => Promise<{ readonly default: Component }>>> = {
    new: () => import('../workspace/new/NewDialog.svelte'),
    help: () => import('./help/HelpDialog.svelte'),
    guide: () => import('./help/GuideDrawer.svelte'),
    invite: () => import('../manage/team/InviteDialog.svelte'),
    invitations: () => import('../manage/team/InvitationsDrawer.svelte'),
    rejoin: () => import('../manage/team/RejoinDialog.svelte'),
    doctor: () => import('../status/diagnostics/DoctorDrawer.svelte'),
    mirror: () => import('../exchange/mirror/MirrorDialog.svelte'),
    'restore-backup': () => import('../exchange/backups/RestoreBackupDialog.svelte'),
    export: () => import('../exchange/transfer/ExportDialog.svelte'),
  };
  const plain = $derived(app.overlays.open === null ? undefined : PLAIN[app.overlays.open]);

  /** The banner stays after a conversion, to show a failure. */
  let hasSeenConversion = $state(false);
  $effect(() => {
    if (app.status?.converting) hasSeenConversion = true;
  });
</script>

<svelte:window onkeydown={globalShortcuts(app)} />

<FileDrop />
<div class={['shell', { wide: isWide, compact: isCompact }]}>
  <Sidebar {isCompact} />
  <div class="screen pane-column">
    <Banners />
    {#if hasSeenConversion}
      {#await import('../status/encryption/ConversionBanner.svelte') then banner}<banner.default />{/await}
    {/if}
    <main>
      {@render children()}
      {#await linkMenu then menu}
        {#if menu !== null}<menu.default />{/if}
      {/await}
    </main>
    {#await uploadList then { default: UploadList }}
      <UploadList />
    {:catch}
      <!-- Uploads go on, and their files appear in the folder. -->
    {/await}
  </div>
</div>

{#if app.moves.dialog !== null}
  {const { kind, items } = $derived(app.moves.dialog)}
  <Later load={{ move: items[0]?.key === '' ? renaming : moving, deletion: deleting, team: toTeam }[kind]}>
    {#snippet children(ItemsDialog)}<ItemsDialog {items} />{/snippet}
  </Later>
{/if}
{#if app.overlays.open === 'palette'}
  <Later load={palette}>
    {#snippet children(PaletteDialog)}<PaletteDialog />{/snippet}
  </Later>
{:else if plain !== undefined}
  {#key plain}
    <Later load={plain}>
      {#snippet children(Plain)}<Plain />{/snippet}
    </Later>
  {/key}
{:else if app.overlays.open === 'labels'}
  <Later load={labels}>
    {#snippet children(LabelsDialog)}<LabelsDialog {...app.overlays.labels} />{/snippet}
  </Later>
{:else if app.overlays.open === 'import' && app.overlays.backup !== null}
  <Later load={backup}>
    {#snippet children(BackupDialog)}
      {#key app.overlays.backup}<BackupDialog />{/key}
    {/snippet}
  </Later>
{:else if app.overlays.open === 'import'}
  <Later load={importing}>
    {#snippet children(ImportDialog)}
      {#key app.overlays.importing}<ImportDialog />{/key}
    {/snippet}
  </Later>
{:else if app.overlays.restore !== null}
  {const asked = $derived(app.overlays.restore)}
  <Later load={loadRestoreDialog}>
    {#snippet children(RestoreDialog)}<RestoreDialog {...asked} />{/snippet}
  </Later>
{:else if app.overlays.sheet !== null}
  <Later load={sheet}>
    {#snippet children(SheetDialog)}
      {#key app.overlays.sheet}<SheetDialog />{/key}
    {/snippet}
  </Later>
{/if}

<style>
  .shell {
    display: grid;
    grid-template-columns: 15rem minmax(0, 1fr);
    grid-template-rows: minmax(0, 1fr);
    height: 100%;
  }
  .screen {
    min-width: 0;
  }
  .shell :global([data-drop='refused']) {
    outline: 2px dashed var(--line-strong);
  }
  /* A heading receives a lost focus, but is not a control. */
  main :global(h1:focus-visible) {
    box-shadow: none;
  }
  main {
    flex: 1;
    min-height: 0;
  }
  .wide {
    --note-width: 60rem;
  }
  .compact {
    grid-template-columns: 4rem minmax(0, 1fr);
  }
  /* On a phone the menu is at the bottom, within reach of the thumb. */
  @media (max-width: 40rem) and (min-height: 30rem) {
    .shell {
      grid-template-rows: minmax(0, 1fr) auto;
      grid-template-columns: minmax(0, 1fr);
    }
    .screen {
      grid-row: 1;
    }
  }
</style>
