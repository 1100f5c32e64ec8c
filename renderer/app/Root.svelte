<script lang="ts">
  import { getAllContexts, untrack } from 'svelte';
  import { provideViews } from '../content/notes/view-links.ts';
  import Toasts from '../context/Toasts.svelte';
  import { setApp, type App } from '../context/app.svelte.ts';
  import NotLetIn from '../manage/team/PhoneLockedOut.svelte';
  import Screen from './Screen.svelte';
  import Shell from './Shell.svelte';
  import Starting from './Starting.svelte';
  import Later from '../ui/Lazy.svelte';
  import Banners from './Banners.svelte';
  import type { Features } from './features.ts';
  import { setLanguage, type WindowLanguage } from '../ui/language.svelte.ts';
  import { goMenuEntries } from '../context/router.svelte.ts';
  import { windowStorage } from '../client/window-storage.ts';
  import { draftsIn } from '../workspace/editor/drafts/drafts.ts';

  interface Props {
    app: App;
    features: Features;
    language: WindowLanguage;
  }
  let { app, features, language }: Props = $props();
  untrack(() => {
    setApp(app);
    setLanguage(language);
    features.provide();
  });
  const contexts = getAllContexts();
  provideViews(async () => (await import('./note-views.ts')).noteViews(app, contexts));
  $effect(() => app.desktop.setLanguage(language.choice));
  const hasStatus = $derived(app.status !== null);
  // The desktop app answers with the menu command that opened the window. The shell would discard an earlier one.
  $effect(() => {
    if (hasStatus) app.desktop.setMenu(goMenuEntries(), app.isReader);
  });
  /** `null` in a browser, and until the first status has unlocked the storage. Each status checks again. */
  const hasDrafts = $derived(
    app.desktop.isAvailable && app.status !== null
      ? app.unsavedTyping.isAny || draftsIn(windowStorage, app.status.team?.teamId ?? '').length > 0
      : null,
  );
  $effect(() => {
    if (hasDrafts !== null) app.desktop.send({ type: 'drafts', hasDrafts });
  });
  $effect(() => {
    if (app.desktop.isAvailable) app.desktop.send({ type: 'uploads', state: app.pendingUploads.state });
  });

  /** The desktop app asks in its own dialogs. Electron would cancel the unload without a question. */
  function onbeforeunload(event: BeforeUnloadEvent): void {
    if (app.pendingUploads.isAny && !app.desktop.isAvailable) event.preventDefault();
  }

  /** These are needed only when joining a team, so they load lazily. */
  const welcome = () => import('../manage/team/WelcomeView.svelte');
  const firstSync = () => import('../manage/team/FirstSyncView.svelte');
  const newcomer = () => import('../manage/team/people/NewcomerView.svelte');
  const joinLink = () => import('../manage/team/JoinLinkDialog.svelte');
  const switcher = () => import('../exchange/other-teams/TeamSwitcher.svelte');
  const teamDown = () => import('../exchange/other-teams/TeamDownView.svelte');
  const title = $derived(app.status?.team && app.connection !== 'refused' ? `${app.teamTitle} · Ringleaf` : 'Ringleaf');
  const conflictCount = $derived(app.isReader || app.connection === 'refused' ? '' : app.conflictCount);
</script>

<svelte:window {onbeforeunload} onpagehide={() => features.uploads.handOver()} />
<svelte:head>
  <title>{conflictCount === '' ? '' : `(${conflictCount}) `}{title}</title>
</svelte:head>

{#snippet banners()}
  <Banners />
  {#if !app.isPhone}
    {#await switcher().catch(() => null) then teams}
      {#if teams}<teams.default onPage />{/if}
    {/await}
  {/if}
{/snippet}

{#if app.connection === 'refused'}
  <NotLetIn />
{:else if app.isTeamDown}
  <Later load={teamDown}>
    {#snippet children(TeamDownView)}<TeamDownView />{/snippet}
  </Later>
{:else if app.status === null}
  <Starting />
{:else if app.status.team === null}
  <Later load={welcome}>
    {#snippet children(WelcomeView)}<WelcomeView {banners} />{/snippet}
  </Later>
{:else if features.firstSync.isShown}
  <Later load={firstSync}>
    {#snippet children(FirstSyncView)}<FirstSyncView {banners} />{/snippet}
  </Later>
{:else if app.people.isNewcomer}
  <Later load={newcomer}>
    {#snippet children(NewcomerView)}<NewcomerView {banners} />{/snippet}
  </Later>
{:else}
  <Shell><Screen /></Shell>
{/if}
{#if app.status !== null && !app.isPhone && app.router.invite !== null}
  {const invite = $derived(app.router.invite)}
  <Later load={joinLink}>
    {#snippet children(JoinLinkDialog)}
      {#key invite}<JoinLinkDialog {invite} />{/key}
    {/snippet}
  </Later>
{/if}
<Toasts />
