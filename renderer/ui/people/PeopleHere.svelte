<script lang="ts">
  /**
   * Shows that teammates are viewing an item: the first one's initials, and all names in a tooltip and for screen
   * readers.
   */
  import Avatar from './Avatar.svelte';
  import { t } from '../messages.ts';

  interface Props {
    names: readonly string[];
  }
  let { names }: Props = $props();
  const words = $derived(t('peopleHere', { names: names.join(', '), count: names.length }));
</script>

{#if names[0] !== undefined}
  <span class="people" title={words} data-testid="people-here">
    <Avatar name={names[0]} size="small" />
    <span class="visually-hidden">{words}</span>
  </span>
{/if}

<style>
  .people {
    display: inline-flex;
    border-radius: 50%;
    background: var(--bg);
  }
</style>
