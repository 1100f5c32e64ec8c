<script lang="ts">
  /** All that a phone sees once its key is void. */
  import { Lock } from '@lucide/svelte';
  import EmptyState from '../../ui/EmptyState.svelte';
</script>

<main data-testid="not-let-in">
  <h1 class="visually-hidden">Ringleaf</h1>
  <EmptyState
    title="This phone is not let in"
    text="Its key was taken back, its code was used or is too old, or it has not been here for 30 days. On the computer, choose Team, then Use a phone, and scan the new code."
  >
    {#snippet icon()}<Lock />{/snippet}
  </EmptyState>
</main>

<style>
  main {
    display: grid;
    height: 100%;
  }
</style>
