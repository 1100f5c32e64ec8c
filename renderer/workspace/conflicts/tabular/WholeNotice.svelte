<script lang="ts">
  /** Says why a CSV or JSON file can only be chosen whole. */
  import Banner from '../../../ui/feedback/Banner.svelte';
  import type { MergeModel } from '../model/merge-model.ts';
  import { t } from './messages.ts';
  import { wholeReasonOf } from './whole-reason.ts';

  let { model }: { model: MergeModel } = $props();
  const reason = $derived(wholeReasonOf(model));
</script>

{#if reason !== undefined}
  <div>
    <Banner tone="info" testid="merge-whole-reason">{t(reason === 'size' ? 'whySize' : 'whyEncodings')}</Banner>
  </div>
{/if}

<style>
  div > :global(.banner) {
    border-radius: var(--radius-m);
  }
</style>
