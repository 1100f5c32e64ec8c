<script lang="ts">
  /** Tells the inviter of a renamed team which name the joining device shows. */
  import { getApp } from '../../context/app.svelte.ts';
  import { t } from './messages.ts';

  const app = getApp();
  const team = $derived(app.status?.team);
</script>

{#if team?.title !== undefined}
  <p class="small-print" data-testid="original-name">{t('originalName', { name: team.name })}</p>
{/if}

<style>
  p {
    overflow-wrap: anywhere;
  }
</style>
