<script lang="ts">
  /** This device's disk encryption, in the status panel. */
  import { getApp } from '../../context/app.svelte.ts';
  import EncryptionAdvice from './EncryptionAdvice.svelte';
  import { t } from './messages.ts';

  const app = getApp();
  const encryption = $derived(app.status?.disk.encryption);
</script>

{#if encryption?.at}
  <section>
    <h3>{t('heading')}</h3>
    <details>
      <summary data-testid="own-encryption">{t('state', { state: encryption.state })}</summary>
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
