<script lang="ts">
  /** Who else is in a place: their initials, and their names for ears and pointers. */
  import Avatar from './Avatar.svelte';
  import { t } from './messages.ts';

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
