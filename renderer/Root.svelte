<script lang="ts">
  import { untrack } from 'svelte';
  import Toasts from './components/Toasts.svelte';
  import { setApp, type App } from './state/app.svelte.ts';
  import NotLetIn from './views/phone/NotLetIn.svelte';
  import Screen from './views/Screen.svelte';
  import Shell from './views/shell/Shell.svelte';
  import Starting from './views/shell/Starting.svelte';
  import FirstSyncView from './views/welcome/FirstSyncView.svelte';
  import JoinLinkDialog from './views/welcome/JoinLinkDialog.svelte';
  import WelcomeView from './views/welcome/WelcomeView.svelte';

  interface Props {
    app: App;
  }
  let { app }: Props = $props();
  untrack(() => setApp(app));
  const title = $derived(
    app.status?.team && app.link !== 'refused' ? `${app.status.team.name} · Ringleaf` : 'Ringleaf',
  );
</script>

<svelte:head>
  <title>{app.conflictCount === '' || app.link === 'refused' ? '' : `(${app.conflictCount}) `}{title}</title>
</svelte:head>

{#if app.link === 'refused'}
  <NotLetIn />
{:else if app.status === null}
  <Starting />
{:else if app.status.team === null}
  <WelcomeView />
{:else if app.firstSync.isShown}
  <FirstSyncView />
{:else}
  <Shell><Screen /></Shell>
{/if}
{#if app.status !== null && !app.isPhone && app.router.invite !== null}
  {#key app.router.invite}<JoinLinkDialog invite={app.router.invite} />{/key}
{/if}
<Toasts />
