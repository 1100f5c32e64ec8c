<script lang="ts">
  import { getApp } from '../context/app.svelte.ts';
  import Later from '../ui/Lazy.svelte';
  import { VIEWS, type View } from './views.ts';

  const app = getApp();
  const route = $derived(app.router.route);
  // TypeScript cannot see that the view looked up by `route.screen` accepts this route.
  const view = $derived(VIEWS[route.screen] as View);
</script>

{#key view}
  <Later load={view.load}>
    {#snippet children(Component)}
      {#key JSON.stringify(view.identityOf?.(route, app))}<Component {...view.propsOf(route)} />{/key}
    {/snippet}
  </Later>
{/key}
