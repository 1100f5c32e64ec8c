<script lang="ts">
  /** Explains the footer's Combine button, and offers to start from another version. */
  import { getApp } from '../../../context/app.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import { getMerge } from '../merge.svelte.ts';
  import { getCombine } from './combine.svelte.ts';
  import { t } from './messages.ts';

  const app = getApp();
  const merge = getMerge();
  const combine = getCombine();
  const { start } = combine;
  const [first, ...others] = $derived(combine.starts);
</script>

{#if first !== undefined}
  <div class="offer inline">
    <p>
      <strong>{t('offer')}</strong>
      <span class="small-print">
        {t(app.desktop.isAvailable ? 'offerOpen' : 'offerDownload', { label: first.label })}
      </span>
    </p>
    <div class="button-row">
      {#each others as version (version.number)}
        <Button
          disabled={merge.phase !== 'merging'}
          busy={start.running?.[0].number === version.number}
          onclick={() => void start.run(version)}
        >
          {t('startFrom', { label: version.label })}
        </Button>
      {/each}
    </div>
  </div>
{/if}

<style>
  .offer {
    flex-wrap: wrap;
    margin-block: var(--space-2) var(--space-3);
    padding: var(--space-3) var(--space-4);
    border-radius: var(--radius-l);
    background: var(--accent-soft);
  }
  p {
    display: grid;
    flex: 1 1 18rem;
    overflow-wrap: anywhere;
  }
</style>
