<script lang="ts">
  /** This device's encryption, in the status panel. */
  import { getApp } from '../../context/app.svelte.ts';
  import EncryptionAdvice from './EncryptionAdvice.svelte';
  import { indicatorOf } from './indicator.ts';
  import { t } from './messages.ts';

  const app = getApp();
  const encryption = $derived(app.status?.disk.encryption);
</script>

{#if encryption?.at}
  <section>
    <h3>{t('heading')}</h3>
    <details>
      <summary data-testid="own-encryption">{t('state', { state: indicatorOf(encryption) })}</summary>
      <EncryptionAdvice {encryption} />
    </details>
  </section>
{/if}

<style>
  summary {
    padding-block: var(--space-1);
    cursor: pointer;
  }
</style>
