<script lang="ts">
  /** The only screen that a phone sees once its key is invalid. */
  import { Lock } from '@lucide/svelte';
  import { t } from '../../context/messages.ts';
  import EmptyState from '../../ui/feedback/EmptyState.svelte';
</script>

<main data-testid="not-let-in">
  <h1 class="visually-hidden">Ringleaf</h1>
  <EmptyState title={t('phoneLocked')} text={t('phoneLockedText')}>
    {#snippet icon()}<Lock />{/snippet}
  </EmptyState>
</main>

<style>
  main {
    display: grid;
    height: 100%;
  }
</style>
