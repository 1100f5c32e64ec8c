<script lang="ts">
  /** The sidebar's link to the Tags screen. It appears once a note has a tag. */
  import { Hash } from '@lucide/svelte';
  import { indexQuery } from '../client/live-query.svelte.ts';
  import { getApp } from '../context/app.svelte.ts';
  import { hrefOf } from '../context/router.svelte.ts';
  import { SCREENS } from '../context/screens.ts';
  import NavLink from './NavLink.svelte';

  const app = getApp();
  let hasTags = $state(false);
  const isOpen = $derived(app.router.route.screen === 'tags');

  /** Counting many tags after every change would be slow, so watch only while there are none or they are shown. */
  const isWatching = $derived(!hasTags || isOpen);
  $effect(() => {
    if (!isWatching) return;
    indexQuery(app, async () => {
      const answer = await app.client.tags({});
      hasTags = answer.tags.length > 0;
      return answer;
    });
  });
</script>

{#if hasTags}
  <ul>
    <NavLink href={hrefOf({ screen: 'tags' })} label={SCREENS.tags.label()} current={isOpen} quiet testid="nav-tags">
      {#snippet icon()}<Hash />{/snippet}
    </NavLink>
  </ul>
{/if}

<style>
  /* A narrow sidebar has no room. The palette leads to the tags. */
  @media (max-width: 52rem) {
    ul {
      display: none;
    }
  }
</style>
