<script lang="ts">
  /** The number of automatic merges since the member started, with a link to Home. */
  import { onDestroy } from 'svelte';
  import { countAutoMerged } from '../../../status/diagnostics/activity-lines.ts';
  import { ActivityScreen } from '../../../status/diagnostics/activity.svelte.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import { hrefOf } from '../../../context/router.svelte.ts';
  import { t } from './messages.ts';

  const lately = new ActivityScreen(getApp());
  onDestroy(() => lately.updates.close());
  const count = $derived(countAutoMerged((lately.entries ?? []).filter(({ at }) => at >= (lately.since ?? ''))));
</script>

{#if count > 0}
  <p class="small-print" data-testid="conflicts-settled">
    {t('mergedLately', { count })} <a href={hrefOf({ screen: 'home' })}>{t('seeMerged', { count })}</a>
  </p>
{/if}
