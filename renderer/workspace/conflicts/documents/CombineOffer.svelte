<script lang="ts">
  /** Offers to combine the versions of a workbook or a text document, starting from any of them. */
  import { getApp } from '../../../context/app.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import { getMerge } from '../merge.svelte.ts';
  import { getCombine } from './combine.svelte.ts';
  import { officeKindOf } from './versions.ts';
  import { t } from './messages.ts';

  const app = getApp();
  const merge = getMerge();
  const combine = getCombine();
  const { start } = combine;
  const versions = $derived(combine.versions.filter(({ number }) => number > 0));
</script>

{#if versions.length > 1 && officeKindOf(merge.name.key, versions) !== undefined}
  <div class="offer inline">
    <p>
      <strong>{t('offer')}</strong>
      <span class="small-print">
        {t(app.desktop.isAvailable ? 'offerOpen' : 'offerDownload', { label: versions[0]?.label ?? '' })}
      </span>
    </p>
    <div class="button-row">
      {#each versions as version, index (version.number)}
        <Button
          variant={index === 0 ? 'primary' : 'ghost'}
          disabled={merge.phase !== 'merging'}
          busy={start.running?.[0].number === version.number}
          onclick={() => void start.run(version)}
        >
          {index === 0 ? t('combine') : t('startFrom', { label: version.label })}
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
